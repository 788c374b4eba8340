package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoFeatureReason;
import com.cisco.jtapi.extensions.CiscoTerminal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.telephony.Call;
import javax.telephony.TerminalConnection;
import javax.telephony.events.CallEv;
import javax.telephony.events.Ev;

/** A transfer or conference, whose events are enclosed in Cisco's start and end events. */
final class Merge {
    private final boolean conference;
    private final CallImpl finalCall;
    private final AddressImpl controller;
    /** The controller's legs, that of the final call first. Empty if its line is not open. */
    private final List<Leg> legs;
    private boolean ended;
    private boolean success = true;

    /** A merge that the controller's line has announced. */
    Merge(boolean conference, List<Leg> legs) {
        this(conference, legs.get(0).call, legs.get(0).line.address, legs);
    }

    private Merge(boolean conference, CallImpl finalCall, AddressImpl controller, List<Leg> legs) {
        this.conference = conference;
        this.finalCall = finalCall;
        this.controller = controller;
        this.legs = legs;
        ended = legs.isEmpty();
    }

    /** The merge that has given a leg a new party, or null if another feature did. */
    static Merge seenBy(Leg leg, Report before) {
        Report now = leg.report;
        if (now.reason == CiscoFeatureReason.REASON_TRANSFER && !before.conference) {
            AddressImpl controller = now.address(Report.Role.LAST_REDIRECTING);
            return new Merge(false, leg.call, controller, Collections.emptyList());
        }
        if (now.conference && now.parties.size() > before.parties.size()) {
            return new Merge(true, leg.call, now.parties.get(0), Collections.emptyList());
        }
        return null;
    }

    boolean controls(Leg leg) {
        return legs.contains(leg);
    }

    CallImpl finalCall() {
        return finalCall;
    }

    void end(boolean succeeded) {
        ended = true;
        success = succeeded;
    }

    /** Whether the controller's line has reported all that the merge does to it. */
    boolean complete() {
        if (!ended || !success || legs.isEmpty()) {
            return ended;
        }
        if (!legs.stream().skip(conference ? 1 : 0).allMatch(leg -> leg.ended)) {
            return false;
        }
        // CallManager retrieves the conference unless the controller is in another call.
        Leg stays = legs.get(0);
        return stays.ended || !stays.held || finalCall.model.deviceState(stays.line.terminal)
                == CiscoTerminal.DEVICESTATE_ACTIVE;
    }

    void apply(List<CallImpl> calls, Causes causes) {
        causes.reason = conference
                ? CiscoFeatureReason.REASON_CONFERENCE : CiscoFeatureReason.REASON_TRANSFER;
        causes.cause = CiscoCallEv.CAUSE_NOERROR;
        EventContext moving =
                causes.of(conference ? Ev.META_CALL_MERGING : Ev.META_CALL_TRANSFERRING);
        List<CallImpl> merged = new ArrayList<>(calls);
        merged.remove(finalCall);
        CallEv[] brackets = conference
                ? conferenceEvents(merged, causes.of(Ev.META_UNKNOWN))
                : transferEvents(finalCall, merged, causes.of(Ev.META_UNKNOWN));
        // A transfer across lines encloses the events of both calls.
        CallEv[] own = conference || legs.size() != 2 || legs.get(0).line == legs.get(1).line ? null
                : transferEvents(legs.get(1).call, merged, causes.of(Ev.META_UNKNOWN));

        Reconciler survivor = new Reconciler(finalCall, causes, moving);
        // Cisco sends no start and end events for calls that have a hunt connection.
        boolean enclosed = calls.stream().flatMap(call -> call.connections.stream())
                .noneMatch(HuntConnectionImpl.class::isInstance);
        if (finalCall.state == Call.IDLE && !merged.isEmpty()) {
            finalCall.parties.inherit(merged.get(0).parties);
        }
        survivor.activate();
        finalCall.legs.forEach(finalCall.observers::attach);
        if (enclosed) {
            finalCall.observers.accept(brackets[0]);
        }
        survivor.run();
        for (CallImpl call : merged) {
            Reconciler ending = new Reconciler(call, causes, moving);
            if (enclosed && own != null && own[0].getCall() == call) {
                call.observers.accept(own[0]);
                ending.beforeInvalid = () -> call.observers.accept(own[1]);
            }
            ending.run();
            call.observers.release(causes);
        }
        if (enclosed) {
            finalCall.observers.accept(brackets[1]);
        }
        finalCall.observers.release(causes);
    }

    /** The controller's terminal connections in a call, passive ones last. */
    private Stream<TerminalConnectionImpl> controllers(CallImpl call) {
        ConnectionImpl connection = call.connectionOf(legs.stream().filter(leg -> leg.call == call)
                .map(leg -> leg.line.address).findFirst().orElse(controller));
        return connection == null ? Stream.empty() : connection.terminals.stream()
                .sorted(Comparator.comparing(terminal -> terminal.leg.report.remote));
    }

    private CallEv[] transferEvents(Call subject, List<CallImpl> merged, EventContext context) {
        Call other = merged.isEmpty() ? null : merged.get(0);
        TerminalConnection[] all = orNull(controllers(finalCall));
        return new CallEv[] {
            new CiscoTransferStartEvImpl(subject, context, other, controller, all, terminalName(),
                    finalCall),
            new CiscoTransferEndEvImpl(subject, context, other, controller, all, success,
                    finalCall),
        };
    }

    private CallEv[] conferenceEvents(List<CallImpl> merged, EventContext context) {
        Call[] others = CallModel.orNull(merged.toArray(new Call[0]));
        Call[] failed = CallModel.orNull(legs.stream().skip(1).filter(leg -> !success || !leg.ended)
                .map(leg -> leg.call).toArray(Call[]::new));
        List<TerminalConnectionImpl> all = Stream.concat(Stream.of(finalCall), merged.stream())
                .flatMap(this::controllers).collect(Collectors.toList());
        TerminalConnection[] held = orNull(all.stream().filter(t -> t.state == TerminalState.HELD));
        TerminalConnection talking =
                all.stream().filter(t -> t.state == TerminalState.TALKING).findFirst().orElse(null);
        return new CallEv[] {
            new CiscoConferenceStartEvImpl(finalCall, context, others, controller, held, talking,
                    terminalName()),
            new CiscoConferenceEndEvImpl(
                    finalCall, context, first(others), controller, held, talking, failed, success),
        };
    }

    private String terminalName() {
        return legs.isEmpty() ? null : legs.get(0).line.terminal.getName();
    }

    static <T> T first(T[] array) {
        return array == null ? null : array[0];
    }

    private static TerminalConnection[] orNull(Stream<TerminalConnectionImpl> terminals) {
        return CallModel.orNull(terminals.toArray(TerminalConnection[]::new));
    }
}
