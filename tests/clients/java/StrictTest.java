package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoProvider;
import com.cisco.jtapi.extensions.CiscoTerminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.telephony.InvalidStateException;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.PlatformException;
import javax.telephony.Provider;
import javax.telephony.callcontrol.CallControlAddress;
import javax.telephony.callcontrol.CallControlTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules of Cisco's guide, and the warnings about mistakes. */
class StrictTest extends LinesFixture {
    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    private PrintStream original;

    @BeforeEach
    void captureWarnings() {
        original = System.err;
        System.setErr(new PrintStream(stderr, true));
    }

    @AfterEach
    void passWarningsOn() {
        System.setErr(original);
        original.print(stderr);
    }

    private void assertWarnings(Pitfall... kinds) {
        assertEquals(Stream.of(kinds).map(kind -> "jtapi: " + kind.text + "\n")
                .collect(Collectors.joining()), stderr.toString().replaceAll(".*has ended\n", ""));
    }

    @Test
    void a_correct_program_gets_no_warning() throws Exception {
        provider = (CiscoProvider) cluster.peer().getProvider(LOGIN);
        provider.addObserver(cluster.recorder());
        while (provider.getState() != Provider.IN_SERVICE) {
            cluster.advance(100);
        }
        terminal("A").addObserver(cluster.recorder());
        address("C").addObserver(cluster.recorder());
        observe("B");
        assertNull(address("C").getConnections());
        assertNull(((CallControlAddress) address("C")).getForwarding());
        dial("B", "1001");
        assertEquals(1, provider.getCalls().length);
        assertEquals(1, address("A").getConnections().length);
        assertEquals(1, terminal("B").getTerminalConnections().length);
        assertWarnings();
    }

    @Test
    void a_connect_to_a_busy_line_throws() throws Exception {
        observe("A");
        assertThrows(PlatformException.class, () -> dial("A", "1001"));
        assertWarnings();
    }

    @Test
    void a_hunted_member_is_reported_unless_the_feature_is_enabled() throws Exception {
        cluster.close();
        start(new Cluster(TOPOLOGY));
        assertEquals(Provider.IN_SERVICE, provider.getState());
        observe("A");
        prepare("A call 7000");
        assertWarnings();
        observe("AB");
        assertWarnings(Pitfall.HUNT_MEMBER);
    }

    @Test
    void a_program_that_does_not_wait_gets_only_warnings() throws Exception {
        provider = (CiscoProvider) cluster.peer().getProvider(LOGIN);
        assertEquals(5, provider.getTerminals().length);
        assertEquals(8, provider.getAddresses().length);
        assertEquals(Provider.IN_SERVICE, provider.getState());
        cluster.run("slow ccm3:callmanager ccm1:ctimanager 2s");
        address("C").addCallObserver(log);
        Future<?> placed = cluster.async(() -> newCall().offHook(address("C"), terminal("C")));
        Future<Integer> state = cluster.async(address("C")::getState);
        cluster.run("slow ccm3:callmanager ccm1:ctimanager 0ms");
        cluster.advance(3000);
        assertNotNull(placed.get());
        assertEquals(CiscoAddress.IN_SERVICE, state.get());
        assertWarnings(Pitfall.EARLY_PROVIDER, Pitfall.EARLY_REQUEST);
    }

    @Test
    void a_provider_that_loses_its_ctimanager_at_once_is_not_in_service() throws Exception {
        cluster.run("kill ccm2:ctimanager", "kill ccm1:ctimanager");
        cluster.advance(1000);
        assertEquals(Provider.OUT_OF_SERVICE, provider.getState());
    }

    @Test
    void terminals_and_addresses_start_out_of_service() throws Exception {
        assertThrows(InvalidStateException.class, () -> dial("A", "1003"));
        assertThrows(InvalidStateException.class, () -> terminal("A").sendData("<x/>"));
        assertThrows(InvalidStateException.class, terminal("A")::getDeviceState);
        assertThrows(InvalidStateException.class,
                ((CallControlAddress) address("A"))::cancelForwarding);
        assertNull(((CallControlAddress) address("A")).getForwarding());
        assertWarnings(Pitfall.UNOBSERVED_REQUEST);
        Recorder events = cluster.recorder();
        terminal("A").addObserver(events);
        events.expect("CiscoTermOutOfServiceEv A 100", "CiscoTermInServiceEv A");
        address("C").addObserver(events);
        events.expect("CiscoAddrOutOfServiceEv 1003 100", "CiscoAddrInServiceEv 1003");
        address("A").addObserver(events);
        events.expect("CiscoAddrInServiceEv 1001");
    }

    @Test
    void calls_need_a_call_observer() throws Exception {
        address("A").addObserver(cluster.recorder());
        cluster.settle();
        assertThrows(PlatformException.class, () -> dial("A", "1003"));
        assertThrows(PlatformException.class, () -> newCall().offHook(address("A"), terminal("A")));
        assertThrows(MethodNotSupportedException.class,
                () -> ((CallControlTerminal) terminal("A")).pickupFromGroup(address("A")));
        prepare("C call 1001");
        assertNull(provider.getCalls());
        assertNull(address("A").getConnections());
        assertNull(terminal("A").getTerminalConnections());
        assertWarnings(Pitfall.UNOBSERVED_CALLS);
        observe("A");
        assertEquals(1, provider.getCalls().length);
        assertEquals(1, terminal("A").getTerminalConnections().length);
    }

    @Test
    void a_phone_has_the_address_of_its_registration_also_after_a_failover() throws Exception {
        registerPort();
        observe("BSP");
        assertNull(terminal("P").getIPV4Address());
        for (int node = 2; node <= 3; node++) {
            for (CiscoTerminal phone : new CiscoTerminal[] {terminal("B"), terminal("S")}) {
                String address = phone.getIPV4Address().getHostAddress();
                String risPort = cluster.run("live devices");
                assertTrue(risPort.contains('"' + address + '"'), address + " in " + risPort);
                assertNull(phone.getIPV6Address());
            }
            cluster.run("kill ccm" + node + ":callmanager");
            cluster.advance(15_000);
        }
        assertThrows(InvalidStateException.class, terminal("B")::getIPV4Address);
    }
}
