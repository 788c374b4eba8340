package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.cisco.jtapi.extensions.CiscoAddrCreatedEv;
import com.cisco.jtapi.extensions.CiscoAddrInServiceEv;
import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoProvEv;
import com.cisco.jtapi.extensions.CiscoRouteAddress;
import com.cisco.jtapi.extensions.CiscoRouteTerminal;
import com.cisco.jtapi.extensions.CiscoTermDataEv;
import com.cisco.jtapi.extensions.CiscoTerminal;
import com.cisco.jtapi.extensions.CiscoTerminalProtocol;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import javax.telephony.Address;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidStateException;
import javax.telephony.PlatformException;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.Terminal;
import javax.telephony.callcontrol.CallControlAddress;
import javax.telephony.callcontrol.CallControlForwarding;
import javax.telephony.callcontrol.events.CallCtlAddrForwardEv;
import org.junit.jupiter.api.Test;

/** Terminals and addresses: the domain, opening and closing, and their own features. */
class TerminalTest extends ProviderFixture {
    @Test
    void usr_01_the_domain_is_known_without_opening_anything() throws Exception {
        assertEquals("[LOCKED, PHONE1, PORT1, PORT2, ROUTE, SHARED1, TWINS]",
                Arrays.toString(provider.getTerminals()));
        assertEquals("[PORT1, PORT2]", Arrays.toString(provider.getMediaTerminals()));
        assertEquals(8, provider.getAddresses().length);
        assertTrue(terminal("ROUTE") instanceof CiscoRouteTerminal);
        assertTrue(address("5000") instanceof CiscoRouteAddress);
        assertSame(terminal("phone1"), address("1001").getTerminals()[0]);
        assertEquals("Cisco 7970", terminal("TWINS").getTypeName());
        assertEquals(30006, terminal("TWINS").getType());
        assertEquals(CiscoTerminalProtocol.PROTOCOL_SIP, terminal("TWINS").getProtocol());
        assertThrows(InvalidArgumentException.class, () -> address("1002"));
        assertThrows(InvalidArgumentException.class, () -> provider.getMediaTerminal("PHONE1"));
        assertEquals("ProviderOpen ProviderGetDeviceInfo", requests());
    }

    @Test
    void an_address_knows_its_current_configuration() throws Exception {
        CiscoAddress line = address("4000");
        Terminal phone = terminal("LOCKED");
        assertEquals("8900", line.getPickupGroup().getPickupGroupDN());
        assertNull(address("1001").getPickupGroup());
        assertEquals(CiscoAddress.AUTOANSWER_WITHSPEAKERSET, line.getAutoAnswerStatus(phone));
        cluster.run("admin change line LOCKED 1 --maxnumcalls 6 --busytrigger 3 --label Café");
        assertEquals(Arrays.asList(6, 3, "Café", "Caf?"), Arrays.asList(line.getMaxCalls(phone),
                line.getBusyTrigger(phone), line.getUnicodeLabel(phone),
                line.getAsciiLabel(phone)));
    }

    @Test
    void a_line_is_open_while_it_is_observed() throws Exception {
        requests();
        address("1001").addObserver(events);
        assertEquals(CiscoAddress.IN_SERVICE, address("1001").getState());
        terminal("PHONE1").addObserver(events);
        address("1001").removeObserver(events);
        assertEquals("DeviceOpen LineOpen", requests());
        terminal("PHONE1").removeObserver(events);
        assertEquals("LineClose DeviceClose", requests());
        events.expect("CiscoAddrOutOfServiceEv 1001 100", "CiscoAddrInServiceEv 1001",
                "CiscoTermInServiceEv PHONE1", "AddrObservationEndedEv 1001",
                "TermObservationEndedEv PHONE1");
    }

    @Test
    void opens_do_not_wait_for_each_other_and_survive_a_failover() throws Exception {
        requests();
        cluster.run("freeze ccm1:ctimanager");
        address("1001").addObserver(events);
        address("5000").addObserver(events);
        assertEquals("DeviceOpen DeviceOpen", requests());
        cluster.run("kill ccm1:ctimanager");
        assertEquals(CiscoAddress.IN_SERVICE, address("1001").getState());
        assertEquals(CiscoAddress.IN_SERVICE, address("5000").getState());
    }

