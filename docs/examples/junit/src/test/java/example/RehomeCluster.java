package example;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.JtapiPeerUnavailableException;
import javax.telephony.Provider;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit 5 extension that gives each test its own cluster and writes a report if the test fails.
 * Register it in an instance field. {@code rehome} must be in PATH, unless REHOME_RELAY and
 * REHOME_RELAY_TOKEN are set: the tests then take turns on that cluster.
 */
public final class RehomeCluster implements BeforeEachCallback, AfterEachCallback {
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern READY =
            Pattern.compile("cluster (\\S+) is ready .* on (127\\.\\d+\\.0\\.)0/24");

    private final String[] upArguments;
    private final List<Provider> providers = new ArrayList<>();
    private Process supervisor;
    private RelayConnection relay;
    private String name;
    private String network;

    /** Takes the arguments of {@code rehome up}, such as "three-nodes", "--speed=2". */
    public RehomeCluster(String... upArguments) {
        this.upArguments = upArguments.clone();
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

    /** Repeats a command, such as "phone", "1001", "show", until its output contains the text. */
    public void awaitOutput(String text, String... command)
            throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(TIMEOUT);
        for (String output = run(command); !output.contains(text); output = run(command)) {
            if (Instant.now().isAfter(deadline)) {
                throw new AssertionError("expected '" + text + "', but the output is: " + output);
            }
            Thread.sleep(50);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, NoSuchAlgorithmException {
        relay = RelayConnection.open(true);
        if (relay == null) {
            startCluster();
            return;
        }
        try {
            checkRemoteCluster();
            relay.run("clear-faults");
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
        boolean realistic = relay.get("realistic").equals("true");
        if (wanted.remove("--realistic") != realistic || wanted.size() != 1
                || !isRemoteTopology(wanted.get(0))) {
            throw new IOException("the test needs 'rehome up " + String.join(" ", upArguments)
                    + "', but " + relay + " has '" + relay.get("topology") + " --speed="
                    + relay.get("speed") + (realistic ? " --realistic" : "") + "'; start it with"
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
        supervisor = start(Arrays.asList("up", "--foreground", "--owner", pid), upArguments);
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

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        if (supervisor == null && relay == null) {
            return;
        }
        try {
            if (context.getExecutionException().isPresent()) {
                report(context, context.getExecutionException().get());
            }
        } finally {
            providers.forEach(Provider::shutdown);
            providers.clear();
            release();
        }
    }

    private void release() throws IOException, InterruptedException {
        if (relay == null) {
            supervisor.destroy();
            supervisor.waitFor();
            return;
        }
        try (RelayConnection turn = relay) {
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
