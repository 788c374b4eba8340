package com.cisco.jtapi;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * The client of one bridge. It matches responses to requests and passes events to their providers.
 * Its lock guards the objects of all those providers, and is never held in application code.
 */
final class Bridge {
    final Object lock = new Object();
    final Delivery delivery = new Delivery();
    final Waiters waiters = new Waiters(lock, delivery);
    final Inspection inspection = new Inspection();
    final Set<Pitfall> warned = ConcurrentHashMap.newKeySet();

    private final Transport transport;
    private final Map<Integer, Consumer<Message>> pending = new LinkedHashMap<>();
    private final List<ProviderImpl> providers = new ArrayList<>();
    private int lastId;
    /** The response to every request once the bridge is closed. */
    private Message failure;

    private Bridge(Transport transport) {
        this.transport = transport;
    }

    static Bridge start(Transport transport) {
        Bridge bridge = new Bridge(transport);
        transport.start(bridge);
        return bridge;
    }

    boolean isClosed() {
        synchronized (lock) {
            return failure != null;
        }
    }

    /** Keeps the bridge open until the provider is detached. Both need the lock. */
    void attach(ProviderImpl provider) {
        providers.add(provider);
    }

    void detach(ProviderImpl provider) {
        providers.remove(provider);
        if (providers.isEmpty()) {
            closed("the provider is shut down");
        }
    }

    /** Sends a request. The callback runs exactly once, with the lock held. */
    void send(Request request, Consumer<Message> onResponse) {
        synchronized (lock) {
            if (failure != null) {
                onResponse.accept(failure);
            } else if (!request.isReadable()) {
                onResponse.accept(Message.failure(
                        "INVALID_PARAMETER", "an argument is too long or contains NUL"));
            } else {
                lastId = lastId % Integer.MAX_VALUE + 1;
                pending.put(lastId, onResponse);
                transport.send(request.line(lastId));
            }
        }
    }

    /** Handles one line of the bridge's output. */
    void receive(String line) {
        receive(Collections.singletonList(line));
    }

    /** Handles lines that arrived together. Waking threads once for all of them saves time. */
    void receive(List<String> lines) {
        Queue<Runnable> changes = new ArrayDeque<>(lines.size());
        for (String line : lines) {
            changes.add(parse(line));
        }
        while (!changes.isEmpty()) {
            delivery.awaitSynchronous(waiters);
            waiters.batch(() -> {
                do {
                    update(changes.remove());
                } while (!changes.isEmpty() && !delivery.holdsModel());
            });
        }
        delivery.startWorker();
    }

    private Runnable parse(String line) {
        try {
            Message message = Message.parse(line);
            return () -> dispatch(message);
        } catch (IllegalArgumentException e) {
            String why = "the output of rehome app-bridge is not valid JSON: " + e.getMessage();
            return () -> closed(why);
        }
    }

    /** Shuts down all providers and fails their requests. */
    void closed(String why) {
        synchronized (lock) {
            if (failure != null) {
                return;
            }
            failure = Message.failure("PROVIDER_CLOSED", why);
            new ArrayList<>(providers).forEach(provider -> update(() -> provider.end(why)));
            pending.values().forEach(onResponse -> update(() -> onResponse.accept(failure)));
            pending.clear();
            flush();
            delivery.close();
            transport.close();
        }
    }

    Future<?> schedule(long ms, Runnable task) {
        return transport.schedule(ms, () -> {
            update(task);
            delivery.startWorker();
        });
    }

    /** Publishes changes to observers and waiting threads. Needs the lock. */
    void flush() {
        delivery.flush();
        delivery.startWorker();
        waiters.wake();
    }

    /** Returns true as soon as no observer has events queued or a callback running. */
    boolean awaitDelivered(long ms) {
        return delivery.awaitIdle(ms);
    }

    boolean hasWaiters() {
        return waiters.any();
    }

    /** Reports a problem that no exception or event can explain to the application. */
    void warn(String message) {
        System.err.println("jtapi: " + message);
    }

    private void update(Runnable change) {
        synchronized (lock) {
            try {
                change.run();
            } catch (RuntimeException e) {
                warn("internal error; please report it");
                e.printStackTrace();
            }
            delivery.flush();
            waiters.wake();
        }
    }

    private void dispatch(Message message) {
        switch (message.event()) {
        case "Response":
            respond(message.number("id"), message);
            break;
        case "Error":
            // The JSON form of the host list means nothing to a JTAPI user.
            String why = message.text("text").replaceFirst("^ProviderOpen: ctimanagers .*?: ", "");
            respond(message.number("id"), Message.failure("INVALID_PARAMETER", why));
            break;
        case "Inspect":
            transport.send(inspection.reply().line(0));
            break;
        case "RelayError":
            closed("the relay closed the connection: " + message.text("text"));
            break;
        case "ProviderUnreachable":
            // libcti would keep trying, but getProvider fails after one round, as Cisco's does.
            send(new Request("ProviderClose").with("provider", message.number("provider")),
                    response -> { });
            respond(message.number("open_id"), Message.failure(
                    "TIMEOUT", message.text("text").replace("; trying again", "")));
            break;
        default:
            int number = message.number("provider");
            for (ProviderImpl provider : providers) {
                if (provider.number == number) {
                    provider.handle(message);
                    return;
                }
            }
        }
    }

    private void respond(int id, Message response) {
        Consumer<Message> onResponse = pending.remove(id);
        if (onResponse != null) {
            onResponse.accept(response);
        }
    }
}
