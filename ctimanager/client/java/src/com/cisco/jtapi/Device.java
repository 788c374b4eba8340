package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import com.cisco.jtapi.extensions.CiscoOutOfServiceEv;
import com.cisco.jtapi.extensions.CiscoRouteTerminal;
import com.cisco.jtapi.extensions.CiscoTermRegistrationFailedEv;
import com.cisco.jtapi.extensions.CiscoTerminal;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.telephony.InvalidStateException;
import javax.telephony.events.ProvEv;
import javax.telephony.events.TermEv;

/** The CTI side of a terminal: its handle, its state and this application's registration. */
final class Device extends Openable {
    private static final int HINT_MS = 5000;

    Registration registration = Registration.UNREGISTERED;
    /** The address from which a phone has registered; otherwise null. */
    InetAddress ip;

    private final TerminalImpl terminal;
    /** Changes of the registration that wait for the request in progress. */
    private final Queue<Runnable> changes = new ArrayDeque<>(1);
    /** Whether it was last known to be registered with a CallManager; null if it is closed. */
    private Boolean atCallManager;
    /** An outage has refused unregister, so the next register may replace the registration. */
    private boolean replaceable;

    Device(TerminalImpl terminal, boolean restricted) {
        super(terminal.provider, "device_handle", "DeviceClose");
        this.terminal = terminal;
        this.restricted = restricted;
    }

    /** Sends the requests that bring the device and its lines to what the application needs. */
    void reconcile() {
        while (!busy && !changes.isEmpty()) {
            changes.remove().run();
        }
        terminal.lines.forEach(Line::openOrClose);
        openOrClose();
    }

    /** Repeats failed opens at once, because the provider or the device is back in service. */
    void resume() {
        deferred = false;
        terminal.lines.forEach(line -> line.deferred = false);
        reconcile();
    }

    /** Also repeats refused opens, because the application or an administrator has acted. */
    void retry() {
        refused = false;
        terminal.lines.forEach(line -> line.refused = false);
        resume();
    }

    boolean isRegistered() {
        return registration != Registration.UNREGISTERED;
    }

    /** Changes the registration, opening the device if necessary, and passes on the response. */
    void register(Registration wanted, Consumer<Message> done) {
        provider.domain.hinted |= terminal instanceof CiscoMediaTerminal;
        Consumer<Message> finish = response -> {
            replaceable = !response.ok()
                    && (replaceable || wanted == Registration.UNREGISTERED && isRegistered());
            done.accept(response);
        };
        changes.add(() -> {
            Message error = check(wanted);
            if (error != null) {
                finish.accept(error);
                return;
            }
            Request request = handle == null ? openRequest() : newRequest("DeviceRegister");
            send(wanted.addTo(request), response -> {
                registered(wanted, response);
                if (response.ok() && !isRegistered()) {
                    afterCallManager(() -> finish.accept(response));
                } else {
                    finish.accept(response);
                }
            });
        });
        reconcile();
    }

    /**
     * The CTIManager confirms an unregistration at once, but only the CallManager knows whether
     * another application keeps the device in service. Its events precede its next response.
     */
    private void afterCallManager(Runnable next) {
        for (Line line : terminal.lines) {
            if (line.inService) {
                provider.send(line.newRequest("LineGetForwardInfo"), response -> next.run());
                return;
            }
        }
        next.run();
    }

    /** Whether the events that follow a successful registration have arrived. */
    boolean isSettled() {
        return !isRegistered() || isSettled(this)
                && terminal.lines.stream().allMatch(line -> line.handle == null || isSettled(line));
    }

    private static boolean isSettled(Openable subject) {
        return subject.hasState() && subject.cause != CiscoOutOfServiceEv.CAUSE_DEVICE_UNREGISTERED;
    }

    private Message check(Registration wanted) {
        if (!provider.isInService()) {
            return provider.unavailable();
        }
        if (removed) {
            return Message.failure("ACCESS_TO_DEVICE_DENIED", "it is not in provider's domain");
        }
        if (wanted == Registration.UNREGISTERED) {
            return isRegistered() ? null
                    : Message.failure("DEVICE_NOT_OPEN", "this provider has not registered it");
        }
        if (isRegistered() && replaceable) {
            provider.warn(Pitfall.REGISTER_AGAIN);
        } else if (isRegistered()) {
            return Message.failure("DEVICE_ALREADY_REGISTERED",
                    "this provider has registered it; a registration survives failovers");
        }
        return null;
    }

    private void registered(Registration wanted, Message response) {
        if (response.ok()) {
            if (response.text("request").equals("DeviceOpen")) {
                opened(response);
            }
            registration = wanted;
            retry();
        } else if (Registration.errorCode(response) != CiscoTermRegistrationFailedEv.UNKNOWN) {
            registrationFailed(response);
        }
    }

    private void registrationFailed(Message why) {
        terminal.post(new CiscoTermRegistrationFailedEvImpl(
                terminal, EventContext.NORMAL, Registration.errorCode(why)));
    }

