package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoCallID;
import com.cisco.jtapi.extensions.CiscoRTPHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.telephony.Call;
import javax.telephony.CallObserver;
import javax.telephony.Connection;
import javax.telephony.TerminalConnection;

/**
 * The calls of a provider. Needs the provider's lock.
 *
 * <p>{@link LegTracker} records what each open line reports, an {@link Update} decides when the
 * application sees it, and a {@link Reconciler} then changes the JTAPI objects and posts events.
 */
final class CallModel {
    final ProviderImpl provider;
    final LegTracker legs = new LegTracker(this);
    final Media media = new Media(legs);
    /** Stands for the call of the latest event of the update that is being applied. */
    Object lastPosted;

    private final DeviceStates deviceStates = new DeviceStates(legs);
    private final Map<String, CallImpl> calls = new LinkedHashMap<>();
    private final Map<AddressImpl, Set<ConnectionImpl>> connections = new HashMap<>();

    CallModel(ProviderImpl provider) {
        this.provider = provider;
    }

    void handle(Message event) {
        Leg leg = legs.get(event.text("call"));
        String name = event.event();
        if (name.equals("LineTransferEnded") || name.equals("LineConferenceEnded")) {
            legs.mergeEnded(event);
        } else if (leg != null) {
            handle(leg, event);
        } else if (name.equals("NewCall") || name.equals("ExistingCall")) {
            Line line = provider.line(event);
            if (line != null) {
                legs.appeared(line, event, name.equals("ExistingCall"));
            }
        } else if (name.equals("ExistingCallCompleted") && provider.line(event) != null) {
            // Calls may have ended while the line was out of service.
            deviceStates.reportChange(provider.line(event).terminal);
        }
    }

    private void handle(Leg leg, Message event) {
        switch (event.event()) {
        case "NewCall":
        case "ExistingCall":
        case "CallStateChanged":
        case "CallPartyInfoChanged":
        case "GlobalCallHandleChanged":
        case "CallClosed":
            legs.changed(leg, event);
            break;
        case "LineTransferStarted":
            legs.mergeStarted(leg, event, false);
            break;
        case "LineConferenceStarted":
            legs.mergeStarted(leg, event, true);
            break;
        case "CallObservationEnded":
            leg.call.endedByFailover = true;
            abandon(leg.call, CiscoCallEv.CAUSE_CTIMANAGER_FAILURE);
            break;
        default:
            // Media for a new party must follow the events that introduce it.
            if (leg.changed) {
                Update.after(leg.call, () -> media.handle(leg, event));
            } else {
                media.handle(leg, event);
            }
            break;
        }
    }

    void lineOutOfService(Line line) {
        legs.on(line).forEach(leg -> Update.force(leg.call));
        deviceStates.forget(line.terminal);
    }

    /** The line's calls go on, but nothing more is known of its part in them. */
    void lineClosed(Line line) {
        lineOutOfService(line);
        for (Leg leg : legs.on(line)) {
            CallImpl call = leg.call;
            if (call.legs.size() == 1) {
                abandon(call, CiscoCallEv.CAUSE_NOERROR);
                continue;
            }
            TerminalConnectionImpl terminal = leg.terminalConnection();
            call.legs.remove(leg);
            discard(leg);
            call.observers.release(new Causes());
            if (terminal != null) {
                terminal.moveTo(TerminalState.UNKNOWN, EventContext.NORMAL);
            }
        }
    }

    void shutdown() {
        new ArrayList<>(calls.values()).forEach(call -> abandon(call, CiscoCallEv.CAUSE_NOERROR));
    }

    /** Stops tracking a call that may go on. Its observers get only CallObservationEndedEv. */
    void abandon(CallImpl call, int cause) {
        Update.force(call);
        call.legs.forEach(this::discard);
        call.legs.clear();
        invalidate(call);
        Causes causes = new Causes();
        causes.cause = cause;
        call.observers.release(causes);
        new ArrayList<>(call.connections).forEach(each -> each.remove(EventContext.NORMAL));
    }

    private void discard(Leg leg) {
        leg.ended = true;
        legs.forget(leg);
        RouteSessionImpl.follow(leg);
    }

    boolean showsHuntPilots() {
        return provider.settings.get("HuntListEnabled").matches("(?i)1|true");
    }

