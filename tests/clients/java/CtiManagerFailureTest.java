package com.cisco.jtapi;

import static com.cisco.jtapi.extensions.CiscoOutOfServiceEv.*;
import static org.junit.jupiter.api.Assertions.*;

import com.cisco.jtapi.extensions.*;
import java.util.List;
import java.util.concurrent.Future;
import javax.telephony.*;
import javax.telephony.callcontrol.CallControlTerminalConnection;
import javax.telephony.events.*;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a JTAPI application sees when its CTIManager fails. */
class CtiManagerFailureTest extends FailoverFixture {
    private static final int LOST = CAUSE_CTIMANAGER_FAILURE;
    private static final int RETRY_MS = 30_000;

    /** Opens a device whose observer also receives the provider's events. */
    private ObservedDevice openWithProvider(String ctiManagers, String number) throws Exception {
        CiscoProvider provider = login(ctiManagers);
        ObservedDevice device = open(provider, number);
        provider.addObserver(device.events);
        device.expect("ProvInServiceEv");
        return device;
    }

    private static String failover(ObservedDevice device) {
        return String.join(", ", device.outOfService(LOST), "ProvOutOfServiceEv",
                "ProvInServiceEv", device.inService());
    }

    @ParameterizedTest
    @ValueSource(strings = {PORT, ROUTE_POINT, PHONE})
    void ctf_01_ctf_03_ctf_09_a_call_returns_as_a_snapshot(String number) throws Exception {
        ObservedDevice device = openWithProvider("ccm1,ccm2", number);
        device.answer(CALLER);
        int id = ((CiscoCall) device.connection().getCall()).getCallID().intValue();
        cluster.run("kill ccm1:ctimanager");
        List<Ev> events = device.expect(
                "CallObservationEndedEv", failover(device), device.talkingSnapshot(CALLER));
        assertEquals(CiscoCallEv.CAUSE_CTIMANAGER_FAILURE,
                ((CiscoCallEv) events.remove(0)).getCiscoCause());
        events.removeIf(event -> !(event instanceof CallEv));
        for (Ev event : events) {
            assertEquals(Ev.CAUSE_SNAPSHOT, event.getCause());
            assertEquals(id, ((CiscoCall) ((CallEv) event).getCall()).getCallID().intValue());
        }
        assertEquals(1, device.address.getProvider().getCalls().length);
        device.leg().hold();
        device.leg().unhold();
        device.assertTalking();
        device.events.take();
        device.connection().disconnect();
        device.expect(device.callDropped(CALLER));
    }

    @Test
    void ctf_01_ctf_03_a_call_between_observed_devices_ends_and_returns_once() throws Exception {
        ObservedDevice port = openWithProvider("ccm1,ccm2", PORT);
        ObservedDevice phone = open(port.address.getProvider(), CALLER);
        phone.address.addCallObserver(port.events);
        port.answer(CALLER);
        cluster.run("kill ccm1:ctimanager");
        port.events.expectOnly("^Prov|^Call(?!Ctl)|Disconnected|Dropped", "CallObservationEndedEv",
                "ProvOutOfServiceEv", "ProvInServiceEv", "CallActiveEv");
        port.assertTalking();
        phone.assertTalking();
        assertSame(port.connection().getCall(), phone.connection().getCall());
    }

    @Test
    void ctf_03_ctf_09_ringing_and_held_calls_keep_their_states() throws Exception {
        ObservedDevice port = openWithProvider("ccm1,ccm2,ccm3", PORT);
        port.ring(CALLER);
        cluster.run("kill ccm1:ctimanager");
        port.expect("CallObservationEndedEv", failover(port),
                port.snapshot(CALLER, "TermConnRingingEv", "CallCtlTermConnRingingEv"));
        port.leg().answer();
        port.leg().hold();
        port.events.take();
        cluster.run("kill ccm2:ctimanager");
        port.expect("CallObservationEndedEv", failover(port),
                port.snapshot(CALLER, "TermConnActiveEv", "CallCtlTermConnHeldEv"));
        port.leg().unhold();
        port.assertTalking();
    }

