package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import com.cisco.jtapi.ClusterClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Judges a test of {@link RehomeCluster} that has thrown nothing, and prints the notes about it.
 * With the system property {@code rehome.challenge=true}, it also reruns the test without each
 * fault or its recovery.
 */
final class Review {
    /** The review of the test that this thread runs. */
    static final ThreadLocal<Review> CURRENT = new InheritableThreadLocal<>();
    private static final String RERUN = "rehome.rerun";
    private static final String LONGEST_WAIT = "rehome.rerun.wait";
    private static final int EVENTS_MAX = 200;
    private static final List<String> QUERIES =
            Arrays.asList("alarms", "cdr", "events", "status", "why");

    /** Of a rerun or a fault. A fault takes the last of these that one of its reruns has. */
    private enum Outcome { PASSES, UNCLEAR, OUT_OF_TIME, FAILS }

    /** The file for {@code rehome up --rerun}, or null in the first run. */
    final String rerun;
    private final ExtensionContext context;
    private final RehomeCluster cluster;
    private final long began = System.nanoTime();
    /** Each gives its JSON, once the lead of this JVM's clock is known. */
    private final List<LongFunction<String>> events = new ArrayList<>();
    private final Thread thread = Thread.currentThread();
    /** As in a scenario, each action that follows a wait sets a mark. */
    private final List<Long> marks = new ArrayList<>();
    private final Map<String, List<String>> reruns = new LinkedHashMap<>();
    private final Set<String> statuses = new HashSet<>();
    /** For each application, when its list of events was first seen with each length. */
    private final Map<String, TreeMap<Integer, Long>> lengths = new HashMap<>();
    /** For each command and text, how long the output was when a wait last found the text. */
    private final Map<String, Integer> awaited = new HashMap<>();
    private boolean waited = true;
    private volatile boolean shortened;
    private volatile boolean timedOut;
    private long took;
    private long commanded = began;
    private boolean alarms;

    Review(ExtensionContext context, RehomeCluster cluster) {
        this.context = context;
        this.cluster = cluster;
        rerun = context.getConfigurationParameter(RERUN).orElse(null);
    }

    /** The default deadline of a wait that begins now. */
    static final class Deadline {
        private final long began = System.nanoTime();
        private Duration within = limit(RehomeCluster.TIMEOUT);

        Duration elapsed() {
            return Duration.ofNanos(System.nanoTime() - began);
        }

        long leftNanos() throws InterruptedException {
            Review review = CURRENT.get();
            if (review != null && elapsed().compareTo(within) >= 0) {
                try {
                    within = review.cluster.defaultDeadline();
                } catch (IOException e) {
                    return 0; // the wait's own error says more
                }
            }
            return within.minus(elapsed()).toNanos();
        }
    }

    /** A rerun lacks a fault, so what the test waits for may never happen. */
    static Duration limit(Duration wait) {
        Review review = CURRENT.get();
        if (review == null) {
            return wait;
        }
        Duration longest = review.context.getConfigurationParameter(LONGEST_WAIT)
                .map(Duration::parse).orElse(wait);
        review.shortened = wait.compareTo(longest) > 0;
        return review.shortened ? longest : wait;
    }

    /** Returns the error for a wait whose time is up. */
    static AssertionError timeout(String message) {
        Review review = CURRENT.get();
        if (review != null) {
            review.timedOut = true;
        }
        return new AssertionError(message);
    }

    /** A wait has failed only if it had all its time, and the machine has kept up. */
    void checkTime(RehomeCluster cluster)
            throws IOException, InterruptedException, TimeoutException {
        if (timedOut && (shortened || !cluster.run("status", "--test=overloaded").isEmpty())) {
            throw new TimeoutException("the rerun ran out of time");
        }
    }

    /** A wait has returned an event. The times are those of {@link System#nanoTime}. */
    static void found(String event, long received, long asked) {
        Review review = CURRENT.get();
        if (review != null) {
            review.add(event, received, asked);
        }
    }

