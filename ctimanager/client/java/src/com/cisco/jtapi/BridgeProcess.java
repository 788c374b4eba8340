package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoJtapiException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Runs {@code rehome app-bridge} and checks that it stays responsive. */
final class BridgeProcess extends StreamTransport {
    /** There is no provider 0, so the bridge answers this without asking the cluster. */
    private static final String PROBE =
            new Request("ProviderGetCapabilities").with("provider", 0).line(0);
    /** The first tick before which the bridge has been silent for a whole interval. */
    private static final int PROBE_TICK = 2;
    /** Ticks are rare, because each one interrupts the cluster's skipping of idle time. */
    private static final int LONGEST_TICK_MS = 4000;
    /** The bridge takes the JVM for frozen if a tick is this late. */
    private static final int LATE_MS = 800;

    private final Process process;
    private final int timeoutSeconds;
    private final int tickMs;
    private final Thread errorReader = Threads.create("stderr", true, this::readErrors);
    private volatile String lastError = "";

    /** Starts a bridge to the cluster that the host belongs to. */
    BridgeProcess(Settings settings, String host) {
        timeoutSeconds = settings.get(Settings.Timer.REQUEST);
        tickMs = Math.min(timeoutSeconds * SHORTEST_TICK_MS, LONGEST_TICK_MS);
        ProcessBuilder builder = new ProcessBuilder(settings.command(), "app-bridge",
                "--ctimanager", host, "--keepalive", (tickMs + LATE_MS) + "ms");
        builder.environment().putAll(settings.environment());
        ClusterClock.share(builder.environment());
        try {
            process = builder.start();
        } catch (IOException e) {
            throw Login.failure(CiscoJtapiException.CTIERR_CTI_FAILURE, e.getMessage()
                    + "; add rehome to PATH, run java with -Drehome.command=/path/to/rehome, or"
                    + " set REHOME_RELAY to use a cluster on another computer");
        }
    }

    @Override
    public void start(Bridge receiver) {
        errorReader.start();
        start(receiver, reader(process.getInputStream()), process.getOutputStream(), tickMs);
    }

    @Override
    void abort() {
        process.destroyForcibly();
    }

    @Override
    void tick(int ticks) {
        send(ticks == PROBE_TICK ? PROBE : "");
        if ((long) (ticks - PROBE_TICK) * tickMs >= 1000L * timeoutSeconds) {
            bridge.closed("rehome app-bridge has not responded for " + timeoutSeconds
                    + " s (CtiRequestTimeout)");
            process.destroyForcibly();
        }
    }

    @Override
    String ended(IOException error) {
        if (error != null) {
            return "cannot read from rehome app-bridge: " + error;
        }
        try {
            String why = "rehome app-bridge exited with status " + process.waitFor();
            errorReader.join(EXIT_MS);
            return lastError.isEmpty() ? why : lastError + " (" + why + ")";
        } catch (InterruptedException e) {
            return "rehome app-bridge exited";
        }
    }

    private void readErrors() {
        try (BufferedReader in = reader(process.getErrorStream())) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                lastError = line;
            }
        } catch (IOException e) {
            lastError = e.toString();
        }
    }

    private static BufferedReader reader(InputStream in) {
        return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }
}
