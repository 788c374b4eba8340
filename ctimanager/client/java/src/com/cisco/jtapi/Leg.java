package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoMediaSecurityIndicator;
import com.cisco.jtapi.extensions.CiscoRTPHandle;
import com.cisco.jtapi.extensions.CiscoRTPInputProperties;
import com.cisco.jtapi.extensions.CiscoRTPOutputProperties;
import com.cisco.jtapi.extensions.CiscoRTPParams;
import java.util.ArrayList;
import java.util.List;

/** A CTI call: the part that one open line has in a call. It can be ahead of the JTAPI objects. */
final class Leg {
    final String handle;
    final Line line;
    final CiscoRTPHandle rtpHandle = new RTPHandleImpl(this);
    /** The leg was found by a snapshot, so its earlier states are not reported. */
    final boolean existing;

    /** The handle that the application sees as the call leg ID. */
    volatile String id;
    /** The latest report, other than that of the leg's end. */
    Report report;
    /** The call that the cluster last placed the leg in. */
    volatile CallImpl call;
    /** Where the application sees the leg; null until it does. */
    ConnectionImpl connection;
    /** The application has not seen the leg's present parties yet. */
    boolean changed = true;
    boolean rang;
    boolean held;
    /** The application has asked to disconnect it. */
    volatile boolean leaving;
    boolean ended;
    /** The application has seen the leg's end. */
    volatile boolean gone;
    /** CallManager took the call away because nobody accepted or answered it. */
    boolean timedOut;
    /** Why the call did not reach its destination (Q.850), or 0. */
    int failure;
    /** The destination of a redirect that the application has requested. */
    volatile AddressImpl redirectedTo;
    RouteSessionImpl route;
    CiscoRTPInputProperties input;
    CiscoRTPOutputProperties output;
    CiscoRTPParams rtpParams;
    /** The other party sends its keys as RFC 4733 packets. */
    boolean digitsInRtp;
    /** The cluster has been asked to remove those packets. */
    boolean detectsDigits;
    int security = CiscoMediaSecurityIndicator.MEDIA_NOT_ENCRYPTED;

    Leg(String handle, Line line, boolean existing) {
        this.handle = handle;
        this.id = handle;
        this.line = line;
        this.existing = existing;
    }

    void record(Report next) {
        report = next;
        rang |= next.state == Report.State.ACCEPTED;
        // A held call stays held while it rings at a new destination.
        held = next.state == Report.State.ONHOLD || held && next.awaitsAnswer();
        if (next.failed() && failure == 0) {
            failure = next.cause != 0 ? next.cause : next.state == Report.State.BUSY
                    ? CiscoCallEv.CAUSE_USERBUSY : CiscoCallEv.CAUSE_NORMALUNSPECIFIED;
        }
    }

    /** IDLE while the call is only offered, when there is no terminal connection. */
    TerminalState terminalState() {
        if (held) {
            return TerminalState.HELD;
        }
        if (report.remote) {
            return TerminalState.BRIDGED;
        }
        if (report.ringing()) {
            return rang ? TerminalState.RINGING : TerminalState.IDLE;
        }
        return TerminalState.TALKING;
    }

    /** Own legs rank above remote ones; then ringing above talking above held. */
    int prominence() {
        return (report.remote ? 0 : 3) + (report.ringing() ? 2 : held ? 0 : 1);
    }

    /** Returns null if the leg has none. */
    TerminalConnectionImpl terminalConnection() {
        TerminalConnectionImpl found = connection == null ? null : connection.on(line);
        return found != null && found.leg == this ? found : null;
    }

    Request request(String name) {
        return new Request(name).with("call", handle);
    }

    /** A redirect request that lacks only its destination. */
    Request redirect(boolean ownSearchSpace, String originalCalled, boolean resetOriginalCalled) {
        return request("CallRedirect").with("css", ownSearchSpace ? "address" : null)
                .with("original_called", "".equals(originalCalled) ? null : originalCalled)
                .with("reset_original_called", resetOriginalCalled ? true : null);
    }

    /** The legs that take requests. A call held at another terminal does, as a last resort. */
    static List<Leg> inControl(List<Leg> legs) {
        List<Leg> found = new ArrayList<>(legs);
        found.removeIf(leg -> leg.report.remote);
        if (found.isEmpty()) {
            legs.stream().filter(leg -> leg.held).limit(1).forEach(found::add);
        }
        return found;
    }
}