    private synchronized void add(String event, long received, long asked) {
        waited |= isInTest();
        if (received >= commanded || commanded > asked) {
            return;
        }
        Optional<Long> mark =
                marks.stream().filter(time -> isInTest() && time > received).findFirst();
        if (events.size() == EVENTS_MAX) {
            events.remove(0);
        }
        events.add(lead -> "{\"event\":" + RehomeCluster.quote(event)
                + ",\"received\":" + (received - lead) / 1e9 + ",\"asked\":" + (asked - lead) / 1e9
                + mark.map(time -> ",\"mark\":" + (time - lead) / 1e9).orElse("") + "}");
    }

    /** Returns NAME for the command {@code events NAME}, or else "". */
    static String application(List<String> words) {
        boolean named = words.size() == 2 && words.get(0).equals("events");
        return named ? words.get(1).replaceFirst("^app:", "") : "";
    }

    /** Returns the applications whose events must be noted before this command. */
    synchronized List<String> watched(List<String> words) {
        return isQuery(words) ? Collections.emptyList() : new ArrayList<>(lengths.keySet());
    }

    synchronized void noteEvents(String application, int length) {
        lengths.get(application).putIfAbsent(length, System.nanoTime());
    }

    /** Most commands show the present. Those that list the past keep a text for ever. */
    synchronized boolean findsNew(String text, List<String> words, String output) {
        if (Collections.disjoint(words, Arrays.asList("events", "alarms"))) {
            return output.contains(text);
        }
        int at = output.indexOf(text, awaited.getOrDefault(words + text, 0));
        if (at < 0) {
            return false;
        }
        awaited.put(words + text, output.length());
        Map.Entry<Integer, Long> seen = lengths.getOrDefault(application(words), new TreeMap<>())
                .ceilingEntry(at + text.length());
        if (seen != null) {
            add(text.replaceAll("\\p{Cntrl}", " "), seen.getValue(), System.nanoTime());
        }
        return true;
    }

    private static boolean isQuery(List<String> words) {
        return !words.isEmpty() && QUERIES.contains(words.get(0)) || words.contains("show");
    }

    synchronized void ran(List<String> words, long started, String output) {
        String command = words.isEmpty() ? "" : words.get(0);
        commanded = System.nanoTime();
        alarms |= command.equals("alarms");
        if (command.equals("status")) {
            statuses.add(output);
        }
        if (command.equals("spawn") && words.size() > 1 && !words.get(1).startsWith("-")) {
            lengths.putIfAbsent(words.get(1), new TreeMap<>());
        }
        if (!isInTest()) {
            return;
        }
        if (waited && !isQuery(words)) {
            marks.add(started);
        }
        waited = isQuery(words);
    }

    /** Other threads belong to the code under test, which reads events at its own pace. */
    private boolean isInTest() {
        return Thread.currentThread() == thread;
    }

    boolean isChallenged() {
        return context.getConfigurationParameter("rehome.challenge", Boolean::valueOf)
                .orElse(false);
    }

    /** Returns the argument of {@code rehome status --review}. */
    synchronized String request(int earlierFaults, boolean remote, ClusterClock clock) {
        took = System.nanoTime() - began;
        List<String> found = events.stream().map(event -> event.apply(clock.leadNanos()))
                .collect(Collectors.toList());
        return "{\"from\":" + earlierFaults + ",\"events\":" + found + ",\"alarms\":" + alarms
                + ",\"challenge\":" + (isChallenged() && !remote)
                + (clock.isFollowed() ? "" : ",\"now\":" + System.nanoTime() / 1e9) + "}";
    }

    /** Takes the lines of that command and of {@code --test=end}, and returns the failures. */
    synchronized List<String> judge(String output, boolean strict) {
        List<String> failures = new ArrayList<>();
        for (String line : output.split("\n")) {
            String message = RehomeCluster.member(line, "message");
            if (message == null || hasSeen(RehomeCluster.member(line, "end"))) {
                continue;
            }
            if (RehomeCluster.member(line, "without") != null) {
                reruns.computeIfAbsent(message, key -> new ArrayList<>()).add(line);
            } else if (strict && Boolean.TRUE.equals(Results.parse(line).get("fails"))) {
                failures.add(message);
            } else {
                note(message);
            }
        }
        return failures;
    }

    /** An exit that the test knows of does not fail it. The program's last output follows ": ". */
    private boolean hasSeen(String end) {
        return end != null && statuses.stream().anyMatch(text -> text.contains(end.split(": ")[0]));
    }

