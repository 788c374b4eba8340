package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoCallID;
import com.cisco.jtapi.extensions.CiscoConnection;
import com.cisco.jtapi.extensions.CiscoProvFeatureID;
import com.cisco.jtapi.extensions.CiscoTermInServiceEv;
import com.cisco.jtapi.extensions.CiscoTerminal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import javax.telephony.Call;
import javax.telephony.Connection;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidPartyException;
import javax.telephony.InvalidStateException;
import javax.telephony.PlatformException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.callcontrol.events.CallCtlConnDialingEv;
import javax.telephony.callcontrol.events.CallCtlConnFailedEv;
import javax.telephony.callcontrol.events.CallCtlEv;
import javax.telephony.events.CallEv;
import javax.telephony.events.ConnFailedEv;
import javax.telephony.events.Ev;
import javax.telephony.events.ProvInServiceEv;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class BasicCallTest extends CallFixture {
    private static final String DIALS =
            "Active, Initiated 1001, Talking A, Dialing 1001, Established 1001";

    @Test
    void cal_01_a_call_has_the_same_events_whichever_line_reports_first() throws Throwable {
        inEveryOrder("AB", () -> {
            CiscoCall call = newCall();
            Connection[] ends = call.connect(terminal("A"), address("A"), "1002");
            assertArrayEquals(new Connection[] {connection("A"), connection("B")}, ends);
            List<Ev> events = log.shows(DIALS, "Offered 1002, Alerting 1002, Ringing B");
            assertSame(call, ((CallEv) events.get(0)).getCall());
            assertEquals(Ev.CAUSE_NEW_CALL, events.get(0).getCause());
            assertEquals(Ev.META_CALL_STARTING, events.get(2).getMetaCode());
            assertEquals(Ev.META_CALL_PROGRESS, events.get(4).getMetaCode());
            assertEquals(Ev.META_CALL_ADDITIONAL_PARTY, events.get(5).getMetaCode());
            assertEquals("1002", ((CallCtlConnDialingEv) events.get(3)).getDigits());
            at("B").answer();
            assertEquals(Connection.CONNECTED, ends[1].getState());
            at("A").hold();
            at("A").unhold();
            log.shows("Established 1002, Talking B, Held A, Talking A");
            call.drop();
            assertEquals(Call.INVALID, call.getState());
            log.shows("Dropped A, Disconnected 1001, Dropped B, Disconnected 1002, Invalid",
                    "ObservationEnded");
            assertNull(call.getConnections());
            assertNull(call.getObservers());
        });
    }

    @Test
    void plain_calls_have_the_events_that_scenarios_see() throws Exception {
        // Scenarios see events in arrival order, which is Cisco's if the caller reports first.
        cluster.run("slow ccm2:callmanager ccm1:ctimanager 3ms");
        for (String observed : new String[] {"A", "B", "AB"}) {
            observe(observed);
            cluster.scenarioEvents();
            cluster.run("phone A call 1002", "phone B answer", "phone B hold", "phone B resume",
                    "phone A hangup");
            List<String> events = log.takeNames();
            events.replaceAll(name -> name.replace("CiscoCallCtl", "CallCtl"));
            assertTrue(events.contains("CallInvalidEv"));
            List<String> expected = new ArrayList<>(cluster.scenarioEvents());
            if (observed.length() == 1) {
                // Scenarios keep the released order for a party without an open line.
                Collections.sort(expected);
                Collections.sort(events);
            }
            assertEquals(expected, events, observed);
        }
    }

    @Test
    void a_call_describes_its_parties() throws Exception {
        observe("B");
        CiscoCall call = talking();
        assertEquals("1001>1002 now 1001>1002 via null", parties(call));
        assertEquals("Lobby", call.getCurrentCallingPartyDisplayName());
        assertEquals("Sales", call.getCurrentCalledPartyInfo().getDisplayName());
        assertSame(terminal("B"), call.getCurrentCalledTerminal());
        assertEquals(CiscoConnection.REASON_OUTBOUND, connection("A").getReason());
        assertEquals(CiscoConnection.REASON_DIRECTCALL, connection("B").getReason());
        assertNull(connection("A").getTerminalConnections());
        assertArrayEquals(new Call[] {call},
                address("B").getAddressCallInfo(terminal("B")).getCalls());
        assertEquals(4, address("B").getAddressCallInfo(terminal("B")).getMaxActiveCalls());
        CiscoCallID id = call.getCallID();
        assertEquals(1, id.getCallManagerID());
        assertEquals(1 << 24 | id.getGlobalCallID(), id.intValue());
        assertSame(call, provider.getCall(id.intValue()));
    }

    @Test
    void dev_04_a_call_can_be_dialed_in_parts() throws Exception {
        observe("A");
        CiscoConnection caller = (CiscoConnection) newCall().offHook(address("A"), terminal("A"));
        log.shows("Active, Initiated 1001, Talking A");
        caller.addToAddress("10");
        log.shows("Dialing 1001");
        caller.addToAddress("02");
        log.shows("Established 1001, Offered 1002, Alerting 1002");
    }

    @Test
    void dev_03_a_sip_phone_places_a_call_with_the_same_events() throws Throwable {
        inEveryOrder("SB", () -> {
            assertEquals(Call.ACTIVE, dial("S", "1002").getState());
            log.shows("Active, Initiated 1006, Talking S, Dialing 1006, Established 1006",
                    "Offered 1002, Alerting 1002, Ringing B");
        });
    }

    @Test
    void a_port_accepts_or_rejects_an_offered_call() throws Throwable {
        registerPort();
        inEveryOrder("AP", () -> {
            dial("A", "6001");
            log.shows(DIALS, "Offered 6001");
            connection("P").reject();
            log.shows("Disconnected 6001, Failed 1001");
            hangUp();
            dial("A", "6001");
            connection("P").accept();
            log.shows(DIALS, "Offered 6001, Alerting 6001, Ringing P");
            assertThrows(InvalidStateException.class, connection("P")::accept);
        });
    }

    @Test
    void dev_13_a_busy_line_fails_the_callers_connection() throws Exception {
        observe("A");
        prepare("D call 1002");
        assertThrows(PlatformException.class, () -> dial("A", "1004"));
        log.shows(DIALS, "Failed 1001");
        CallCtlConnFailedEv failed = log.last(CallCtlConnFailedEv.class);
        assertEquals(CallCtlEv.CAUSE_BUSY, failed.getCallControlCause());
        assertEquals(CiscoCallEv.CAUSE_USERBUSY, ((CiscoCallEv) failed).getCiscoCause());
        address("A").clearCallConnections();
        log.shows("Dropped A, Disconnected 1001, Invalid, ObservationEnded");
    }

    @Test
    void an_unknown_number_fails_the_connection_and_throws() throws Exception {
        registerPort();
        observe("AP");
        assertRefused(InvalidPartyException.class, "DESTINATION_UNKNOWN", () -> dial("A", "9999"));
        log.shows("Active, Initiated 1001, Talking A, Dialing 1001, Failed 1001");
        assertEquals(Ev.CAUSE_DEST_NOT_OBTAINABLE, log.last(ConnFailedEv.class).getCause());
        assertThrows(InvalidPartyException.class, () -> dial("P", "9999"));
        log.shows("Active, Initiated 6001, Talking P, Dialing 6001, Failed 6001",
                "Dropped P, Disconnected 6001, Invalid, ObservationEnded");
    }

    @Test
    void unmet_preconditions_throw_and_send_nothing() throws Exception {
        observe("A");
        CiscoCall call = talking();
        cluster.requests();
        for (Executable request : new Executable[] {at("A")::answer, at("A")::unhold,
            connection("A")::reject, connection("B")::disconnect, newCall()::drop,
            () -> call.connect(terminal("A"), address("A"), "1003"),
                    () -> provider.deleteCall(call)}) {
            assertThrows(InvalidStateException.class, request);
        }
        for (Executable request : new Executable[] {() -> call.transfer(call),
            () -> call.conference((Call) null), () -> newCall().consult(null, "1003"),
            () -> newCall().connect(terminal("A"), address("B"), "1003")}) {
            assertThrows(InvalidArgumentException.class, request);
        }
        for (String number : new String[] {null, "", "10 02", "\"\n"}) {
            assertThrows(InvalidPartyException.class, () -> dial("A", number));
            assertThrows(InvalidPartyException.class, () -> connection("A").redirect(number));
        }
        assertEquals(Collections.emptyList(), cluster.requests());
    }

    @Test
    void an_observer_gets_each_event_once_and_only_the_kinds_it_implements() throws Exception {
        List<String> core = new ArrayList<>();
        address("A").addCallObserver(
                events -> Stream.of(events).map(Recorder::describe).forEach(core::add));
        address("A").addCallObserver(log);
        observe("AB");
        dial("A", "1002").addObserver(log);
        cluster.run("phone B answer", "phone B dial 5", "phone B hangup");
        List<String> all = log.takeNames();
        assertEquals(new HashSet<>(all).size(), all.size());
        assertTrue(all.remove("MediaTermConnDtmfEv 1001 A"));
        all.removeIf(name -> name.contains("CallCtl"));
        assertEquals(all, core);
    }

    @Test
    void a_late_observer_gets_a_snapshot() throws Exception {
        prepare("A call 1002", "B answer", "B hold");
        observe("B");
        CallLog second = new CallLog(cluster);
        Call call = provider.getCalls()[0];
        call.addObserver(second);
        for (CallLog each : new CallLog[] {log, second}) {
            for (Ev event : each.shows("Active, Established 1001, Established 1002, Held B")) {
                assertEquals(Ev.CAUSE_SNAPSHOT, event.getCause());
                assertEquals(Ev.META_SNAPSHOT, event.getMetaCode());
            }
        }
        call.removeObserver(second);
        second.shows("ObservationEnded");
        observe("AB");
        observe("A");
        observe("");
        log.shows("Talking A, Unknown B, ObservationEnded");
        assertNull(provider.getCalls());
    }

    @Test
    void ctf_03_ctf_07_a_call_returns_as_a_snapshot_from_the_next_ctimanager() throws Exception {
        observe("B");
        CiscoCall before = talking();
        cluster.run("kill ccm1:ctimanager");
        cluster.advance(1000);
        List<Ev> events = log.shows(
                "ObservationEnded, #2 Active, Established 1001, Established 1002, Talking B");
        assertEquals(CiscoCallEv.CAUSE_CTIMANAGER_FAILURE,
                ((CiscoCallEv) events.get(0)).getCiscoCause());
        assertEquals(Ev.CAUSE_SNAPSHOT, events.get(4).getCause());
        assertEquals(Call.INVALID, before.getState());
        assertEquals(before.getCallID(), ((CiscoCall) provider.getCalls()[0]).getCallID());
        at("B").hold();
        log.shows("Held B");
    }

    @Test
    void cal_04_cal_05_a_preserved_call_keeps_the_surviving_party() throws Exception {
        observe("AB");
        CiscoCall call = talking();
        cluster.run("kill ccm2:callmanager");
        cluster.advance(1000);
        Ev lost = log.shows("Dropped B, Disconnected 1002").get(1);
        assertEquals(CiscoCallEv.CAUSE_CALLMANAGER_FAILURE, ((CiscoCallEv) lost).getCiscoCause());
        assertRefused(InvalidStateException.class, "OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE",
                at("A")::hold);
        call.drop();
        log.shows("Dropped A, Disconnected 1001, Invalid, ObservationEnded");
    }

    @Test
    void a_line_that_reports_very_late_does_not_hold_up_the_others() throws Exception {
        observe("AB");
        cluster.run("slow ccm2:callmanager ccm1:ctimanager 800ms", "phone A call 1002");
        cluster.advance(Update.PATIENCE_MS);
        log.shows(DIALS, "Offered 1002, Alerting 1002");
        cluster.advance(Update.PATIENCE_MS);
        log.shows("Ringing B");
    }

    @Test
    void a_unique_id_identifies_a_leg_across_providers() throws Exception {
        observe("AB");
        talking();
        String id = connection("B").getUniqueID(terminal("B"));
        assertTrue(id.matches("[0-9A-F]{32}"), id);
        assertNotEquals(id, connection("A").getUniqueID(null));
        start(cluster);
        observe("B");
        assertEquals(id, connection("B").getUniqueID(null));
        assertThrows(PrivilegeViolationException.class, () -> connection("A").getUniqueID(null));
    }

    @Test
    void a_line_refuses_more_calls_than_its_maximum() throws Exception {
        observe("D");
        assertEquals(1, address("D").getBusyTrigger(null));
        for (int i = 0; i < address("D").getMaxCalls(null); i++) {
            String far = "ABCE".substring(i, i + 1);
            dial("D", address(far).getName());
            prepare(far + " answer", "D hold");
        }
        assertEquals(4, address("D").getAddressCallInfo(terminal("D")).getNumCallsOnHold());
        assertRefused(PlatformException.class, "MAXCALL_LIMIT_REACHED", () -> dial("D", "2000"));
    }

    @Test
    void only_phones_have_an_encoding() throws Exception {
        terminal("A").addObserver(log);
        assertEquals(CiscoTerminal.UCS2UNICODE_ENCODING,
                log.last(CiscoTermInServiceEv.class).getSupportedEncoding());
        assertEquals(CiscoTerminal.NOT_APPLICABLE, terminal("P").getSupportedEncoding());
    }

    @Test
    void a_callback_can_observe_a_terminal_and_read_its_state_at_once() throws Exception {
        prepare("A call 1002");
        List<Integer> states = new ArrayList<>();
        provider.addObserver(cluster.recorder().on(ProvInServiceEv.class, event -> {
            terminal("B").addObserver(log);
            states.add(terminal("B").getDeviceState());
        }));
        cluster.settle();
        assertEquals(Arrays.asList(CiscoTerminal.DEVICESTATE_ALERTING), states);
    }

    @Test
    void a_registration_reaches_the_provider_before_the_terminal() throws Exception {
        provider.registerFeature(CiscoProvFeatureID.TERMINAL_REGISTER_UNREGISTER_EVENT_NOTIFY);
        provider.addObserver(log);
        terminal("P").addObserver(log);
        log.take();
        registerPort();
        log.expect("CiscoProvTerminalRegisteredEv", "CiscoTermInServiceEv P");
    }
}
