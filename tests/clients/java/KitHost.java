package com.cisco.jtapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import javax.telephony.JtapiPeer;
import javax.telephony.events.CallEv;
import rehome.conformance.Host;
import rehome.conformance.Log;
import rehome.conformance.Main;
import rehome.conformance.TextFile;

/** Runs the conformance kit on a cluster in virtual time, and plays its operator. */
final class KitHost implements Host, AutoCloseable {
    final Cluster cluster;
    /** The kit asks this before and during every step. */
    BooleanSupplier interruption = () -> false;
    /** Runs whenever the kit waits, which it also does during its cleanup. */
    Runnable meanwhile = () -> { };
    UnaryOperator<String> operator = this::operate;
    boolean simulated;
    ClassLoader loader = Main.class.getClassLoader();
    /** What the last command printed. */
    String output;
    private final CallLog rules;

    KitHost(Cluster cluster) {
        this.cluster = cluster;
        rules = new CallLog(cluster);
    }

    /** Runs a command line and asserts its exit status. Returns its output as one line. */
    String kit(int status, String line) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true);
        int actual = assertDoesNotThrow(() -> (int) loader.loadClass(Main.class.getName())
                .getMethod("run", String[].class, Host.class, PrintStream.class, PrintStream.class)
                .invoke(null, line.split(" +"), this, stream, stream));
        output = new String(bytes.toByteArray(), UTF_8);
        assertEquals(status, actual, output);
        return output.replaceAll("\\s+", " ");
    }

    Log record(Object lab, Path log, String options) {
        kit(0, "run " + lab + " " + log + " --runs 1 --quiet-ms 30 " + options);
        return Log.read(TextFile.read(log.toString()), "this run");
    }

    private String operate(String question) {
        for (Task task : Task.values()) {
            if (task == Task.HANG_UP && question.startsWith(task.text)) {
                cluster.run("phone A hangup", "phone B hangup");
            } else if (question.startsWith(task.text)) {
                cluster.run((task.name().startsWith("STOP") ? "kill " : "start ")
                        + (task.name().contains("CTI") ? "ccm1:ctimanager" : "ccm2:callmanager"));
            }
        }
        return "y";
    }

    @Override
    public JtapiPeer peer() {
        return cluster.peer();
    }

    @Override
    public long nowMs() {
        return cluster.now();
    }

    @Override
    public void sleep(long ms) {
        meanwhile.run();
        cluster.advance(ms);
    }

    @Override
    public String ask(String question) {
        return operator.apply(question);
    }

    @Override
    public String password(String user) {
        return null;
    }

    @Override
    public boolean isInterrupted() {
        cluster.settle();
        return interruption.getAsBoolean();
    }

    @Override
    public boolean isSimulated() {
        return simulated;
    }

    @Override
    public void command(List<String> words) {
        cluster.run(String.join(" ", words));
    }

    @Override
    public void observed(CallEv[] events) {
        rules.callChangedEvent(events);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
