package com.cisco.jtapi;

import java.io.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Exchanges batches of lines with a bridge over a pair of streams, and measures its silence. */
abstract class StreamTransport implements Transport {
    static final int SHORTEST_TICK_MS = 200;
    static final long EXIT_MS = 2000;
    private static final int BATCH_MAX = 256;
    /** Lets concurrent requests share a write. It is shorter than a round trip. */
    private static final long WRITE_PAUSE_NS = 200_000;

    Bridge bridge;
    private final BlockingQueue<String> outgoing = new LinkedBlockingQueue<>();
    /** Counted instead of timed, so that a JVM that was frozen does not blame the bridge. */
    private final AtomicInteger silentTicks = new AtomicInteger();
    private volatile boolean receiving;
    private Thread writer;
    private Thread ticker;

    /** Sends a keepalive, and closes the bridge if it has been silent for too many ticks. */
    abstract void tick(int silence);

    /** Explains the end of the input. The error is null unless reading failed. */
    abstract String ended(IOException error);

    /** Releases the streams, even if a thread is blocked on them. */
    abstract void abort();

    final void start(Bridge receiver, BufferedReader in, OutputStream out, int tickMs) {
        bridge = receiver;
        writer = Threads.create("writer", true, () -> write(out));
        ticker = Threads.create("ticker", true, () -> tickEvery(tickMs));
        ticker.start();
        writer.start();
        // Not a daemon: an application lives on after main returns, until it calls shutdown.
        Threads.create("reader", false, () -> read(in)).start();
    }

    @Override
    public void send(String line) {
        outgoing.add(line);
    }

    @Override
    public void close() {
        ticker.interrupt();
        writer.interrupt();
        schedule(EXIT_MS, this::abort);
    }

    /** Threads.TIMER would also wake up between the ticks, to see whether it is still needed. */
    private void tickEvery(int ms) {
        try {
            while (true) {
                tick(receiving ? 0 : silentTicks.incrementAndGet());
                Thread.sleep(ms);
            }
        } catch (InterruptedException e) {
            // The transport has been closed.
        }
    }

    private void write(OutputStream stream) {
        try (Writer out =
                new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8))) {
            while (true) {
                for (String line = outgoing.take(); line != null; line = outgoing.poll()) {
                    out.append(line).append('\n');
                }
                out.flush();
                LockSupport.parkNanos(WRITE_PAUSE_NS);
            }
        } catch (IOException | InterruptedException e) {
            // The bridge has exited, or does so at the end of its input. The reader reports it.
        }
    }

    private void read(BufferedReader stream) {
        String why = "the thread that reads from the bridge failed";
        List<String> lines = new ArrayList<>();
        try (BufferedReader in = stream) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                lines.add(line);
                if (lines.size() == BATCH_MAX || !in.ready()) {
                    receiving = true;
                    silentTicks.set(0);
                    lines.removeIf(String::isEmpty);
                    bridge.receive(lines);
                    receiving = false;
                    lines.clear();
                }
            }
            why = ended(null);
        } catch (IOException e) {
            why = ended(e);
        } finally {
            bridge.closed(why);
        }
    }
}