    @Test
    void random_observing_and_failures_end_in_the_requested_state() throws Exception {
        Random random = new Random(1);
        List<Address> addresses = new ArrayList<>(Arrays.asList(terminal("TWINS").getAddresses()));
        addresses.add(address("5000"));
        for (int round = 0; round < 12; round++) {
            String victim = "ccm" + (1 + round / 2 % 2)
                    + (round % 4 == 1 ? ":callmanager" : ":ctimanager");
            for (String fault : Arrays.asList("freeze ", "kill ", "start ")) {
                cluster.run(fault + victim);
                for (int i = 0; i < 3; i++) {
                    addresses.get(random.nextInt(3)).addObserver(events);
                    addresses.get(random.nextInt(3)).removeObserver(events);
                }
            }
            cluster.advance(300_000);
            for (Address address : addresses) {
                assertEquals(address.getObservers() != null,
                        ((CiscoAddress) address).getState() == CiscoAddress.IN_SERVICE);
            }
        }
    }

    @Test
    void one_number_in_two_partitions_is_two_addresses() throws Exception {
        CiscoAddress west = (CiscoAddress) provider.getAddress("3000", "west");
        west.addObserver(events);
        assertSame(west, events.last(CiscoAddrInServiceEv.class).getAddress());
        assertEquals(2, west.getButtonPosition(terminal("TWINS")));
        assertEquals("east", address("3000").getPartition());
        assertEquals(CiscoAddress.OUT_OF_SERVICE, address("3000").getState());
        assertThrows(InvalidArgumentException.class, () -> provider.getAddress("3000", ""));
    }

    @Test
    void usr_04_a_shared_address_follows_its_terminals() throws Exception {
        observe("SHARED1");
        CiscoTerminal first = terminal("SHARED1");
        cluster.run("associate app SHARED2");
        events.expect("CiscoTermCreatedEv SHARED2", "CiscoAddrAddedToTerminalEv",
                "CiscoAddrInServiceEv 2000");
        assertEquals(2, address("2000").getInServiceAddrTerminals().length);
        cluster.run("dissociate app SHARED1");
        events.expect("CiscoAddrOutOfServiceEv 2000 1005", "CiscoTermOutOfServiceEv SHARED1 1005",
                "CiscoTermRemovedEv SHARED1", "CiscoAddrRemovedFromTerminalEv",
                "TermObservationEndedEv SHARED1");
        assertSame(address("2000"), first.getAddresses()[0]);
        assertThrows(ResourceUnavailableException.class, () -> first.addObserver(events));
        cluster.run("dissociate app SHARED2");
        events.expectOnly("Removed|Ended", "CiscoTermRemovedEv SHARED2", "CiscoAddrRemovedEv 2000",
                "AddrObservationEndedEv 2000");
    }

    @Test
    void lines_come_and_go_on_an_open_terminal() throws Exception {
        observe("PHONE1");
        events.on(CiscoAddrCreatedEv.class, e -> e.getAddress().addObserver(events));
        cluster.run("admin add line PHONE1 2 1101");
        cluster.advance(30_000);
        assertEquals(CiscoAddress.IN_SERVICE, address("1101").getState());
        cluster.run("admin remove line PHONE1 2");
        cluster.advance(30_000);
        events.expectOnly("Created|Removed", "CiscoAddrCreatedEv 1101", "CiscoAddrRemovedEv 1101");
        assertEquals("[1001]", Arrays.toString(terminal("PHONE1").getAddresses()));
        assertEquals(CiscoAddress.IN_SERVICE, address("1001").getState());
    }

    /** Takes these provider events, which must all have that Cisco cause. */
    private void expectChange(int cause, String... names) {
        events.expectOnly("Created|Added|Removed", names)
                .forEach(event -> assertEquals(cause, ((CiscoProvEv) event).getCiscoCause()));
    }

    @Test
    void exm_20_exm_22_a_login_replaces_the_addresses() throws Exception {
        cluster.run("admin add enduser ann", "admin add deviceprofile Desk 2000,1003 ann",
                "admin change phone PHONE1 --allowhotelingflag t",
                "admin change phone PHONE2 --allowhotelingflag t",
                "admin change applicationuser app --devices PHONE1,SHARED1,Desk");
        cluster.advance(30_000);
        CiscoTerminal desk = terminal("PHONE1");
        refused(InvalidStateException.class, "DEVICE_NOT_OPEN", desk::getEMLoginUsername);
        observe("PHONE1");
        cluster.run("phone PHONE1 login ann --node ccm1");
        cluster.advance(30_000);
        expectChange(CiscoProvEv.CAUSE_EM_LOGIN, "CiscoAddrAddedToTerminalEv",
                "CiscoAddrCreatedEv 1003", "CiscoAddrRemovedEv 1001");
        assertEquals("ann", desk.getEMLoginUsername());
        assertEquals(CiscoTerminal.NATIVE_LOGIN, desk.getLoginType());
        assertNull(address("1003").getObservers());

        cluster.run("kill ccm1:ctimanager", "phone PHONE1 logout --node ccm1");
        cluster.advance(30_000);
        expectChange(CiscoProvEv.CAUSE_EM_LOGOUT, "CiscoAddrCreatedEv 1001",
                "CiscoAddrRemovedFromTerminalEv", "CiscoAddrRemovedEv 1003");
        assertEquals("", desk.getEMLoginUsername());

        cluster.run("phone PHONE2 login ann --node ccm1");
        expectChange(CiscoProvEv.CAUSE_EM_LOGIN, "CiscoTermCreatedEv PHONE2",
                "CiscoAddrAddedToTerminalEv", "CiscoAddrCreatedEv 1003");
        cluster.run("phone PHONE2 logout --node ccm1");
        expectChange(CiscoProvEv.CAUSE_EM_LOGOUT, "CiscoTermRemovedEv PHONE2",
                "CiscoAddrRemovedFromTerminalEv", "CiscoAddrRemovedEv 1003");
        cluster.run("dissociate app SHARED1");
        expectChange(CiscoProvEv.CAUSE_NORMAL, "CiscoTermRemovedEv SHARED1",
                "CiscoAddrRemovedEv 2000");
    }

