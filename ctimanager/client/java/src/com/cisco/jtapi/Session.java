package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoJtapiException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.telephony.InvalidStateException;
import javax.telephony.Provider;
import javax.telephony.ResourceUnavailableException;

/**
 * A provider's link to the bridge: its state, its requests, and waiting for their effects. Methods
 * that block must be called without the lock; callbacks and conditions run with it.
 */
abstract class Session extends ObjectContainer {
    final Bridge bridge;
    final Object lock;
    final Settings settings;
    /** Devices and lines whose first state or snapshot has not arrived. */
    final Set<Openable> opening = new HashSet<>();
    /** The provider's number at the bridge, or 0 before the login. */
    volatile int number;
    volatile int state = Provider.OUT_OF_SERVICE;
    /** Why the provider shut down, unless the application asked for it. */
    volatile String failure;
    /** getProvider has just returned, and the application has not looked at the state. */
    volatile boolean starting;

    private final int timeoutSeconds;

    Session(Bridge bridge, Settings settings) {
        this.bridge = bridge;
        this.settings = settings;
        lock = bridge.lock;
        timeoutSeconds = settings.get(Settings.Timer.POSTCONDITION);
    }

    boolean isInService() {
        return state == Provider.IN_SERVICE;
    }

    boolean isShutDown() {
        return state == Provider.SHUTDOWN;
    }

    /** Warns once about each kind. */
    void warn(Pitfall pitfall) {
        if (bridge.warned.add(pitfall)) {
            bridge.warn(pitfall.text);
        }
    }

    void warnIfStarting() {
        if (starting) {
            warn(Pitfall.EARLY_PROVIDER);
        }
    }

    void requireInService() throws InvalidStateException {
        warnIfStarting();
        if (!isInService()) {
            throw new InvalidStateExceptionImpl(this, InvalidStateException.PROVIDER_OBJECT, state,
                    CiscoJtapiException.CTIERR_PROVIDER_NOT_OPEN, unavailable().text("text"));
        }
    }

    /** The response to a request that needs the provider in service. */
    Message unavailable() {
        return Message.failure("PROVIDER_NOT_OPEN", !isShutDown() ? "the provider is out of service"
                : "the provider is shut down" + (failure == null ? "" : ": " + failure));
    }

    Request newRequest(String name) {
        return new Request(name).with("provider", number);
    }

    void send(Request request) {
        send(request, response -> { });
    }

    /** Sends a request without blocking. The callback runs once, before any later event. */
    void send(Request request, Consumer<Message> onResponse) {
        synchronized (lock) {
            if (isShutDown() && number != 0) {
                // The number and the handles may already belong to another provider.
                onResponse.accept(unavailable());
            } else {
                bridge.send(request, onResponse);
            }
        }
    }

    Message request(Request request) {
        return request(request, null, null);
    }

    /**
     * Blocks until the response arrives and, if it is OK, until the postcondition holds. The
     * callback and the postcondition may be null.
     */
    Message request(Request request, Consumer<Message> onOk, BooleanSupplier postcondition) {
        return perform(request.name, done -> send(request, response -> {
            try {
                if (response.ok() && onOk != null) {
                    onOk.accept(response);
                }
            } finally {
                done.accept(response);
            }
        }), postcondition);
    }

    /** Like request, for an operation that passes one response to the callback it is given. */
    Message perform(String name, Consumer<Consumer<Message>> operation,
            BooleanSupplier postcondition) {
        Waiters.Waiter waiter = bridge.waiters.create(timeoutSeconds, this::isShutDown);
        AtomicReference<Message> result = new AtomicReference<>();
        change(() -> operation.accept(response -> {
            result.set(response);
            waiter.until(response.ok() && postcondition != null ? postcondition : () -> true);
        }));
        if (waiter.await()) {
            return result.get();
        }
        if (isShutDown()) {
            throw new PlatformExceptionImpl(
                    CiscoJtapiException.CTIERR_PROVIDER_CLOSED, unavailable().text("text"));
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new PlatformExceptionImpl("interrupted while waiting for " + name);
        }
        throw new PlatformExceptionImpl(CiscoJtapiException.CTIERR_TIMEOUT,
                "Could not meet post conditions of " + name + " within " + timeoutSeconds
                + " s (JtapiPostConditionTimeout)");
    }

    /** Blocks until the condition holds. Returns false on timeout, interrupt or shutdown. */
    boolean await(BooleanSupplier condition) {
        Waiters.Waiter waiter = bridge.waiters.create(timeoutSeconds, this::isShutDown);
        synchronized (lock) {
            waiter.until(condition);
        }
        return waiter.await();
    }

    /** Blocks until the devices and lines that are opening in the background are ready. */
    void awaitOpens() {
        if (!await(opening::isEmpty) && !Thread.currentThread().isInterrupted()) {
            // A device that does not respond must not delay every later request.
            change(opening::clear);
        }
    }

    /** Reads the model, including what the thread has just begun to observe. */
    <T> T read(Supplier<T> getter) {
        if (!Delivery.inCallback() && !Thread.holdsLock(lock)) {
            awaitOpens();
        }
        synchronized (lock) {
            return getter.get();
        }
    }

    /** Copies part of the model. JTAPI returns null instead of an empty array. */
    <E, T> T[] array(Collection<E> items, Function<E, ?> mapOrNull, T[] empty) {
        synchronized (lock) {
            List<Object> found = items.stream().map(mapOrNull).filter(Objects::nonNull)
                    .collect(Collectors.toList());
            return found.isEmpty() ? null : found.toArray(empty);
        }
    }

    /** Changes the model under the lock and delivers the resulting events. */
    void change(Runnable action) {
        synchronized (lock) {
            action.run();
            flush();
        }
    }

    /** Like change, for adding an observer. */
    void observe(Runnable action) throws ResourceUnavailableException {
        synchronized (lock) {
            if (isShutDown()) {
                throw new ResourceUnavailableExceptionImpl(
                        CiscoJtapiException.CTIERR_PROVIDER_NOT_OPEN, unavailable().text("text"));
            }
            change(action);
        }
    }

    void flush() {
        bridge.flush();
    }

    Future<?> schedule(long ms, Runnable task) {
        return bridge.schedule(ms, () -> {
            if (!isShutDown()) {
                task.run();
            }
        });
    }
}
