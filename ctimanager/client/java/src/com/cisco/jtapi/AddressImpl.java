package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoAddrEvFilter;
import com.cisco.jtapi.extensions.CiscoAddressCallInfo;
import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoPickupGroup;
import com.cisco.jtapi.extensions.CiscoTerminal;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.telephony.AddressObserver;
import javax.telephony.Connection;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidStateException;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.Terminal;
import javax.telephony.callcontrol.CallControlAddressObserver;
import javax.telephony.callcontrol.CallControlForwarding;
import javax.telephony.events.Ev;

/** A directory number in a partition. Outside the provider's domain, it has no lines. */
public class AddressImpl extends Endpoint<AddressObserver> implements AddressBase {
    final String key;
    /** Whether the filter enables CiscoAddrParkStatusEv. */
    boolean reportsParking;
    /** What calls have shown an address outside the provider's domain to be. */
    int type = EXTERNAL;
    private final String partition;
    private boolean routing;
    private CiscoAddrEvFilter filter;

    AddressImpl(ProviderImpl provider, String dn, String partition) {
        super(provider, dn, Channel.ADDRESS);
        this.partition = partition;
        key = key(dn, partition);
    }

    static String key(String dn, String partition) {
        return dn + ":" + partition;
    }

    /** Keeps the lines open for route callbacks. */
    void setRouting(boolean on) {
        routing = on;
        devices().forEach(Device::retry);
    }

    void forwardingChanged(Line line, Message event) {
        // Every appearance of a shared line reports the change.
        if (line != bestLine()) {
            return;
        }
        Ev changed = new CallCtlAddrForwardEvImpl(this, EventContext.NORMAL, forwarding(event));
        for (ObserverQueue queue : observers) {
            if (queue.observer instanceof CallControlAddressObserver) {
                queue.post(Channel.ADDRESS, changed);
            }
        }
    }

    private static CallControlForwarding[] forwarding(Message message) {
        return !message.has("number") ? null
                : new CallControlForwarding[] {new CallControlForwarding(message.text("number"))};
    }

    /** Returns the first line in service, or else the first line. */
    private Line bestLine() {
        return provider.read(() -> {
            if (lines.isEmpty()) {
                throw new PlatformExceptionImpl(this + " is not in provider's domain");
            }
            return lines.stream().filter(line -> line.inService).findFirst().orElse(lines.get(0));
        });
    }

    /** A null terminal selects the first line. */
    private Line lineOn(Terminal terminal) {
        synchronized (provider.lock) {
            return lines.stream().filter(line -> terminal == null || line.terminal == terminal)
                    .findFirst().orElseThrow(() -> new PlatformExceptionImpl(
                            CiscoJtapiException.CTIERR_UNDEFINED_LINE,
                            "Address " + this + " is not on terminal " + terminal));
        }
    }

    private Terminal[] terminals(Predicate<Line> wanted) {
        return provider.array(
                lines, line -> wanted.test(line) ? line.terminal : null, new CiscoTerminal[0]);
    }

    @Override
    boolean isObserved() {
        return routing || super.isObserved();
    }

    @Override
    List<Device> devices() {
        return lines.stream().map(Line::device).collect(Collectors.toList());
    }

    @Override
    void requireUnrestricted() {
        if (lines.stream().allMatch(line -> line.restricted)) {
            throw new PlatformExceptionImpl(CiscoJtapiException.CTIERR_LINE_RESTRICTED,
                    "Address " + this + " is restricted from CTI control");
        }
    }

    @Override
    void snapshot(ObserverQueue queue) {
        for (Line line : lines) {
            queue.post(Channel.ADDRESS, line.stateEvent());
        }
        if (reportsParking) {
            provider.parked.snapshot(this, event -> queue.post(Channel.ADDRESS, event));
        }
    }

    @Override
    Ev observationEnded() {
        return new AddrObservationEndedEvImpl(this, EventContext.NORMAL);
    }

    @Override
    public void addObserver(AddressObserver observer)
            throws ResourceUnavailableException, MethodNotSupportedException {
        add(observer);
    }

    @Override
    public void removeObserver(AddressObserver observer) {
        remove(observer);
    }

    @Override
    public AddressObserver[] getObservers() {
        return observers.toArray(new AddressObserver[0]);
    }

    @Override
    public String getPartition() {
        return partition;
    }

    @Override
    public int getType() {
        synchronized (provider.lock) {
            return !lines.isEmpty() ? INTERNAL : getName().isEmpty() ? EXTERNAL_UNKNOWN : type;
        }
    }

    @Override
    public int getState() {
        return getInServiceAddrTerminals() == null ? OUT_OF_SERVICE : IN_SERVICE;
    }

    @Override
    public int getRegistrationState() {
        return getState();
    }

    @Override
    public Terminal[] getTerminals() {
        return terminals(line -> true);
    }

    @Override
    public Terminal[] getInServiceAddrTerminals() {
        return provider.read(() -> terminals(line -> line.inService));
    }

    @Override
    public Terminal[] getRestrictedAddrTerminals() {
        return terminals(line -> line.restricted);
    }

    @Override
    public boolean isRestricted(Terminal terminal) {
        synchronized (provider.lock) {
            return lineOn(terminal).restricted;
        }
    }

    @Override
    public int getButtonPosition(Terminal terminal) {
        synchronized (provider.lock) {
            Line line = lineOn(terminal);
            return line.terminal.lines.indexOf(line) + 1;
        }
    }

