package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoCallID;
import com.cisco.jtapi.extensions.CiscoConnection;
import com.cisco.jtapi.extensions.CiscoProviderCapabilities;
import com.cisco.jtapi.extensions.CiscoRTPHandle;
import com.cisco.jtapi.extensions.CiscoRTPOutputStartedEv;
import com.cisco.jtapi.extensions.CiscoTerminal;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.telephony.Connection;
import javax.telephony.InvalidStateException;
import javax.telephony.events.ConnCreatedEv;
import org.junit.jupiter.api.Test;

/** The relations between identifiers and states that docs/reference/jtapi.md lists. */
class IdentifierTest extends CallFixture {
    private int connectionId(String name) throws Exception {
        return connection(name).getConnectionID().intValue();
    }

    private Recorder media(String name) throws Exception {
        Recorder events = cluster.recorder();
        terminal(name).addObserver(events);
        return events;
    }

    private static CiscoRTPHandle handle(Recorder media) {
        return media.last(CiscoRTPOutputStartedEv.class).getCiscoRTPHandle();
    }

    private List<Object> identifiers() throws Exception {
        CiscoCallID call = ((CiscoCall) connection("A").getCall()).getCallID();
        return Arrays.asList(call, call.hashCode(), connectionId("A"), connectionId("B"),
                connection("B").getUniqueID(null));
    }

    @Test
    void a_connection_has_the_id_of_its_rtp_handle_from_start_to_end() throws Throwable {
        Recorder media = media("B");
        Map<Connection, Integer> first = new ConcurrentHashMap<>();
        log.on(ConnCreatedEv.class, event -> first.put(event.getConnection(),
                ((CiscoConnection) event.getConnection()).getConnectionID().intValue()));
        inEveryOrder("AB", () -> {
            talking();
            assertEquals(handle(media).getHandle(), first.get(connection("B")));
        });
        assertEquals(8, new HashSet<>(first.values()).size());
        first.forEach((ended, id) ->
                assertEquals(id, ((CiscoConnection) ended).getConnectionID().intValue()));
    }

    @Test
    void a_transferred_party_keeps_its_leg_id_and_globalized_caller() throws Exception {
        observe("C");
        Recorder media = media("C");
        prepare("A call 1002", "B answer", "B transfer 1003", "C answer");
        CiscoRTPHandle handle = handle(media);
        CiscoCall consult = provider.getCall(handle);
        prepare("B transfer");
        CiscoCall call = provider.getCall(handle);
        assertNotEquals(consult.getCallID(), call.getCallID());
        assertNull(provider.getCall(consult.getCallID().intValue()));
        assertEquals(handle.getHandle(), connectionId("C"));
        assertSame(address("A"), call.getCurrentCallingAddress());
        assertEquals("1002", call.getGlobalizedCallingParty());
    }

    @Test
    void the_terminals_of_a_shared_line_have_one_leg_id() throws Exception {
        Recorder x = media("X");
        Recorder y = media("Y");
        observe("XY");
        prepare("A call 2000");
        int id = connectionId("X");
        at("Y").answer();
        assertEquals(id, handle(y).getHandle());
        at("Y").hold();
        at("X").unhold();
        assertEquals(id, handle(x).getHandle());
        assertEquals(id, connectionId("X"));
    }

    @Test
    void an_unobserved_party_has_a_placeholder_until_its_line_opens() throws Exception {
        observe("A");
        talking();
        assertEquals(0, connectionId("B") >>> 24);
        observe("AB");
        assertEquals(2, connectionId("B") >>> 24);
    }

    @Test
    void identifiers_are_the_same_after_a_failover_and_in_another_provider() throws Exception {
        Recorder media = media("B");
        observe("AB");
        talking();
        List<Object> before = identifiers();
        CiscoRTPHandle handle = handle(media);
        cluster.run("kill ccm1:ctimanager");
        assertEquals(before, identifiers());
        assertSame(connection("B").getCall(), provider.getCall(handle));
        prepare("B hold", "B resume");
        assertTrue(new HashSet<>(Arrays.asList(handle)).contains(handle(media)));
        provider = cluster.provider("ccm3;login=app;passwd=app");
        observe("AB");
        assertEquals(before, identifiers());
    }

    @Test
    void a_restart_does_not_repeat_a_call_id_even_in_the_22_bits_of_tapi() throws Exception {
        Set<Integer> seen = new HashSet<>();
        observe("A");
        for (int i = 0; i < 2; i++) {
            // With the second that each start adds, the two starts are 512 s apart.
            long next = cluster.now() + 511_000;
            cluster.run("kill ccm1:callmanager", "start ccm1:callmanager");
            cluster.advance(400_000);
            CiscoCallID id = dial("A", "1002").getCallID();
            assertEquals(1 << 24 | id.getGlobalCallID(), id.intValue());
            assertTrue(seen.add(id.getGlobalCallID() & 0x3fffff), id::toString);
            hangUp();
            cluster.advance(next - cluster.now());
        }
    }

    @Test
    void a_phone_reports_its_registration_without_an_observer() throws Exception {
        CiscoTerminal phone = terminal("B");
        assertTrue(phone.isRegistered());
        assertNotNull(phone.getIPV4Address());
        assertEquals(CiscoTerminal.OUT_OF_SERVICE, phone.getState());
        assertFalse(terminal("P").isRegistered() || terminal("R").isRegistered());
        cluster.run("kill ccm2:callmanager", "kill ccm3:callmanager");
        assertFalse(phone.isRegistered());
        assertThrows(InvalidStateException.class, phone::getIPV4Address);
        assertTrue(terminal("A").isRegistered());
        cluster.run("kill ccm2:ctimanager", "kill ccm1:ctimanager");
        assertFalse(terminal("A").isRegistered());
    }

    @Test
    void can_auto_pickup_follows_the_service_parameter() {
        assertFalse(((CiscoProviderCapabilities) provider.getCapabilities()).canAutoPickup());
        stop();
        start(new Cluster("return { nodes = { 'ccm1', 'ccm2' },"
                + " parameters = { ['Auto Call Pickup Enabled'] = true }, users = { app = {"
                + " password = 'app', groups = { 'Standard CTI Enabled' } } } }"));
        assertTrue(((CiscoProviderCapabilities) provider.getCapabilities()).canAutoPickup());
    }
}
