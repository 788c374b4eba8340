package example;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.telephony.AddressObserver;
import javax.telephony.ProviderObserver;
import javax.telephony.TerminalObserver;
import javax.telephony.callcontrol.CallControlCallObserver;
import javax.telephony.events.AddrEv;
import javax.telephony.events.CallEv;
import javax.telephony.events.Ev;
import javax.telephony.events.ProvEv;
import javax.telephony.events.TermEv;

/** An observer that queues its events, so that a test cannot miss one. */
public final class Events
        implements ProviderObserver, TerminalObserver, AddressObserver, CallControlCallObserver {
    private final List<Ev> unread = new ArrayList<>();
    private final List<Long> received = new ArrayList<>();

    /** Removes and returns the oldest event of this type, waiting for one if necessary. */
    public synchronized <T extends Ev> T await(Class<T> type) throws InterruptedException {
        long asked = System.nanoTime();
        Review.Deadline deadline = new Review.Deadline();
        for (long left = deadline.leftNanos(); left > 0; left = deadline.leftNanos()) {
            for (int i = 0; i < unread.size(); i++) {
                if (type.isInstance(unread.get(i))) {
                    Review.found(type.getSimpleName(), received.remove(i), asked);
                    return type.cast(unread.remove(i));
                }
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        throw Review.timeout("expected " + type.getSimpleName() + ", but got " + unread);
    }

    /** Discards the events so far. */
    public synchronized void clear() {
        unread.clear();
        received.clear();
    }

    @Override
    public void providerChangedEvent(ProvEv[] events) {
        add(events);
    }

    @Override
    public void terminalChangedEvent(TermEv[] events) {
        add(events);
    }

    @Override
    public void addressChangedEvent(AddrEv[] events) {
        add(events);
    }

    @Override
    public void callChangedEvent(CallEv[] events) {
        add(events);
    }

    private synchronized void add(Ev[] events) {
        unread.addAll(Arrays.asList(events));
        received.addAll(Collections.nCopies(events.length, System.nanoTime()));
        notifyAll();
    }
}
