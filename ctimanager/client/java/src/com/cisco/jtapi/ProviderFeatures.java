package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoProvFeatureID;
import com.cisco.jtapi.extensions.CiscoProviderCapabilities;
import com.cisco.jtapi.extensions.CiscoTerminal;
import java.util.function.Consumer;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidStateException;
import javax.telephony.PrivilegeViolationException;

/** The user's capabilities, the super provider, and the features of registerFeature. */
final class ProviderFeatures {
    // CTI_MAY_... of cti.h.
    private static final int SRTP_KEYS = 1;
    private static final int ALL_DEVICES = 16;
    private static final int CALLING_NUMBER = 32;
    private static final int PARK = 64;
    private static final int AUTO_PICKUP = 128;

    /** Whether phones and ports stay open to report their registrations. */
    boolean monitorsTerminals;

    private final ProviderImpl provider;
    private volatile int allowed;
    /** Set when the request is sent, so that another change of the filter cannot undo it. */
    private boolean parkRequested;
    private boolean parkStatusRequested;

    ProviderFeatures(ProviderImpl provider) {
        this.provider = provider;
    }

    void opened(Message response) {
        allowed = response.number("capabilities");
    }

    CiscoProviderCapabilities capabilities() {
        return new CiscoProviderCapabilitiesImpl(may(ALL_DEVICES), may(PARK), may(CALLING_NUMBER),
                may(AUTO_PICKUP));
    }

    void userChanged(Message event) {
        int changed = allowed ^ event.number("capabilities");
        allowed ^= changed;
        if ((changed & ~SRTP_KEYS) != 0) {
            provider.observers.post(new CiscoProviderCapabilityChangedEvImpl(provider,
                    EventContext.NORMAL, capabilities(), (changed & ALL_DEVICES) != 0,
                    (changed & PARK) != 0, (changed & CALLING_NUMBER) != 0));
        }
        if (!may(PARK)) {
            parkRequested = false;
            provider.parked.clear();
        }
        if (!may(PARK) && provider.parked.reportsToProvider()) {
            provider.parked.reportToProvider(false);
            provider.observers.post(new CiscoProvFeatureUnRegisteredEvImpl(
                    provider, EventContext.NORMAL, CiscoProvFeatureID.MONITOR_CALLPARK_DN));
        }
        provider.send(filter());
    }

    Outcome enable(int feature, boolean on) throws InvalidStateException {
        provider.requireInService();
        switch (feature) {
        case CiscoProvFeatureID.MONITOR_CALLPARK_DN:
            return Outcome.of(provider.perform(
                    "ProviderChangeEventFilter", done -> monitorPark(on, done), null));
        case CiscoProvFeatureID.TERMINAL_REGISTER_UNREGISTER_EVENT_NOTIFY:
            provider.change(() -> {
                monitorsTerminals = on;
                provider.domain.terminals().forEach(terminal -> terminal.device.retry());
            });
            provider.awaitOpens();
            return Outcome.OK;
        default:
            return Outcome.of(
                    Message.failure("INVALID_PARAMETER", feature + " is not a CiscoProvFeatureID"));
        }
    }

    private void monitorPark(boolean on, Consumer<Message> done) {
        parkRequested = on;
        provider.send(filter(), response -> {
            if (response.ok()) {
                provider.parked.reportToProvider(on);
                if (!on && !parkStatusRequested) {
                    provider.parked.clear();
                }
            } else {
                parkRequested = provider.parked.reportsToProvider();
            }
            done.accept(response);
        });
    }

    /** Subscribes to park events for an address. Needs the lock. */
    void requestParkStatus() {
        if (!parkStatusRequested) {
            parkStatusRequested = true;
            if (!may(PARK)) {
                provider.bridge.warn("CiscoAddrParkStatusEv is sent only if the user is in the"
                        + " group Standard CTI Allow Call Park Monitoring");
            }
            resume();
        }
    }

    /** Repeats that subscription, which fails while the provider is out of service. */
    void resume() {
        if (parkStatusRequested) {
            provider.send(filter());
        }
    }

    CiscoTerminal acquire(String device)
            throws InvalidArgumentException, PrivilegeViolationException {
        requireSuperProvider();
        synchronized (provider.lock) {
            if (provider.domain.exactly(device) != null) {
                return provider.terminal(device);
            }
        }
        Request request = provider.newRequest("ProviderDeviceAcquire").with("device", device);
        Outcome.of(provider.request(request, provider.domain::update, null))
                .privilege().argument().check();
        return (CiscoTerminal) provider.getTerminal(device);
    }

    void release(CiscoTerminal terminal)
            throws InvalidArgumentException, PrivilegeViolationException {
        requireSuperProvider();
        String device = terminal == null ? null : terminal.getName();
        Request request = provider.newRequest("ProviderDeviceDeAcquire").with("device", device);
        Outcome.of(provider.request(request)).privilege().argument().check();
        // Not a postcondition: the terminal stays if it has become a controlled device.
        provider.await(() -> provider.domain.exactly(device) == null);
    }

    private void requireSuperProvider() throws PrivilegeViolationException {
        if (!may(ALL_DEVICES)) {
            throw new PrivilegeViolationExceptionImpl(
                    CiscoJtapiException.CTIERR_ACCESS_TO_DEVICE_DENIED,
                    "the user is not in the group Standard CTI Allow Control of All Devices");
        }
    }

    private Request filter() {
        boolean park = parkRequested || parkStatusRequested && may(PARK);
        return provider.newRequest("ProviderChangeEventFilter")
                .with("park_monitoring", park).with("key_material", may(SRTP_KEYS));
    }

    private boolean may(int capability) {
        return (allowed & capability) != 0;
    }
}
