package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.cisco.jtapi.extensions.CiscoCall;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.telephony.Call;
import javax.telephony.Connection;
import javax.telephony.Provider;

/**
 * The calls of a cluster's first provider according to the jtapi.* events of scenarios
 * (sim/state/jtapi.c). They must equal the jar's, except as "Differences from the jar" in
 * docs/reference/events.md lists.
 */
final class ScenarioModel {
    /** The call ID in the events of providers, terminals and addresses. */
    private static final String NO_CALL = "0/0";

    private final Cluster cluster;
    /** For each call ID, the states of its "ADDRESS" and "ADDRESS TERMINAL" objects. */
    private final Map<String, Map<String, String>> calls = new HashMap<>();
    private final Set<String> incomparable = new HashSet<>();

    ScenarioModel(Cluster cluster) {
        this.cluster = cluster;
    }

    private void update() {
        for (String event : cluster.scenarioEventsWithCalls()) {
            String[] words = event.split(" ", 3);
            Map<String, String> states = calls.computeIfAbsent(words[0], id -> new TreeMap<>());
            String state =
                    words[1].replaceAll("^CallCtl(Term)?Conn|Ev$", "").toUpperCase(Locale.ROOT);
            if (words[1].equals("CallObservationEndedEv")) {
                calls.remove(words[0]);
            } else if (words[1].endsWith("ConnCreatedEv") && states.containsKey(words[2])) {
                incomparable.add(words[0]); // difference 2
            } else if (state.equals("DROPPED") || state.equals("DISCONNECTED")) {
                states.remove(words[2]);
            } else if (words[1].startsWith("CallCtl")) {
                states.put(words[2], state);
            }
        }
    }

    /** Call this when the jar has closed the lines of all other terminals (difference 1). */
    void onlyOpen(String terminals) {
        update();
        calls.forEach((id, states) -> {
            if (states.keySet().stream().map(key -> key.split(" "))
                    .anyMatch(key -> key.length == 2 && !terminals.contains(key[1]))) {
                incomparable.add(id);
            }
        });
    }

    void compareWith(Provider provider) throws Exception {
        update();
        Map<String, Map<String, String>> expected = new TreeMap<>();
        Map<String, Map<String, String>> actual = new TreeMap<>();
        calls.forEach((id, states) -> actual.put(id, new TreeMap<>(states)));
        for (Call call : provider.getCalls() == null ? new Call[0] : provider.getCalls()) {
            String id = ((CiscoCall) call).getCallID().toString();
            Map<String, String> states = actual.getOrDefault(id, new TreeMap<>());
            Map<String, String> jar = describe(id, call);
            // Difference 4: a party without a terminal counts if both have it and it has answered.
            jar.keySet().removeIf(key -> isFar(key, jar)
                    && !(states.containsKey(key) && jar.get(key).equals("ESTABLISHED")));
            states.keySet().removeIf(key -> isFar(key, states) && !jar.containsKey(key));
            expected.put(id, jar);
        }
        expected.keySet().removeAll(incomparable);
        actual.keySet().removeAll(incomparable);
        actual.remove(NO_CALL);
        assertEquals(expected, actual, "the jar's calls and those of scenarios");
    }

    private static boolean isFar(String key, Map<String, String> states) {
        return !key.contains(" ")
                && states.keySet().stream().noneMatch(k -> k.startsWith(key + " "));
    }

    private Map<String, String> describe(String id, Call call) {
        Map<String, String> states = new TreeMap<>();
        for (Connection each : call.getConnections()) {
            ConnectionImpl connection = (ConnectionImpl) each;
            String address = connection.address.getName();
            // difference 5
            if (connection instanceof HuntConnectionImpl) {
                continue;
            }
            states.put(address, connection.state.name().replace("FAILED", "ESTABLISHED"));
            for (TerminalConnectionImpl own : connection.terminals) {
                String key = address + " " + own.getTerminal().getName();
                states.put(key, own.state.name());
                if (own.leg.report.awaitsAnswer() && (!own.leg.report.outgoing || own.leg.held
                        || calls.containsKey(id) && "HELD".equals(calls.get(id).get(key)))) {
                    incomparable.add(id); // difference 3
                }
            }
        }
        return states;
    }
}
