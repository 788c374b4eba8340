package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoFeatureReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Records CTI call events in legs, and notes in an {@link Update} what kind of change each is. */
final class LegTracker {
    private final CallModel model;
    private final Map<String, Leg> legs = new HashMap<>();
    private final Map<TerminalImpl, Set<Leg>> byTerminal = new HashMap<>();
    /** Calls that the application has placed, by the handle of the leg that is about to appear. */
    private final Map<String, CallImpl> placed = new HashMap<>();
    /** Transfers and conferences in progress, by the handle of the controller's first leg. */
    private final Map<String, Merge> merges = new HashMap<>();

    LegTracker(CallModel model) {
        this.model = model;
    }

    Leg get(String handle) {
        return legs.get(handle);
    }

    /** Oldest first, including those whose end the application has not seen. */
    Set<Leg> on(TerminalImpl terminal) {
        return byTerminal.getOrDefault(terminal, Collections.emptySet());
    }

    List<Leg> on(Line line) {
        List<Leg> found = new ArrayList<>(on(line.terminal));
        found.removeIf(leg -> leg.line != line);
        return found;
    }

    void expect(String handle, CallImpl call) {
        placed.put(handle, call);
    }

    void cancelExpected(CallImpl call) {
        placed.values().remove(call);
    }

    void forget(Leg leg) {
        leg.gone = true;
        legs.remove(leg.handle, leg);
        merges.remove(leg.handle);
        byTerminal.computeIfPresent(leg.line.terminal,
                (terminal, set) -> set.remove(leg) && set.isEmpty() ? null : set);
    }

    /** Handles NewCall and ExistingCall. */
    void appeared(Line line, Message event, boolean existing) {
        Report report = new Report(line, event);
        if (report.ended()) {
            return;
        }
        if (event.has("called_pilot") && !report.outgoing && !model.showsHuntPilots()) {
            model.provider.warn(Pitfall.HUNT_MEMBER);
        }
        if (report.reason == CiscoFeatureReason.REASON_CALLPICKUP && !existing && !report.remote
                && report.ringing() && on(line).stream().noneMatch(own -> own.report.dialing())) {
            showPickupCall(line, event);
        }
        Leg leg = new Leg(event.text("call"), line, existing);
        leg.record(report);
        legs.put(leg.handle, leg);
        byTerminal.computeIfAbsent(line.terminal, terminal -> new LinkedHashSet<>()).add(leg);
        CallImpl own = placed.remove(leg.handle);
        if (own != null) {
            adopt(own, event.text("global_call"));
            if (own.setup != null) {
                own.setup.started(leg);
            }
        }
        CallImpl call = model.callFor(event.text("global_call"));
        leg.call = call;
        call.legs.add(leg);
        Leg held = legs.get(event.text("consult_of"));
        if (held != null && call.consulting == null) {
            call.consulting = held.terminalConnection();
        }
        boolean pending = call.update != null;
        Update update = Update.of(call);
        if (existing) {
            update.causes.snapshot = !pending;
        } else {
            update.needsAgreement = true;
            update.causes.reason = report.reason;
        }
        update.applyWhenReady();
    }

    /**
     * CUCM takes a line off hook to pick up, and ends that call before it offers the other one.
     * Rehome's CallManager does not, so the call is made here. It takes its ID from the offered
     * leg, which is the same in every provider and is not the ID of any other call.
     */
    private void showPickupCall(Line line, Message offer) {
        String handle = offer.text("call");
        appeared(line, Message.of("call", handle, "global_call", handle, "state", "DIALTONE",
                "outgoing", true, "reason", (long) CiscoFeatureReason.REASON_NORMAL,
                "calling", line.address.getName(), "calling_name", offer.text("called_name")),
                false);
        ended(legs.get(handle), CiscoCallEv.CAUSE_NORMALCALLCLEARING,
                CiscoFeatureReason.REASON_CALLPICKUP, false);
    }

    /** Gives the application's Call its ID, and the legs that were reported before the caller's. */
    private void adopt(CallImpl call, String globalCall) {
        CallImpl early = model.identify(call, globalCall);
        if (early != null) {
            new ArrayList<>(early.legs).forEach(leg -> move(leg, call));
        }
    }

    private static void move(Leg leg, CallImpl to) {
        Update.of(to).include(leg.call);
        to.update.needsAgreement = true;
        leg.call.legs.remove(leg);
        to.legs.add(leg);
        leg.call = to;
        leg.changed = true;
    }

