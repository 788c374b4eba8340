package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.*;

import com.cisco.jtapi.extensions.*;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import javax.telephony.Provider;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The base of the failover tests: the cluster of failover.lua, and what only an operator sees. */
abstract class FailoverFixture {
    static final String PHONE = "1001";
    static final String ROUTE_POINT = "5000";
    static final String PORT = "6001";
    static final String CALLER = "2001";
    static final String NO_ANSWER = "2007";
    static final String ON_FAILURE = "2008";

    @RegisterExtension
    final Cluster cluster = new Cluster("tests/clients/java/failover.lua");

    CiscoProvider login(String ctiManagers) {
        return cluster.provider(ctiManagers + ";login=ivr;passwd=ivr");
    }

    /** Returns a provider observer that has already received its ProvInServiceEv. */
    Recorder observe(Provider provider) throws Exception {
        Recorder events = cluster.recorder();
        provider.addObserver(events);
        events.expect("ProvInServiceEv");
        return events;
    }

    /** Observes a device and, unless it is a phone, registers it. It must come into service. */
    ObservedDevice open(Provider provider, String number) throws Exception {
        ObservedDevice device = new ObservedDevice(cluster, provider, number);
        device.register();
        device.expectInService();
        return device;
    }

    /** Starts a node's services, and gives them time to start and connect to the others. */
    void start(String node) {
        cluster.run("start " + node);
        cluster.advance(Cluster.CALLMANAGER_START_MS + 1_000);
    }

    /** Makes a CallManager refuse registrations: it restarts with room for only one phone. */
    void fill(String node) {
        cluster.run("admin add parameter callmanager 'Maximum Number of Registered Devices' "
                + node + " 1", "set-group single " + node, "reset 1002",
                "restart " + node + ":callmanager");
        cluster.advance(Cluster.CALLMANAGER_START_MS + 10_000);
    }

    void assertOutput(String command, String regex) {
        String output = cluster.run(command);
        assertTrue(output.matches("(?s:.*)" + regex + "(?s:.*)"), output);
    }

    /** JTAPI does not tell an application which CallManager has a device. */
    void assertRegisteredAt(String node, ObservedDevice device) {
        assertOutput("status", device.terminal + " .* " + node + " +registered");
    }

    void assertCtiManager(String node) {
        assertOutput("status", "\nivr +" + node + ":ctimanager +ready");
    }

    static void assertError(int code, Throwable thrown) {
        assertEquals(code, assertInstanceOf(CiscoJtapiException.class, thrown).getErrorCode(),
                thrown.toString());
    }

    static Throwable failureOf(Future<?> request) {
        return assertThrows(ExecutionException.class, request::get).getCause();
    }
}
