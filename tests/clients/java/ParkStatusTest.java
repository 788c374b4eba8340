package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.cisco.jtapi.extensions.CiscoAddrEvFilter;
import com.cisco.jtapi.extensions.CiscoAddrParkStatusEv;
import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoProvCallParkEv;
import com.cisco.jtapi.extensions.CiscoProvFeatureID;
import java.util.List;
import javax.telephony.events.Ev;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ParkStatusTest extends CallFixture {
    private Recorder events;

    @BeforeEach
    void allowMonitoring() {
        cluster.run("join-group app \"Standard CTI Allow Call Park Monitoring\"");
        events = cluster.recorder();
    }

    private void watch(String terminal, boolean on) throws Exception {
        CiscoAddrEvFilter filter = address(terminal).getFilter();
        filter.setCiscoAddrParkStatusEvFilter(on);
        address(terminal).setFilter(filter);
        address(terminal).addObserver(events);
    }

    private CiscoAddrParkStatusEv expect(int state) {
        List<Ev> fresh = events.take();
        fresh.removeIf(event -> event.getID() != CiscoAddrParkStatusEv.ID);
        assertEquals(1, fresh.size(), fresh::toString);
        CiscoAddrParkStatusEv event = (CiscoAddrParkStatusEv) fresh.get(0);
        assertEquals(state, event.getParkState());
        return event;
    }

    @Test
    void the_parking_address_is_told_how_each_parking_ends() throws Exception {
        watch("B", true);
        observe("B");
        CiscoCall call = talking();
        String number = connection("B").park();
        CiscoAddrParkStatusEv parked = expect(CiscoAddrParkStatusEv.PARKED);
        assertEquals(number + " 1001", parked.getParkDN() + " " + parked.getParkedParty());
        cluster.advance(11_100);
        assertEquals(parked.getTransactionID(),
                expect(CiscoAddrParkStatusEv.FORWARDED).getTransactionID());

        prepare("B answer", "B park");
        assertNotEquals(parked.getTransactionID(),
                expect(CiscoAddrParkStatusEv.PARKED).getTransactionID());
        prepare("A hangup");
        assertEquals(call.getCallID(), expect(CiscoAddrParkStatusEv.ABANDONED).getCiscoCallID());

        watch("B", false);
        prepare("A call 1002", "B answer", "B park");
        events.expectOnly("Park");
    }

    @Test
    void events_name_the_terminal_of_a_shared_line_and_the_partitions() throws Throwable {
        watch("X", true);
        provider.addObserver(events);
        provider.registerFeature(CiscoProvFeatureID.MONITOR_CALLPARK_DN);
        inEveryOrder("S", () -> {
            prepare("H call 2000", "Y answer", "Y park");
            CiscoAddrParkStatusEv parked = expect(CiscoAddrParkStatusEv.PARKED);
            assertSame(terminal("Y"), parked.getTerminal());
            assertEquals("Hidden", parked.getParkedPartyPartition());
            assertSame(terminal("S").unPark(address("S"), parked.getParkDN()), at("S"));
            expect(CiscoAddrParkStatusEv.RETRIEVED);
            prepare("H park");
            assertEquals("Hidden",
                    events.last(CiscoProvCallParkEv.class).getParkingPartyPartition());
        });
    }

    @Test
    void a_parked_call_is_reported_once_to_each_late_observer_and_after_failover()
            throws Exception {
        prepare("A call 1002", "B answer", "B park");
        watch("B", true);
        assertEquals(Ev.CAUSE_SNAPSHOT, expect(CiscoAddrParkStatusEv.PARKED).getCause());
        events = cluster.recorder();
        address("B").addObserver(events);
        expect(CiscoAddrParkStatusEv.PARKED);

        provider.addObserver(events);
        provider.registerFeature(CiscoProvFeatureID.MONITOR_CALLPARK_DN);
        cluster.run("join-group app \"Standard CTI Allow Control of All Devices\"");
        events.expectOnly("Park", "CiscoProvCallParkEv");
        provider.unregisterFeature(CiscoProvFeatureID.MONITOR_CALLPARK_DN);
        cluster.run("kill ccm1:ctimanager");
        cluster.advance(2000);
        events.expectOnly("Park", "CiscoAddrParkStatusEv 1002");
    }
}
