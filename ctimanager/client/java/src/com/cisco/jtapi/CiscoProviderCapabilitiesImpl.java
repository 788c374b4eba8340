package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoProviderCapabilities;

/** What a provider may do. It is not generated, because its public constructor is released. */
public final class CiscoProviderCapabilitiesImpl extends Value
        implements CiscoProviderCapabilities {
    private final boolean anyTerminal;
    private final boolean parkNumbers;
    private final boolean callingParty;
    private final boolean autoPickup;

    public CiscoProviderCapabilitiesImpl(boolean anyTerminal, boolean parkNumbers,
            boolean callingParty) {
        this(anyTerminal, parkNumbers, callingParty, false);
    }

    CiscoProviderCapabilitiesImpl(boolean anyTerminal, boolean parkNumbers, boolean callingParty,
            boolean autoPickup) {
        this.anyTerminal = anyTerminal;
        this.parkNumbers = parkNumbers;
        this.callingParty = callingParty;
        this.autoPickup = autoPickup;
    }

    @Override
    Object[] fields() {
        return new Object[] {anyTerminal, parkNumbers, callingParty, autoPickup};
    }

    @Override
    public boolean canObserveAnyTerminal() {
        return anyTerminal;
    }

    @Override
    public boolean canMonitorParkDNs() {
        return parkNumbers;
    }

    @Override
    public boolean canModifyCallingParty() {
        return callingParty;
    }

    @Override
    public boolean canAutoPickup() {
        return autoPickup;
    }

    @Override
    public boolean isObservable() {
        return true;
    }

    @Override
    public boolean canMonitor() {
        return false;
    }

    @Override
    public boolean canRecord() {
        return false;
    }

    @Override
    public boolean canSupportIPv6() {
        return false;
    }
}
