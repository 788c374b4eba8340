package rehome.conformance;

import com.cisco.jtapi.extensions.*;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import javax.telephony.*;

/** A provider with one observer, and its objects by role. */
final class Session implements AutoCloseable {
    final Lab lab;
    final Clock clock;
    final Observer observer;
    final CiscoProvider provider;
    /** Null unless the flow calls a hunt pilot, because older jars lack the hunt list feature. */
    private final CiscoJtapiProperties hunting;

    /** The options are one of the lab's two. The flow is null if none is to be recorded. */
    Session(Lab lab, Clock clock, String options, Flow flow) throws Exception {
        this.lab = lab;
        this.clock = clock;
        observer = new Observer(clock);
        CiscoJtapiPeer peer = (CiscoJtapiPeer) clock.host.peer();
        hunting = flow != null && flow.callsPilot() ? peer.getJtapiProperties() : null;
        if (hunting != null) {
            hunting.setHuntListFeatureEnabled(flow.has("hunt-lists"));
        }
        String login = lab.ctimanagers + ";login=" + lab.user + ";passwd=" + lab.password
                + ";appinfo=rehome-conformance" + options;
        try {
            provider = (CiscoProvider) peer.getProvider(login);
        } catch (RuntimeException e) {
            throw loginError(("" + e.getMessage()).replace("passwd=" + lab.password, "passwd="));
        }
        provider.addObserver(new Observer(clock));
        if (!clock.await(6 * Clock.TIMEOUT_MS, () -> provider.getState() != Provider.OUT_OF_SERVICE)
                || provider.getState() == Provider.SHUTDOWN) {
            close();
            throw loginError("the provider did not come into service");
        }
    }

    private KitException loginError(String reason) {
        return new KitException("cannot log in as " + lab.user + " at " + lab.ctimanagers + ": "
                + reason + "\nCheck the password, the user and the ctimanagers in " + lab.file
                + ", and that jtapi.jar comes from that cluster. This jar is "
                + Survey.jarVersion() + ".");
    }

    @Override
    public void close() {
        provider.shutdown();
        if (hunting != null) {
            hunting.setHuntListFeatureEnabled(false); // the peer outlives the provider
        }
    }

    /** Whether jtapi.ini makes logins secure. The jar then picks a certificate by itself. */
    static boolean isSecureByDefault(Host host) throws JtapiPeerUnavailableException {
        try {
            Map<?, ?> first = ((CiscoJtapiPeer) host.peer()).getJtapiProperties()
                    .getSecurityPropertyForInstance();
            return first != null && "true".equals("" + first.get("securityOption"));
        } catch (LinkageError e) {
            return false; // this jar predates secure connections
        }
    }

    /** JTAPI returns null for an empty array. */
    static <T> List<T> list(T[] array) {
        return array == null ? Collections.emptyList() : Arrays.asList(array);
    }

    CiscoTerminal terminal(Role role) throws InvalidArgumentException {
        return (CiscoTerminal) provider.getTerminal(lab.devices.get(role));
    }

    CiscoAddress address(Role role) throws InvalidArgumentException {
        return (CiscoAddress) list(terminal(role).getAddresses()).stream()
                .filter(line -> lab.numbers.get(role).contains(Lab.dialable(line.getName())))
                .findFirst().orElseThrow(() -> new KitException(role + " has lost its line"));
    }

    boolean isInService(Role role) throws InvalidArgumentException {
        return provider.getState() == Provider.IN_SERVICE
                && terminal(role).getState() == CiscoTerminal.IN_SERVICE
                && address(role).getState() == CiscoAddress.IN_SERVICE;
    }

    void awaitService(Role role) throws Exception {
        await(Clock.TIMEOUT_MS, role + " is not in service", () -> isInService(role));
    }

    void await(int timeoutMs, String failure, Callable<Boolean> condition) throws Exception {
        boolean met = clock.await(timeoutMs, () -> clock.host.isInterrupted() || condition.call());
        clock.checkInterruption();
        if (!met) {
            throw new TimeoutException(failure);
        }
    }

    /** Returns the newest call that is still active, or null. */
    CiscoCall activeCall() {
        return (CiscoCall) observer.calls.stream().filter(call -> call.getState() == Call.ACTIVE)
                .reduce((older, newer) -> newer).orElse(null);
    }

    /** The observer does not get the calls that are only being routed. */
    List<Call> seenCalls() throws ResourceUnavailableException {
        List<Call> calls = new ArrayList<>(observer.calls);
        if (provider.getState() == Provider.IN_SERVICE) {
            calls.addAll(list(provider.getCalls()));
        }
        return calls;
    }

    String roleOf(Address address) {
        return address == null ? "null" : lab.roleOfNumber(address.getName());
    }

    static boolean hasId(Call call, CiscoCallID id) {
        return ((CiscoCall) call).getCallID().intValue() == id.intValue();
    }

    /** Returns this provider's object for a call of any provider. */
    Optional<Call> find(Call call) {
        CiscoCallID id = ((CiscoCall) call).getCallID();
        return observer.calls.stream()
                .filter(own -> own.getState() == Call.ACTIVE && hasId(own, id)).findAny();
    }
}
