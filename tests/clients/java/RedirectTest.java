package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoCallChangedEv;
import com.cisco.jtapi.extensions.CiscoConnection;
import com.cisco.jtapi.extensions.CiscoFeatureReason;
import java.util.List;
import javax.telephony.InvalidPartyException;
import javax.telephony.TerminalConnection;
import javax.telephony.callcontrol.CallControlTerminal;
import javax.telephony.callcontrol.events.CallCtlEv;
import javax.telephony.events.CallEv;
import javax.telephony.events.Ev;
import org.junit.jupiter.api.Test;

/** The features that replace one party of a call. */
class RedirectTest extends CallFixture {
    private static final String RETRIEVED = "#1 Changed, #2 Established 1003, Talking C, "
            + "#1 Dropped C, Disconnected 1003, Invalid, ObservationEnded";
    private static final String B_TO_C =
            "Offered 1003, Alerting 1003, Ringing C, Dropped B, Disconnected 1002";

    @Test
    void cal_01_a_redirect_offers_the_call_before_the_old_party_leaves() throws Throwable {
        for (String observed : new String[] {"ABC", "BC"}) {
            inEveryOrder(observed, () -> {
                CiscoCall call = talking();
                at("B").hold();
                assertSame(connection("B").redirect("1003"), connection("C"));
                assertFeature(CallCtlEv.CAUSE_REDIRECTED, CiscoFeatureReason.REASON_REDIRECT,
                        log.shows("Held B", B_TO_C).get(1));
                assertEquals("1001>1002 now 1001>1003 via 1002", parties(call));
                assertEquals(CiscoConnection.REASON_REDIRECT, connection("C").getReason());
                at("C").answer();
            });
        }
    }

    @Test
    void observers_follow_their_addresses_into_and_out_of_a_call() throws Exception {
        CallLog destination = new CallLog(cluster);
        address("C").addCallObserver(destination);
        observe("B");
        talking();
        connection("B").redirect("1003");
        destination.shows("Active, Established 1002, Talking B, Established 1001", B_TO_C);
        log.shows(B_TO_C, "ObservationEnded");
    }

    @Test
    void cal_01_a_blind_transfer_by_the_caller_makes_the_other_party_call() throws Throwable {
        inEveryOrder("ABC", () -> {
            CiscoCall call = talking();
            call.setTransferController(at("A"));
            assertSame(call.transfer("1003"), connection("C"));
            log.shows("Offered 1003, Dropped A, Disconnected 1001, Alerting 1003, Ringing C");
            assertEquals("1001>1002 now 1002>1003 via 1001", parties(call));
        });
    }

    @Test
    void redirect_options_choose_search_space_and_original_called_number() throws Exception {
        int normal = CiscoConnection.REDIRECT_NORMAL;
        int own = CiscoConnection.ADDRESS_SEARCH_SPACE;
        observe("ARH");
        CiscoCall call = dial("A", "5012");
        assertRefused(InvalidPartyException.class, "REDIRECT_CALL_UNKNOWN_DESTINATION",
                () -> connection("R").redirect("1007"));
        assertSame(connection("R").redirect("1007", normal, own, "8888"), connection("H"));
        assertEquals("8888", call.getLastRedirectedAddress().getName());
        assertEquals("8888", call.getCalledAddress().getName());
        connection("H").redirect("1002", normal, own,
                CiscoConnection.CALLED_ADDRESS_SET_TO_REDIRECT_DESTINATION);
        assertEquals("1001>1002 now 1001>1002 via 1007", parties(call));
        assertSame(address("H"), call.getLastRedirectedAddress());
    }

    @Test
    void a_failed_redirect_can_drop_the_call() throws Exception {
        observe("B");
        talking();
        connection("B").redirect("9999", CiscoConnection.REDIRECT_DROP_ON_FAILURE);
        log.shows("Dropped B, Disconnected 1002, Disconnected 1001, Invalid, ObservationEnded");
    }

    @Test
    void a_call_redirected_to_the_same_address_is_offered_again() throws Throwable {
        inEveryOrder("AR", () -> {
            prepare("A call 5012");
            connection("R").redirect("5013");
            log.shows("Disconnected 50XX, Offered 50XX");
        });
    }

