package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoRTPInputKeyEv;
import com.cisco.jtapi.extensions.CiscoRTPInputProperties;
import com.cisco.jtapi.extensions.CiscoRTPInputStartedEv;
import com.cisco.jtapi.extensions.CiscoRTPInputStoppedEv;
import com.cisco.jtapi.extensions.CiscoRTPOutputKeyEv;
import com.cisco.jtapi.extensions.CiscoRTPOutputProperties;
import com.cisco.jtapi.extensions.CiscoRTPOutputStartedEv;
import com.cisco.jtapi.extensions.CiscoRTPOutputStoppedEv;
import com.cisco.jtapi.extensions.CiscoTermDataEv;
import com.cisco.jtapi.extensions.CiscoTermDeviceStateActiveEv;
import com.cisco.jtapi.extensions.CiscoTermDeviceStateAlertingEv;
import com.cisco.jtapi.extensions.CiscoTermDeviceStateHeldEv;
import com.cisco.jtapi.extensions.CiscoTermDeviceStateIdleEv;
import com.cisco.jtapi.extensions.CiscoTermEvFilter;
import com.cisco.jtapi.extensions.CiscoTermSnapshotCompletedEv;
import com.cisco.jtapi.extensions.CiscoTermSnapshotEv;
import com.cisco.jtapi.extensions.CiscoTerminalProtocol;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.telephony.Address;
import javax.telephony.Call;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidStateException;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.TerminalConnection;
import javax.telephony.TerminalObserver;
import javax.telephony.events.Ev;
import javax.telephony.events.TermEv;

/** A phone, and the base class of CTI ports and route points. */
public class TerminalImpl extends TerminalDefaults implements TerminalBase {
    private static final int DATA_MAX = 2000;

    final Device device;
    /** An element of "devices" in the bridge's messages. */
    volatile Message description;
    private volatile CiscoTermEvFilter filter = new CiscoTermEvFilterImpl();

    TerminalImpl(ProviderImpl provider, Message description) {
        super(provider, description.text("name"));
        this.description = description;
        device = new Device(this, description.flag("restricted"));
    }

    /** Returns null if the address is not on this terminal. */
    Line line(Address address) {
        for (Line line : lines) {
            if (line.address == address) {
                return line;
            }
        }
        return null;
    }

    CiscoMediaCapability[] capabilities() {
        return device.registration.capabilities;
    }

    /** Posts an event to the terminal's observers if the filter lets it pass. */
    void post(TermEv event) {
        if (passes(event)) {
            observers.post(event);
        }
    }

    boolean wantsDeviceState() {
        return filter.getDeviceStateIdleEvFilter() || filter.getDeviceStateActiveEvFilter()
                || filter.getDeviceStateAlertingEvFilter() || filter.getDeviceStateHeldEvFilter();
    }

    private boolean passes(TermEv event) {
        switch (event.getID()) {
        case CiscoRTPInputStartedEv.ID:
        case CiscoRTPInputStoppedEv.ID:
        case CiscoRTPOutputStartedEv.ID:
        case CiscoRTPOutputStoppedEv.ID:
            return filter.getRTPEventsEnabled();
        case CiscoRTPInputKeyEv.ID:
        case CiscoRTPOutputKeyEv.ID:
            return filter.getRTPKeyEventsEnabled();
        case CiscoTermSnapshotEv.ID:
        case CiscoTermSnapshotCompletedEv.ID:
            return filter.getSnapshotEnabled();
        case CiscoTermDataEv.ID:
            return filter.getDeviceDataEnabled();
        case CiscoTermDeviceStateIdleEv.ID:
            return filter.getDeviceStateIdleEvFilter();
        case CiscoTermDeviceStateActiveEv.ID:
            return filter.getDeviceStateActiveEvFilter();
        case CiscoTermDeviceStateAlertingEv.ID:
            return filter.getDeviceStateAlertingEvFilter();
        case CiscoTermDeviceStateHeldEv.ID:
            return filter.getDeviceStateHeldEvFilter();
        default:
            return true;
        }
    }

    private void reportDeviceState() {
        if (device.inService && wantsDeviceState()) {
            provider.calls.reportDeviceState(this);
        }
    }

    /** Reads something that is known only while the terminal is in service. */
    private <T> T readInService(Supplier<T> getter) throws InvalidStateException {
        Pitfall early = device.admit(device);
        // Even a callback waits for this terminal, because it may just have added the observer.
        provider.await(() -> !provider.opening.contains(device)
                && Collections.disjoint(provider.opening, lines));
        synchronized (provider.lock) {
            device.requireInService(device, early);
            return getter.get();
        }
    }

    /** Reads something about the terminal's registration. A closed phone opens for that long. */
    <T> T probe(Supplier<T> getter) {
        synchronized (provider.lock) {
            if (device.hasState()) {
                return getter.get();
            }
            provider.change(() -> device.use(device, 1));
        }
        try {
            provider.await(() -> !provider.opening.contains(device));
            synchronized (provider.lock) {
                return getter.get();
            }
        } finally {
            provider.change(() -> device.use(device, -1));
        }
    }

    @Override
    List<Device> devices() {
        return device.removed ? Collections.emptyList() : Collections.singletonList(device);
    }

