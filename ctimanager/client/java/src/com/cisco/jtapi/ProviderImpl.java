package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoIntercomAddress;
import com.cisco.jtapi.extensions.CiscoJtapiVersion;
import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import com.cisco.jtapi.extensions.CiscoRTPHandle;
import com.cisco.jtapi.extensions.CiscoRemoteTerminal;
import com.cisco.jtapi.extensions.CiscoTerminal;
import javax.telephony.Address;
import javax.telephony.Call;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidStateException;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.ProviderObserver;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.Terminal;
import javax.telephony.capabilities.ProviderCapabilities;
import javax.telephony.events.ProvEv;

/** A provider. libcti moves it between CTIManagers; this class reports what happens. */
public final class ProviderImpl extends Session implements ProviderBase {
    private static final int STARTING_MS = 500;

    final ObserverList<ProviderObserver> observers = new ObserverList<>(this, Channel.PROVIDER);
    final Domain domain = new Domain(this);
    final ProviderFeatures features = new ProviderFeatures(this);
    final CallModel calls = new CallModel(this);
    final ParkedCalls parked = new ParkedCalls(this);

    private final String user;
    private final String name;
    private volatile boolean callbackGuard = true;
    private boolean closing;

    ProviderImpl(Bridge bridge, Login login) {
        super(bridge, login.settings);
        user = login.user;
        name = String.join(",", login.hosts);
        change(() -> bridge.attach(this));
    }

    /** Handles the successful response to ProviderOpen. */
    void opened(Message response) {
        number = response.number("provider");
        features.opened(response);
        if (isShutDown()) {
            // getProvider was interrupted.
            bridge.send(newRequest("ProviderClose"), ignored -> { });
        }
    }

    /** Ends the login. */
    void start() {
        starting = isInService();
        schedule(STARTING_MS, () -> starting = false);
    }

    private void enterService() {
        starting = false;
        state = IN_SERVICE;
        observers.post(stateEvent());
        domain.terminals().forEach(terminal -> terminal.device.resume());
        features.resume();
    }

    void handle(Message event) {
        switch (event.event()) {
        case "ProviderOpenCompleted":
            break;
        case "ProviderInService":
            enterService();
            break;
        case "ProviderOutOfService":
            starting = false;
            state = OUT_OF_SERVICE;
            parked.clear();
            observers.post(stateEvent());
            break;
        case "ProviderClosed":
            end(event.has("result") ? Outcome.of(event).text() : "rehome app-bridge was stopped");
            break;
        case "ProviderUserChanged":
            features.userChanged(event);
            break;
        case "LineParkStatus":
            parked.changed(event);
            break;
        default:
            if (!domain.handle(event)) {
                calls.handle(event);
            }
        }
    }

    /** Ends all observation and releases the bridge. */
    void end(String why) {
        if (isShutDown()) {
            return;
        }
        failure = closing ? null : why;
        state = SHUTDOWN;
        if (failure != null && number != 0) {
            bridge.warn("provider " + this + " has shut down: " + why);
        }
        calls.shutdown();
        domain.shutdown();
        observers.post(new ProvShutdownEvImpl(this, EventContext.NORMAL));
        observers.clear(new ProvObservationEndedEvImpl(this, EventContext.NORMAL));
        bridge.detach(this);
    }

    Line line(Message event) {
        return domain.line(event);
    }

    TerminalImpl terminal(String device) {
        return domain.terminal(device);
    }

    AddressImpl address(String dn, String partition) {
        return domain.anyAddress(dn, partition);
    }

    private ProvEv stateEvent() {
        return isInService()
                ? new ProvInServiceEvImpl(this, EventContext.NORMAL)
                : new ProvOutOfServiceEvImpl(this, EventContext.NORMAL);
    }

