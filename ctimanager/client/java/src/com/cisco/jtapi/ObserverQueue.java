package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoSynchronousObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import javax.telephony.callcontrol.CallControlCallObserver;
import javax.telephony.events.Ev;
import javax.telephony.media.MediaCallObserver;

/** The callbacks that one observer object has yet to receive. Posting needs the model's lock. */
final class ObserverQueue {
    final Object observer;
    final boolean synchronous;
    final boolean wantsDigits;
    final boolean wantsCallControl;

    // Guarded by the monitor of Delivery.
    final Queue<Runnable> flushed = new ArrayDeque<>(2);
    int references;
    boolean scheduled;

    private final ProviderImpl provider;
    private final List<Runnable> posted = new ArrayList<>();
    private Channel batchChannel;
    private List<Ev> batch;

    ObserverQueue(ProviderImpl provider, Object observer) {
        this.provider = provider;
        this.observer = observer;
        synchronous = observer instanceof CiscoSynchronousObserver;
        wantsDigits = observer instanceof MediaCallObserver;
        wantsCallControl = observer instanceof CallControlCallObserver;
    }

    /** Consecutive events on one channel are delivered as one array. */
    void post(Channel channel, Ev event) {
        if (batch == null || batchChannel != channel) {
            List<Ev> events = new ArrayList<>();
            post(() -> channel.deliver(observer, events));
            batch = events;
            batchChannel = channel;
        }
        batch.add(event);
    }

    void post(Runnable callback) {
        if (posted.isEmpty()) {
            provider.bridge.delivery.posted(this);
        }
        posted.add(callback);
        endBatch();
    }

    void endBatch() {
        batch = null;
    }

    void flush() {
        flushed.addAll(posted);
        posted.clear();
        endBatch();
    }

    /** Runs a callback. Whatever it throws, the observer still receives the next one. */
    void run(Runnable callback) {
        Inspection inspection = provider.bridge.inspection;
        inspection.callbackBegins();
        try {
            callback.run();
        } catch (Throwable e) {
            inspection.callbackThrew(e);
            if (provider.getCallbackGuardEnabled() && !(e instanceof VirtualMachineError)) {
                provider.bridge.warn("exception in observer " + observer.getClass().getName());
                e.printStackTrace();
            } else {
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
            }
        }
        inspection.callbackEnds();
        // An interrupt must not reach the next observer that uses this thread.
        Thread.interrupted();
    }
}
