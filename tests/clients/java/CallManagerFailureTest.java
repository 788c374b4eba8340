package com.cisco.jtapi;

import static com.cisco.jtapi.extensions.CiscoOutOfServiceEv.*;
import static org.junit.jupiter.api.Assertions.*;

import com.cisco.jtapi.extensions.*;
import java.util.concurrent.Future;
import javax.telephony.*;
import javax.telephony.callcontrol.CallControlTerminalConnection;
import javax.telephony.events.*;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a JTAPI application sees when a CallManager fails. */
class CallManagerFailureTest extends FailoverFixture {
    @ParameterizedTest
    @ValueSource(strings = {PORT, ROUTE_POINT, PHONE})
    void cmf_01_cmf_02_cmf_06_a_device_moves_in_group_order(String number) throws Exception {
        CiscoProvider provider = login("ccm1");
        Recorder providerEvents = observe(provider);
        ObservedDevice device = open(provider, number);
        for (int node = 1; node <= 2; node++) {
            cluster.run("kill ccm" + node + ":callmanager");
            device.expectMove(CAUSE_CALLMANAGER_FAILURE);
            assertRegisteredAt("ccm" + (node + 1), device);
        }
        device.answer(CALLER);
        providerEvents.expect();
        assertEquals(Provider.IN_SERVICE, provider.getState());
        assertSame(device.address, provider.getAddress(number));
    }

    @Test
    void cmf_04_cmf_06_each_line_of_a_device_has_its_own_events() throws Exception {
        CiscoProvider provider = login("ccm4");
        ObservedDevice port = open(provider, "6003");
        provider.getAddress("6004").addObserver(port.events);
        port.expect("CiscoAddrInServiceEv 6004");
        cluster.run("kill ccm1");
        port.expect("CiscoAddrOutOfServiceEv 6003 1001", "CiscoAddrOutOfServiceEv 6004 1001",
                "CiscoTermOutOfServiceEv CTIP_6003 1001", "CiscoTermInServiceEv CTIP_6003",
                "CiscoAddrInServiceEv 6003", "CiscoAddrInServiceEv 6004");
    }

    @Test
    void cmf_03_a_phone_that_cannot_fail_over_stays_out_of_service() throws Exception {
        ObservedDevice phone = open(login("ccm4"), PHONE);
        cluster.run("cut phones ccm2", "cut phones ccm3", "kill ccm1");
        cluster.advance(20_000);
        phone.expect(phone.outOfService(CAUSE_CALLMANAGER_FAILURE));
        cluster.run("heal phones ccm2");
        cluster.advance(10_000);
        phone.expectInService();
    }

    @ParameterizedTest
    @ValueSource(strings = {PORT, ROUTE_POINT})
    void cmf_04_cmf_06_cmf_14_a_call_ends_and_the_device_takes_new_calls_at_once(String number)
            throws Exception {
        CiscoProvider provider = login("ccm4");
        ObservedDevice device = open(provider, number);
        TerminalConnection leg = device.answer(CALLER);
        cluster.run("kill ccm1");
        device.expect(device.callEnded(CALLER), device.outOfService(CAUSE_CALLMANAGER_FAILURE),
                device.inService());
        assertEquals(CiscoCallEv.CAUSE_CALLMANAGER_FAILURE,
                ((CiscoCallEv) device.events.last(ConnDisconnectedEv.class)).getCiscoCause());
        assertEquals(TerminalConnection.DROPPED, leg.getState());
        assertEquals(Connection.DISCONNECTED, leg.getConnection().getState());
        assertEquals(Call.INVALID, leg.getConnection().getCall().getState());
        assertNull(provider.getCalls());
        device.assertIdle();
        device.answer("2002");
    }

    @Test
    void cmf_04_a_pending_request_fails() throws Exception {
        ObservedDevice port = open(login("ccm4"), PORT);
        cluster.run("freeze ccm1");
        Future<?> request = cluster.async(() -> port.call(CALLER));
        cluster.run("kill ccm1");
        assertError(CiscoJtapiException.CTIERR_CLUSTER_LINK_FAILURE, failureOf(request));
        port.expectMove(CAUSE_CALLMANAGER_FAILURE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"6002", "1002"})
    void cmf_04_cmf_05_cmf_10_without_a_callmanager_a_device_waits(String number) throws Exception {
        ObservedDevice device = open(login("ccm4"), number);
        cluster.run("kill ccm1");
        cluster.advance(60_000);
        device.expect(device.outOfService(CAUSE_NOCALLMANAGER_AVAILABLE));
        assertError(CiscoJtapiException.CTIERR_LINE_OUT_OF_SERVICE,
                assertThrows(InvalidStateException.class, () -> device.call(CALLER)));
        start("ccm1");
        cluster.advance(5_000);
        device.expectInService();
        assertEquals(2, device.call(CALLER).length);
    }

