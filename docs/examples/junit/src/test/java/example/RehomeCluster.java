package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.cisco.jtapi.ClusterClock;
import com.cisco.jtapi.RelayConnection;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigInteger;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.JtapiPeerUnavailableException;
import javax.telephony.Provider;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

/**
 * A JUnit 5 extension that gives each test its own cluster and writes a report if the test fails.
 * Register it in an instance field. {@code rehome} must be in PATH, unless REHOME_RELAY and
 * REHOME_RELAY_TOKEN are set: the tests then take turns on that cluster.
 *
 * <p>The JVM follows the clock of a local cluster, which skips idle time while the test's thread
 * waits with a timeout.
 */
public final class RehomeCluster
        implements BeforeEachCallback, AfterEachCallback, InvocationInterceptor {
    /** Unlike another 30 seconds, this grows to the cluster's default deadline. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern READY =
            Pattern.compile("cluster (\\S+) is ready .* on (127\\.\\d+\\.0\\.)0/24");

    private static final Pattern RUN = Pattern.compile("\"run\":\\[\"(.*?)\"\\]");
    private static final Pattern NEXT = Pattern.compile("\"next\": (\\d+)");
    private static final Pattern EFFECT = Pattern.compile("(?s)(\"fault\":.*?)\"index\": (\\d+)");
    private static final String STRING = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";

    private final String[] upArguments;
    private final List<Provider> providers = new ArrayList<>();
    private Process supervisor;
    private RelayConnection relay;
    private String name;
    private String network;
    private int earlierFaults;
    private Review review;
    private ClusterClock clock;
    private boolean strict = true;
    private volatile Throwable dynamicFailure;

    /**
     * Takes the arguments of {@code rehome up}, such as "three-nodes", "--speed=2". Each test gets
     * a copy of a database.
     */
    public RehomeCluster(String... upArguments) {
        this.upArguments = upArguments.clone();
    }

    /**
     * By default, a test fails if an action is refused, a fault is never injected, a wait proves
     * nothing or a program ends unexpectedly. With false, these are only printed.
     */
    public RehomeCluster strict(boolean strict) {
        this.strict = strict;
        return this;
    }

    /** Returns the address of a node, counted from 1. */
    public String address(int node) {
        return network + node;
    }

    /**
     * Logs in at the CTIManagers of these nodes. The provider is shut down after the test. On a
     * remote cluster, REHOME_PASSWORD replaces the default password of REHOME_USER.
     */
    public Provider provider(String user, String password, int... nodes)
            throws JtapiPeerUnavailableException {
        String selected = System.getProperty("rehome.cluster", System.getenv("REHOME_CLUSTER"));
        if (relay == null && selected != null && !selected.isEmpty() && !selected.equals(name)) {
            throw new IllegalStateException("the provider would connect to cluster " + selected
                    + " instead of the test's own; unset REHOME_CLUSTER and rehome.cluster");
        }
        String hosts =
                Arrays.stream(nodes).mapToObj(this::address).collect(Collectors.joining(","));
        boolean replaced = relay != null && password.equals(user)
                && user.equalsIgnoreCase(System.getenv().getOrDefault("REHOME_USER", user).trim());
        String actual =
                replaced ? System.getenv().getOrDefault("REHOME_PASSWORD", password) : password;
        Provider provider = JtapiPeerFactory.getJtapiPeer(null)
                .getProvider(hosts + ";login=" + user + ";passwd=" + actual);
        providers.add(provider);
        return provider;
    }

    /** Runs a {@code rehome} command, such as "kill", "ccm1", and returns its output. */
    public String run(String... command) throws IOException, InterruptedException {
        List<String> words = Arrays.asList(command);
        for (String application : review.watched(words)) {
            review.noteEvents(application, execute("events", application).length());
        }
        long started = System.nanoTime();
        String output = execute(command);
        review.ran(words, started, output);
        return output;
    }

    /** Lets that much of the cluster's time pass, and skips what is idle. */
    public void advance(Duration time) throws IOException, InterruptedException {
        run("advance", time.toMillis() + "ms");
    }

    /** Returns the time that a recovery from the faults so far can take. */
    Duration defaultDeadline() throws IOException, InterruptedException {
        return Duration.ofSeconds(Long.parseLong(execute("status", "--test=deadline").trim()));
    }

    /**
     * Requires that the last command that the action runs is refused. The reason is an error name,
     * such as "ILLEGAL_CALLSTATE", or a part of the message.
     */
    public void expectRefused(String reason, Executable action) throws Throwable {
        String refusal = refusalOf(action);
        if (refusal == null) {
            throw new AssertionError("expected a refusal, but the action was not refused");
        }
        if (!refusal.contains(reason)) {
            throw new AssertionError(
                    "expected a refusal with '" + reason + "', but got: " + refusal);
        }
    }

    private String refusalOf(Executable action) throws Throwable {
        try {
            action.execute();
        } catch (IOException e) {
            return e.toString();
        }
        String output = run("status", "--test=refused");
        return output.contains("refused: ") ? output : null;
    }

    private String execute(String... command) throws IOException, InterruptedException {
        if (relay != null) {
            return relay.run(command).replaceFirst("\n\\z", "");
        }
        Process process = start(Arrays.asList("--cluster", name), command);
        try (BufferedReader reader = reader(process)) {
            String output = reader.lines().collect(Collectors.joining("\n"));
            if (process.waitFor() != 0) {
                throw new IOException(output);
            }
            return output;
        }
    }

    /**
     * Repeats a command, such as "phone", "1001", "show", until its output contains the text. With
     * "events" or "alarms", a second wait for the same text needs a new occurrence.
     */
    public void awaitOutput(String text, String... command)
            throws IOException, InterruptedException {
        Review.Deadline deadline = new Review.Deadline();
        List<String> words = Arrays.asList(command);
        String application = Review.application(words);
        while (true) {
            String end = application.isEmpty() ? "" : exitOf(application);
            String output = run(command);
            if (review.findsNew(text, words, output)) {
                return;
            }
            if (!end.isEmpty()) {
                throw new AssertionError(
                        "expected '" + text + "', but app:" + application + " is down: " + end);
            }
            if (deadline.leftNanos() <= 0) {
                throw Review.timeout("expected '" + text + "'"
                        + (output.contains(text) ? " once more" : "") + ", but the output is: "
                        + output);
            }
            Thread.sleep(50 + deadline.elapsed().toMillis() / 8); // a command takes real time
        }
    }

    /** Returns how an application has ended, or "" while it is running. */
    private String exitOf(String application) throws IOException, InterruptedException {
        Object programs = Results.parse(execute("status", "--programs")).get("programs");
        for (Map<?, ?> program : Results.list(programs, json -> (Map<?, ?>) json)) {
            if (program.get("name").equals("app:" + application)
                    && program.get("state").equals("down")) {
                return String.valueOf(program.get("end"));
            }
        }
        return "";
    }

    /** Makes a call, and returns once both parties are connected and audio flows. */
    public Conversation talk(String caller, String callee)
            throws IOException, InterruptedException {
        return talk(caller, callee, null, null);
    }

    /**
     * Also requires that the call leaves through that gateway or trunk, and with that called
     * number. Null accepts any.
     */
    public Conversation talk(String caller, String callee, String gateway, String sent)
            throws IOException, InterruptedException {
        String route = "{\"story\":true,\"gateway\":" + (gateway == null ? null : quote(gateway))
                + ",\"sent\":" + (sent == null ? null : quote(sent)) + ",";
        return new Conversation(
                caller, check(caller, route + request("talk", callee, "", TIMEOUT).substring(1)));
    }

    /**
     * Calls a queue, presses the keys unless they are null, and answers the first of these phones
     * that rings.
     */
    public Conversation talkThrough(String caller, String callee, String keys,
            String... answeredBy) throws IOException, InterruptedException {
        String queue = "{\"story\":true,\"keys\":" + (keys == null ? null : quote(keys))
                + ",\"answered_by\":" + quote(String.join(",", answeredBy)) + ",";
        return new Conversation(
                caller, check(caller, queue + request("talk", callee, "", TIMEOUT).substring(1)));
    }

    /**
     * Starts callers, and the people who answer them. It takes the options of {@code rehome
     * traffic}, such as "--per-minute=60" and "--agents=pool=agents".
     */
    public Traffic traffic(String to, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(Arrays.asList("traffic", to, "--json"));
        command.addAll(Arrays.asList(options));
        Object id = Results.parse(run(command.toArray(new String[0]))).get("id");
        return new Traffic(String.valueOf(((Number) id).longValue()));
    }

    /** Returns a simulated phone by number or device name. */
    public Phone phone(String phone) {
        return new Phone(phone);
    }

    /**
     * Waits until the user's device has gone out of service because of a fault or repair, and is
     * back in service at the CallManager on this node.
     */
    public void expectFailover(String user, String device, String node, Duration within)
            throws IOException, InterruptedException {
        check(device, request("expect_failover", node, user, within));
    }

    /** The same within the default deadline. */
    public void expectFailover(String user, String device, String node)
            throws IOException, InterruptedException {
        expectFailover(user, device, node, TIMEOUT);
    }

    /** Explains the state of a device, user, node or call. */
    public String why(String subject) throws IOException, InterruptedException {
        return run("why", subject);
    }

    /** Like {@link #why}, but typed. */
    public Results.Explanation explain(String subject) throws IOException, InterruptedException {
        return new Results.Explanation(Results.parse(run("why", subject, "--json")));
    }

    /** Tells what a call from the caller to that number would do. */
    public Results.Explanation explain(String number, String caller)
            throws IOException, InterruptedException {
        return new Results.Explanation(
                Results.parse(run("why", number, "--from=" + caller, "--json")));
    }

    /** Returns the call detail records, on a remote cluster also those of earlier tests. */
    public List<Results.CallRecord> cdr() throws IOException, InterruptedException {
        Object records = Results.parse(run("cdr", "--json")).get("records");
        return Results.list(records, Results.CallRecord::new);
    }

    /** Returns the node or router with which a device is registered, or null. */
    public String node(String device) throws IOException, InterruptedException {
        return explain(device).node;
    }

    /** A simulated phone. Press its keys with {@link RehomeCluster#run}. */
    public final class Phone {
        private final String phone;

        private Phone(String phone) {
            this.phone = phone;
        }

        /** Waits for a state such as "RINGING", "CONNECTED" or "IDLE". */
        public void waitForState(String state) throws IOException, InterruptedException {
            check(phone, request("wait_for_state", state, "", TIMEOUT));
        }

        /** Waits until the phone is registered with this node or router. */
        public void waitForNode(String node) throws IOException, InterruptedException {
            check(phone, request("wait_for_node", node, "", TIMEOUT));
        }
    }

    /** The callers of {@link RehomeCluster#traffic}. */
    public final class Traffic {
        private final String id;

        private Traffic(String id) {
            this.id = id;
        }

        /**
         * Waits for the callers so far. Each must have been served, lost as a requirement allows,
         * or have one of these outcomes, such as "forwarded".
         */
        public void expectServed(String... accept) throws IOException, InterruptedException {
            check(id, request("expect_served", String.join(",", accept), "", TIMEOUT));
        }

        /** Returns what has become of each caller so far. */
        public Results.Ledger ledger() throws IOException, InterruptedException {
            return new Results.Ledger(Results.parse(run("traffic", "--id=" + id, "--json")));
        }

        /** Ends the arrivals. Calls in progress go on. */
        public void stop() throws IOException, InterruptedException {
            run("traffic", "--id=" + id, "--stop");
        }
    }

    /** A call made by {@link RehomeCluster#talk}. */
    public final class Conversation {
        private final String caller;
        private final String state;
        private final Object story;

        private Conversation(String caller, String state) {
            this.caller = caller;
            this.state = state.replaceFirst(",\"story\":.*", "}"); // it is the last member
            this.story = Results.parse(state).get("story");
        }

        /** Returns where the call went, as of the moment when talk returned. */
        public Results.Story story() throws IOException {
            if (story == null) {
                throw new IOException("the cluster has no story of this call");
            }
            return new Results.Story(story);
        }

        /** Watches the call for that long. It must outlast a fault that has touched it. */
        public void expectPreserved(Duration within) throws IOException, InterruptedException {
            expect("expect_preserved", within);
        }

        /** Waits until a fault has ended the call on both phones. */
        public void expectDropped(Duration within) throws IOException, InterruptedException {
            expect("expect_dropped", within);
        }

        /** The same within the default deadline. */
        public void expectDropped() throws IOException, InterruptedException {
            expectDropped(TIMEOUT);
        }

        /** Hangs up the caller. */
        public void hangup() throws IOException, InterruptedException {
            if (state.contains("\"channel\":")) {
                run("phone", caller, "hangup", "--line=" + member(state, "channel"));
            } else {
                run("phone", caller, "hangup");
            }
        }

        private void expect(String kind, Duration within) throws IOException, InterruptedException {
            // Of two members with one name, the later one counts.
            check(caller, state.substring(0, state.lastIndexOf('}')) + ",\"check\":\"" + kind
                    + "\",\"began\":0," + deadline(within) + "}");
        }
    }

    private static String request(String kind, String wanted, String other, Duration within) {
        return "{\"check\":\"" + kind + "\",\"wanted\":" + quote(wanted) + ",\"other\":"
                + quote(other) + "," + deadline(within) + "}";
    }

    private static String deadline(Duration within) {
        return "\"untimed\":" + (within == TIMEOUT) + ",\"within\":"
                + Review.limit(within).toMillis() / 1000.0;
    }

    static String quote(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Returns a string member of a flat JSON object, or null. */
    static String member(String json, String key) {
        Matcher m = Pattern.compile('"' + key + "\":\\s*" + STRING).matcher(json);
        return m.find() ? m.group(1).replace("\\n", "\n").replaceAll("\\\\(.)", "$1") : null;
    }

    /** Runs a check of the cluster until it is decided, and returns the last answer. */
    private String check(String subject, String request) throws IOException, InterruptedException {
        String state = await(subject, request);
        while ("pending".equals(member(state, "verdict"))) {
            Matcher keys = RUN.matcher(state);
            if (keys.find()) {
                press(keys.group(1).split("\",\""));
            }
            Thread.sleep(25);
            state = await(subject, state);
        }
        if ("timeout".equals(member(state, "verdict"))) {
            throw Review.timeout(member(state, "message"));
        }
        if (!"met".equals(member(state, "verdict"))) {
            throw new AssertionError(member(state, "message"));
        }
        return state;
    }

    /** A check that waits skips, which would overtake a JVM that does not follow. */
    private String await(String subject, String state) throws IOException, InterruptedException {
        String output = run("why", subject,
                "--check={\"wait\":" + clock.isFollowed() + "," + state.substring(1));
        return output.substring(output.lastIndexOf('\n') + 1); // after the notices of a long wait
    }

    /** A check fails if one of its keys is refused. */
    private void press(String... command) throws InterruptedException {
        try {
            run(command);
        } catch (IOException e) {
            throw new AssertionError(String.valueOf(e.getMessage()).split("\n")[0], e);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context)
            throws IOException, InterruptedException, NoSuchAlgorithmException {
        review = new Review(context, this);
        Review.CURRENT.set(review);
        dynamicFailure = null;
        supervisor = null;
        clock = null;
        relay = RelayConnection.open(true);
        if (relay == null) {
            startCluster();
        } else {
            beginTurn();
        }
        // Tests that run in parallel cannot share one clock.
        boolean parallel = context.getConfigurationParameter(
                "junit.jupiter.execution.parallel.enabled", Boolean::valueOf).orElse(false);
        clock = ClusterClock.join(
                relay != null || parallel ? "" : execute("status", "--test=clock"));
        execute("status", strict ? "--test=strict" : "--test=explore");
    }

    private void beginTurn() throws IOException, NoSuchAlgorithmException {
        try {
            checkRemoteCluster();
            relay.run("clear-faults");
            Matcher next = NEXT.matcher(relay.run("status", "--effects", "--json"));
            earlierFaults = next.find() ? Integer.parseInt(next.group(1)) : 0;
        } catch (IOException e) {
            relay.close();
            relay = null;
            throw e;
        }
        network = "127.1.0."; // through the relay, 127.C.0.N is node N for any C
    }

    /** A test must not pass on a cluster other than the one that it asks for. */
    private void checkRemoteCluster() throws IOException, NoSuchAlgorithmException {
        List<String> wanted = new ArrayList<>(Arrays.asList(upArguments));
        wanted.remove("--speed=" + relay.get("speed"));
        wanted.remove("--realistic"); // has no effect
        if (wanted.size() != 1 || !isRemoteTopology(wanted.get(0))) {
            throw new IOException("the test needs 'rehome up " + String.join(" ", upArguments)
                    + "', but " + relay + " has '" + relay.get("topology") + " --speed="
                    + relay.get("speed") + "'; start it with"
                    + " the same topology and options, or unset REHOME_RELAY");
        }
    }

    /** A file is compared by the hash of its text without white space. */
    private boolean isRemoteTopology(String topology) throws IOException, NoSuchAlgorithmException {
        File file = new File(topology);
        if (!file.isFile()) {
            return topology.equals(relay.get("topology"));
        }
        String text =
                new String(Files.readAllBytes(file.toPath()), UTF_8).replaceAll("^\\uFEFF|\\s", "");
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
        return relay.run("status", "--json")
                .contains(String.format("%064x", new BigInteger(1, hash)));
    }

    private void startCluster() throws IOException {
        // With --owner, the cluster shuts down even if this JVM is killed.
        String pid = new File("/proc/self").getCanonicalFile().getName();
        List<String> up = new ArrayList<>(Arrays.asList("up", "--foreground", "--owner", pid));
        if (!Arrays.asList(upArguments).contains("--copy")) {
            up.add("--copy");
        }
        if (review.rerun != null) {
            up.add("--rerun=" + review.rerun);
        }
        supervisor = start(up, upArguments);
        StringBuilder output = new StringBuilder();
        try (BufferedReader reader = reader(supervisor)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                Matcher ready = READY.matcher(line);
                if (ready.matches()) {
                    name = ready.group(1);
                    network = ready.group(2);
                    return;
                }
                output.append('\n').append(line);
            }
        }
        supervisor = null;
        throw new IOException("the cluster did not start:" + output);
    }

    /** The dynamic tests of a factory share its cluster, and their failures are not its own. */
    @Override
    public void interceptDynamicTest(Invocation<Void> invocation,
            DynamicTestInvocationContext dynamic, ExtensionContext context) throws Throwable {
        try {
            invocation.proceed();
        } catch (Throwable e) {
            if (dynamicFailure == null && !(e instanceof TestAbortedException)) {
                dynamicFailure = e;
            }
            throw e;
        }
    }

    @Override
    public void afterEach(ExtensionContext context)
            throws IOException, InterruptedException, TimeoutException {
        if (supervisor == null && relay == null) {
            return;
        }
        Throwable failure = context.getExecutionException().orElse(dynamicFailure);
        try {
            if (review.rerun == null) {
                conclude(context, failure);
            } else if (failure != null) {
                review.checkTime(this);
            }
        } finally {
            if (clock != null) {
                clock.close();
            }
            providers.forEach(Provider::shutdown);
            providers.clear();
            release();
        }
        if (failure == null && review.rerun == null && review.isChallenged()) {
            review.challenge(relay != null);
        }
    }

    private void conclude(ExtensionContext context, Throwable failure)
            throws IOException, InterruptedException {
        if (failure != null) {
            printFaults();
            report(context, failure);
            return;
        }
        String findings = execute("status", "--test=end") + "\n"
                + execute("status",
                        "--review=" + review.request(earlierFaults, relay != null, clock));
        printFaults();
        List<String> failures = review.judge(findings, strict);
        if (!failures.isEmpty()) {
            AssertionError error = new AssertionError(String.join("\n", failures)
                    + "\nThis is a failure in strict mode. To explore, use strict(false).");
            report(context, error);
            throw error;
        }
    }

    /** Build tools copy a test's output into their XML reports. */
    private void printFaults() throws IOException, InterruptedException {
        Matcher m = EFFECT.matcher(execute("status", "--effects", "--json"));
        while (m.find()) {
            if (Integer.parseInt(m.group(2)) >= earlierFaults) {
                String one = m.group(1);
                System.out.println(member(one, "fault") + ": " + member(one, "effect"));
            }
        }
    }

    private void release() throws IOException, InterruptedException {
        if (relay == null) {
            supervisor.destroy();
            supervisor.waitFor();
            return;
        }
        try (RelayConnection turn = relay) {
            turn.run("status", "--test=cancel");
            turn.run("clear-faults");
        }
    }

    private void report(ExtensionContext context, Throwable failure)
            throws IOException, InterruptedException {
        String test = context.getRequiredTestMethod().getName();
        File file = new File(System.getProperty("rehome.report", "rehome-report"),
                String.format("%s-%08x.html", test, context.getUniqueId().hashCode()));
        String title = "--title=" + test;
        String message = String.format("--failure=%.500s", failure);
        if (relay == null) {
            run("report", file.getAbsolutePath(), title, message);
        } else {
            Files.createDirectories(file.getAbsoluteFile().getParentFile().toPath());
            Files.write(file.toPath(), relay.run("report", title, message).getBytes(UTF_8));
        }
        System.err.println("Rehome report: " + file.getAbsolutePath());
    }

    private static Process start(List<String> first, String... rest) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("rehome").redirectErrorStream(true);
        builder.command().addAll(first);
        builder.command().addAll(Arrays.asList(rest));
        return builder.start();
    }

    private static BufferedReader reader(Process process) {
        return new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
    }
}
