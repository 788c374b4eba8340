package com.cisco.jtapi;

import javax.telephony.InvalidStateException;
import javax.telephony.events.AddrEv;
import javax.telephony.events.ProvEv;

/** An address on one terminal. A shared line is an address with several of these. */
final class Line extends Openable {
    final TerminalImpl terminal;
    final AddressImpl address;
    /** An element of "lines" in the bridge's messages. */
    volatile Message description;
    boolean autoAccept;
    /** The last report of the call that it parked most recently, or null. */
    Report lastParked;

    Line(TerminalImpl terminal, AddressImpl address) {
        super(terminal.provider, "line_handle", "LineClose");
        this.terminal = terminal;
        this.address = address;
    }

    boolean hasCallObservers() {
        return !address.callObservers.isEmpty() || !terminal.callObservers.isEmpty();
    }

    /** Whether Cisco's jar would know the line's calls. */
    boolean seesCalls() {
        return hasCallObservers() || device().isRegistered()
                || address instanceof RouteAddressImpl && ((RouteAddressImpl) address).isRouting();
    }

    /** Opens the line if necessary, and blocks until it is known to be in service. */
    String awaitHandle() throws InvalidStateException {
        Pitfall early = device().admit(this);
        provider.change(() -> {
            if (!hasCallObservers()) {
                throw new PlatformExceptionImpl(this + ": a call can be made only from a terminal"
                        + " or address with a call observer; call addCallObserver first");
            }
            if (handle == null) {
                device().retry();
            }
        });
        provider.awaitOpens();
        synchronized (provider.lock) {
            device().requireInService(this, early);
            return handle;
        }
    }

    /** Makes a blocking request with one field, which is omitted if its value is null. */
    Outcome request(String name, String field, Object value) throws InvalidStateException {
        return device().request(this, () -> newRequest(name).with(field, value));
    }

    AddrEv stateEvent() {
        return inService
                ? new CiscoAddrInServiceEvImpl(address, EventContext.NORMAL, terminal)
                : new CiscoAddrOutOfServiceEvImpl(address, outOfServiceContext(), terminal);
    }

    @Override
    void handle(Message event) {
        if (event.event().equals("LineForward")) {
            address.forwardingChanged(this, event);
        } else {
            super.handle(event);
        }
    }

    @Override
    void forget() {
        if (handle != null && !provider.isShutDown()) {
            provider.calls.lineClosed(this);
        }
        super.forget();
    }

    @Override
    void report() {
        if (!inService) {
            provider.calls.lineOutOfService(this);
        }
        address.observers.post(stateEvent());
    }

    @Override
    Device device() {
        return terminal.device;
    }

    @Override
    boolean isNeeded() {
        return terminal.isObserved() || address.isObserved();
    }

    @Override
    Request openRequest() {
        return device().handle == null ? null : device().newRequest("LineOpen")
                .with("dn", address.getName()).with("partition", address.getPartition())
                .with("auto_accept", autoAccept);
    }

    @Override
    ProvEv restrictionEvent() {
        EventContext context = restrictionContext();
        if (address.lines.stream().allMatch(line -> line == this || line.restricted)) {
            return restricted
                    ? new CiscoAddrRestrictedEvImpl(provider, context, address)
                    : new CiscoAddrActivatedEvImpl(provider, context, address);
        }
        return restricted
                ? new CiscoAddrRestrictedOnTerminalEvImpl(provider, context, address, terminal)
                : new CiscoAddrActivatedOnTerminalEvImpl(provider, context, address, terminal);
    }

    @Override
    public String toString() {
        return "Address " + address + " on " + terminal;
    }
}