    @Override
    void handle(Message event) {
        if (event.event().equals("DeviceDataPassThroughEvent")) {
            byte[] data = event.bytes("data");
            terminal.post(new CiscoTermDataEvImpl(terminal, EventContext.NORMAL, data,
                    new String(data, StandardCharsets.UTF_8)));
        } else {
            ip = event.has("ip") ? Media.address(event) : null;
            super.handle(event);
        }
    }

    @Override
    void closed(Message why) {
        boolean wasRegistered = isRegistered();
        super.closed(why);
        if (wasRegistered && !restricted) {
            registrationFailed(why);
        }
        provider.bridge.warn(terminal + " is closed: " + Outcome.of(why).text());
    }

    @Override
    void forget() {
        super.forget();
        atCallManager = null;
        registration = Registration.UNREGISTERED;
    }

    @Override
    void report() {
        if (cause != CiscoOutOfServiceEv.CAUSE_CTIMANAGER_FAILURE && !restricted) {
            reportToProvider();
        }
        terminal.post(stateEvent());
        if (inService) {
            provider.opening.remove(this);
            resume();
        } else if (needsHint()) {
            provider.schedule(HINT_MS, this::hint);
        }
    }

    private void reportToProvider() {
        if (isMonitored() && atCallManager != null && atCallManager != inService) {
            EventContext normal = EventContext.NORMAL;
            provider.observers.post(inService
                    ? new CiscoProvTerminalRegisteredEvImpl(provider, normal, terminal)
                    : new CiscoProvTerminalUnRegisteredEvImpl(provider, normal, terminal));
        }
        atCallManager = inService;
    }

    /** Route points are left out, because opening one would register it. */
    private boolean isMonitored() {
        return provider.features.monitorsTerminals && !(terminal instanceof CiscoRouteTerminal);
    }

    TermEv stateEvent() {
        return inService
                ? new CiscoTermInServiceEvImpl(terminal, EventContext.NORMAL)
                : new CiscoTermOutOfServiceEvImpl(terminal, outOfServiceContext());
    }

    private boolean needsHint() {
        return !provider.domain.hinted && !isMonitored() && terminal instanceof CiscoMediaTerminal
                && cause == CiscoOutOfServiceEv.CAUSE_DEVICE_UNREGISTERED;
    }

    private void hint() {
        if (needsHint()) {
            provider.domain.hinted = true;
            provider.bridge.warn(terminal + " is a CTI port and stays out of service until an"
                    + " application calls CiscoMediaTerminal.register");
        }
    }

    @Override
    Device device() {
        return this;
    }

    @Override
    boolean isNeeded() {
        for (Line line : terminal.lines) {
            if (line.busy || line.isWanted()) {
                return true;
            }
        }
        return isRegistered() || terminal.isObserved() || isMonitored();
    }

    @Override
    Request openRequest() {
        return provider.newRequest("DeviceOpen").with("device", terminal.getName());
    }

    @Override
    ProvEv restrictionEvent() {
        return restricted
                ? new CiscoTermRestrictedEvImpl(provider, restrictionContext(), terminal)
                : new CiscoTermActivatedEvImpl(provider, restrictionContext(), terminal);
    }

    /** Makes a blocking request on the device or one of its lines, opening it for that long. */
    Outcome request(Openable subject, Supplier<Request> build) throws InvalidStateException {
        Pitfall early = admit(subject);
        provider.change(() -> {
            subject.users++;
            retry();
        });
        try {
            provider.awaitOpens();
            Request request;
            synchronized (provider.lock) {
                requireInService(subject, early);
                request = build.get();
            }
            return Outcome.of(provider.request(request)).state(
                    terminal, InvalidStateException.TERMINAL_OBJECT, CiscoTerminal.OUT_OF_SERVICE);
        } finally {
            provider.change(() -> use(subject, -1));
        }
    }

    /** Changes the number of methods that need the device or one of its lines open. */
    void use(Openable subject, int change) {
        subject.users += change;
        reconcile();
    }

    /**
     * Returns what a request relies on if its subject is not in service yet, and otherwise null.
     * Throws if the subject has no observer and is out of service.
     */
    Pitfall admit(Openable subject) throws InvalidStateException {
        synchronized (provider.lock) {
            if (subject.isNeeded()) {
                return subject.inService ? null : Pitfall.EARLY_REQUEST;
            }
            provider.warn(Pitfall.UNOBSERVED_REQUEST);
            requireInService(subject, null);
            return null;
        }
    }

    void requireInService(Openable subject, Pitfall early) throws InvalidStateException {
        provider.requireInService();
        if (early != null && subject.inService) {
            provider.warn(early);
        }
        if (!subject.inService) {
            boolean unregistered = terminal instanceof CiscoMediaTerminal && !isRegistered();
            throw new InvalidStateExceptionImpl(terminal, InvalidStateException.TERMINAL_OBJECT,
                    CiscoTerminal.OUT_OF_SERVICE, subject == this
                            ? CiscoJtapiException.CTIERR_DEVICE_OUT_OF_SERVICE
                            : CiscoJtapiException.CTIERR_LINE_OUT_OF_SERVICE,
                    subject + " is out of service"
                            + (unregistered ? "; register the CTI port first" : ""));
        }
    }

    @Override
    public String toString() {
        return "Terminal " + terminal;
    }
}
