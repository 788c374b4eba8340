package example;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.telephony.events.ProvInServiceEv;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Input of test_packaging.py, which knows the result that each test must have. */
class Verdicts {
    @Nested
    class Exploring {
        @RegisterExtension
        final RehomeCluster cluster = new RehomeCluster("--database=lab.db").strict(false);

        @Test
        void explores() throws Exception {
            cluster.run("set-line", "6001", "--cfa=1002");
            cluster.run("phone", "1001", "pickup");
        }
    }

    @Nested
    class Strict {
        @RegisterExtension
        final RehomeCluster cluster = new RehomeCluster("lab.db");

        @Test
        void isRefused() throws Exception {
            cluster.run("phone", "1001", "pickup");
        }

        @Test
        void expectsRefusal() throws Throwable {
            cluster.run("set-line", "6001", "--cfa=1002");
            cluster.expectRefused("pickup group", () -> cluster.run("phone", "1001", "pickup"));
        }

        @Test
        void missesAnExit() throws Exception {
            cluster.run("spawn", "broken", "exit 3");
            cluster.awaitOutput("status 3", "why", "app:broken");
        }

        @Test
        void needsANewEventForASecondWait() throws Exception {
            spawnApplication();
            cluster.awaitOutput("LineInService", "events", "ivr");
            cluster.run("kill", "app:ivr");
            cluster.awaitOutput("LineInService", "events", "ivr");
        }

        @Test
        void findsOldOutput() throws Exception {
            spawnApplication();
            cluster.awaitOutput("LineInService", "events", "ivr");
            cluster.run("kill", "ccm1");
            cluster.awaitOutput("DeviceInService", "events", "ivr");
        }

        private void spawnApplication() throws Exception {
            cluster.run("spawn", "ivr", "exec python3 answer_calls.py", "--user=ivr");
        }

        @Test
        void findsAnOldEvent() throws Exception {
            Events events = new Events();
            Events first = new Events();
            javax.telephony.Provider provider = cluster.provider("ivr", "ivr", 1, 2);
            provider.addObserver(events);
            provider.addObserver(first);
            first.await(ProvInServiceEv.class);
            cluster.talk("1001", "1002");
            cluster.run("kill", "ccm1:ctimanager");
            events.await(ProvInServiceEv.class);
        }
    }

    @Nested
    class Challenged {
        @RegisterExtension
        final RehomeCluster cluster = new RehomeCluster("--nodes=1");

        @RepeatedTest(1)
        void repeats() throws Exception {
            assertTrue(kill());
        }

        @TestFactory
        Stream<DynamicTest> hasDynamicTests() {
            return Stream.of(dynamicTest("kill", () -> assertTrue(kill())));
        }

        @TestFactory
        Stream<DynamicTest> hasFailingDynamicTest() throws Exception {
            kill();
            return Stream.of(dynamicTest("fail", () -> fail("on purpose")));
        }

        @Test
        void isAborted() throws Exception {
            assumeTrue(kill());
        }

        @Test
        void timesOut() throws Exception {
            if (!kill()) {
                throw new TimeoutException("as from @Timeout");
            }
        }

        private boolean kill() throws Exception {
            cluster.run("kill", "ccm1:ctimanager");
            return cluster.run("status", "--programs").contains("killed");
        }
    }
}
