package com.cisco.jtapi;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Carries lines to and from a bridge: a process, the relay, or in tests a virtual cluster. */
interface Transport {
    /**
     * Starts passing output to {@link Bridge#receive}, from one thread at a time and never from
     * inside {@link #send}. If the far end fails, the transport calls {@link Bridge#closed}.
     */
    void start(Bridge bridge);

    /** Sends one line without waiting for it to be handled. */
    void send(String line);

    /** Called once, when the last provider has ended. */
    void close();

    /** Runs a task after a delay on the cluster's clock. */
    default Future<?> schedule(long ms, Runnable task) {
        return Threads.TIMER.schedule(task, ms, TimeUnit.MILLISECONDS);
    }
}