    @Override
    void requireUnrestricted() {
        if (device.restricted) {
            throw new PlatformExceptionImpl(CiscoJtapiException.CTIERR_DEVICE_RESTRICTED,
                    device + " is restricted from CTI control");
        }
    }

    @Override
    void snapshot(ObserverQueue queue) {
        queue.post(Channel.TERMINAL, device.stateEvent());
        reportDeviceState();
    }

    @Override
    Ev observationEnded() {
        return new TermObservationEndedEvImpl(this, EventContext.NORMAL);
    }

    @Override
    public void addObserver(TerminalObserver observer)
            throws ResourceUnavailableException, MethodNotSupportedException {
        add(observer);
    }

    @Override
    public void removeObserver(TerminalObserver observer) {
        remove(observer);
    }

    @Override
    public TerminalObserver[] getObservers() {
        return observers.toArray(new TerminalObserver[0]);
    }

    @Override
    public CiscoTermEvFilter getFilter() {
        return filter;
    }

    @Override
    public void setFilter(CiscoTermEvFilter replacement) {
        filter = Objects.requireNonNull(replacement, "filter");
        provider.change(this::reportDeviceState);
    }

    @Override
    public Address[] getAddresses() {
        return provider.array(lines, line -> line.address, new CiscoAddress[0]);
    }

    @Override
    public int getState() {
        return provider.read(() -> device.inService) ? IN_SERVICE : OUT_OF_SERVICE;
    }

    @Override
    public int getRegistrationState() {
        return getState();
    }

    @Override
    public boolean isRegistered() {
        return probe(() -> device.inService);
    }

    @Override
    public boolean isRestricted() {
        synchronized (provider.lock) {
            return device.restricted;
        }
    }

    @Override
    public int getType() {
        return description.number("model_number");
    }

    @Override
    public String getTypeName() {
        return description.text("model");
    }

    @Override
    public int getLoginType() {
        return description.text("login_user").isEmpty() ? NO_LOGIN : NATIVE_LOGIN;
    }

    @Override
    public String getEMLoginUsername() throws InvalidStateException {
        synchronized (provider.lock) {
            provider.requireInService();
            if (!device.isNeeded()) {
                throw new InvalidStateExceptionImpl(this, InvalidStateException.TERMINAL_OBJECT,
                        OUT_OF_SERVICE, CiscoJtapiException.CTIERR_DEVICE_NOT_OPEN,
                        device + " has no observer; add one first");
            }
            return description.text("login_user");
        }
    }

    @Override
    public int getProtocol() {
        return description.text("protocol").equals("SIP")
                ? CiscoTerminalProtocol.PROTOCOL_SIP : CiscoTerminalProtocol.PROTOCOL_SCCP;
    }

    @Override
    public String sendData(String data) throws InvalidStateException, MethodNotSupportedException {
        return new String(sendData(data.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    @Override
    public byte[] sendData(byte[] data) throws InvalidStateException, MethodNotSupportedException {
        if (data.length > DATA_MAX) {
            throw new PlatformExceptionImpl(CiscoJtapiException.DATA_SIZE_LIMIT_EXCEEDED,
                    "sendData takes at most " + DATA_MAX + " bytes, not " + data.length);
        }
        return device.request(device,
                () -> device.newRequest("DeviceDataPassThrough").with("data", data))
                .check().bytes("data");
    }

    @Override
    public TerminalConnection[] getTerminalConnections() {
        return provider.read(() -> provider.calls.terminalConnections(this));
    }

    @Override
    public InetAddress getIPV4Address() throws InvalidStateException, MethodNotSupportedException {
        // It needs a registered phone, but no observer.
        InetAddress ip = probe(() -> device.inService ? device.ip : null);
        if (ip == null) {
            synchronized (provider.lock) {
                device.requireInService(device, null);
            }
        }
        return ip;
    }

    @Override
    public int getDeviceState() throws InvalidStateException {
        return readInService(() -> provider.calls.deviceState(this));
    }

    @Override
    public CiscoRTPInputProperties getRTPInputProperties() throws InvalidStateException {
        return readInService(() -> provider.calls.media.input(this));
    }

    @Override
    public CiscoRTPOutputProperties getRTPOutputProperties() throws InvalidStateException {
        return readInService(() -> provider.calls.media.output(this));
    }

    @Override
    public void createSnapshot() throws InvalidStateException {
        readInService(() -> this);
        provider.change(() -> provider.calls.media.snapshot(this));
    }

    @Override
    public TerminalConnection unPark(Address address, String number)
            throws InvalidArgumentException, InvalidStateException, ResourceUnavailableException {
        return LineFeatures.unpark(this, address, number);
    }

    @Override
    public Call pickup(Address address) throws InvalidStateException {
        return groupPickup(address, null);
    }

    @Override
    public Call groupPickup(Address address, String group) throws InvalidStateException {
        try {
            return LineFeatures.pickup(this, address, group).call;
        } catch (InvalidArgumentException | ResourceUnavailableException e) {
            // Cisco's pickup methods do not declare these.
            throw new PlatformExceptionImpl(((CodedException) e).getErrorCode(), e.getMessage());
        }
    }
}
