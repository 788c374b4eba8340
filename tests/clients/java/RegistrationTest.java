package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import com.cisco.jtapi.extensions.CiscoProvider;
import com.cisco.jtapi.extensions.CiscoRegistrationException;
import com.cisco.jtapi.extensions.CiscoRouteTerminal;
import com.cisco.jtapi.extensions.CiscoTermRegistrationFailedEv;
import com.cisco.jtapi.extensions.CiscoUnregistrationException;
import java.net.InetAddress;
import java.util.Arrays;
import javax.telephony.PlatformException;
import javax.telephony.events.ProvInServiceEv;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Registering CTI ports and route points. */
class RegistrationTest extends ProviderFixture {
    private static final InetAddress LOCAL = InetAddress.getLoopbackAddress();

    private CiscoMediaTerminal port;

    @BeforeEach
    void findPort() throws Exception {
        port = provider.getMediaTerminal("PORT1");
    }

    @Test
    void med_07_an_observed_port_is_in_service_while_it_is_registered() throws Exception {
        observe("PORT1");
        assertFalse(port.isRegistered());
        port.register(LOCAL, 24000);
        assertTrue(port.isRegistered() && port.isRegisteredByThisApp());
        assertEquals(CiscoAddress.IN_SERVICE, address("6001").getState());
        events.expect("CiscoTermInServiceEv PORT1", "CiscoAddrInServiceEv 6001");
        assertThrows(CiscoRegistrationException.class, () -> port.register(G711));
        port.unregister();
        assertFalse(port.isRegistered() || port.isRegisteredByThisApp());
        events.expect("CiscoAddrOutOfServiceEv 6001 1005", "CiscoTermOutOfServiceEv PORT1 1005");
        assertThrows(CiscoUnregistrationException.class, port::unregister);
    }

    @Test
    void a_registration_needs_no_observer_and_outlasts_one() throws Exception {
        port.register(G711);
        port.addObserver(events);
        events.expect("CiscoTermInServiceEv PORT1");
        port.removeObserver(events);
        assertTrue(port.isRegistered());
        port.unregister();
        assertTrue(requests().endsWith("DeviceClose"));
        port.register(LOCAL, 24000, G711);
        assertEquals(CiscoMediaTerminal.STATIC_MEDIA_REGISTRATION, port.getRegistrationType());
    }

    @Test
    void a_program_need_not_wait_for_any_event() throws Exception {
        port.addCallObserver(events);
        port.register(LOCAL, 24000, G711);
        assertEquals(2, provider.createCall().connect(port, address("6001"), "1002").length);
    }

    @Test
    void med_02_a_conflict_is_an_exception_and_an_event() throws Exception {
        CiscoProvider other = newProvider("");
        other.getMediaTerminal("PORT1").register(LOCAL, 24000);
        Executable register = () -> port.register(LOCAL, 24002);
        refused(CiscoRegistrationException.class, "MEDIA_ALREADY_TERMINATED_STATIC", register);
        observe("PORT1");
        refused(CiscoRegistrationException.class, "MEDIA_ALREADY_TERMINATED_STATIC", register);
        assertEquals(CiscoTermRegistrationFailedEv.MEDIA_ALREADY_TERMINATED_STATIC,
                events.last(CiscoTermRegistrationFailedEv.class).getErrorCode());
        assertTrue(port.isRegistered() && !port.isRegisteredByThisApp());
        other.shutdown();
        port.register(LOCAL, 24002);
        assertTrue(port.isRegisteredByThisApp());
    }

    @Test
    void mgr_04_med_05_providers_share_dynamic_media_unless_they_name_one_instance()
            throws Exception {
        port.register(G711);
        newProvider("").getMediaTerminal("PORT1").register(G711);
        newProvider(";InstanceID=a").getMediaTerminal("PORT1").register(G711);
        refused(CiscoRegistrationException.class, "MEDIA_ALREADY_TERMINATED_DYNAMIC",
                () -> newProvider(";InstanceID=a").getMediaTerminal("PORT1").register(G711));
    }

