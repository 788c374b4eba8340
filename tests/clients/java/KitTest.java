package com.cisco.jtapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.*;

import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoJtapiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import javax.telephony.*;
import javax.telephony.callcontrol.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import rehome.conformance.Log;

/** The conformance kit's commands, with the example lab and a fourth phone that has no role. */
class KitTest {
    private static final String TOPOLOGY = "docs/examples/conformance.lua";
    private static final String LAB = "docs/examples/conformance.ini";
    private static final String ALL_ROLES = "tests/clients/java/flows.ini";
    private static final String INCLUDED =
            "ctimanager/client/java/conformance/rehome/conformance/rehome.log";
    private static final String QUICK = " --runs 1 --quiet-ms 30 --flows ";

    @TempDir
    Path directory;
    private Path log;
    private Path topology;
    private KitHost host;
    /** A provider of another user, which sees all four phones. */
    private Provider witness;

    @BeforeEach
    void start() throws IOException {
        log = directory.resolve("lab.log");
        topology = write(read(TOPOLOGY).replace("count = 3", "count = 4").replace("users = {",
                "users = { w = { application = true,"
                + " password = 'w', groups = { 'Standard CTI Enabled' }, devices = {"
                + " 'SEP0011223344A1', 'SEP0011223344A2', 'SEP0011223344A3', 'SEP0011223344A4'"
                + " } },"));
        host = new KitHost(new Cluster(topology.toString()));
    }

    @AfterEach
    void stop() {
        host.close();
    }

    private static String read(Object path) throws IOException {
        return new String(Files.readAllBytes(Paths.get(path.toString())), UTF_8);
    }

    private Path write(String text) throws IOException {
        return Files.write(Files.createTempFile(directory, "", ".lua"), text.getBytes(UTF_8));
    }

    /** A log with one flow, and a run for each list of events. */
    private Path logOf(String... runs) throws IOException {
        String flow = "\nflow f\nwhen A hold\nall ";
        return write(Log.seal("rehome-conformance-log 1" + flow + String.join(flow, runs) + "\n"));
    }

    /** Changes to the cluster that has every role. */
    private void useAllRoles() {
        host.close();
        host = new KitHost(new Cluster("tests/clients/java/flows.lua"));
        host.simulated = true;
    }

    private String run(int status, String flows) {
        return host.kit(status, "run " + LAB + " " + log + QUICK + flows);
    }

    private static void assertHas(String expected, String text) {
        assertTrue(text.contains(expected), () -> "no \"" + expected + "\" in: " + text);
    }

    private void startWitness(JtapiPeer peer, LongConsumer sleep) throws Exception {
        witness = peer.getProvider("ccm2;login=w;passwd=w");
        while (witness.getState() != Provider.IN_SERVICE) {
            sleep.accept(100);
        }
        for (Address line : witness.getAddresses()) {
            line.addCallObserver(events -> { });
            while (((CiscoAddress) line).getState() != CiscoAddress.IN_SERVICE) {
                sleep.accept(100);
            }
        }
    }

    /** Lists the calls and forwards that the witness sees. */
    private String phones() {
        return assertDoesNotThrow(() -> {
            List<String> facts = new ArrayList<>();
            for (Address line : witness.getAddresses()) {
                CallControlForwarding[] forward = ((CallControlAddress) line).getForwarding();
                if (forward != null) {
                    facts.add(line + " to " + forward[0].getDestinationAddress());
                }
                if (line.getConnections() != null) {
                    facts.add(line + " busy");
                }
            }
            return String.join(", ", facts);
        });
    }

