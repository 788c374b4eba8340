package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.cisco.jtapi.extensions.CiscoJtapiPeer;
import com.cisco.jtapi.extensions.CiscoJtapiProperties;
import com.cisco.jtapi.extensions.CiscoProvCallParkEv;
import com.cisco.jtapi.extensions.CiscoProvFeatureID;
import com.cisco.jtapi.extensions.CiscoProviderCapabilities;
import com.cisco.jtapi.extensions.CiscoProviderCapabilityChangedEv;
import com.cisco.jtapi.extensions.CiscoTerminal;
import java.util.Arrays;
import java.util.Collections;
import java.util.concurrent.Future;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidStateException;
import javax.telephony.JtapiPeer;
import javax.telephony.PlatformException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.Provider;
import javax.telephony.ProviderUnavailableException;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.callcontrol.CallControlAddress;
import javax.telephony.events.Ev;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Logging in, settings, the user's rights, and shutdown. */
class ProviderTest extends ProviderFixture {
    private static final String SUPER = " app 'Standard CTI Allow Control of All Devices'";
    private static final String PARK = " app 'Standard CTI Allow Call Park Monitoring'";

    private Message openRequest(JtapiPeer peer, String providerString) {
        cluster.requests();
        peer.getProvider(providerString);
        return Message.parse(cluster.requests().get(0));
    }

    @Test
    void the_password_appears_in_no_name_or_message() {
        assertEquals("ccm1,ccm2 (P1-app)", provider.getName() + " " + provider);
        for (String text : Arrays.asList(null, "", LOGIN, "ccm1;login=app,passwd=s3cret",
                "ccm1;app;s3cret", "app:s3cret@ccm1" + LOGIN, "--help" + LOGIN)) {
            assertFalse(refused(ProviderUnavailableException.class, "INVALID_PARAMETER",
                    () -> cluster.provider(text)).contains("s3cret"));
        }
        assertEquals("Unable to create provider -- bad login or password.",
                refused(PlatformException.class, "DIRECTORY_LOGIN_FAILED", () -> newProvider("x")));
    }

    @Test
    void arguments_that_the_bridge_cannot_read_fail_at_once() {
        String huge = String.join("", Collections.nCopies(70000, "x"));
        for (String extra : Arrays.asList("\0x", huge)) {
            refused(PlatformException.class, "INVALID_PARAMETER", () -> newProvider(extra));
        }
    }

    @Test
    void a_login_fails_after_one_round_of_dead_ctimanagers() {
        cluster.run("kill ccm1:ctimanager", "kill ccm2:ctimanager");
        assertTrue(refused(PlatformException.class, "TIMEOUT", () -> newProvider(""))
                .contains("no CTIManager answers at ccm1, ccm2 ("));
    }

    @Test
    void hosts_and_timers_come_from_the_ini_file_or_the_properties() {
        cluster.ini.put("CtiManagers", "ccm2;;ccm1;;;");
        cluster.ini.put("providerretryinterval", "7 ; seconds");
        cluster.ini.put("CtiRequestTimeout", "8");
        CiscoJtapiPeer peer = cluster.peer();
        assertArrayEquals(new String[] {"ccm2", "ccm1"}, peer.getServices());
        assertEquals(8, peer.getJtapiProperties().getCtiRequestTimeout());
        peer.getJtapiProperties().setCtiRequestTimeout(9);
        Message open = openRequest(peer, "login=app;passwd=s3cret");
        assertEquals(Arrays.asList("ccm2", "ccm1"), open.texts("ctimanagers"));
        assertEquals(7, open.number("retry_s"));
        assertEquals(9, open.number("request_timeout_s"));
        assertFalse(open.has("heartbeat_s") || open.has("key"));
    }

    @Test
    void trace_settings_can_be_read_and_changed() {
        cluster.ini.put("UseTraceFile", "1");
        CiscoJtapiProperties properties = cluster.peer().getJtapiProperties();
        properties.setTracePath("logs");
        properties.setTraceValue(properties.getTraceNames()[0], true);
        assertTrue(properties.getUseFileTrace() && properties.getTraceValue("WARNING"));
        assertEquals("logs", properties.getTracePath());
        assertEquals(10, properties.getNumTraceFiles());
    }

    @Test
    void a_login_reads_every_page_of_devices() throws Exception {
        cluster.close();
        try (Cluster large = new Cluster("local d = {} for i = 1, 1200 do d[i] = 'P' .. 1000+i end"
                + " return { nodes = {'a'}, groups = {g = {'a'}}, pools = {p = 'g'},"
                + " ports = {{'P1001', count = 1200, dn = '1001'}}, users = {app = {devices = d,"
                + " password = 's3cret', groups = {'Standard CTI Enabled'}}} }")) {
            assertEquals(1200, large.provider("a" + LOGIN).getAddresses().length);
            assertTrue(large.requests().size() > 2);
        }
    }