    @ParameterizedTest
    @ValueSource(strings = {"freeze ccm1:ctimanager", "cut ccm1:ctimanager app:jtapi1"})
    void ctf_01_silence_fails_pending_requests_and_causes_failover(String fault) throws Exception {
        cluster.ini.setProperty("DesiredServerHeartbeatInterval", "5");
        ObservedDevice port = openWithProvider("ccm1,ccm2", PORT);
        cluster.run(fault);
        Future<?> request = cluster.async(() -> port.call(CALLER));
        cluster.advance(9_500);
        port.expect();
        cluster.advance(3_000);
        assertError(CiscoJtapiException.CTIERR_PROVIDER_CLOSED, failureOf(request));
        assertEquals(Provider.IN_SERVICE, port.address.getProvider().getState());
        cluster.advance(20_000); // the port is free when the links to a hung CTIManager fail
        port.expect(failover(port));
        port.answer(CALLER);
    }

    @Test
    void ctf_02_the_list_is_tried_in_order_and_again_after_the_retry_interval() throws Exception {
        cluster.ini.setProperty("ProviderRetryInterval", "40");
        cluster.run("kill ccm4:ctimanager");
        Recorder events = observe(login("ccm4,ccm3,ccm2,ccm1"));
        assertCtiManager("ccm3");
        cluster.run("kill ccm3:ctimanager");
        events.expect("ProvOutOfServiceEv", "ProvInServiceEv");
        assertCtiManager("ccm2");
        cluster.run("kill ccm1:ctimanager", "kill ccm2:ctimanager");
        cluster.run("start ccm1:ctimanager", "start ccm4:ctimanager");
        cluster.advance(39_500);
        events.expect("ProvOutOfServiceEv");
        cluster.advance(1_000);
        events.expect("ProvInServiceEv");
        assertCtiManager("ccm4");
    }

    @Test
    void ctf_04_an_unregistered_phone_can_be_observed_and_later_controlled() throws Exception {
        cluster.run("kill ccm1");
        ObservedDevice phone = new ObservedDevice(cluster, login("ccm2,ccm3"), "1002");
        phone.expect("CiscoTermOutOfServiceEv SEP000000000002 1003",
                "CiscoAddrOutOfServiceEv 1002 1003");
        cluster.run("kill ccm2");
        phone.events.expectOnly("InService");
        assertThrows(InvalidStateException.class, () -> phone.call(CALLER));
        start("ccm1");
        cluster.advance(5_000);
        phone.expectInService();
        assertEquals(2, phone.call(CALLER).length);
    }

    @Test
    void ctf_05_ctf_06_a_provider_returns_to_the_primary_when_the_backup_fails() throws Exception {
        ObservedDevice port = openWithProvider("ccm2,ccm3", PORT);
        cluster.run("kill ccm2");
        port.expect(failover(port));
        start("ccm2");
        cluster.advance(3 * RETRY_MS);
        port.expect();
        assertCtiManager("ccm3");
        cluster.run("kill ccm3");
        port.expect(failover(port));
        assertCtiManager("ccm2");
    }

    @Test
    void ctf_06_a_restarted_application_uses_the_primary() throws Exception {
        ObservedDevice port = open(login("ccm2,ccm3"), PORT);
        cluster.run("kill ccm2");
        start("ccm2");
        assertCtiManager("ccm3");
        port.address.getProvider().shutdown();
        open(login("ccm2,ccm3"), PORT).answer(CALLER);
        assertCtiManager("ccm2");
    }

