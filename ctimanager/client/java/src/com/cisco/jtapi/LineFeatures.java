package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoAddressCallInfo;
import com.cisco.jtapi.extensions.CiscoBaseMediaTerminal;
import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoRTPHandle;
import com.cisco.jtapi.extensions.CiscoRTPParams;
import com.cisco.jtapi.extensions.CiscoTerminal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import javax.telephony.Address;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidStateException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.Terminal;
import javax.telephony.TerminalConnection;

/** The methods of terminals and addresses that act on calls. They block and take the lock. */
final class LineFeatures {
    private LineFeatures() {
    }

    static Line line(ProviderImpl provider, Terminal terminal, Address address)
            throws InvalidArgumentException {
        synchronized (provider.lock) {
            Line line = terminal instanceof TerminalImpl
                    ? ((TerminalImpl) terminal).line(address) : null;
            if (line == null || terminal.getProvider() != provider) {
                throw new InvalidArgumentExceptionImpl(
                        "this provider has no address " + address + " on terminal " + terminal);
            }
            return line;
        }
    }

    static TerminalConnection unpark(TerminalImpl terminal, Address address, String number)
            throws InvalidArgumentException, InvalidStateException, ResourceUnavailableException {
        Leg leg = take(terminal, address, new Request("LineCallUnPark").with("number", number),
                report -> !report.dialing() && report.state != Report.State.PROCEEDING);
        return terminal.provider.read(leg::terminalConnection);
    }

    /** Makes a call of a pickup group ring on the address. A null group is its own. */
    static Leg pickup(TerminalImpl terminal, Address address, String group)
            throws InvalidArgumentException, InvalidStateException, ResourceUnavailableException {
        // Only a phone accepts a call by itself.
        boolean phone = !(terminal instanceof CiscoBaseMediaTerminal);
        return take(terminal, address, new Request("LineCallPickup").with("group", group),
                report -> !phone || report.state != Report.State.OFFERING);
    }

    /** Sends a request that brings a call to a line, and waits until it has arrived. */
    private static Leg take(TerminalImpl terminal, Address address, Request request,
            Predicate<Report> arrived)
            throws InvalidArgumentException, InvalidStateException, ResourceUnavailableException {
        ProviderImpl provider = terminal.provider;
        Line line = line(provider, terminal, address);
        provider.requireInService();
        AtomicReference<Leg> taken = new AtomicReference<>();
        Message response = provider.request(request.with("line_handle", line.awaitHandle()),
                ok -> taken.set(provider.calls.legs.get(ok.text("call"))), () -> {
                    Leg leg = taken.get();
                    return leg == null || leg.gone
                            || leg.call.update == null && arrived.test(leg.report);
                });
        Outcome.of(response).state(terminal, InvalidStateException.TERMINAL_OBJECT,
                CiscoTerminal.IN_SERVICE)
                .resource().argument().check();
        if (taken.get() == null) {
            throw new PlatformExceptionImpl(CiscoJtapiException.CTIERR_CALL_DROPPED,
                    "the call ended before it reached " + address);
        }
        return taken.get();
    }

    static void setRtpParams(TerminalImpl terminal, CiscoRTPHandle handle, CiscoRTPParams params)
            throws InvalidArgumentException, InvalidStateException, PrivilegeViolationException {
        Leg leg = RTPHandleImpl.legOf(handle);
        if (leg == null || leg.line.terminal != terminal || params == null) {
            throw new InvalidArgumentExceptionImpl("setRTPParams needs parameters and the handle "
                    + "from a CiscoMediaOpenLogicalChannelEv of " + terminal);
        }
        terminal.provider.requireInService();
        Outcome.of(terminal.provider.request(Media.setRtp(leg, params)))
                .state(terminal, InvalidStateException.TERMINAL_OBJECT, CiscoTerminal.IN_SERVICE)
                .privilege().argument().check();
    }

    static CiscoAddressCallInfo callInfo(Line line) {
        ProviderImpl provider = line.terminal.provider;
        return provider.read(() -> {
            List<Leg> legs = provider.calls.legs.on(line);
            legs.removeIf(leg -> leg.connection == null);
            int limit = line.description.number("max_calls");
            int held = (int) legs.stream().filter(leg -> leg.held).count();
            return new CiscoAddressCallInfo(legs.size() - held, limit, held, limit,
                    legs.stream().map(leg -> leg.connection.call).toArray(CiscoCall[]::new));
        });
    }

    /** Hangs up all calls of an address. One that cannot be hung up is ending anyway. */
    static void clearCalls(AddressImpl address) {
        ProviderImpl provider = address.provider;
        List<Leg> legs = new ArrayList<>();
        provider.awaitOpens();
        synchronized (provider.lock) {
            address.lines.forEach(line -> legs.addAll(provider.calls.legs.on(line)));
        }
        legs.forEach(leg -> provider.request(leg.request("CallDisconnect"), null, () -> leg.gone));
    }
}