    @Test
    void a_bad_timer_is_named() {
        cluster.ini.put("CtiRequestTimeout", "1m");
        assertEquals("jtapi.ini: CtiRequestTimeout is '1m'; use a whole number of seconds from 1"
                + " to 3600",
                refused(PlatformException.class, "INVALID_PARAMETER", () -> newProvider("")));
    }

    @Test
    void grp_06_a_setting_or_ciscos_security_options_select_the_secure_connection() {
        cluster.run("admin change parameter enterprise 'Cluster Security Mode' --paramvalue 1",
                "join-group app 'Standard CTI Secure Connection'", "restart ccm1:ctimanager");
        cluster.advance(Cluster.CTIMANAGER_START_MS + 1000);
        assertTrue(refused(PlatformException.class, "CONNECTION_ON_INVALID_PORT",
                () -> newProvider("")).endsWith("-Drehome.key=app"));
        CiscoJtapiPeer peer = cluster.peer();
        assertEquals("app", openRequest(peer, "ccm1" + LOGIN + ";CAPF=ccm1").text("key"));
        peer.getJtapiProperties().setSecurityPropertyForInstance(
                "app", "one", "123", "ccm1", "69", "ccm1", "3804", "certs", true);
        assertEquals("app", openRequest(peer, "ccm1" + LOGIN + ";InstanceID=one").text("key"));
        cluster.ini.put("rehome.key", "other");
        cluster.ini.put("rehome.key.app", "app");
        assertEquals("app", openRequest(cluster.peer(), "ccm1" + LOGIN).text("key"));
    }

    @Test
    void security_properties_come_from_jtapi_ini_and_can_be_changed() {
        cluster.ini.put("SecurityProperty", "app,off,1,t,69,c,3804,.,FALSE,false;"
                + " app, on, 2, tftp, 69, capf, 3804, C:\\certs, true, false, false;");
        CiscoJtapiPeer peer = cluster.peer();
        CiscoJtapiProperties properties = peer.getJtapiProperties();
        assertEquals(false, properties.getSecurityPropertyForInstance().get("securityOption"));
        assertEquals("C:\\certs",
                properties.getSecurityPropertyForInstance("APP", "on").get("CertPath"));
        assertEquals("", openRequest(peer, "ccm1" + LOGIN + ";InstanceID=on").text("key"));
        assertEquals("", openRequest(peer, "ccm1" + LOGIN).text("key"));
        properties.deleteSecurityPropertyForInstance("app", "on", "capf", "C:\\certs");
        assertNull(properties.getSecurityPropertyForInstance("app", "on"));
    }

    @Test
    void settings_without_an_effect_have_defaults_and_keep_their_values() {
        cluster.ini.put("NumTraceFiles", "3");
        CiscoJtapiProperties properties = cluster.peer().getJtapiProperties();
        properties.setUseFileTrace(true);
        properties.setTraceValue("DEBUG", true);
        assertEquals("3 . true true false 6", properties.getNumTraceFiles() + " "
                + properties.getTracePath() + " " + properties.getUseFileTrace() + " "
                + properties.getTraceValue("DEBUG") + " " + properties.getTraceValue("WARNING")
                + " " + properties.getDebuggingNames().length);
    }

    @Test
    void shutdown_ends_all_observation_once() throws Exception {
        observe("PHONE1");
        provider.shutdown();
        provider.shutdown();
        events.expect("AddrObservationEndedEv 1001", "TermObservationEndedEv PHONE1",
                "ProvShutdownEv", "ProvObservationEndedEv");
        assertEquals(Provider.SHUTDOWN, provider.getState());
        assertEquals(CiscoTerminal.OUT_OF_SERVICE, terminal("PHONE1").getState());
        assertNull(provider.getObservers());
        assertThrows(InvalidStateException.class, provider::createCall);
        assertThrows(ResourceUnavailableException.class, () -> provider.addObserver(events));
        assertEquals("", errors.toString());
    }

    @Test
    void a_user_who_loses_cti_access_is_shut_down_with_the_reason() throws Exception {
        observe();
        cluster.run("leave-group app 'Standard CTI Enabled'");
        events.expect("ProvShutdownEv", "ProvObservationEndedEv");
        assertTrue(errors.toString().contains("DIRECTORY_LOGIN_NOT_ALLOWED"));
    }

    @Test
    void a_dead_bridge_releases_a_blocked_thread() throws Exception {
        observe("PHONE1");
        cluster.run("freeze ccm1:ctimanager");
        Future<String> blocked = cluster.async(() -> refused(PlatformException.class,
                "PROVIDER_CLOSED", () -> terminal("PHONE1").sendData("<x/>")));
        cluster.run("kill app:jtapi1");
        assertTrue(blocked.get().contains("the bridge was killed"));
        events.expectOnly("Prov", "ProvShutdownEv", "ProvObservationEndedEv");
    }

