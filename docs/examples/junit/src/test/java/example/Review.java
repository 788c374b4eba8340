package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Prints the notes about a test of {@link RehomeCluster} that has passed. With the system property
 * {@code rehome.challenge=true}, it also reruns the test without each fault or its recovery.
 */
final class Review {
    /** The review of the test that this thread runs. */
    static final ThreadLocal<Review> CURRENT = new InheritableThreadLocal<>();
    private static final String RERUN = "rehome.rerun";
    private static final String LONGEST_WAIT = "rehome.rerun.wait";
    private static final int EVENTS_MAX = 200;

    /** The file for {@code rehome up --rerun}, or null in the first run. */
    final String rerun;
    private final ExtensionContext context;
    private final long began = System.nanoTime();
    private final List<String> events = new ArrayList<>();
    private long took;
    private long commanded = began;
    private boolean alarms;

    Review(ExtensionContext context) {
        this.context = context;
        rerun = context.getConfigurationParameter(RERUN).orElse(null);
    }

    /** A rerun that is meant to fail does not wait for the whole timeout. */
    static Duration limit(Duration wait) {
        Review review = CURRENT.get();
        Duration longest = review == null ? wait : review.context
                .getConfigurationParameter(LONGEST_WAIT).map(Duration::parse).orElse(wait);
        return wait.compareTo(longest) < 0 ? wait : longest;
    }

    /** A wait has returned an event. The times are those of {@link System#nanoTime}. */
    static void found(String event, long received, long asked) {
        Review review = CURRENT.get();
        if (review != null) {
            review.add(event, received, asked);
        }
    }

    private synchronized void add(String event, long received, long asked) {
        if (received < commanded && commanded <= asked && events.size() < EVENTS_MAX) {
            events.add("{\"event\":\"" + event + "\",\"received\":" + received / 1e9
                    + ",\"asked\":" + asked / 1e9 + "}");
        }
    }

    synchronized void ran(String... command) {
        commanded = System.nanoTime();
        alarms |= command.length > 0 && command[0].equals("alarms");
    }

    boolean isChallenged() {
        return context.getConfigurationParameter("rehome.challenge", Boolean::valueOf)
                .orElse(false);
    }

    /** Returns the argument of {@code rehome status --review}. */
    synchronized String request(int earlierFaults, boolean remote) {
        took = System.nanoTime() - began;
        return "{\"from\":" + earlierFaults + ",\"events\":" + events + ",\"alarms\":" + alarms
                + ",\"challenge\":" + (isChallenged() && !remote)
                + (remote ? ",\"now\":" + System.nanoTime() / 1e9 : "") + "}";
    }

    /** Takes the output of that command, after the test's cluster has shut down. */
    void finish(String output, boolean remote) throws IOException {
        Map<String, List<String>> faults = new LinkedHashMap<>();
        for (String line : output.split("\n")) {
            String message = RehomeCluster.member(line, "message");
            if (RehomeCluster.member(line, "without") != null) {
                faults.computeIfAbsent(message, key -> new ArrayList<>()).add(line);
            } else if (message != null) {
                note(message);
            }
        }
        int needed = 0;
        for (List<String> reruns : faults.values()) {
            needed += dependsOn(reruns) ? 1 : 0;
        }
        if (isChallenged() && remote) {
            note("a test on a remote cluster cannot be challenged");
        } else if (isChallenged()) {
            System.out.println(name() + ": challenge: depends on " + needed + " of " + faults.size()
                    + (faults.size() == 1 ? " fault" : " faults"));
        }
    }

    private boolean dependsOn(List<String> reruns) throws IOException {
        String key = "message";
        for (String line : reruns) {
            TestExecutionSummary summary = launch(line);
            if (summary.getTestsFailedCount() > 0
                    && !(summary.getFailures().get(0).getException() instanceof IOException)) {
                return true;
            }
            key = summary.getTestsSucceededCount() > 0 ? key : "unclear";
        }
        note(RehomeCluster.member(reruns.get(0), key));
        return false;
    }

    /** An extension cannot repeat a test, so this starts a second launcher. */
    private TestExecutionSummary launch(String line) throws IOException {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        Path file = Files.write(Files.createTempFile("rerun", ".json"), line.getBytes(UTF_8));
        try {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectUniqueId(context.getUniqueId()))
                    .configurationParameter(RERUN, file.toString())
                    .configurationParameter(LONGEST_WAIT,
                            Duration.ofNanos(3 * took).plusSeconds(5).toString())
                    .build(), listener);
        } finally {
            Files.delete(file);
        }
        return listener.getSummary();
    }

    private void note(String message) {
        System.out.println(name() + ": note: " + message);
    }

    private String name() {
        return context.getRequiredTestMethod().getName();
    }
}
