package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoFeatureReason;
import java.util.List;
import javax.telephony.Terminal;

/** The calling, called and redirecting parties of a call. Each is NONE until it is known. */
final class CallParties {
    volatile Party calling = Party.NONE;
    volatile Party called = Party.NONE;
    volatile Party currentCalling = Party.NONE;
    volatile Party currentCalled = Party.NONE;
    volatile Party lastRedirecting = Party.NONE;
    /** The caller when the call was last offered. A transfer does not change it. */
    volatile Party offeredBy = Party.NONE;
    volatile Terminal callingTerminal;
    private boolean routed;

    /** Until the call is routed, the called party is the number that the application dialed. */
    void dialed(AddressImpl destination) {
        called = new Party(destination, destination, "");
        currentCalled = called;
    }

    /** A call that is first seen in a merge has the original parties of the call that was known. */
    void inherit(CallParties known) {
        calling = known.calling;
        called = known.called;
        currentCalling = known.currentCalling;
        currentCalled = known.currentCalled;
        callingTerminal = known.callingTerminal;
        offeredBy = known.offeredBy;
        routed = known.routed;
    }

    void update(List<Leg> legs) {
        Leg source = null;
        for (Leg leg : legs) {
            if (leg.changed && (source == null || weight(leg.report) > weight(source.report))) {
                source = leg;
            }
            if (!routed && leg.report.outgoing && !leg.report.remote) {
                callingTerminal = leg.line.terminal;
            }
        }
        if (source != null && (!source.report.conference || calling == Party.NONE)) {
            update(source.report);
        }
    }

    /** The destination knows most: only it is told of a modified calling number. */
    private static int weight(Report report) {
        return report.ringing() ? 3 : report.dialing() ? 0 : report.outgoing ? 2 : 1;
    }

    private void update(Report report) {
        // A called party that is sent to a new destination becomes the caller.
        boolean reversed = !report.outgoing && report.awaitsAnswer();
        Party from = report.party(reversed ? Report.Role.CALLED : Report.Role.CALLING);
        Party to = report.party(reversed ? Report.Role.CALLING : Report.Role.CALLED);
        if (!routed) {
            calling = from;
            currentCalling = from;
        }
        if (!routed || report.ringing()) {
            offeredBy = from;
        }
        if (report.dialing() || to == Party.NONE || from == Party.NONE) {
            return;
        }
        if (routed && !report.ringing() && from.address == currentCalling.address
                && to.address == currentCalled.address) {
            return;
        }
        Party previous = currentCalled;
        lastRedirecting = withLine(report.party(Report.Role.LAST_REDIRECTING));
        currentCalling = from;
        currentCalled = to;
        Party original = report.party(Report.Role.ORIGINAL_CALLED);
        boolean pickup = report.reason == CiscoFeatureReason.REASON_CALLPICKUP;
        if (original == Party.NONE || original.shown == to.shown || pickup) {
            original = to;
        }
        // A redirect can reset the original called party, or name one in place of the redirector.
        boolean replaced = report.reason == CiscoFeatureReason.REASON_REDIRECT && (original == to
                || original.shown == lastRedirecting.shown && original.shown != previous.shown);
        if (!routed || replaced || pickup) {
            called = original;
        }
        routed = true;
    }

    /** An event names a redirecting wildcard line only by the number that was dialed. */
    private Party withLine(Party party) {
        for (Party known : new Party[] {currentCalled, lastRedirecting}) {
            if (party != Party.NONE && known.shown != known.address
                    && known.shown.getName().equals(party.shown.getName())) {
                return new Party(known.address, party.shown, party.name);
            }
        }
        return party;
    }
}
