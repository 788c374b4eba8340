package com.cisco.jtapi;

import static com.cisco.jtapi.extensions.CiscoOutOfServiceEv.*;
import static org.junit.jupiter.api.Assertions.*;

import com.cisco.jtapi.extensions.*;
import javax.telephony.*;
import javax.telephony.events.*;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The failure of a JTAPI application (app:jtapi1), as it and a second application see it. */
class ApplicationFailureTest extends FailoverFixture {
    private CiscoProvider failing;
    private CiscoProvider witness;
    private ObservedDevice onFailure;
    private ObservedDevice noAnswer;

    private void loginBoth(int heartbeatSeconds) throws Exception {
        cluster.ini.setProperty("DesiredServerHeartbeatInterval", "" + heartbeatSeconds);
        failing = login("ccm2");
        witness = login("ccm4");
        onFailure = open(witness, ON_FAILURE);
        noAnswer = open(witness, NO_ANSWER);
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "8, 8", "60, 12"})
    void apf_01_apf_02_two_granted_intervals_of_silence_are_a_failure(int asked, int granted)
            throws Exception {
        cluster.run(
                "admin add parameter ctimanager 'Application Heartbeat Maximum Interval' ccm2 12",
                "kill ccm2");
        start("ccm2");
        loginBoth(asked);
        Recorder events = observe(failing);
        ObservedDevice port = open(failing, PORT);
        cluster.advance(2_000); // the silence counts from the last request, not the last heartbeat
        port.ring(CALLER);
        cluster.run("freeze app:jtapi1");
        cluster.advance(2_000L * granted - 200);
        onFailure.expect();
        cluster.advance(400);
        onFailure.assertRinging(CALLER);
        assertOutput("alarms", "CtiProviderCloseHeartbeatTimeout");

        cluster.run("thaw app:jtapi1");
        cluster.advance(31_000);
        events.expect("ProvOutOfServiceEv", "ProvInServiceEv");
        port.expect("CallObservationEndedEv", port.outOfService(CAUSE_CTIMANAGER_FAILURE),
                port.inService());
    }

    @ParameterizedTest
    @CsvSource({"kill app:jtapi1, 0", "freeze app:jtapi1, 10100", "cut app:jtapi1 ccm2, 10100"})
    void apf_03_apf_05_a_ringing_call_is_forwarded(String fault, int ms) throws Exception {
        loginBoth(5);
        open(failing, ROUTE_POINT).ring(CALLER);
        cluster.run(fault);
        cluster.advance(ms);
        onFailure.assertRinging(CALLER);
        CiscoCall call = (CiscoCall) onFailure.connection().getCall();
        assertEquals(ROUTE_POINT, call.getLastRedirectedAddress().getName());
        noAnswer.expect();
    }

    @Test
    void apf_03_without_a_failure_destination_a_call_is_forwarded_or_cleared() throws Exception {
        cluster.run("set-line CTIP_6001 --cfof off");
        loginBoth(5);
        ObservedDevice caller = open(witness, CALLER);
        open(failing, PORT).offer("2002");
        open(failing, "6002").offer(CALLER);
        cluster.run("kill app:jtapi1");
        noAnswer.assertRinging("2002");
        assertEquals(CiscoCallEv.CAUSE_DESTINATIONOUTOFORDER,
                ((CiscoCallEv) caller.events.last(ConnFailedEv.class)).getCiscoCause());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void apf_03_connected_calls_end_on_ports_but_not_on_phones(boolean graceful) throws Exception {
        loginBoth(5);
        Recorder events = observe(failing);
        ObservedDevice caller = open(witness, CALLER);
        ObservedDevice phone = open(witness, PHONE);
        open(failing, PORT).answer(CALLER);
        open(failing, PHONE).answer("2002");
        open(failing, ROUTE_POINT).offer("2003");
        phone.events.take();
        if (graceful) {
            failing.shutdown();
        } else {
            cluster.run("kill app:jtapi1");
        }
        events.expectOnly("Shutdown|Ended", "ProvShutdownEv", "ProvObservationEndedEv");
        assertEquals(Provider.SHUTDOWN, failing.getState());
        caller.assertIdle();
        phone.events.expect();
        phone.assertTalking();
        onFailure.assertRinging("2003");
    }

    @Test
    void apf_03_a_call_stays_if_another_application_has_the_device() throws Exception {
        loginBoth(5);
        ObservedDevice standby = open(witness, ROUTE_POINT);
        open(failing, ROUTE_POINT).ring(CALLER);
        standby.events.take();
        cluster.run("kill app:jtapi1");
        standby.expect();
        onFailure.expect();
        standby.leg().answer();
        standby.assertTalking();
    }

    @ParameterizedTest
    @ValueSource(strings = {PORT, ROUTE_POINT})
    void apf_04_new_calls_are_forwarded_until_the_device_is_opened_again(String number)
            throws Exception {
        loginBoth(5);
        open(failing, number);
        cluster.run("kill app:jtapi1", "phone 2001 call " + number);
        noAnswer.assertRinging(CALLER);
        onFailure.expect();
        open(login("ccm2"), number).answer("2002");
    }

    @Test
    void apf_05_a_slow_application_has_not_failed() throws Exception {
        loginBoth(5);
        ObservedDevice port = open(failing, PORT);
        port.ring(CALLER);
        cluster.run("slow app:jtapi1 ccm2 2s");
        cluster.advance(60_000);
        port.expect();
        onFailure.expect();
    }

    @Test
    void apf_06_one_missed_interval_is_not_a_failure() throws Exception {
        loginBoth(5);
        ObservedDevice port = open(failing, PORT);
        TerminalConnection leg = port.ring(CALLER);
        cluster.run("freeze app:jtapi1");
        cluster.advance(7_000);
        cluster.run("thaw app:jtapi1");
        cluster.advance(20_000);
        port.expect();
        leg.answer();
        port.assertTalking();
    }
}