    @Test
    void three_phones_give_the_included_log_in_strict_mode_and_no_private_data() throws Exception {
        host.cluster.run("phone 48152 forward 48154");
        assertHas("B is forwarded to 48154", run(0, ".*"));
        assertHas("P (a CTI port): port-accept", host.output);
        startWitness(host.peer(), host::sleep);
        assertEquals("48152 to 48154", phones());
        assertHas("No difference in 46 flows.", host.kit(0, "compare " + log));
        String flows = read(log).replaceFirst("checksum .*", "");
        assertHas("skipped port-accept needs P", flows);
        assertFalse(flows.matches("(?s).*(\\d{3}|SEP|ccm|tester|change-me).*"), flows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"forward-caller", "conference-caller"})
    void interruption_at_any_step_leaves_the_phones_as_they_were(String flow) throws Exception {
        host.cluster.run("phone 48153 forward 48154");
        startWitness(host.peer(), host::sleep);
        host.simulated = true; // skips the test calls
        AtomicInteger checks = new AtomicInteger();
        host.interruption = () -> checks.incrementAndGet() < 0;
        run(0, flow);
        for (int total = checks.get(), passed = total / 2; passed < total; passed += 2) {
            Files.deleteIfExists(log);
            checks.set(passed);
            host.interruption = () -> checks.decrementAndGet() < 0;
            assertHas("interrupted", run(2, flow));
            assertEquals("48153 to 48154", phones(), "after " + passed + " checks");
        }
        assertHas("No flow was compared. 1 could not be", host.kit(2, "compare " + log));
    }

    /** Runs the commands as soon as A's call rings. */
    private void whileRinging(String... commands) throws Exception {
        startWitness(host.peer(), host::sleep);
        host.interruption = () -> {
            if (phones().contains("48152 busy")) {
                host.interruption = () -> false;
                host.cluster.run(commands);
            }
            return false;
        };
    }

    @Test
    void call_from_somebody_else_stops_the_run_and_is_left_alone() throws Exception {
        whileRinging("phone 48154 call 48152");
        assertHas("(SEP0011223344A2) has a call that the kit did not make", run(2, "hold"));
        Files.delete(log);
        assertHas("has a call that the kit did not make", run(2, "hold"));
        assertEquals("48152 busy, 48154 busy", phones());
    }

