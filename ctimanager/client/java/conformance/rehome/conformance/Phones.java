package rehome.conformance;

import com.cisco.jtapi.extensions.CiscoOutOfServiceEv;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import javax.telephony.*;
import javax.telephony.callcontrol.CallControlAddress;
import javax.telephony.callcontrol.CallControlForwarding;
import javax.telephony.events.*;

/** The second provider. It observes all test phones, and leaves them as it found them. */
final class Phones implements AutoCloseable {
    /** Each phone's own destination of Call Forward All, or an empty string. */
    final Map<Role, String> forwards = new EnumMap<>(Role.class);
    final OwnCalls own = new OwnCalls();
    /** The devices that the kit has told to answer, until they do. */
    final Set<String> answering = ConcurrentHashMap.newKeySet();
    Session session;
    private final Lab lab;
    private final Set<TerminalConnection> ringing = ConcurrentHashMap.newKeySet();
    private volatile String answeredByHand;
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
        checkIdle();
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

    private void note(CallEv event) {
        own.note(event);
        TerminalConnection leg =
                event instanceof TermConnEv ? ((TermConnEv) event).getTerminalConnection() : null;
        if (event instanceof TermConnRingingEv) {
            ringing.add(leg);
        } else if (event instanceof TermConnPassiveEv) {
            ringing.remove(leg);
        } else if (event instanceof TermConnActiveEv && ringing.remove(leg)
                && !answering.remove(leg.getTerminal().getName())) {
            answeredByHand = leg.getTerminal().getName();
        }
    }

    /** The calls of others that either provider has seen, including those that have ended. */
    List<Call> foreignCalls(Session first) throws Exception {
        List<Call> calls = session.seenCalls();
        calls.addAll(first.seenCalls());
        calls.removeIf(own::contains);
        return calls;
    }

    /** Stops the run if somebody else has used a test device. */
    void checkUnused(Session first) throws Exception {
        checkIdle();
        if (!foreignCalls(first).isEmpty()) {
            throw busy("a test device");
        } else if (answeredByHand != null) {
            throw new KitException("a person or auto answer has answered a test call on "
                    + answeredByHand + "; run again when nobody uses that phone");
        }
    }

    private void checkIdle() throws InvalidArgumentException {
        for (Role role : lab.phones()) {
            if (session.isInService(role) && legs(role).stream().anyMatch(this::isForeign)) {
                throw busy(name(role));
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
                if (!session.clock.await(1000, () -> !own.contains(call) || !isStranger(party))) {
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

    /** Ends its calls and restores the forwards, or throws an error that says what is left. */
    @Override
    public void close() throws InvalidArgumentException {
        try {
            if (inUse) {
                restoreAll();
                checkIdle();
            }
        } finally {
            session.close();
        }
    }

    private void restoreAll() {
        List<Role> left = lab.phones();
        try {
            session.clock.await(Clock.TIMEOUT_MS, () -> {
                // Ctrl-C also reaches the processes that a jar has started.
                if (session.provider.getState() == Provider.SHUTDOWN) {
                    session = new Session(lab, session.clock, lab.options2, null);
                    observe();
                    session.clock.settle();
                }
                left.removeIf(this::restore);
                return left.isEmpty();
            });
        } catch (Exception e) {
            throw notRestored(left);
        }
        if (!left.isEmpty()) {
            throw notRestored(left);
        }
    }

    private KitException notRestored(List<Role> roles) {
        StringBuilder text = new StringBuilder("cannot confirm that the phones are restored.");
        for (Role role : roles) {
            text.append("\nOn " + name(role) + ", end any test call and "
                    + (forwards.get(role).isEmpty() ? "cancel any forward."
                            : "forward all calls to " + forwards.get(role) + "."));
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
        session.observer.listener = events -> Session.list(events).forEach(this::note);
        for (Role role : lab.phones()) {
            session.terminal(role).addObserver(session.observer);
            session.terminal(role).addCallObserver(session.observer);
        }
    }

    private List<TerminalConnection> legs(Role role) throws InvalidArgumentException {
        return Session.list(session.terminal(role).getTerminalConnections());
    }

    private boolean isForeign(TerminalConnection leg) {
        return !own.contains(leg.getConnection().getCall());
    }

    /** Counts the test lines that have made or answered the call. */
    private static long connected(Call call) {
        return Session.list(call.getConnections()).stream()
                .filter(party -> party.getState() == Connection.CONNECTED
                        && !Session.list(party.getTerminalConnections()).isEmpty()).count();
    }

    private KitException busy(String device) {
        return new KitException(device + " has a call that the kit did not make; run again when it"
                + " is idle");
    }

    private String name(Role role) {
        return "phone " + role + " (" + lab.devices.get(role) + ")";
    }
}
