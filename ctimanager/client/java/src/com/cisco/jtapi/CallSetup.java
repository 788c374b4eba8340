package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoRTPParams;
import javax.telephony.Connection;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidPartyException;
import javax.telephony.InvalidStateException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.TerminalConnection;

/** Places an idle call: connect, off hook and consult. Methods block and take the lock. */
final class CallSetup {
    private final CallImpl call;
    private final ProviderImpl provider;
    /** Null for a call that stops at dial tone. */
    private final String digits;
    /** The media address to use in place of CiscoMediaOpenLogicalChannelEv, or null. */
    CiscoRTPParams rtpParams;
    private Leg leg;
    private ConnectionImpl origin;
    private ConnectionImpl destination;

    CallSetup(CallImpl call, String digits) {
        this.call = call;
        this.provider = call.provider;
        this.digits = digits;
    }

    /** Returns the caller's connection. */
    Connection from(Line line) throws InvalidStateException, PrivilegeViolationException,
            ResourceUnavailableException {
        provider.requireInService();
        return place(new Request("LineCallInitiate").with("line_handle", line.awaitHandle())
                .with("called", digits), line, null);
    }

    /** Returns the caller's connection. */
    Connection consulting(TerminalConnection held) throws InvalidArgumentException,
            InvalidStateException, PrivilegeViolationException, ResourceUnavailableException {
        if (!(held instanceof TerminalConnectionImpl)
                || ((TerminalConnectionImpl) held).provider != provider) {
            throw new InvalidArgumentExceptionImpl(
                    held + " is not a terminal connection of this provider");
        }
        TerminalConnectionImpl terminal = (TerminalConnectionImpl) held;
        terminal.requireActive();
        String name = call.getConferenceEnable() ? "CallSetupConference" : "CallSetupTransfer";
        Leg first = terminal.leg;
        return place(first.request(name).with("destination", digits), first.line, terminal);
    }

    private Connection place(Request request, Line line, TerminalConnectionImpl consulting)
            throws InvalidStateException, PrivilegeViolationException,
            ResourceUnavailableException {
        synchronized (provider.lock) {
            call.requireIdle();
            call.setup = this;
            call.consulting = consulting;
            if (digits != null) {
                call.parties.dialed(call.model.destination(digits));
            }
        }
        try {
            call.outcome(provider.request(request,
                    ok -> call.model.legs.expect(ok.text("call"), call),
                    () -> leg == null ? !line.inService : finished())).check();
            call.require(leg != null, "the line went out of service");
            return origin;
        } finally {
            synchronized (provider.lock) {
                call.setup = null;
                if (leg == null) {
                    call.model.legs.cancelExpected(call);
                }
            }
        }
    }

    /** Needs the lock. */
    void started(Leg first) {
        leg = first;
        leg.rtpParams = rtpParams;
    }

    /** Needs the lock. */
    void created(ConnectionImpl connection) {
        if (origin == null) {
            origin = connection;
        } else if (destination == null) {
            destination = connection;
        }
    }

    private boolean finished() {
        return origin != null && (digits == null || ConnectionState.DIALING.before(origin.state));
    }

    /** Returns both connections, or throws if the call failed. */
    Connection[] connections() throws InvalidPartyException {
        if (destination != null) {
            return new Connection[] {origin, destination};
        }
        boolean busy = leg.failure == CiscoCallEv.CAUSE_USERBUSY;
        if (!busy && (leg.report.unparking || leg.call != call)) {
            return new Connection[] {origin, ConnectionImpl.outside(call, digits)};
        }
        if (leg.failure == 0 && !leg.report.dialing()) {
            // A shared line has called itself.
            return new Connection[] {origin, origin};
        }
        if (leg.failure == CiscoCallEv.CAUSE_UNALLOCATEDNUMBER
                || leg.failure == CiscoCallEv.CAUSE_INVALIDNUMBERFORMAT) {
            throw new InvalidPartyExceptionImpl(InvalidPartyException.DESTINATION_PARTY,
                    CiscoJtapiException.CTIERR_DESTINATION_UNKNOWN,
                    "there is no number " + digits + " that " + origin.address + " can reach");
        }
        throw new PlatformExceptionImpl(CiscoJtapiException.CTIERR_CALL_DROPPED,
                "Could not meet post conditions of connect(): the call to " + digits
                + (leg.failure == 0 ? " was dropped" : " failed with cause " + leg.failure));
    }
}