    @Test
    void cal_01_forwarded_calls_carry_the_reason() throws Throwable {
        inEveryOrder("ACD", () -> {
            prepare("A call 1004");
            cluster.advance(2100);
            Ev offered = log.shows("Offered 1003, Dropped D, Disconnected 1004",
                    "Alerting 1003, Ringing C").get(0);
            assertFeature(CallCtlEv.CAUSE_REDIRECTED, CiscoFeatureReason.REASON_FORWARDNOANSWER,
                    offered);
        });
        prepare("B forward 1003");
        assertEquals("1001>1002 now 1001>1003 via 1002", parties(dial("A", "1002")));
        assertEquals(CiscoConnection.REASON_FORWARDALL, connection("C").getReason());
    }

    @Test
    void cal_01_a_parked_call_is_queued_until_it_is_retrieved() throws Throwable {
        inEveryOrder("ABC", () -> {
            CiscoCall call = talking();
            String number = connection("B").park();
            assertFeature(CallCtlEv.CAUSE_PARK, CiscoFeatureReason.REASON_PARK,
                    log.shows("Queued " + number, "Dropped B, Disconnected 1002").get(0));
            assertSame(terminal("C").unPark(address("C"), number), at("C"));
            log.shows("Active, Initiated 1003, Talking C, Dialing 1003, Established 1003",
                    "#2 Disconnected " + number, RETRIEVED);
            assertSame(call, log.last(CiscoCallChangedEv.class).getSurvivingCall());
        });
    }

    @Test
    void a_line_outside_the_domain_is_internal_in_every_role() throws Exception {
        cluster.run("phone 1099 forward 1002");
        observe("B");
        cluster.run("start-outside OUT", "phone OUT call 1099");
        CiscoCall call = (CiscoCall) provider.getCalls()[0];
        assertEquals("1099", call.getLastRedirectedAddress().getName());
        assertEquals(CiscoAddress.INTERNAL, ((CiscoAddress) call.getCalledAddress()).getType());
        assertEquals(CiscoAddress.EXTERNAL, ((CiscoAddress) call.getCallingAddress()).getType());
    }

    @Test
    void dialing_a_park_number_creates_no_connection_for_it() throws Throwable {
        inEveryOrder("ABC", () -> {
            talking();
            String number = connection("B").park();
            log.take();
            assertEquals(number,
                    newCall().connect(terminal("C"), address("C"), number)[1]
                            .getAddress().getName());
            log.shows("Active, Initiated 1003, Talking C, Dialing 1003, Established 1003",
                    "#2 Disconnected " + number, RETRIEVED);
        });
    }

    @Test
    void a_parked_call_reverts() throws Throwable {
        inEveryOrder("AB", () -> {
            talking();
            String number = connection("B").park();
            log.take();
            cluster.advance(11_100);
            Ev offered = log.shows("Offered 1002, Alerting 1002, Ringing B",
                    "Disconnected " + number).get(0);
            assertFeature(CallCtlEv.CAUSE_PARK, CiscoFeatureReason.REASON_PARKREMINDER, offered);
        });
    }

    @Test
    void pickup_has_a_short_call_and_then_moves_the_ringing_one() throws Throwable {
        inEveryOrder("ABCE", () -> {
            prepare("A call 1002");
            CiscoCall call = (CiscoCall) terminal("C").pickup(address("C"));
            List<Ev> events = log.shows(pickupCall("C"),
                    "#2 Offered 1003, Dropped B, Disconnected 1002, Alerting 1003, Ringing C");
            for (int i : new int[] {3, 7}) {
                assertFeature(CallCtlEv.CAUSE_CALL_PICKUP, CiscoFeatureReason.REASON_CALLPICKUP,
                        events.get(i));
            }
            CiscoCall own = (CiscoCall) ((CallEv) events.get(0)).getCall();
            assertEquals("1003>null now 1003>null via null", parties(own));
            assertEquals(3, own.getCallID().getCallManagerID());
            assertSame(call, terminal("E").groupPickup(address("E"), "7900"));
            log.shows(pickupCall("E"),
                    "#2 Offered 1005, Dropped C, Disconnected 1003, Alerting 1005, Ringing E");
        });
    }

    @Test
    void the_pickup_key_has_a_short_call_that_a_snapshot_does_not_repeat() throws Exception {
        observe("C");
        prepare("A call 1002");
        cluster.run("phone C pickup");
        log.shows(pickupCall("C"),
                "#2 Active, Offered 1003, Established 1001, Alerting 1003, Ringing C");
        observe("");
        log.take();
        observe("C");
        log.shows("Active, Established 1001, Alerting 1003, Ringing C");
    }

    private String pickupCall(String name) throws Exception {
        return String.format("Active, Initiated %1$s, Talking %2$s, Dropped %2$s,"
                + " Disconnected %1$s, Invalid, ObservationEnded", address(name), name);
    }
}