    /** The kit's call from 1 to 2 is ringing. The last column has the phones that stay busy. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "3 call 48154 | did not make | 3 4",
        "3 call 48151 | did not make | 1 3",
        "3 offhook | did not make | 3",
        "4 call 48153, 3 answer | did not make | 3 4",
        "1 hangup, 1 call 48152 | did not make | 1 2",
        "3 call 48151, 3 hangup | did not make | ''",
        "2 answer | has answered a test call on SEP0011223344A2 | ''",
        "2 answer, 2 transfer 48153, 3 answer, 2 transfer | did not make | 1 3",
        "2 answer, 2 conference 48154, 4 answer, 2 conference | did not make | 1 2 4"})
    void person_at_a_phone_stops_the_run_and_keeps_the_call(String keys, String error, String left)
            throws Exception {
        host.simulated = true;
        whileRinging(keys.replaceAll("(^|, )", "$1phone 4815").split(", "));
        assertHas(error, run(2, "hold"));
        assertEquals(left, phones().replaceAll("4815| busy,?", ""));
    }

    @Test
    void call_at_any_time_from_the_first_check_to_the_cleanup_is_left_alone() throws Exception {
        startWitness(host.peer(), host::sleep);
        host.simulated = true;
        AtomicInteger waits = new AtomicInteger();
        host.meanwhile = waits::incrementAndGet;
        run(0, "call-both|hold");
        for (int total = waits.get(), passed = 0; passed < total; passed++) {
            Files.deleteIfExists(log);
            waits.set(passed);
            host.meanwhile = () -> {
                if (waits.getAndDecrement() == 0) {
                    host.cluster.run("phone 48153 call 48152");
                }
            };
            assertHas("has a call that the kit did not make", run(2, "call-both|hold"));
            assertEquals("48152 busy, 48153 busy", phones(), "after " + passed + " waits");
            host.cluster.run("phone 48153 hangup");
        }
    }

    /** The person starts when the jar has sent the given request. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "port-accept | CallInitiate | X call 6001",
        "route-select | CallInitiate | X call 5012",
        "unpark | CallPark | A hangup, X call 1004, D answer, D park",
        "ctimanager-fails | CallAnswer | X call 1001"})
    void other_call_is_not_routed_retrieved_or_ended(String flow, String request, String keys)
            throws Exception {
        useAllRoles();
        host.meanwhile = () -> {
            if (host.cluster.requests().toString().contains(request)) {
                host.meanwhile = () -> { };
                host.cluster.run(keys.replaceAll("(^|, )", "$1phone ").split(", "));
            }
        };
        assertHas("has a call that the kit did not make",
                host.kit(2, "run " + ALL_ROLES + " " + log + " --failures" + QUICK + flow));
        Terminal person = host.cluster.provider("ccm3;login=app;passwd=app").getTerminal("X");
        person.addCallObserver(events -> { });
        host.sleep(100);
        assertNotNull(person.getTerminalConnections());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "kill ccm1:ctimanager | went out of service | ''",
        "unplug SEP0011223344A3 | A cannot call C | ''"})
    void disturbance_stops_the_run(String command, String error, String left) throws Exception {
        whileRinging(command);
        assertHas(error, run(2, "blind-transfer"));
        assertEquals(left, phones());
    }

    @Test
    void call_that_reaches_a_phone_without_a_role_stops_the_run() throws Exception {
        assertHas("a call reached 48154", host.kit(2, "run " + write(read(LAB) + "UNUSED = 48154")
                + " " + log + QUICK + "unknown-number"));
        startWitness(host.peer(), host::sleep);
        assertEquals("", phones());
    }

    @Test
    void phone_that_needs_another_group_gets_an_error() throws Exception {
        host = new KitHost(new Cluster(write(read(TOPOLOGY).replace("count", "model = 8841, count"))
                .toString()));
        assertHas(":5: SEP0011223344A1 is restricted; allow CTI control", run(2, "hold"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"options = InstanceID=1;CertPath=certs", "options = certpath = certs",
        "options = InstanceID=a~options2 = CAPF=c; instanceid = A", "options2 = InstanceID=2", ""})
    void one_certificate_is_refused_before_any_login(String options) throws Exception {
        if (options.isEmpty()) {
            host.cluster.ini.put("SecurityProperty", "tester,1,123,t,69,c,3804,certs,true,false");
        }
        assertHas("a different InstanceID into each of \"options\" and \"options2\"", host.kit(2,
                "run " + write(read(LAB) + options.replace('~', '\n')) + " " + log));
        assertEquals("[]", host.cluster.requests().toString());
    }

    @Test
    void two_certificates_are_enough_for_a_cluster_that_refuses_a_second_use() throws Exception {
        String secure = ";CertPath=certs;InstanceID=";
        host.record(write(read(LAB) + "options = " + secure + "1\noptions2 = " + secure + 2), log,
                "--failures --flows hold|ctimanager-fails");
        String login = "ccm3;login=tester;passwd=change-me" + secure + 1;
        host.cluster.provider(login);
        assertEquals(CiscoJtapiException.CTIERR_PROVIDER_ALREADY_OPEN,
                ((CiscoJtapiException) assertThrows(ProviderUnavailableException.class,
                        () -> host.cluster.provider(login))).getErrorCode());
    }

    @Test
    void older_jar_skips_and_names_only_the_flows_that_need_more() throws Exception {
        useAllRoles();
        host.loader = new OlderJar("setHuntListFeatureEnabled", "getBusyTrigger", "getVersion",
                "isRestricted", "CiscoTerminalProtocol", "CiscoAddrEvFilter", "CiscoCallChangedEv",
                "CiscoAddrParkStatusEv", "groupPickup", "REDIRECT_NORMAL", "getCallingAddressPI",
                "isSuccess", "getSecurityPropertyForInstance", "CiscoConferenceStartEv",
                "CiscoConsultCallActiveEv", "CiscoRTPInputStartedEv");
        String skipped = "busy|hunt-caller|park|pickup-without-call|redirect-original-called";
        String command = "run " + ALL_ROLES + " " + log + QUICK + skipped;
        String output = host.kit(0, command + "|park-parker|consult-transfer");
        assertHas("Recorded 2 of", output);
        for (String flow : skipped.split("\\|")) {
            assertTrue(output.matches(".*a newer jtapi.jar:[-a-z, ]* " + flow + "[ ,].*"), output);
            assertHas("skipped " + flow + " needs a newer jtapi.jar", read(log));
        }
        assertHas("calling-pi=NoSuchMethodError", read(log));
        Files.delete(log);
        assertHas("Recorded 0 of", host.kit(2, command));
    }

    @Test
    void cleanup_that_cannot_finish_says_what_is_left() throws Exception {
        host.cluster.run("phone 48153 forward 48154");
        assertHas("a test phone is forwarded", run(2, "ctimanager-fails --failures"));
        whileRinging("kill ccm1:ctimanager", "kill ccm3:ctimanager");
        assertHas("On phone C (SEP0011223344A3), end any test call and forward all calls to 48154.",
                run(2, "hold"));
    }

    @Test
    void nothing_runs_without_consent_or_flows_and_no_log_is_replaced() throws Exception {
        host.operator = question -> "";
        assertHas("nothing was changed", run(2, "hold"));
        assertFalse(host.cluster.requests().toString().contains("CallInitiate"));
        assertHas("no flow can run", run(2, "park --yes"));
        assertHas("no flow of the kit matches", run(2, "trunk-in --yes"));
        run(0, "hold --yes");
        assertHas("CallInitiate", host.cluster.requests().toString());
        assertHas("lab.log exists", run(2, "dtmf --yes"));
        assertHas("flow hold", read(log));
    }

    @Test
    void failure_that_the_operator_does_not_cause_is_not_a_success() throws Exception {
        host.operator = question -> "y";
        assertHas("there was no CiscoAddrInServiceEv", run(1, "ctimanager-fails --failures"));
        assertHas("Differences in 1 of 1 flow", host.kit(1, "compare " + log));
        assertHas("1 flow failed in both logs",
                host.kit(2, "compare " + log + " " + write(read(log))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "change-me | s3cret | cannot log in as tester at ccm1,ccm3",
        "= change-me | s3cret | :4: expected NAME = VALUE",
        "password = change-me | '' | no password; set JTAPI_PASSWORD",
        "A3 | A4 | :7: user tester has no device SEP0011223344A4",
        "A3 | A1 | :7: SEP0011223344A1 cannot be C",
        "A3 | A3 48154 | :7: SEP0011223344A3 has the lines [48153]",
        "C = | b = | :7: line 6 has the same name",
        "C = | Z = | :7: unknown name",
        "C = | P = | cannot be P; name a CTI port",
        "C = SEP0011223344A3 | UNUSED = 48151 | UNUSED has the same number as A",
        "C = SEP0011223344A3 | version = 10.1.1.5 | expected a CUCM version"})
    void bad_lab_gets_an_error_and_no_log(String from, String to, String error) throws Exception {
        assertHas(error, host.kit(2, "run " + write(read(LAB).replace(from, to)) + " " + log));
        assertFalse(host.output.contains("s3cret") || Files.exists(log), host.output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void files_saved_on_windows_give_the_same_result(String encoding) throws Exception {
        UnaryOperator<String> saved = text -> "\ufeff" + text.replace("\n", " \r\n");
        Path lab = Files.write(directory.resolve("lab.txt"), saved.apply(read(LAB)
                .replace("A = SEP0011223344A1", "a\t=\t\"sep0011223344a1\" # desk"))
                .getBytes(encoding));
        host.record(lab, log, "--flows hold");
        Files.write(log, saved.apply(read(log)).getBytes(encoding));
        assertHas("No difference in 1 flow.", host.kit(0, "compare " + log));
    }

    @Test
    void log_with_any_part_missing_is_refused() throws Exception {
        String whole = read(INCLUDED);
        Random random = new Random(5);
        for (int i = 0; i < 20; i++) {
            int from = whole.indexOf('\n', random.nextInt(whole.length() - 2000));
            String rest = i % 4 == 0 ? "" : whole.substring(whole.indexOf('\n', from + 2));
            assertHas("the log is damaged",
                    host.kit(2, "compare " + write(whole.substring(0, from) + rest)));
        }
        assertHas("is not a conformance log", host.kit(2, "compare " + LAB));
        assertHas("over the limit", host.kit(2, "compare /dev/zero"));
        assertHas("No flow was compared", host.kit(2, "compare " + logOf("Held")));
    }

    /** Runs are separated by slashes. The other log has "One, Two, Three". */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "Two, One, Three / One, Two, Three | 0 | No difference",
        "Two, One, Three | 1 | - One, then Two + Two, then One",
        "Three, One, Two / Two, Three, One | 1 | - One, then Three + Three, then One",
        "One, Three | 1 | - Two + (missing)",
        "One, Two, Two, Three | 1 | - (missing) + Two",
        "One, Two, #2 Three | 1 | - (missing) + #2 Three",
        "One, Two cause=BUSY, Three | 1 | - Two + Two cause=BUSY",
        "One, Two, Three / One, Two | 1 | + (missing) The runs of one log differ",
        "One, Two, Three~state called=B | 1 | + called=B",
        "One, Two, Three~throws Error | 1 | + throws Error",
        "One, Two, Three~times Two=9.0s | 0 | No difference",
        "One, Two, Three~unfinished g | 1 | 1 could not be compared",
        "One, Two, Three~when A unhold | 2 | with other steps"})
    void only_an_order_that_varies_and_times_are_ignored(String runs, int status, String result)
            throws Exception {
        Path plain = logOf("One, Two, Three");
        Path changed = logOf(runs.replace('~', '\n').split("/"));
        assertHas(result, host.kit(status, "compare --details " + plain + " " + changed));
        host.kit(status, "compare " + changed + " " + plain);
    }

    @Test
    void page_aligns_the_logs_and_keeps_their_text_as_text() throws Exception {
        Path page = directory.resolve("page.html");
        host.kit(1, "compare " + logOf("Two") + " " + logOf("One <b>&, Two") + " --html " + page);
        assertHas("<mark></mark><td><mark>One &lt;b>&amp;</mark>\n<tr><td>Two<td>Two", read(page));
    }

    /** Like Ctrl-C, the signal also ends the bridge, so the kit has to log in again. */
    @Test
    @Tag("real-time")
    void signal_to_the_process_group_leaves_no_call_or_forward() throws Exception {
        Subprocess.run("rehome", "up", topology.toString());
        startWitness(JtapiPeerFactory.getJtapiPeer(null),
                ms -> LockSupport.parkNanos(ms * 1_000_000));
        try (Subprocess kit = new Subprocess("setsid", "sh", "-c", "echo $$; exec java"
                + " -XX:TieredStopAtLevel=1 -jar \"$REHOME_BUILD/rehome-conformance.jar\" run "
                + LAB + " " + log + " --yes --runs 20 --quiet-ms 200 --flows forward-caller")) {
            String group = kit.readLine();
            while (!phones().equals("48151 busy, 48152 to 48153, 48153 busy")) {
                assertTrue(kit.process.isAlive());
                Thread.sleep(100);
            }
            Subprocess.run("sh", "-c", "kill -TERM -" + group);
            assertEquals(143, kit.process.waitFor());
            while (!phones().isEmpty()) {
                Thread.sleep(100); // the witness can lag behind the kit
            }
            assertHas("unfinished forward-caller", read(log));
        } finally {
            witness.shutdown();
            Subprocess.run("rehome", "down");
        }
    }
}