    @Test
    void usr_06_a_restricted_terminal_cannot_be_observed() throws Exception {
        CiscoTerminal locked = terminal("LOCKED");
        assertTrue(locked.isRestricted() && address("4000").isRestricted(locked));
        refused(PlatformException.class, "DEVICE_RESTRICTED", () -> locked.addObserver(events));
        refused(PlatformException.class, "LINE_RESTRICTED",
                () -> address("4000").addCallObserver(events));
    }

    @Test
    void usr_06_observers_outlast_a_restriction() throws Exception {
        observe("PHONE1");
        cluster.run("admin change phone PHONE1 --allowcticontrolflag f");
        events.expect("CiscoTermRestrictedEv", "CiscoTermOutOfServiceEv PHONE1 1008",
                "CiscoAddrRestrictedEv", "CiscoAddrOutOfServiceEv 1001 1008");
        cluster.run("admin change phone PHONE1 --allowcticontrolflag t");
        events.expect("CiscoTermActivatedEv", "CiscoAddrActivatedEv",
                "CiscoTermInServiceEv PHONE1", "CiscoAddrInServiceEv 1001");
        cluster.run("admin change number 1001 --allowcticontrolflag f");
        events.expect("CiscoAddrRestrictedEv", "CiscoAddrOutOfServiceEv 1001 1009");
        cluster.run("admin change number 1001 --allowcticontrolflag t");
        events.expect("CiscoAddrActivatedEv", "CiscoAddrInServiceEv 1001");
    }

    @Test
    void usr_02_the_forwarding_of_a_shared_line_is_reported_once() throws Exception {
        cluster.run("associate app SHARED2");
        CallControlAddress shared = (CallControlAddress) address("2000");
        observe("SHARED1");
        shared.setForwarding(new CallControlForwarding[] {new CallControlForwarding("1002")});
        assertEquals("1002", shared.getForwarding()[0].getDestinationAddress());
        for (CallControlForwarding bad : Arrays.asList(new CallControlForwarding("9999"),
                new CallControlForwarding("1002", CallControlForwarding.FORWARD_ON_BUSY), null)) {
            assertThrows(InvalidArgumentException.class,
                    () -> shared.setForwarding(new CallControlForwarding[] {bad}));
        }
        events.expect("CallCtlAddrForwardEv 2000");
        shared.cancelForwarding();
        assertNull(shared.getForwarding());
        events.expect("CallCtlAddrForwardEv 2000");
        cluster.run("phone SHARED2 forward 1003");
        assertEquals("1003",
                events.last(CallCtlAddrForwardEv.class).getForwarding()[0].getDestinationAddress());
    }

    @Test
    void dev_12_a_phone_answers_data_and_sends_its_own_through_the_filter() throws Exception {
        CiscoTerminal phone = terminal("PHONE1");
        observe("PHONE1");
        assertTrue(phone.sendData("<CiscoIPPhoneText><Text>é</Text></CiscoIPPhoneText>")
                .contains("CiscoIPPhoneResponse"));
        assertThrows(PlatformException.class, () -> phone.sendData(new byte[2001]));
        cluster.run("phone 1001 qrt");
        events.expect();
        phone.getFilter().setDeviceDataEnabled(true);
        cluster.run("phone 1001 qrt 7");
        assertTrue(events.last(CiscoTermDataEv.class).getData().contains("7"));
        cluster.run("kill ccm1:callmanager", "kill ccm2:callmanager");
        assertThrows(InvalidStateException.class, () -> phone.sendData("<x/>"));
    }
}
