package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import rehome.conformance.*;

/**
 * Runs flows.txt with the kit. REHOME_FLOW=REGEX selects flows by name and prints their
 * comparisons. REHOME_WRITE_LOG=1 also records them for the log that the kit includes.
 */
class ConformanceTest {
    private static final String SELECTION = System.getenv("REHOME_FLOW");
    private static final String LOG =
            "ctimanager/client/java/conformance/rehome/conformance/rehome.log";
    private static final Log INCLUDED = Log.read(TextFile.read(LOG), "rehome.log");

    @TempDir
    Path directory;

    static Stream<Flow> flows() {
        return Flow.ALL.stream().filter(flow -> SELECTION == null || flow.name.matches(SELECTION));
    }

    @ParameterizedTest
    @MethodSource("flows")
    void flow_matches_its_source_and_the_included_log(Flow flow) throws IOException {
        Log log;
        try (KitHost host = new KitHost(new Cluster("tests/clients/java/flows.lua"))) {
            host.simulated = true;
            log = host.record("tests/clients/java/flows.ini", directory.resolve("log"),
                    "--failures --flows " + flow);
        }
        FlowCheck check = new FlowCheck(flow, log.flows.get(flow.name).get(0));
        assertTrue(check.failures.isEmpty(), check.failures + "\n" + check.report);
        System.out.print(SELECTION == null ? "" : check.report);
        if (flow.needsRehome()) {
            return;
        }
        if (System.getenv("REHOME_WRITE_LOG") != null) {
            INCLUDED.flows.putAll(log.flows);
            INCLUDED.flows.keySet()
                    .retainAll(Flow.ALL.stream().map(Flow::toString).collect(Collectors.toSet()));
            Files.write(Paths.get(LOG), INCLUDED.toString().getBytes(StandardCharsets.UTF_8));
        }
        Comparison comparison = new Comparison(INCLUDED, log, flow.name::equals);
        StringBuilder report = new StringBuilder("If this is intended, set REHOME_WRITE_LOG=1.");
        comparison.print(text -> report.append("\n" + text), true);
        assertEquals(1, comparison.flows(Comparison.Verdict.SAME).size(), report.toString());
    }

    @Test
    void flow_of_a_log_can_be_copied_into_flows_txt() {
        List<Flow> copies = Flow.readAll(TextFile.read(LOG));
        assertEquals(Flow.ALL.stream().filter(flow -> !flow.needsRehome()).count(), copies.size());
        for (Flow copy : copies) {
            FlowCheck check = new FlowCheck(copy, INCLUDED.flows.get(copy.name).get(0));
            assertTrue(check.failures.isEmpty() && copy.has("all"), check.report.toString());
        }
    }

    @Test
    void manual_lists_every_flow_and_difference() throws IOException {
        List<String> page = new ArrayList<>();
        page.addAll(Files.readAllLines(Paths.get("docs/reference/jtapi-conformance.md")));
        page.addAll(Files.readAllLines(Paths.get("docs/internals/conformance-flows.md")));
        List<Flow> flows =
                Flow.ALL.stream().filter(flow -> flow.has("source")).collect(Collectors.toList());
        for (Flow flow : flows) {
            assertEquals(flow.has("differs"), flow.has("ours"),
                    flow + " needs both \"differs\" and \"ours\", or neither");
        }
        List<String> rows = Stream.concat(
                flows.stream().filter(flow -> flow.has("differs"))
                        .map(flow -> "| `" + flow + "` | " + flow.text("differs") + " |"),
                flows.stream().map(ConformanceTest::row)).collect(Collectors.toList());
        assertEquals(String.join("\n", rows), page
                .subList(page.indexOf("## Differences"), page.indexOf("## Notation")).stream()
                .filter(line -> line.startsWith("| `")).collect(Collectors.joining("\n")));
        long matching = flows.stream().filter(flow -> !flow.has("differs")).count();
        String summary = "Of the " + flows.size() + " flows with a source, " + matching + " match";
        assertTrue(String.join(" ", page).contains(summary), summary);
    }

    private static String row(Flow flow) {
        boolean complete = flow.has("all") || flow.has("core");
        return "| `" + flow + "` | " + flow.text("source") + " | "
                + (complete ? "sequence" : "subset") + " | "
                + (flow.has("differs") ? "differs" : "matches") + " |";
    }
}
