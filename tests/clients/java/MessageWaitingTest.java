package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.cisco.jtapi.extensions.CiscoAddress;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.PlatformException;
import javax.telephony.callcontrol.CallControlAddress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** CiscoAddress.setMessageWaiting, called as a voice mail system would. */
class MessageWaitingTest extends LinesFixture {
    @BeforeEach
    void openLines() throws Exception {
        observe("ABP");
    }

    private void set(String terminal, String number, boolean on) throws Exception {
        address(terminal).setMessageWaiting(number, on);
        cluster.advance(100);
    }

    private void assertLit(String phones) {
        assertEquals(phones, Stream.of("A", "B", "C", "S", "H", "X", "Y")
                .filter(name -> cluster.run("show " + name).contains("message waiting"))
                .collect(Collectors.joining()));
    }

    @Test
    void the_lamp_is_on_at_every_phone_with_the_number() throws Exception {
        registerPort();
        for (String number : new String[] {"1002", "1002", "1102", "1106", "2000", "6101"}) {
            set("P", number, true);
        }
        assertLit("BSXY");
        set("P", "1002", false);
        set("A", "2000", false);
        set("A", "1001", false);
        assertLit("BS");
        set("P", "1102", false);
        set("P", "1106", false);
        assertLit("");
    }

    @Test
    void the_lamp_survives_a_failover_and_can_be_set_for_an_unregistered_phone() throws Exception {
        set("A", "1002", true);
        set("A", "1006", true);
        set("A", "2000", true);
        cluster.run("kill ccm2:callmanager");
        cluster.advance(15_000);
        assertLit("BSXY");
        cluster.run("kill ccm3:callmanager");
        cluster.advance(15_000);
        set("A", "1002", false);
        set("A", "1003", true);
        cluster.run("start ccm2:callmanager");
        cluster.advance(Cluster.CALLMANAGER_START_MS + Cluster.PHONE_POLL_MS);
        assertLit("CSXY");
    }

    @Test
    void rep_04_a_lamp_and_a_forward_that_are_set_apart_both_survive_the_catch_up()
            throws Exception {
        provider = cluster.provider("ccm3;login=app;passwd=app");
        address("C").addObserver(cluster.recorder());
        address("B").addObserver(cluster.recorder());
        cluster.run("cut ccm1 ccm3", "cut ccm2 ccm3");
        cluster.advance(15_000);
        set("C", "1003", true);
        set("C", "1002", true);
        cluster.run("phone B forward 1001");
        assertLit("C");
        cluster.run("heal ccm1 ccm3", "heal ccm2 ccm3");
        cluster.advance(30_000);
        assertLit("BC");
        assertEquals("1001", ((CallControlAddress) address("B")).getForwarding()[0]
                .getDestinationAddress());
    }

    @Test
    void the_destination_must_be_a_directory_number_that_the_line_can_call() throws Exception {
        CiscoAddress line = address("A");
        for (String number : new String[] {"4711", "1007", "7900", "*", "10 02"}) {
            assertRefused(PlatformException.class, "MSGWAITING_DESTN_INVALID",
                    () -> line.setMessageWaiting(number, true));
        }
        assertThrows(PlatformException.class, () -> line.setMessageWaiting(null, true));
        assertThrows(PlatformException.class, () -> line.setMessageWaiting("", true));
        assertLit("");
    }

    /** See the table of the call control package in Cisco's JTAPI Developers Guide. */
    @Test
    void the_standard_methods_are_unsupported_as_with_cisco() throws Exception {
        CallControlAddress line = (CallControlAddress) address("A");
        assertThrows(MethodNotSupportedException.class, () -> line.setMessageWaiting(true));
        assertThrows(MethodNotSupportedException.class, line::getMessageWaiting);
    }
}