    @Override
    public void shutdown() {
        change(() -> {
            if (!closing && number != 0) {
                send(newRequest("ProviderClose"));
            }
            closing = true;
        });
        // A thread that was interrupted to stop the application still closes gracefully.
        boolean interrupted = Thread.interrupted();
        await(() -> number == 0 || isShutDown());
        change(() -> end(null));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public int getState() {
        starting = false; // the application has looked, so it needs no warning
        return state;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public String getVersion() {
        return isInService() ? new CiscoJtapiVersion().toString() : "";
    }

    @Override
    public void addObserver(ProviderObserver observer)
            throws ResourceUnavailableException, MethodNotSupportedException {
        observe(() -> {
            ObserverQueue queue = observers.add(observer);
            if (queue != null) {
                queue.post(this::getState); // receiving the event counts as looking
                queue.post(Channel.PROVIDER, stateEvent());
            }
        });
    }

    @Override
    public void removeObserver(ProviderObserver observer) {
        change(() -> observers.remove(
                observer, new ProvObservationEndedEvImpl(this, EventContext.NORMAL)));
    }

    @Override
    public ProviderObserver[] getObservers() {
        return observers.toArray(new ProviderObserver[0]);
    }

    @Override
    public boolean getCallbackGuardEnabled() {
        return callbackGuard;
    }

    @Override
    public void setCallbackGuardEnabled(boolean enabled) {
        callbackGuard = enabled;
    }

    @Override
    public Address[] getAddresses() throws ResourceUnavailableException {
        synchronized (lock) {
            warnIfStarting();
            return array(domain.addresses(), address -> address, new CiscoAddress[0]);
        }
    }

    @Override
    public Address getAddress(String dn) throws InvalidArgumentException {
        synchronized (lock) {
            return found(domain.address(dn, null), "Address " + dn);
        }
    }

    @Override
    public Address getAddress(String dn, String partition) throws InvalidArgumentException {
        String wanted = partition == null ? "" : partition;
        synchronized (lock) {
            return found(domain.address(dn, wanted), "Address " + dn + ":" + wanted);
        }
    }

    @Override
    public Terminal[] getTerminals() throws ResourceUnavailableException {
        warnIfStarting();
        return array(domain.terminals(), each -> each, new CiscoTerminal[0]);
    }

    @Override
    public Terminal getTerminal(String device) throws InvalidArgumentException {
        synchronized (lock) {
            return found(terminal(device), "Terminal " + device);
        }
    }

    @Override
    public CiscoMediaTerminal[] getMediaTerminals() throws ResourceUnavailableException {
        warnIfStarting();
        return array(domain.terminals(), ProviderImpl::asPort, new CiscoMediaTerminal[0]);
    }

    @Override
    public CiscoMediaTerminal getMediaTerminal(String device) throws InvalidArgumentException {
        return found(asPort(getTerminal(device)), "CTI port " + device);
    }

    private static CiscoMediaTerminal asPort(Terminal terminal) {
        return terminal instanceof CiscoMediaTerminal ? (CiscoMediaTerminal) terminal : null;
    }

    private <T> T found(T object, String what) throws InvalidArgumentException {
        warnIfStarting();
        if (object == null) {
            throw new InvalidArgumentExceptionImpl(what + " is not in provider's domain."
                    + " Check the controlled devices of user " + user + ".");
        }
        return object;
    }

    @Override
    public CiscoTerminal createTerminal(String device)
            throws InvalidArgumentException, PrivilegeViolationException {
        return features.acquire(device);
    }

    @Override
    public void deleteTerminal(CiscoTerminal terminal)
            throws InvalidArgumentException, PrivilegeViolationException {
        features.release(terminal);
    }

    @Override
    public ProviderCapabilities getCapabilities() {
        return features.capabilities();
    }

    @Override
    public void registerFeature(int feature)
            throws InvalidStateException, PrivilegeViolationException, InvalidArgumentException {
        features.enable(feature, true).privilege().argument().check();
    }

    @Override
    public void unregisterFeature(int feature) throws InvalidStateException {
        features.enable(feature, false).check();
    }

    @Override
    public Call createCall() throws InvalidStateException, ResourceUnavailableException,
            PrivilegeViolationException, MethodNotSupportedException {
        synchronized (lock) {
            requireInService();
            return calls.createCall();
        }
    }

    @Override
    public void deleteCall(Call call) throws InvalidStateException {
        ((CallImpl) call).delete();
    }

    @Override
    public Call[] getCalls() throws ResourceUnavailableException {
        return read(calls::calls);
    }

    @Override
    public CiscoCall getCall(int callId) {
        return read(() -> calls.call(callId));
    }

    @Override
    public CiscoCall getCall(CiscoRTPHandle handle) throws InvalidStateException {
        requireInService();
        return read(() -> calls.call(handle));
    }

    @Override
    public String toString() {
        return "(P" + number + "-" + user + ")";
    }

    // The cluster has no intercom lines, remote devices or FIPS mode.

    @Override
    public CiscoIntercomAddress[] getIntercomAddresses() {
        return null;
    }

    @Override
    public CiscoRemoteTerminal[] getRemoteTerminals() throws ResourceUnavailableException {
        return null;
    }

    @Override
    public CiscoRemoteTerminal getRemoteTerminal(String device) throws InvalidArgumentException {
        return found(null, "Remote terminal " + device); // support: always throws
    }

    @Override
    public boolean isFIPSCompliantJTAPI() {
        return false;
    }

    @Override
    public boolean isFIPSCompliantCUCM() {
        return false;
    }
}