    /** Called when the application has seen a leg's latest state. */
    void shown(Leg leg) {
        leg.changed = false;
        if (leg.ended) {
            legs.forget(leg);
        }
        RouteSessionImpl.follow(leg);
        Media.followObservers(leg);
        deviceStates.reportChange(leg.line.terminal);
    }

    /** Returns the call with a global call handle, which is created if necessary. */
    CallImpl callFor(String globalCall) {
        CallImpl call = calls.get(globalCall);
        if (call == null) {
            call = createCall();
            identify(call, globalCall);
        }
        return call;
    }

    /** Gives a call its global call handle, and returns the call that had it before, if any. */
    CallImpl identify(CallImpl call, String globalCall) {
        call.globalCall = globalCall;
        call.number = CallIDImpl.pack(globalCall);
        return calls.put(globalCall, call);
    }

    /** If no open line is in the call, its ID belongs to an invalid Call. */
    CiscoCallID callId(String globalCall) {
        CallImpl call = calls.get(globalCall);
        if (call == null) {
            call = callFor(globalCall);
            invalidate(call);
        }
        return call.getCallID();
    }

    void invalidate(CallImpl call) {
        call.state = Call.INVALID;
        calls.remove(call.globalCall, call);
    }

    void added(ConnectionImpl connection) {
        connections.computeIfAbsent(connection.address, key -> new LinkedHashSet<>())
                .add(connection);
    }

    void removed(ConnectionImpl connection) {
        connections.computeIfPresent(connection.address,
                (key, set) -> set.remove(connection) && set.isEmpty() ? null : set);
    }

    void observerAdded(List<Line> lines, CallObserver observer) {
        for (Line line : lines) {
            for (Leg leg : legs.on(line)) {
                if (leg.connection != null) {
                    leg.connection.call.observers.add(observer, EventContext.SNAPSHOT);
                }
            }
        }
    }

    void observerRemoved(List<Line> lines, CallObserver observer) {
        for (Line line : lines) {
            for (Leg leg : legs.on(line)) {
                Update.force(leg.call);
                leg.call.observers.release(observer, EventContext.NORMAL);
            }
        }
    }

    /** The address that a number most likely reaches: the provider's own, in any partition. */
    AddressImpl destination(String number) {
        AddressImpl own = provider.domain.address(number, null);
        return own != null ? own : provider.address(number, "");
    }

    CallImpl createCall() {
        return new CallImpl(this);
    }

    private Stream<CallImpl> active() {
        return calls.values().stream().filter(call -> call.state == Call.ACTIVE);
    }

    /** Whether the application may find a call by these legs. A call that is ending has none. */
    private boolean reveals(List<Leg> ofCall) {
        if (ofCall.isEmpty() || ofCall.stream().anyMatch(leg -> leg.line.seesCalls())) {
            return true;
        }
        provider.warn(Pitfall.UNOBSERVED_CALLS);
        return false;
    }

    Call[] calls() {
        return orNull(active().filter(call -> reveals(call.legs)).toArray(Call[]::new));
    }

    CiscoCall call(int callId) {
        return active().filter(call -> call.number == callId && reveals(call.legs)).findAny()
                .orElse(null);
    }

    CiscoCall call(CiscoRTPHandle handle) {
        Leg known = RTPHandleImpl.legOf(handle);
        Leg leg = known == null ? null : legs.get(known.handle);
        return leg == null || leg.connection == null ? null : leg.connection.call;
    }

    Connection[] connections(AddressImpl address) {
        Set<ConnectionImpl> found = connections.get(address);
        return found == null ? null : orNull(found.stream()
                .filter(each -> reveals(each.call.legs)).toArray(Connection[]::new));
    }

    TerminalConnection[] terminalConnections(TerminalImpl terminal) {
        return orNull(legs.on(terminal).stream().filter(leg -> reveals(Arrays.asList(leg)))
                .map(Leg::terminalConnection).filter(Objects::nonNull)
                .toArray(TerminalConnection[]::new));
    }

    int deviceState(TerminalImpl terminal) {
        return deviceStates.of(terminal);
    }

    void reportDeviceState(TerminalImpl terminal) {
        deviceStates.forget(terminal);
        deviceStates.reportChange(terminal);
    }

    /** JTAPI returns null in place of an empty array. */
    static <T> T[] orNull(T[] array) {
        return array.length == 0 ? null : array;
    }
}
