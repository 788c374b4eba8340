package rehome.conformance;

import java.util.concurrent.Callable;

/** Waits for conditions and for quiet periods. */
final class Clock {
    static final int TIMEOUT_MS = 20_000;

    final Host host;
    private final int quietMs;
    private volatile long lastEventMs;

    Clock(Host host, int quietMs) {
        this.host = host;
        this.quietMs = quietMs;
    }

    void noteEvent() {
        lastEventMs = host.nowMs();
    }

    /** Returns when no provider has had an event for the quiet period. */
    void settle() {
        noteEvent();
        long end = lastEventMs + quietMs + TIMEOUT_MS;
        for (long left = quietMs; left > 0;) {
            host.sleep(left);
            left = Math.min(end, lastEventMs + quietMs) - host.nowMs();
        }
    }

    /** Returns whether the condition came true in time. */
    boolean await(int timeoutMs, Callable<Boolean> condition) throws Exception {
        for (long start = host.nowMs(); !condition.call();) {
            long waitedMs = host.nowMs() - start;
            if (waitedMs > timeoutMs) {
                return false;
            }
            host.sleep(Math.min(10 + waitedMs / 4, 1000));
        }
        return true;
    }

    void checkInterruption() {
        if (host.isInterrupted()) {
            throw new KitException("interrupted");
        }
    }
}
