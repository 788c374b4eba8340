package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoConnection;
import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoJtapiPeer;
import com.cisco.jtapi.extensions.CiscoProvider;
import com.cisco.jtapi.extensions.CiscoTerminal;
import com.cisco.jtapi.extensions.CiscoTerminalConnection;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.telephony.Address;
import javax.telephony.Call;
import javax.telephony.CallObserver;
import javax.telephony.Connection;
import javax.telephony.Provider;
import javax.telephony.TerminalConnection;
import javax.telephony.events.CallActiveEv;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random requests, key presses and faults, with a changing set of observed terminals. CallLog
 * checks the events, and ScenarioModel compares the calls with those that a scenario would see.
 * REHOME_TEST_SEED is the first seed, and REHOME_TEST_SEEDS their number.
 */
class RandomCallsTest extends CallFixture {
    private static final String[] PHONES = {"A", "B", "C", "D", "S", "X", "Y"};
    private static final String[] TERMINALS = {"A", "B", "C", "D", "S", "X", "Y", "P", "R"};
    private static final String[] NUMBERS =
            {"1001", "1002", "1003", "1004", "1006", "2000", "6001", "5012", "7200", "8999", "7000",
                "95550100"};
    private static final int STEPS = 80;

    private final List<Future<?>> requests = new ArrayList<>();
    private final List<WeakReference<Call>> calls = new CopyOnWriteArrayList<>();
    private ScenarioModel scenarioModel;
    private Random random;
    private String observed;
    private boolean faulted;

    private interface Action {
        void run() throws Exception;
    }

    /** Each seed starts its own cluster. */
    @Override
    void start() {
    }