    /** Handles the events that report a known leg's state, parties or global call. */
    void changed(Leg leg, Message event) {
        Report before = leg.report;
        Report report = new Report(leg.line, event);
        if (report.ended()) {
            ended(leg, report.cause, report.reason, event.flag("passed_over"));
            return;
        }
        CallImpl call = model.callFor(event.text("global_call"));
        if (leg.changed && (report.failed() || call != leg.call)) {
            Update.force(leg.call);
            call = model.callFor(event.text("global_call"));
        }
        leg.record(report);
        if (call != leg.call) {
            move(leg, call);
        }
        Update update = Update.of(call);
        if (!report.sameParties(before) || report.failed()
                || before.dialing() != report.dialing()) {
            leg.changed = true;
            update.needsAgreement = true;
        }
        if (!before.parties.containsAll(report.parties)) {
            update.causes.reason = report.reason;
            if (update.merge == null) {
                update.merge = Merge.seenBy(leg, before);
            }
        }
        if (report.cause != 0) {
            update.causes.cause = report.cause;
        }
        update.applyWhenReady();
    }

    private void ended(Leg leg, int cause, int reason, boolean passedOver) {
        CallImpl call = leg.call;
        if (leg.changed) {
            Update.force(call);
        }
        Update update = Update.of(call);
        Report last = leg.report;
        boolean lost = cause == CiscoCallEv.CAUSE_CALLMANAGER_FAILURE;
        boolean normal = cause == CiscoCallEv.CAUSE_NORMALCALLCLEARING || cause == 0;
        if (cause == CiscoCallEv.CAUSE_REDIRECTED || normal && replaces(reason, last)
                || update.merge != null && update.merge.controls(leg)) {
            update.causes.reason = reason;
            update.needsAgreement = true;
        } else if (!lost && !normal && !last.remote && (last.dialing() || last.awaitsAnswer())) {
            leg.failure = cause;
            update.needsAgreement = true;
        } else if (!last.remote && !(last.ringing() && leg.line.address.lines.size() > 1)) {
            // On a shared line, the call can go on at a terminal that is not open.
            call.departed.add(leg.line.address);
        }
        if (reason == CiscoFeatureReason.REASON_PARK) {
            leg.line.lastParked = last;
        }
        update.causes.cause = cause;
        update.causes.passedOver = passedOver;
        leg.ended = true;
        leg.timedOut = cause == CiscoCallEv.CAUSE_REDIRECTED
                ? reason == CiscoFeatureReason.REASON_FORWARDNOANSWER
                : !normal && !lost && cause != CiscoCallEv.CAUSE_CALLREJECTED;
        legs.remove(leg.handle);
        call.legs.remove(leg);
        call.endedLegs.add(leg.leaving ? 0 : call.endedLegs.size(), leg);
        if (lost) {
            update.merge = null;
            Update.force(call);
        } else {
            update.applyWhenReady();
        }
    }

    /** Whether a leg that ends for this reason gives its place to another party or call. */
    private static boolean replaces(int reason, Report last) {
        return reason != last.reason && (reason == CiscoFeatureReason.REASON_PARK
                || reason == CiscoFeatureReason.REASON_CALLPICKUP && last.dialing()
                || reason == CiscoFeatureReason.REASON_TRANSFER
                || reason == CiscoFeatureReason.REASON_CONFERENCE);
    }

    void mergeStarted(Leg first, Message event, boolean conference) {
        List<Leg> all = new ArrayList<>();
        all.add(first);
        event.texts("others").stream().map(legs::get).filter(Objects::nonNull).forEach(all::add);
        for (Leg leg : all) {
            if (leg.changed) {
                Update.force(leg.call);
            }
        }
        if (!conference && all.get(all.size() - 1).report.conference) {
            // A conference survives a transfer, whichever call was named first.
            Collections.reverse(all);
        }
        Update update = Update.of(first.call);
        all.forEach(leg -> update.include(leg.call));
        update.merge = new Merge(conference, all);
        merges.put(first.handle, update.merge);
        update.applyWhenReady();
    }

    void mergeEnded(Message event) {
        Merge merge = merges.remove(event.text("call"));
        if (merge != null && merge.finalCall().update != null) {
            merge.end(!event.has("result"));
            merge.finalCall().update.applyWhenReady();
        }
    }
}