    @Test
    void an_interrupt_ends_a_request_or_login_and_stays_set() throws Exception {
        observe("PHONE1");
        cluster.run("freeze ccm1:ctimanager");
        JtapiPeer peer = cluster.peer();
        for (Executable blocking : Arrays.<Executable>asList(
                () -> terminal("PHONE1").sendData("<x/>"),
                () -> peer.getProvider("ccm1" + LOGIN))) {
            Thread.currentThread().interrupt();
            String message = assertThrows(PlatformException.class, blocking).getMessage();
            assertTrue(Thread.interrupted() && message.startsWith("interrupted"), message);
        }
        cluster.run("thaw ccm1:ctimanager");
        assertNull(((CallControlAddress) address("1001")).getForwarding());
    }

    @Test
    void sup_01_sup_02_a_super_provider_creates_and_deletes_terminals() throws Exception {
        observe();
        assertThrows(PrivilegeViolationException.class, () -> provider.createTerminal("PHONE2"));
        cluster.run("join-group" + SUPER);
        assertTrue(events.last(CiscoProviderCapabilityChangedEv.class).hasSuperProviderChanged());
        assertTrue(((CiscoProviderCapabilities) newProvider("").getCapabilities())
                .canObserveAnyTerminal());
        CiscoTerminal phone = provider.createTerminal("PHONE2");
        assertSame(phone, provider.createTerminal("PHONE2"));
        provider.deleteTerminal(phone);
        assertThrows(InvalidArgumentException.class, () -> terminal("PHONE2"));
        events.expect("CiscoProviderCapabilityChangedEv", "CiscoTermCreatedEv PHONE2",
                "CiscoAddrCreatedEv 1002", "CiscoTermRemovedEv PHONE2", "CiscoAddrRemovedEv 1002");
        for (String name : Arrays.asList("NOBODY", "", null, "A_NAME_THAT_IS_TOO_LONG")) {
            assertThrows(InvalidArgumentException.class, () -> provider.createTerminal(name));
        }
        assertThrows(InvalidArgumentException.class,
                () -> provider.deleteTerminal(terminal("PHONE1")));
    }

    @Test
    void grp_04_acquired_terminals_survive_a_failover_but_not_the_loss_of_the_right()
            throws Exception {
        cluster.run("join-group" + SUPER);
        CiscoTerminal phone = provider.createTerminal("PHONE2");
        observe("PHONE2");
        cluster.run("kill ccm1:ctimanager");
        assertEquals(CiscoTerminal.IN_SERVICE, phone.getState());
        events.expectOnly("Created|Removed");
        cluster.run("leave-group" + SUPER);
        events.expectOnly("Prov|TermRemoved", "CiscoProviderCapabilityChangedEv",
                "CiscoTermRemovedEv PHONE2", "ProvOutOfServiceEv", "ProvInServiceEv");
    }

    @Test
    void registrations_can_be_monitored_without_terminal_observers() throws Exception {
        int feature = CiscoProvFeatureID.TERMINAL_REGISTER_UNREGISTER_EVENT_NOTIFY;
        observe();
        provider.registerFeature(feature);
        cluster.run("kill ccm1:ctimanager", "reset PHONE1");
        cluster.advance(60_000);
        events.expect("ProvOutOfServiceEv", "ProvInServiceEv", "CiscoProvTerminalUnRegisteredEv",
                "CiscoProvTerminalRegisteredEv");
        assertTrue(terminal("PHONE1").isRegistered());
        provider.unregisterFeature(feature);
        cluster.run("reset PHONE1");
        events.expect();
    }

    @Test
    void grp_02_park_events_need_the_group_and_the_feature() throws Exception {
        int feature = CiscoProvFeatureID.MONITOR_CALLPARK_DN;
        assertThrows(PrivilegeViolationException.class, () -> provider.registerFeature(feature));
        assertThrows(InvalidArgumentException.class, () -> provider.registerFeature(0));
        cluster.run("join-group" + PARK);
        observe();
        provider.registerFeature(feature);
        cluster.run("phone 1002 call 1003", "phone 1003 answer", "phone 1003 park");
        CiscoProvCallParkEv park = events.last(CiscoProvCallParkEv.class);
        assertEquals(Arrays.asList("8001", "1002", "1003"),
                Arrays.asList(park.getParkDN(), park.getParkedParty(), park.getParkingParty()));
        assertEquals(CiscoProvCallParkEv.PARK_STATE_ACTIVE, park.getState());
        cluster.run("phone 1001 call 8001");
        assertEquals(CiscoProvCallParkEv.REASON_CALLUNPARK,
                events.last(CiscoProvCallParkEv.class).getReason());
        events.take();
        provider.unregisterFeature(feature);
        cluster.run("phone 1001 park");
        events.expect();
        provider.registerFeature(feature);
        assertEquals(Ev.CAUSE_SNAPSHOT, events.expect("CiscoProvCallParkEv").get(0).getCause());
        cluster.run("leave-group" + PARK);
        events.expectOnly("Cisco",
                "CiscoProviderCapabilityChangedEv", "CiscoProvFeatureUnRegisteredEv");
    }
}
