package com.cisco.jtapi;

import static com.cisco.jtapi.extensions.CiscoOutOfServiceEv.*;
import static org.junit.jupiter.api.Assertions.*;

import com.cisco.jtapi.extensions.*;
import javax.telephony.*;
import javax.telephony.callcontrol.CallControlTerminalConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a JTAPI application sees when a CallManager returns or a partition heals. */
class RehomingTest extends FailoverFixture {
    private static final int REHOME = CAUSE_REHOME_TO_HIGHER_PRIORITY_CM;

    private ObservedDevice openAtBackup(String number) throws Exception {
        cluster.run("kill ccm1");
        ObservedDevice device = open(login("ccm4"), number);
        assertRegisteredAt("ccm2", device);
        return device;
    }

    private void partition(String command) {
        for (String other : new String[] {"ccm2", "ccm3", "ccm4"}) {
            cluster.run(command + " ccm1 " + other);
        }
        cluster.advance(15_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {PORT, ROUTE_POINT, PHONE})
    void cmf_07_cmf_15_an_idle_device_returns(String number) throws Exception {
        ObservedDevice device = openAtBackup(number);
        start("ccm1");
        if (number.equals(PHONE)) {
            cluster.advance(Cluster.PHONE_POLL_MS);
        }
        device.expectMove(REHOME);
        assertRegisteredAt("ccm1", device);
        device.answer(CALLER);
    }

    @ParameterizedTest
    @ValueSource(strings = {PORT, PHONE})
    void cmf_08_cmf_15_a_device_stays_until_its_call_ends(String number) throws Exception {
        ObservedDevice device = openAtBackup(number);
        CallControlTerminalConnection leg = device.ring(CALLER);
        start("ccm1");
        leg.answer();
        cluster.advance(10_000);
        leg.hold();
        cluster.advance(60_000);
        leg.unhold();
        device.events.expectOnly("Service");
        leg.getConnection().disconnect();
        cluster.advance(1_000);
        device.expect(device.callDropped(CALLER), device.outOfService(REHOME), device.inService());
    }

    @Test
    void cmf_09_a_route_point_that_is_never_idle_stays_and_works() throws Exception {
        ObservedDevice routePoint = openAtBackup(ROUTE_POINT);
        Recorder service = cluster.recorder();
        routePoint.address.addObserver(service);
        TerminalConnection previous = routePoint.answer(CALLER);
        start("ccm1");
        for (String caller : new String[] {"2002", "2003", "2004"}) {
            TerminalConnection next = routePoint.answer(caller);
            previous.getConnection().disconnect();
            previous = next;
            cluster.advance(10_000);
        }
        service.expect("CiscoAddrInServiceEv 5000");
        assertRegisteredAt("ccm2", routePoint);
    }

    @Test
    void cmf_16_a_call_during_the_move_is_forwarded() throws Exception {
        ObservedDevice port = openAtBackup(PORT);
        ObservedDevice noAnswer = open(port.address.getProvider(), NO_ANSWER);
        cluster.run("at ccm4:ctimanager CtiDeviceUnregisterNotify 'freeze ccm1'");
        start("ccm1");
        port.expect(port.outOfService(REHOME));
        cluster.run("phone 2001 call 6001", "thaw ccm1");
        noAnswer.assertRinging(CALLER);
        port.expectInService();
    }

    @Test
    void cmf_16_a_port_goes_back_if_its_target_fails() throws Exception {
        ObservedDevice port = openAtBackup(PORT);
        cluster.run("at ccm4:ctimanager CtiDeviceUnregisterNotify 'kill ccm1'");
        start("ccm1");
        port.expectMove(REHOME);
        assertRegisteredAt("ccm2", port);
    }

    @Test
    void cmf_16_rehoming_fails_if_no_callmanager_takes_the_port() throws Exception {
        ObservedDevice port = openAtBackup(PORT);
        port.answer(CALLER);
        start("ccm1");
        fill("ccm1");
        cluster.run("kill ccm3", "at ccm4:ctimanager CtiDeviceUnregisterNotify 'kill ccm2'");
        port.connection().disconnect();
        port.expect(port.callDropped(CALLER), port.outOfService(REHOME),
                port.outOfService(CAUSE_REHOMING_FAILURE),
                "CiscoTermRegistrationFailedEv CTIP_6001");
    }

    @Test
    void cmf_17_both_sides_of_a_partition_serve_and_then_the_primary_wins() throws Exception {
        ObservedDevice west = open(login("ccm1"), ROUTE_POINT);
        ObservedDevice east = open(login("ccm4"), ROUTE_POINT);
        partition("cut");
        east.expectMove(CAUSE_CALLMANAGER_FAILURE);
        east.answer(CALLER);
        west.expect();
        west.answer(PHONE);
        partition("heal");
        west.expect();
        west.ring("2002").getConnection().disconnect();
        east.expect();
        east.connection().disconnect();
        east.expect(east.callDropped(CALLER), east.outOfService(REHOME), east.inService(),
                east.talkingSnapshot(PHONE));
        west.assertTalking();
    }

    @Test
    void cmf_17_the_second_static_registration_ends_when_the_partition_heals() throws Exception {
        partition("cut");
        ObservedDevice west = open(login("ccm1"), PORT);
        ObservedDevice east = open(login("ccm4"), PORT);
        partition("heal");
        west.expect();
        east.events.expectOnly("Registration", "CiscoTermRegistrationFailedEv CTIP_6001");
        assertEquals(CiscoTermRegistrationFailedEv.MEDIA_ALREADY_TERMINATED_STATIC,
                east.events.last(CiscoTermRegistrationFailedEv.class).getErrorCode());
        assertFalse(((CiscoMediaTerminal) east.terminal).isRegisteredByThisApp());
        west.answer(CALLER);
    }

    @Test
    void cmf_18_applications_on_two_ctimanagers_share_one_registration() throws Exception {
        ObservedDevice first = openAtBackup(PORT);
        first.answer(CALLER);
        start("ccm1");
        ObservedDevice late = new ObservedDevice(cluster, login("ccm3"), PORT);
        late.expect(late.inService(), late.talkingSnapshot(CALLER));
        assertThrows(CiscoRegistrationException.class, late::register);
        late.events.take();
        first.expect();
        late.connection().disconnect();
        for (ObservedDevice port : new ObservedDevice[] {first, late}) {
            port.expect(port == late ? port.callDropped(CALLER) : port.callEnded(CALLER),
                    port.outOfService(REHOME), port.inService());
        }
        assertRegisteredAt("ccm1", first);
    }
}
