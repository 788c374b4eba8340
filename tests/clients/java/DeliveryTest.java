package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import com.cisco.jtapi.extensions.CiscoSynchronousObserver;
import com.cisco.jtapi.extensions.CiscoTermInServiceEv;
import com.cisco.jtapi.extensions.CiscoTermOutOfServiceEv;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import javax.telephony.Provider;
import javax.telephony.events.Ev;
import javax.telephony.events.ProvInServiceEv;
import javax.telephony.events.ProvOutOfServiceEv;
import org.junit.jupiter.api.Test;

/** How events reach observers. */
class DeliveryTest extends ProviderFixture {
    private final class Synchronous extends Recorder implements CiscoSynchronousObserver {
        Synchronous() {
            super(cluster);
        }
    }

    @Test
    void a_late_observer_gets_the_current_state_once() throws Exception {
        observe("PHONE1");
        cluster.run("kill ccm2:ctimanager", "kill ccm1:ctimanager");
        Recorder late = cluster.recorder();
        provider.addObserver(late);
        provider.addObserver(late);
        terminal("PHONE1").addObserver(late);
        address("1001").addObserver(late);
        address("5000").addObserver(late);
        provider.removeObserver(late);
        late.expect("ProvOutOfServiceEv", "CiscoTermOutOfServiceEv PHONE1 1007",
                "CiscoAddrOutOfServiceEv 1001 1007", "CiscoAddrOutOfServiceEv 5000 100",
                "ProvObservationEndedEv");
        cluster.run("start ccm1:ctimanager");
        cluster.advance(Cluster.CTIMANAGER_START_MS + 31_000);
        late.expectOnly("Prov|5000", "CiscoAddrInServiceEv 5000");
    }

    @Test
    void blocked_observers_do_not_delay_each_other() throws Exception {
        CountDownLatch all = new CountDownLatch(50);
        for (int i = 0; i < 50; i++) {
            provider.addObserver(cluster.recorder().on(ProvOutOfServiceEv.class, e -> {
                all.countDown();
                all.await();
            }));
        }
        cluster.run("kill ccm1:ctimanager");
        assertEquals(0, all.getCount());
    }

    @Test
    void an_observer_keeps_its_queue_when_it_is_removed_and_added() throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        provider.addObserver(events.on(ProvInServiceEv.class, e -> done.await()));
        provider.removeObserver(events);
        provider.addObserver(events);
        done.countDown();
        events.expect("ProvInServiceEv", "ProvObservationEndedEv", "ProvInServiceEv");
    }

    @Test
    void thousands_of_observers_share_threads() throws Exception {
        Queue<Thread> calls = new LinkedBlockingQueue<>();
        for (int i = 0; i < 2000; i++) {
            provider.addObserver(batch -> calls.add(Thread.currentThread()));
        }
        cluster.run("kill ccm1:ctimanager");
        assertEquals(3 * 2000, calls.size());
        assertTrue(new HashSet<>(calls).size() < 1000);
    }

    @Test
    void an_observer_that_throws_is_reported_and_called_again() throws Exception {
        provider.addObserver(batch -> {
            events.providerChangedEvent(batch);
            throw new IllegalStateException("a bug");
        });
        provider.shutdown();
        events.expect("ProvInServiceEv", "ProvShutdownEv", "ProvObservationEndedEv");
        assertTrue(errors.toString().contains("IllegalStateException: a bug"));
    }

    @Test
    void a_synchronous_observer_sees_the_state_of_its_event() throws Exception {
        List<Integer> states = new CopyOnWriteArrayList<>();
        provider.addObserver(new Synchronous().on(Ev.class, e -> states.add(provider.getState())));
        cluster.run("kill ccm1:ctimanager");
        assertEquals(Arrays.asList(
                Provider.IN_SERVICE, Provider.OUT_OF_SERVICE, Provider.IN_SERVICE), states);
    }

    @Test
    void a_synchronous_observer_may_block_and_shut_down() throws Exception {
        CiscoMediaTerminal port = provider.getMediaTerminal("PORT1");
        observe("PORT1"); // the first observer also gets an event for the opening
        Recorder observer = new Synchronous()
                .on(CiscoTermOutOfServiceEv.class, e -> port.register(G711))
                .on(CiscoTermInServiceEv.class, e -> provider.shutdown());
        port.addObserver(observer);
        observer.expect("CiscoTermOutOfServiceEv PORT1 1005", "CiscoTermInServiceEv PORT1",
                "TermObservationEndedEv PORT1");
    }

    @Test
    void a_synchronous_observer_may_wait_for_a_thread_that_makes_a_request() throws Exception {
        CountDownLatch registered = new CountDownLatch(1);
        provider.addObserver(new Synchronous().on(Ev.class, e -> registered.await()));
        provider.getMediaTerminal("PORT1").register(G711);
        registered.countDown();
        assertTrue(terminal("PORT1").isRegistered());
    }
}
