package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoJtapiPeer;
import com.cisco.jtapi.extensions.CiscoProvider;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A cluster in virtual time, connected to the jar in place of the bridge process.
 *
 * <p>A request or command takes about 10 virtual milliseconds, so blocking JTAPI methods return.
 * Otherwise time passes only in {@link #advance}. Every step returns when all events have been
 * delivered and the observers are idle, so a test never has to wait.
 *
 * <p>The cluster starts at first use, and only one can run at a time. Use it with
 * {@code @RegisterExtension} or in a try-with-resources statement.
 */
final class Cluster implements AfterEachCallback, AutoCloseable {
    static final int CALLMANAGER_START_MS = 60_000;
    static final int CTIMANAGER_START_MS = 30_000;
    /** A phone polls the other CallManagers of its group this often. */
    static final int PHONE_POLL_MS = 60_000;
    /** After this long, a busy observer is taken to be in a request that needs time to pass. */
    private static final int BLOCKED_MS = 2_000;
    private static final int HUNG_MS = 30_000;
    /** The one thread that talks to the simulator and passes its lines to the jar. */
    private static final ExecutorService PUMP = Executors.newSingleThreadExecutor();
    private static final Thread PUMP_THREAD =
            CompletableFuture.supplyAsync(Thread::currentThread, PUMP).join();

    /** The contents of jtapi.ini for peers created from now on. */
    final Properties ini = new Properties();

    private final String upCommand;
    private final AtomicInteger links = new AtomicInteger();
    private final Map<String, Bridge> bridges = new ConcurrentHashMap<>();
    private final Queue<String> pending = new ConcurrentLinkedQueue<>();
    private final Queue<String> followUps = new ConcurrentLinkedQueue<>();
    private final Queue<String> sent = new ConcurrentLinkedQueue<>();
    private final Queue<Timer> timers =
            new PriorityBlockingQueue<>(1, Comparator.comparingLong(timer -> timer.due));
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private volatile boolean awaitObservers = true;
    private volatile long now;
    private boolean started;
    private boolean closed;

    /** The topology is a name, a path or Lua text. */
    Cluster(String topology) {
        this(topology, Long.parseLong(System.getenv().getOrDefault("REHOME_TEST_SEED", "1")));
    }

    Cluster(String topology, long seed) {
        upCommand = "up " + seed + " " + topology;
    }

    /** In commands, the bridge of the cluster's Nth provider is the program app:jtapiN. */
    CiscoJtapiPeer peer() {
        settle();
        return new CiscoJtapiPeerImpl(Link::new, ini);
    }

    CiscoProvider provider(String providerString) {
        CiscoProvider provider = (CiscoProvider) peer().getProvider(providerString);
        provider.getState(); // avoids the warning about a program that does not wait
        settle();
        return provider;
    }

    Recorder recorder() {
        return new Recorder(this);
    }

    /** Runs commands of rehome, such as "kill ccm1", and returns the output of the last one. */
    String run(String... commands) {
        String output = "";
        for (String command : commands) {
            output = step(() -> {
                List<String> lines = ask(command);
                ask("advance");
                return String.join("\n", lines);
            });
        }
        return output;
    }

    /** For random sequences, which are too short for a service's start time. */
    void removeStartTimes() {
        run("admin change parameter callmanager 'CallManager Start Time' --paramvalue 0",
                "admin change parameter ctimanager 'CTIManager Start Time' --paramvalue 0");
    }

    /** Lets time pass. It stands still while observers react to events. */
    void advance(long ms) {
        step(() -> {
            for (long end = now + ms; now < end; quiesce()) {
                Timer next = timers.peek();
                ask("advance " + (Math.min(end, next == null ? end : next.due) - now));
            }
            return null;
        });
    }

    /** Returns the virtual time in milliseconds. */
    long now() {
        return now;
    }

    void settle() {
        step(() -> null);
    }

    /** Starts a JTAPI call that cannot finish before time passes, and returns when it blocks. */
    <T> Future<T> async(Callable<T> call) throws InterruptedException {
        settle();
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        thread.start();
        do {
            thread.join(1);
        } while (!step(() -> task.isDone() || isParked(thread) && hasWaiters()));
        return task;
    }

    /** Pass false before blocking an observer on purpose. */
    void awaitObservers(boolean await) {
        awaitObservers = await;
    }

    /** Returns the jtapi.* events that a scenario would have seen since the last call. */
    List<String> scenarioEvents() {
        return step(() -> ask("scenario-events"));
    }

    /** The same, each preceded by the ID of its call. */
    List<String> scenarioEventsWithCalls() {
        return step(() -> ask("scenario-events calls"));
    }

    /** Returns the request lines that the jar has sent since the last call. */
    List<String> requests() {
        return step(() -> {
            List<String> lines = new ArrayList<>(sent);
            sent.clear();
            return lines;
        });
    }

    /** Reports a failure from another thread. The next step throws it. */
    void fail(Throwable cause) {
        failure.compareAndSet(null, cause);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close();
    }

    @Override
    public void close() {
        onPump(() -> {
            try {
                if (started) {
                    quiesce();
                }
            } finally {
                disconnect("the test has ended");
            }
            return null;
        });
    }

    private <T> T step(Callable<T> action) {
        return onPump(() -> {
            if (!started) {
                started = true;
                ask(upCommand);
            }
            quiesce();
            T result = action.call();
            quiesce();
            return result;
        });
    }

    private <T> T onPump(Callable<T> action) {
        T result = null;
        try {
            result = PUMP.submit(action).get();
        } catch (ExecutionException e) {
            fail(e.getCause());
        } catch (InterruptedException e) {
            fail(e);
        }
        Throwable cause = failure.getAndSet(null);
        if (cause != null) {
            throw new AssertionError(cause);
        }
        return result;
    }

    private static boolean isParked(Thread thread) {
        Thread.State state = thread.getState();
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    // The following methods run on the pump thread.

    private boolean hasWaiters() {
        return bridges.values().stream().anyMatch(Bridge::hasWaiters);
    }

    private void quiesce() throws Exception {
        int waitedMs = 0;
        while (!closed) {
            boolean idle = true;
            for (Bridge bridge : bridges.values()) {
                idle &= !awaitObservers || bridge.awaitDelivered(1);
            }
            if (serve()) {
                waitedMs = 0;
            } else if (idle || ++waitedMs > BLOCKED_MS && hasWaiters()) {
                return;
            } else if (waitedMs > HUNG_MS) {
                throw new AssertionError("an observer does not return");
            }
        }
    }

    /**
     * Serves requests and due timers, and returns whether there were any. Requests are taken one at
     * a time, each with those that the jar sends in reaction to it, so that their virtual times do
     * not depend on thread scheduling.
     */
    private boolean serve() throws IOException {
        boolean served = false;
        for (; !closed; served = true) {
            if (!followUps.isEmpty()) {
                while (!followUps.isEmpty()) {
                    ask(followUps.remove());
                }
                ask("advance");
            } else if (!pending.isEmpty()) {
                followUps.add(pending.remove());
            } else if (!timers.isEmpty() && timers.peek().due <= now) {
                timers.remove().run();
            } else {
                break;
            }
        }
        return served;
    }

    private void serveInBackground() {
        try {
            serve();
        } catch (IOException | RuntimeException | AssertionError e) {
            fail(e);
            disconnect(e.toString());
        }
    }

    /** Sends a command, passes the bridge lines to the jar, and returns the command's output. */
    private List<String> ask(String command) throws IOException {
        List<String> reply = Simulator.ask(command);
        String[] result = reply.remove(reply.size() - 1).split(" ");
        now = Long.parseLong(result[1]);
        List<String> output = new ArrayList<>();
        Bridge bridge = null;
        for (String line : reply) {
            String argument = line.substring(line.indexOf(' ') + 1);
            if (line.startsWith("from ")) {
                bridge = bridges.get(argument);
            } else if (line.startsWith("ended ")) {
                bridges.get(argument).closed("the bridge was killed");
            } else if (line.startsWith("text ")) {
                output.add(argument);
            } else {
                bridge.receive(line);
            }
        }
        if (result[0].equals("failed")) {
            throw new AssertionError(command + ": " + String.join("\n", output));
        }
        return output;
    }

    private void disconnect(String why) {
        closed = true;
        bridges.values().forEach(bridge -> bridge.closed(why));
    }

    private final class Link implements Transport {
        private final String name = "jtapi" + links.incrementAndGet();

        @Override
        public void start(Bridge bridge) {
            bridges.put("app:" + name, bridge);
            pending.add("attach " + name);
        }

        @Override
        public void send(String line) {
            sent.add(line);
            Queue<String> queue = Thread.currentThread() == PUMP_THREAD ? followUps : pending;
            queue.add("request app:" + name + " " + line);
            PUMP.execute(Cluster.this::serveInBackground);
        }

        @Override
        public void close() {
            // The program has no provider left, and ends with the cluster.
        }

        @Override
        public Future<?> schedule(long ms, Runnable task) {
            Timer timer = new Timer(now + ms, task);
            timers.add(timer);
            return timer;
        }
    }

    private final class Timer extends FutureTask<Void> {
        final long due;

        Timer(long due, Runnable task) {
            super(task, null);
            this.due = due;
        }

        @Override
        protected void setException(Throwable cause) {
            fail(cause);
        }
    }
}
