package rehome.conformance;

import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoOutOfServiceEv;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import javax.telephony.*;
import javax.telephony.callcontrol.CallControlAddress;
import javax.telephony.callcontrol.CallControlForwarding;

/** The second provider. It observes all test phones, and leaves them as it found them. */
final class Phones implements AutoCloseable {
    /** Each phone's own destination of Call Forward All, or an empty string. */
    final Map<Role, String> forwards = new EnumMap<>(Role.class);
    /** The calls that the flow has created, in either provider. */
    final List<CiscoCall> made = new ArrayList<>();
    Session session;
    private final Lab lab;
    private boolean inUse;

    Phones(Session session) {
        this.session = session;
        lab = session.lab;
    }

    /** Requires that the phones are in service and idle, and reads their forwards. */
    void check() throws Exception {
        observe();
        for (Role role : lab.phones()) {
            try {
                session.awaitService(role);
            } catch (TimeoutException e) {
                throw new KitException(name(role) + " is not in service; check that it is"
                        + " registered, and that its line allows CTI control");
            }
            forwards.put(role, forward(role));
        }
        session.clock.settle();
        for (Role role : lab.phones()) {
            if (!legs(role).isEmpty()) {
                throw busy(role);
            }
        }
    }

    /** Cancels the forwards, which would send test calls to other people. */
    void take() throws Exception {
        check();
        inUse = true;
        session.observer.received.clear();
        for (Role role : lab.phones()) {
            if (!forwards.get(role).isEmpty()) {
                session.await(Clock.TIMEOUT_MS, role + " stays forwarded",
                        () -> ensureForward(role, ""));
            }
        }
    }

    void checkForeignCalls() throws Exception {
        for (Role role : lab.phones()) {
            if (session.isInService(role) && legs(role).stream().anyMatch(this::isForeign)) {
                throw busy(role);
            }
        }
    }

    /** Stops the run if the lab is not as its file says, which would give false differences. */
    void checkLab() throws Exception {
        if (session.provider.getState() != Provider.IN_SERVICE || session.observer.received.stream()
                .anyMatch(one -> one.event instanceof CiscoOutOfServiceEv)) {
            throw new KitException("a phone or the CTIManager went out of service; run again when"
                    + " the cluster is stable");
        }
        for (Call call : session.observer.calls) {
            for (Connection party : Session.list(call.getConnections())) {
                if (!session.clock.await(1000, () -> isForeign(call) || !isStranger(party))) {
                    throw new KitException("a call reached " + party.getAddress().getName()
                            + " on a device that " + lab.file + " does not name; check the numbers,"
                            + " and their partitions and forwards");
                }
            }
        }
    }

    private boolean isStranger(Connection party) {
        String role = session.roleOf(party.getAddress());
        boolean unexpected = role.equals(Lab.OTHER)
                ? Lab.dialable(party.getAddress().getName()).matches("[0-9+*#]+")
                : role.equals(Role.UNUSED.name()) || lab.phones().contains(Role.valueOf(role));
        int state = party.getState();
        return unexpected && Session.list(party.getTerminalConnections()).isEmpty()
                && (state == Connection.ALERTING || state == Connection.CONNECTED);
    }

    /** Ends the calls and restores the forwards, or throws an error that says what is left. */
    @Override
    public void close() {
        List<Role> left = inUse ? lab.phones() : new ArrayList<>();
        try {
            session.clock.await(Clock.TIMEOUT_MS, () -> {
                // Ctrl-C also reaches the processes that a jar has started.
                if (inUse && session.provider.getState() == Provider.SHUTDOWN) {
                    session = new Session(lab, session.clock, false);
                    observe();
                    session.clock.settle();
                }
                left.removeIf(this::restore);
                return left.isEmpty();
            });
        } catch (Exception e) {
            throw notRestored(left);
        } finally {
            session.close();
        }
        if (!left.isEmpty()) {
            throw notRestored(left);
        }
    }

    private KitException notRestored(List<Role> roles) {
        StringBuilder text = new StringBuilder("cannot confirm that the phones are restored.");
        for (Role role : roles) {
            text.append("\nOn " + name(role) + ", end any call and " + (forwards.get(role).isEmpty()
                    ? "cancel any forward." : "forward all calls to " + forwards.get(role) + "."));
        }
        return new KitException(text.toString());
    }

    /** Returns true if there was nothing to do. Otherwise, a later attempt checks the result. */
    private boolean restore(Role role) {
        try {
            if (!session.isInService(role)) {
                return false;
            }
            boolean restored;
            try {
                restored = ensureForward(role, forwards.get(role));
            } finally {
                hangUp(role);
            }
            return restored && legs(role).stream().allMatch(this::isForeign);
        } catch (Exception e) {
            return false;
        }
    }

    private void hangUp(Role role) throws Exception {
        for (TerminalConnection leg : legs(role)) {
            // Rejecting a call could forward it, so a ringing call is left to its caller.
            if (!isForeign(leg) && (leg.getState() != TerminalConnection.RINGING
                    || connected(leg.getConnection().getCall()) == 0)) {
                leg.getConnection().disconnect();
            }
        }
    }

    /** Returns true if the line already has this forward, and otherwise requests it. */
    private boolean ensureForward(Role role, String wanted) throws Exception {
        CallControlAddress line = (CallControlAddress) session.address(role);
        String current = forward(role);
        if (current.equals(wanted)) {
            return true;
        } else if (current.isEmpty()) {
            line.setForwarding(new CallControlForwarding[] {new CallControlForwarding(wanted)});
        } else {
            line.cancelForwarding();
        }
        session.clock.settle();
        return false;
    }

    private String forward(Role role) throws Exception {
        CallControlForwarding[] rules =
                ((CallControlAddress) session.address(role)).getForwarding();
        if (!session.isInService(role)) { // the result is valid only in service
            throw new KitException(name(role) + " went out of service");
        }
        return Session.list(rules).stream()
                .filter(rule -> rule.getType() == CallControlForwarding.FORWARD_UNCONDITIONALLY
                        && rule.getDestinationAddress() != null)
                .map(CallControlForwarding::getDestinationAddress).findAny().orElse("");
    }

    private void observe() throws Exception {
        for (Role role : lab.phones()) {
            session.terminal(role).addObserver(session.observer);
            session.terminal(role).addCallObserver(session.observer);
        }
    }

    private List<TerminalConnection> legs(Role role) throws Exception {
        return Session.list(session.terminal(role).getTerminalConnections());
    }

    private boolean isForeign(TerminalConnection leg) {
        return isForeign(leg.getConnection().getCall());
    }

    /** Whether somebody else has made the call. The kit must leave such a call alone. */
    boolean isForeign(Call seen) {
        CiscoCall call = (CiscoCall) session.find(seen).orElse(seen);
        return made.stream().noneMatch(own -> Session.hasId(own, call.getCallID()))
                && (session.roleOf(call.getCallingAddress()).equals(Lab.OTHER)
                        || session.roleOf(call.getCalledAddress()).equals(Lab.OTHER))
                && connected(call) < 2;
    }

    /** Counts the test lines that have made or answered the call. */
    private static long connected(Call call) {
        return Session.list(call.getConnections()).stream()
                .filter(party -> party.getState() == Connection.CONNECTED
                        && !Session.list(party.getTerminalConnections()).isEmpty()).count();
    }

    private KitException busy(Role role) {
        return new KitException(name(role) + " has a call that the kit did not make; run again"
                + " when it is idle");
    }

    private String name(Role role) {
        return "phone " + role + " (" + lab.devices.get(role) + ")";
    }
}