    @Test
    void cmf_06_the_event_is_repeated_when_the_last_callmanager_fails() throws Exception {
        ObservedDevice port = open(login("ccm4"), PORT);
        cluster.run("freeze ccm2", "freeze ccm3", "kill ccm1");
        port.expect(port.outOfService(CAUSE_CALLMANAGER_FAILURE));
        cluster.run("kill ccm2");
        port.expect();
        cluster.run("kill ccm3");
        port.expect(port.outOfService(CAUSE_NOCALLMANAGER_AVAILABLE));
    }

    @Test
    void cmf_11_the_next_callmanager_is_tried_after_a_refusal() throws Exception {
        ObservedDevice port = open(login("ccm4"), PORT);
        fill("ccm2");
        cluster.run("kill ccm1");
        port.expectMove(CAUSE_CALLMANAGER_FAILURE);
        assertRegisteredAt("ccm3", port);
    }

    @Test
    void cmf_11_a_port_that_all_refuse_must_be_registered_again() throws Exception {
        ObservedDevice port = open(login("ccm4"), PORT);
        fill("ccm2");
        cluster.run("kill ccm3", "kill ccm1");
        port.expect(port.outOfService(CAUSE_CALLMANAGER_FAILURE),
                "CiscoTermRegistrationFailedEv CTIP_6001");
        assertFalse(((CiscoMediaTerminal) port.terminal).isRegisteredByThisApp());
        start("ccm1");
        cluster.advance(60_000);
        port.expect();
        port.register();
        port.expectInService();
        port.answer(CALLER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"term ccm1:callmanager", "kill ccm1:callmanager"})
    void cmf_12_a_shutdown_or_crash_is_reported_at_once(String fault) throws Exception {
        ObservedDevice port = open(login("ccm4"), PORT);
        cluster.run(fault);
        port.expectMove(CAUSE_CALLMANAGER_FAILURE);
    }

    /** A link to a hung node fails after 20 to 30 s, and one without a network after 2 to 10 s. */
    @ParameterizedTest
    @CsvSource({"freeze ccm1, 20, 30", "cut ccm1 ccm2;cut ccm1 ccm3;cut ccm1 ccm4, 2, 10"})
    void cmf_12_silence_is_reported_within_the_keepalive_limits(String faults, int least, int most)
            throws Exception {
        ObservedDevice port = open(login("ccm4"), PORT);
        cluster.run(faults.split(";"));
        cluster.advance(1_000L * least - 100);
        port.expect();
        cluster.advance(1_000L * (most - least) + 1_100);
        port.expectMove(CAUSE_CALLMANAGER_FAILURE);
    }

    @Test
    void cmf_13_devices_of_other_callmanagers_notice_nothing() throws Exception {
        ObservedDevice port = open(login("ccm4"), PORT);
        CallControlTerminalConnection leg = port.answer(CALLER);
        cluster.run("kill ccm2", "freeze ccm3");
        cluster.advance(40_000);
        port.events.expect();
        leg.hold();
        port.expect("CallCtlTermConnHeldEv 6001 CTIP_6001");
    }

    @Test
    void cmf_14_a_phone_in_a_call_fails_over_only_after_hanging_up() throws Exception {
        ObservedDevice phone = open(login("ccm4"), PHONE);
        phone.answer(CALLER);
        cluster.run("kill ccm1");
        cluster.advance(20_000);
        phone.expect(phone.callEnded(CALLER), phone.outOfService(CAUSE_CALLMANAGER_FAILURE));
        cluster.run("phone 1001 hangup");
        phone.expectInService();
    }

    @Test
    void cal_04_cal_05_the_surviving_party_can_only_disconnect() throws Exception {
        CiscoProvider provider = login("ccm4");
        ObservedDevice lost = open(provider, PHONE);
        ObservedDevice survivor = open(provider, CALLER);
        lost.answer(CALLER);
        cluster.run("kill ccm1");
        cluster.advance(5_000);
        assertNull(lost.terminal.getTerminalConnections());
        survivor.assertTalking();
        assertError(CiscoJtapiException.CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE,
                assertThrows(InvalidStateException.class, survivor.leg()::hold));
        survivor.connection().disconnect();
        survivor.assertIdle();
        assertNull(provider.getCalls());
    }
}
