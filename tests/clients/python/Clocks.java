package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.telephony.events.ProvInServiceEv;
import javax.telephony.events.ProvOutOfServiceEv;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Input of test_packaging.py. Each test lasts longer than its timeout, but not in real time. */
@Timeout(50)
class Clocks {
    @RegisterExtension
    final RehomeCluster cluster = new RehomeCluster("three-nodes");

    private static double realSeconds() throws IOException {
        String uptime = Files.readAllLines(Paths.get("/proc/uptime")).get(0);
        return Double.parseDouble(uptime.split(" ")[0]);
    }

    @RepeatedTest(2)
    void leavesAFrozenCtiManagerAfterAMinute() throws Exception {
        Events events = new Events();
        cluster.provider("ivr", "ivr", 1, 2).addObserver(events);
        events.await(ProvInServiceEv.class);
        long heard = System.nanoTime();
        cluster.run("freeze", "ccm1:ctimanager");
        events.await(ProvOutOfServiceEv.class);
        assertEquals(64, (System.nanoTime() - heard) / 1e9, 6);
        events.await(ProvInServiceEv.class);
    }

    @Test
    void sleepsAndAdvances() throws Exception {
        long began = System.currentTimeMillis();
        Thread.sleep(60_000);
        cluster.advance(Duration.ofMinutes(1));
        assertTrue(System.currentTimeMillis() - began >= 120_000);
    }

    /** Surefire ends the JVM if this thread runs twice without a ping from Maven. */
    @Test
    void leavesSurefiresThreadInRealTime() throws Exception {
        ScheduledExecutorService pings = Executors.newSingleThreadScheduledExecutor(
                task -> new Thread(task, "surefire-forkedjvm-ping-30s"));
        AtomicInteger runs = new AtomicInteger();
        double began = realSeconds();
        pings.submit(() -> pings.scheduleAtFixedRate(runs::incrementAndGet, 1, 1, TimeUnit.SECONDS))
                .get();
        Thread.sleep(60_000);
        Process oneRealSecond = new ProcessBuilder("sleep", "1").start();
        oneRealSecond.waitFor();
        pings.shutdownNow();
        assertTrue(runs.get() <= realSeconds() - began + 1, runs + " runs");
    }
}