    @Test
    void mgr_06_ctf_07_without_a_backup_the_provider_waits_and_calls_go_on() throws Exception {
        ObservedDevice port = openWithProvider("ccm2", PORT);
        Provider provider = port.address.getProvider();
        CallControlTerminalConnection leg = port.answer(CALLER);
        cluster.run("kill ccm2");
        cluster.advance(RETRY_MS + 1_000); // the call ends if the outage takes two minutes
        port.expect("CallObservationEndedEv", port.outOfService(LOST), "ProvOutOfServiceEv");
        assertEquals(Provider.OUT_OF_SERVICE, provider.getState());
        assertThrows(InvalidStateException.class, provider::createCall);
        assertThrows(InvalidStateException.class, leg::hold);
        start("ccm2");
        cluster.advance(RETRY_MS);
        port.expect("ProvInServiceEv", port.inService(), port.talkingSnapshot(CALLER));
        assertEquals(Provider.IN_SERVICE, provider.getState());
    }

    @Test
    void ctf_03_the_snapshot_shows_what_happened_during_the_outage() throws Exception {
        ObservedDevice phone = open(login("ccm2"), PHONE);
        Call ended = phone.answer(CALLER).getConnection().getCall();
        cluster.run("kill ccm2", "phone 1001 hangup", "phone 2002 call 1001", "phone 1001 answer");
        start("ccm2");
        cluster.advance(RETRY_MS);
        phone.expect("CallObservationEndedEv", phone.outOfService(LOST), phone.inService(),
                phone.talkingSnapshot("2002"));
        assertEquals(Call.INVALID, ended.getState());
        assertEquals(1, phone.address.getProvider().getCalls().length);
    }

    @Test
    void ctf_08_a_power_failure_shows_only_the_ctimanager_sequence() throws Exception {
        ObservedDevice port = openWithProvider("ccm1,ccm2", PORT);
        ObservedDevice phone = open(port.address.getProvider(), PHONE);
        port.answer(CALLER);
        phone.answer("2002");
        cluster.run("kill ccm1");
        port.expect("CallObservationEndedEv", failover(port));
        phone.expect("CallObservationEndedEv", phone.outOfService(LOST));
        assertRegisteredAt("ccm2", port);
        assertNull(port.address.getProvider().getCalls());
        cluster.run("phone 1001 hangup");
        phone.expectInService();
    }

    @Test
    void ctf_09_calls_are_forwarded_when_the_owner_alive_timer_expires() throws Exception {
        ObservedDevice port = open(login("ccm2"), PORT);
        ObservedDevice onFailure = open(login("ccm4"), ON_FAILURE);
        port.ring(CALLER);
        cluster.run("kill ccm2");
        cluster.advance(119_000);
        onFailure.expect();
        cluster.advance(2_000);
        onFailure.assertRinging(CALLER);
        start("ccm2");
        cluster.advance(RETRY_MS);
        port.expect("CallObservationEndedEv", port.outOfService(LOST), port.inService());
        port.answer("2002");
    }

    @Test
    void ctf_10_devices_gained_and_lost_during_the_outage_are_announced() throws Exception {
        CiscoProvider provider = login("ccm2");
        Recorder events = observe(provider);
        ObservedDevice port = open(provider, PORT);
        cluster.run("kill ccm2", "dissociate ivr CTIP_6001");
        start("ccm2");
        cluster.advance(RETRY_MS);
        events.expect("ProvOutOfServiceEv", "ProvInServiceEv", "CiscoTermRemovedEv CTIP_6001",
                "CiscoAddrRemovedEv 6001");
        port.expect(port.outOfService(LOST), "AddrObservationEndedEv 6001",
                "TermObservationEndedEv CTIP_6001");
        assertThrows(InvalidArgumentException.class, () -> provider.getTerminal("CTIP_6001"));

        cluster.run("kill ccm2", "associate ivr CTIP_6001");
        start("ccm2");
        cluster.advance(RETRY_MS);
        events.expect("ProvOutOfServiceEv", "ProvInServiceEv", "CiscoTermCreatedEv CTIP_6001",
                "CiscoAddrCreatedEv 6001");
        open(provider, PORT).answer(CALLER);
    }
}