    @Test
    void med_06_bad_arguments_leave_the_terminal_usable() throws Exception {
        CiscoRouteTerminal route = (CiscoRouteTerminal) terminal("ROUTE");
        for (Executable bad : Arrays.<Executable>asList(() -> port.register(LOCAL, 70000),
                () -> port.register(InetAddress.getByAddress(new byte[16]), 24000),
                () -> port.register(null), () -> port.register(new CiscoMediaCapability[1]),
                () -> route.register(G711, CiscoRouteTerminal.STATIC_MEDIA_REGISTRATION),
                () -> route.register(G711, 99))) {
            refused(CiscoRegistrationException.class, "INVALID_PARAMETER", bad);
        }
        route.register(null, CiscoRouteTerminal.NO_MEDIA_REGISTRATION);
        assertTrue(route.isRegistered());
    }

    @Test
    void a_registration_without_a_callmanager_takes_effect_later() throws Exception {
        observe("PORT1");
        cluster.run("kill ccm1:callmanager", "kill ccm2:callmanager");
        port.register(G711);
        assertFalse(port.isRegistered());
        cluster.run("start ccm1:callmanager");
        cluster.advance(Cluster.CALLMANAGER_START_MS + 30_000);
        assertTrue(port.isRegistered());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PORT1", "ROUTE"})
    void an_outage_refuses_unregister_and_one_register_can_follow(String name) throws Throwable {
        BaseMediaTerminal device = (BaseMediaTerminal) terminal(name);
        Executable register = () -> device.register(null, 0, G711,
                CiscoMediaTerminal.DYNAMIC_MEDIA_REGISTRATION, null, null,
                CiscoMediaTerminal.IP_ADDRESSING_MODE_IPV4);
        register.execute();
        observe(name);
        cluster.run("kill ccm1:ctimanager");
        refused(CiscoRegistrationException.class, "DEVICE_ALREADY_REGISTERED", register);
        cluster.run("kill ccm2:ctimanager");
        refused(CiscoUnregistrationException.class, "PROVIDER_NOT_OPEN", device::unregister);
        refused(CiscoRegistrationException.class, "PROVIDER_NOT_OPEN", register);
        assertTrue(device.isRegisteredByThisApp() && !device.isRegistered());
        events.on(ProvInServiceEv.class, event -> assertDoesNotThrow(register));
        cluster.run("start ccm1:ctimanager");
        cluster.advance(60_000);
        assertTrue(device.isRegistered());
        assertTrue(errors.toString().contains(Pitfall.REGISTER_AGAIN.text), errors::toString);
        refused(CiscoRegistrationException.class, "DEVICE_ALREADY_REGISTERED", register);
    }

    @Test
    void usr_02_auto_accept_survives_a_failover() throws Exception {
        port.register(LOCAL, 24000);
        observe("PORT1");
        assertEquals(CiscoAddress.AUTOACCEPT_OFF, address("6001").getAutoAcceptStatus(port));
        address("6001").setAutoAcceptStatus(CiscoAddress.AUTOACCEPT_ON, port);
        events.expect("CiscoAddrAutoAcceptStatusChangedEv 6001");
        port.addCallObserver(events);
        cluster.run("kill ccm1:ctimanager", "phone 1002 call 6001");
        events.expectOnly("^ConnAlerting", "ConnAlertingEv 6001");
        assertThrows(PlatformException.class, () -> address("1001")
                .setAutoAcceptStatus(CiscoAddress.AUTOACCEPT_OFF, terminal("PHONE1")));
    }

    @Test
    void waiting_for_unregistered_ports_prints_one_hint() throws Exception {
        observe("PORT1", "PORT2");
        cluster.advance(60_000);
        assertTrue(errors.toString().matches("jtapi: PORT1 .*CiscoMediaTerminal.register\n"),
                errors.toString());
    }

    @Test
    void a_program_that_registers_gets_no_hint() throws Exception {
        observe("PORT1", "PORT2");
        port.register(G711);
        cluster.advance(60_000);
        assertEquals("", errors.toString());
    }
}
