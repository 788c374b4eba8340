package com.cisco.jtapi;

import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets this JVM follow the clock of a local cluster, for test libraries. It is not part of Cisco's
 * API. Idle time is then skipped while the thread that has joined waits with a timeout.
 */
public final class ClusterClock implements AutoCloseable {
    private static final String PRELOAD = "LD_PRELOAD";
    /** Older JVMs read the time through a pointer of their own, which cannot be redirected. */
    private static final double OLDEST_JAVA = 17;
    private static ClusterClock followed;
    private static int open;
    private static boolean loaded;

    private final Map<String, String> variables = new HashMap<>();
    private long leadNanos;
    private boolean closed;

    private ClusterClock() {}

    /**
     * Takes the output of {@code rehome status --test=clock}. If the JVM cannot follow, or has two
     * clusters, it keeps real time, and the cluster treats its providers as outside clients.
     */
    public static synchronized ClusterClock join(String variables) {
        ClusterClock clock = new ClusterClock();
        for (String line : variables.split("\n")) {
            String[] parts = line.split("=", 2);
            clock.variables.put(parts[0], parts[parts.length - 1]);
        }
        if (++open > 1) {
            leave();
        } else if (load(clock.variables.get(PRELOAD))) {
            clock.leadNanos = nativeJoin(clock.variables.get("REHOME_CLOCK"), !isDebugged());
            followed = clock.leadNanos < 0 ? null : clock;
        }
        return clock;
    }

    /** Returns whether the JVM follows this clock. */
    public boolean isFollowed() {
        synchronized (ClusterClock.class) {
            return followed == this;
        }
    }

    /** Returns how far {@link System#nanoTime} is ahead of the cluster's clock, if it follows. */
    public long leadNanos() {
        return isFollowed() ? leadNanos : 0;
    }

    /** Returns to real speed and to the real time of day. */
    @Override
    public void close() {
        synchronized (ClusterClock.class) {
            if (followed == this) {
                leave();
            }
            open -= closed ? 0 : 1;
            closed = true;
        }
    }

    /** Makes a child process with this environment follow the same clock as the JVM. */
    static synchronized void share(Map<String, String> environment) {
        Map<String, String> own = followed == null ? Collections.emptyMap() : followed.variables;
        own.forEach((name, value) -> environment.merge(name, value,
                (others, ours) -> name.equals(PRELOAD) ? others + ":" + ours : ours));
    }

    private static void leave() {
        if (followed != null) {
            nativeLeave();
        }
        followed = null;
    }

    private static boolean load(String library) {
        double version = Double.parseDouble(System.getProperty("java.specification.version"));
        if (library == null || version < OLDEST_JAVA) {
            return false;
        }
        try {
            if (!loaded) {
                System.load(library);
            }
            loaded = true;
        } catch (UnsatisfiedLinkError | RuntimeException e) {
            System.err.println("jtapi: cannot follow the cluster's clock: " + e.getMessage());
        }
        return loaded;
    }

    /** The test must not time out at once while another thread is at a breakpoint. */
    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.matches("-(agentlib:|Xrun)jdwp.*"));
    }

    private static native long nativeJoin(String page, boolean skipping);

    private static native void nativeLeave();
}