    static IntStream seeds() {
        int first = Integer.parseInt(System.getenv().getOrDefault("REHOME_TEST_SEED", "1"));
        int count = Integer.parseInt(System.getenv().getOrDefault("REHOME_TEST_SEEDS", "4"));
        return IntStream.range(first, first + count);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void cal_06_the_model_follows_the_cluster(int seed) throws Exception {
        cluster = new Cluster(TOPOLOGY, seed);
        CiscoJtapiPeer peer = cluster.peer();
        peer.getJtapiProperties().setHuntListFeatureEnabled(seed % 4 > 1);
        provider = (CiscoProvider) peer.getProvider(LOGIN);
        log = new CallLog(cluster);
        if (seed % 4 != 0) {
            cluster.removeStartTimes();
        }
        cluster.run("start-outside OUT");
        random = new Random(new Random(seed).nextLong());
        log.on(CallActiveEv.class, event -> calls.add(new WeakReference<>(event.getCall())));
        CiscoProvider witness = (CiscoProvider) peer.getProvider("ccm3;login=app;passwd=app");
        cluster.settle();
        scenarioModel = new ScenarioModel(cluster);
        registerPort();
        observeSome();
        for (int step = 1; step <= STEPS; step++) {
            step(seed % 2 == 0);
            if (step % 20 == 0) {
                quiesce();
                compareWith(witness);
                scenarioModel.compareWith(provider);
            }
        }
        observe(String.join("", TERMINALS));
        hangUp();
        observe("");
        requests.clear();
        log = null;
        cluster.advance(Update.PATIENCE_MS);
        // Other threads may still be finishing, so wait for the calls to become unreachable.
        long deadline = System.nanoTime() + 120_000_000_000L;
        do {
            System.gc();
        } while (calls.stream().anyMatch(call -> call.get() != null)
                && System.nanoTime() - deadline < 0);
        calls.forEach(call -> assertNull(call.get(), "retained"));
    }

    @SafeVarargs
    private final <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void observeSome() throws Exception {
        observed = "PR" + Stream.of(PHONES).filter(name -> random.nextInt(4) > 0)
                .collect(Collectors.joining());
        observe(observed);
        scenarioModel.onlyOpen(observed);
    }

    private void step(boolean faults) throws Exception {
        int choice = random.nextInt(100);
        String node = any("ccm1", "ccm2", "ccm3");
        if (choice < 2) {
            quiesce();
            observeSome();
        } else if (choice < 7) {
            cluster.run("slow " + node + ":callmanager ccm1:ctimanager "
                    + any("3ms", "40ms", faults ? "700ms" : "90ms"));
        } else if (choice < 10 && faults) {
            faulted = true;
            cluster.run("restart " + any(node + ":callmanager", any("ccm1",
                    "ccm2") + ":ctimanager"));
            quiesce();
        } else if (choice < 30) {
            press(any(PHONES) + " " + any("answer", "answer", "answer", "hangup", "resume",
                    "pickup",
                    "call " + any(NUMBERS), "transfer", "conference",
                            "conference " + any(NUMBERS)));
        } else if (choice < 36) {
            press("OUT " + any("answer", "answer", "hangup", "call " + any(NUMBERS)));
        } else {
            request(choose());
        }
    }

    private void press(String keys) {
        try {
            cluster.run("phone " + keys);
        } catch (AssertionError e) {
            // The phone can refuse a key. Anything else is a finding of the log.
            if (!e.getMessage().contains("phone " + keys + ":")) {
                throw e;
            }
        }
    }

    private Action choose() throws Exception {
        CiscoTerminal terminal = terminal(any(observed.split("")));
        Address address = terminal.getAddresses()[0];
        String number = any(NUMBERS);
        Call[] all = provider.getCalls();
        if (all == null || random.nextInt(8 * all.length) == 0) {
            return () -> newCall().connect(terminal, address, number);
        }
        CiscoConnection connection = anyConnection(all);
        CiscoCall call = (CiscoCall) connection.getCall();
        Action redirect = () -> connection.redirect(number);
        if (connection.getTerminalConnections() == null) {
            return any(connection::accept, connection::accept, redirect);
        }
        CiscoTerminalConnection own =
                (CiscoTerminalConnection) any(connection.getTerminalConnections());
        Connection[] onLine = connection.getAddress().getConnections();
        Call other = onLine[onLine.length - 1].getCall();
        if (connection.getState() == Connection.FAILED || random.nextInt(15) == 0) {
            return any(call::drop, connection::disconnect, redirect);
        } else if (own.getState() == TerminalConnection.RINGING) {
            return own::answer;
        } else if (other != call) {
            Action conference = () -> call.conference(other);
            return any(conference, conference, () -> call.transfer(other));
        }
        Action consult = () -> newCall().consult(own, number);
        return any(own::hold, own::unhold, connection::park, redirect, consult, consult, consult,
                () -> terminal.unPark(address, "7100"));
    }

    /** Prefers one that rings or has failed, so that calls get far enough for features. */
    private CiscoConnection anyConnection(Call[] all) {
        Connection connection = any(any(all).getConnections());
        for (int i = 0; i < 6 && connection.getState() == Connection.CONNECTED; i++) {
            Connection other = any(any(all).getConnections());
            List<Line> lines = ((AddressImpl) other.getAddress()).lines;
            if (lines.stream().anyMatch(Line::hasCallObservers)) {
                connection = other;
            }
        }
        return (CiscoConnection) connection;
    }

    /** A request can be refused, but must not time out or throw an undocumented exception. */
    private void request(Action action) throws Exception {
        requests.add(cluster.async(() -> {
            try {
                action.run();
            } catch (Exception e) {
                if (!(e instanceof CiscoJtapiException) || ((CiscoJtapiException) e).getErrorCode()
                        == CiscoJtapiException.CTIERR_TIMEOUT) {
                    throw e;
                }
            }
            return null;
        }));
    }

    private void quiesce() throws Exception {
        for (int node = 1; node <= 3; node++) {
            cluster.run("slow ccm" + node + ":callmanager ccm1:ctimanager 0ms");
        }
        cluster.advance(1500);
        for (Future<?> request : requests) {
            while (!request.isDone()) {
                cluster.advance(100);
            }
            request.get();
        }
    }

    /** The model must equal the one that another provider builds from snapshots. */
    private void compareWith(Provider witness) throws Exception {
        CallObserver observer = events -> { };
        for (String name : observed.split("")) {
            witness.getTerminal(name).addCallObserver(observer);
        }
        do {
            log.take();
            cluster.advance(2 * Update.PATIENCE_MS);
        } while (!log.take().isEmpty());
        Set<String> missing = describe(witness);
        Set<String> extra = describe(provider);
        missing.removeIf(extra::remove);
        assertTrue(missing.isEmpty() && extra.isEmpty(), "missing " + missing + ", extra " + extra);
        for (String name : observed.split("")) {
            witness.getTerminal(name).removeCallObserver(observer);
        }
    }

    private Set<String> describe(Provider model) throws Exception {
        Set<String> facts = new TreeSet<>();
        for (Call call : model.getCalls() == null ? new Call[0] : model.getCalls()) {
            for (Connection each : call.getConnections()) {
                ConnectionImpl connection = (ConnectionImpl) each;
                String party = ((CiscoCall) call).getCallID() + " " + connection.address;
                // A snapshot of a preserved call still names the party that was lost.
                if (!faulted) {
                    facts.add(party);
                }
                for (TerminalConnectionImpl own : connection.terminals) {
                    // A snapshot does not tell whether an unanswered call is held.
                    Object state = own.leg.report.awaitsAnswer() ? "calling" : own.state;
                    if (own.state != TerminalState.UNKNOWN) {
                        facts.add(party + " " + connection.state + " " + own.getTerminal() + " "
                                + state);
                    }
                }
            }
        }
        return facts;
    }
}