    @Override
    public int getMaxCalls(Terminal terminal) {
        return lineOn(terminal).description.number("max_calls");
    }

    @Override
    public int getBusyTrigger(Terminal terminal) {
        return lineOn(terminal).description.number("busy_trigger");
    }

    @Override
    public int getAutoAnswerStatus(Terminal terminal) throws InvalidStateException,
            MethodNotSupportedException {
        return lineOn(terminal).description.number("auto_answer");
    }

    @Override
    public String getUnicodeLabel(Terminal terminal) {
        return lineOn(terminal).description.text("label");
    }

    @Override
    public String getAsciiLabel(Terminal terminal) {
        return getUnicodeLabel(terminal).replaceAll("\\P{ASCII}", "?");
    }

    @Override
    public CiscoPickupGroup getPickupGroup() {
        Message line = bestLine().description;
        return !line.has("pickup_group") ? null : new CiscoPickupGroupImpl(
                line.text("pickup_group"), line.text("pickup_partition"));
    }

    @Override
    public int getAutoAcceptStatus(Terminal terminal)
            throws InvalidStateException, MethodNotSupportedException {
        provider.requireInService();
        synchronized (provider.lock) {
            Line line = lineOn(terminal);
            return line.autoAccept || !(line.terminal instanceof BaseMediaTerminal)
                    ? AUTOACCEPT_ON : AUTOACCEPT_OFF;
        }
    }

    @Override
    public void setAutoAcceptStatus(int status, Terminal terminal)
            throws InvalidStateException, MethodNotSupportedException {
        Line line = lineOn(terminal);
        boolean on = status == AUTOACCEPT_ON;
        if (!on && status != AUTOACCEPT_OFF || !(line.terminal instanceof BaseMediaTerminal)) {
            throw new PlatformExceptionImpl(CiscoJtapiException.CTIERR_INVALID_PARAMETER,
                    "use AUTOACCEPT_ON or AUTOACCEPT_OFF with a CTI port or route point");
        }
        line.request("LineAutoAcceptChange", "auto_accept", on).check();
        provider.change(() -> {
            if (line.autoAccept != on) {
                line.autoAccept = on;
                observers.post(new CiscoAddrAutoAcceptStatusChangedEvImpl(
                        this, EventContext.NORMAL, line.terminal, status));
            }
        });
    }

    @Override
    public CallControlForwarding[] getForwarding() throws MethodNotSupportedException {
        try {
            return forwarding(bestLine().request("LineGetForwardInfo", null, null).check());
        } catch (InvalidStateException e) {
            // Cisco documents a wrong result for an address that is out of service, not an error.
            return null;
        }
    }

    @Override
    public void setForwarding(CallControlForwarding[] instructions)
            throws InvalidArgumentException, InvalidStateException, MethodNotSupportedException {
        CallControlForwarding only =
                instructions != null && instructions.length == 1 ? instructions[0] : null;
        if (only == null || only.getType() != CallControlForwarding.FORWARD_UNCONDITIONALLY
                || only.getFilter() != CallControlForwarding.ALL_CALLS
                || Objects.toString(only.getDestinationAddress(), "").isEmpty()) {
            throw new InvalidArgumentExceptionImpl("setForwarding takes one instruction, which"
                    + " forwards all calls unconditionally to a destination");
        }
        bestLine().request("LineSetForward", "destination", only.getDestinationAddress())
                .argument().check();
    }

    @Override
    public void cancelForwarding() throws InvalidStateException, MethodNotSupportedException {
        bestLine().request("LineSetForward", "destination", null).check();
    }

    @Override
    public void setMessageWaiting(String destination, boolean enable)
            throws InvalidStateException, MethodNotSupportedException, PrivilegeViolationException {
        Line line = bestLine();
        line.device().request(line, () -> line.newRequest("LineSetMessageWaiting")
                .with("destination", destination).with("on", enable)).privilege().check();
    }

    @Override
    public Connection[] getConnections() {
        return provider.read(() -> provider.calls.connections(this));
    }

    @Override
    public CiscoAddressCallInfo getAddressCallInfo(Terminal terminal) {
        return LineFeatures.callInfo(lineOn(terminal));
    }

    @Override
    public void clearCallConnections() throws PrivilegeViolationException {
        LineFeatures.clearCalls(this);
    }

    @Override
    public CiscoAddrEvFilter getFilter() {
        synchronized (provider.lock) {
            filter = filter == null ? new CiscoAddrEvFilterImpl() : filter;
            return filter;
        }
    }

    @Override
    public void setFilter(CiscoAddrEvFilter replacement) {
        boolean parking = replacement != null && replacement.getCiscoAddrParkStatusEvFilter();
        provider.change(() -> {
            if (parking && !reportsParking) {
                provider.features.requestParkStatus();
                provider.parked.snapshot(this, observers::post);
            }
            filter = replacement;
            reportsParking = parking;
        });
    }

    // The cluster has no persistent calls, recording or voice mail.

    @Override
    public Connection getPersistentConnection(Terminal terminal) {
        return null;
    }

    @Override
    public int getRecordingConfig(Terminal terminal) throws InvalidStateException,
            MethodNotSupportedException {
        return NO_RECORDING;
    }

    @Override
    public String getVoiceMailPilot() {
        return "";
    }
}