    /** Call this after the test has passed and its cluster has shut down. */
    void challenge(boolean remote) throws IOException {
        if (remote) {
            note("a test on a remote cluster cannot be challenged");
            return;
        }
        List<Outcome> outcomes = new ArrayList<>();
        for (List<String> ofFault : reruns.values()) {
            outcomes.add(challengeFault(ofFault));
        }
        System.out.println(name() + ": challenge: " + summary(outcomes));
    }

    private static String summary(List<Outcome> outcomes) {
        if (outcomes.isEmpty()) {
            return "no fault was challenged";
        }
        String total = " of " + outcomes.size() + (outcomes.size() == 1 ? " fault" : " faults");
        int needed = Collections.frequency(outcomes, Outcome.FAILS);
        int late = Collections.frequency(outcomes, Outcome.OUT_OF_TIME);
        int unclear = Collections.frequency(outcomes, Outcome.UNCLEAR);
        List<String> parts = new ArrayList<>();
        if (needed > 0 || late + unclear == 0) {
            parts.add("depends on " + needed + total);
        }
        if (late > 0) {
            parts.add("ran out of time for " + late + total);
        }
        if (unclear > 0) {
            parts.add("inconclusive for " + unclear + total);
        }
        return String.join("; ", parts);
    }

    private Outcome challengeFault(List<String> lines) throws IOException {
        Outcome outcome = Outcome.PASSES;
        for (String line : lines) {
            outcome = Collections.max(Arrays.asList(outcome, outcomeOf(launch(line))));
            if (outcome == Outcome.FAILS) {
                return outcome;
            }
        }
        String first = lines.get(0);
        if (outcome == Outcome.OUT_OF_TIME) {
            note("the challenge of '" + RehomeCluster.member(first, "fault") + "' ran out of time:"
                    + " a rerun reached a time limit, or the machine is overloaded");
        } else {
            note(RehomeCluster.member(first, outcome == Outcome.UNCLEAR ? "unclear" : "message"));
        }
        return outcome;
    }

    private Outcome outcomeOf(TestExecutionSummary summary) {
        boolean checkFailed = false;
        for (TestExecutionSummary.Failure failure : summary.getFailures()) {
            if (involves(failure.getException(), TimeoutException.class)) {
                return Outcome.OUT_OF_TIME;
            }
            // The failure of an enclosing class, as in @BeforeAll, is not one of this test.
            checkFailed |=
                    failure.getTestIdentifier().getUniqueId().startsWith(context.getUniqueId())
                    && !involves(failure.getException(), IOException.class);
        }
        if (checkFailed) {
            return Outcome.FAILS;
        }
        boolean passed = summary.getFailures().isEmpty() && summary.getTestsSucceededCount() > 0
                && summary.getTestsSucceededCount() == summary.getTestsFoundCount();
        return passed ? Outcome.PASSES : Outcome.UNCLEAR;
    }

    private static boolean involves(Throwable error, Class<? extends Throwable> type) {
        return type.isInstance(error) || type.isInstance(error.getCause())
                || Arrays.stream(error.getSuppressed()).anyMatch(type::isInstance);
    }

    /** An extension cannot repeat a test, so this starts a second launcher. */
    private TestExecutionSummary launch(String line) throws IOException {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        Duration longestWait = Collections.max(
                Arrays.asList(RehomeCluster.TIMEOUT, Duration.ofNanos(3 * took).plusSeconds(5)));
        Path file = Files.write(Files.createTempFile("rerun", ".json"), line.getBytes(UTF_8));
        try {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectUniqueId(context.getUniqueId()))
                    .configurationParameter(RERUN, file.toString())
                    .configurationParameter(LONGEST_WAIT, longestWait.toString())
                    .build(), listener);
        } finally {
            Files.delete(file);
        }
        return listener.getSummary();
    }

    private void note(String message) {
        System.out.println(name() + ": note: " + message);
    }

    /** The invocations of a repeated or parameterized test differ only in their display names. */
    private String name() {
        String method = context.getRequiredTestMethod().getName();
        boolean invocation =
                context.getParent().flatMap(ExtensionContext::getTestMethod).isPresent();
        return invocation ? method + " " + context.getDisplayName() : method;
    }
}
