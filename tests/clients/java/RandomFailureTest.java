package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.*;

import com.cisco.jtapi.extensions.*;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javax.telephony.*;
import javax.telephony.callcontrol.*;
import javax.telephony.events.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Seeded sequences of calls and crashes. Afterward the provider that went through them must have
 * the same calls as a new one. REHOME_TEST_SEQUENCES sets the number of sequences.
 */
class RandomFailureTest extends FailoverFixture {
    private static final String[] OBSERVED = {PHONE, CALLER, ROUTE_POINT, PORT, "6003"};
    private static final String[] PHONES = {PHONE, CALLER, "2002", "2003", NO_ANSWER, ON_FAILURE};
    private static final String[] PROGRAMS = {"ccm1:callmanager", "ccm2:callmanager",
        "ccm1:ctimanager", "ccm2:ctimanager"};

    private final Set<String> down = new TreeSet<>();
    private final Set<Call> observedCalls = new HashSet<>();
    private Random random;

    static IntStream seeds() {
        return IntStream.rangeClosed(1,
                Integer.parseInt(System.getenv().getOrDefault("REHOME_TEST_SEQUENCES", "5")));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void cmf_06_ctf_03_the_model_stays_consistent(int seed) throws Exception {
        random = new Random(seed);
        cluster.ini.setProperty("ProviderRetryInterval", "1");
        cluster.removeStartTimes();
        CiscoProvider provider = login("ccm1,ccm2");
        Recorder calls = cluster.recorder().on(CallEv.class, this::checkObservation);
        List<ObservedDevice> devices = new ArrayList<>();
        for (String number : OBSERVED) {
            devices.add(open(provider, number));
            provider.getAddress(number).addCallObserver(calls);
        }
        for (int step = 0; step < 60; step++) {
            act(devices.get(random.nextInt(devices.size())));
            cluster.advance(random.nextInt(400));
        }
        down.forEach(program -> cluster.run("start " + program));
        cluster.advance(5_000);

        CiscoProvider fresh = login("ccm4");
        for (String number : OBSERVED) {
            new ObservedDevice(cluster, fresh, number);
        }
        cluster.advance(1_000);
        assertEquals(legs(fresh), legs(provider));

        hangUp(devices);
        devices.forEach(device -> device.assertInService(true));
        assertNull(provider.getCalls());
        assertEquals(new HashSet<>(), observedCalls);
    }

    /** The events of a call lie between one CallActiveEv and one CallObservationEndedEv. */
    private void checkObservation(CallEv event) {
        Call call = event.getCall();
        if (event instanceof CallActiveEv) {
            assertTrue(observedCalls.add(call), event::toString);
        } else if (event instanceof CallObservationEndedEv) {
            assertTrue(observedCalls.remove(call), event::toString);
        } else {
            assertTrue(observedCalls.contains(call), event::toString);
        }
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void act(ObservedDevice device) throws Exception {
        int choice = random.nextInt(10);
        if (choice == 0) {
            String program = pick(PROGRAMS);
            if (down.remove(program)) {
                cluster.run("start " + program);
            } else {
                down.add(program);
                cluster.run("kill " + program);
            }
        } else if (choice < 6 || device.address.getConnections() == null) {
            String number = pick(OBSERVED);
            cluster.run("phone " + pick(PHONE, CALLER, "2002", "2003") + " " + pick(
                    "call " + number, "call " + number, "answer", "hangup",
                    "transfer " + number, "transfer", "conference " + number, "conference"));
        } else {
            control(device);
        }
    }

    private void control(ObservedDevice device) throws Exception {
        try {
            if (device.connection().getCallControlState() == CallControlConnection.OFFERED) {
                device.connection().accept();
            }
            if (device.connection().getTerminalConnections() == null) {
                return;
            }
            CallControlTerminalConnection leg = device.leg();
            if (leg.getCallControlState() == CallControlTerminalConnection.RINGING) {
                leg.answer();
            } else if (leg.getCallControlState() == CallControlTerminalConnection.HELD) {
                leg.unhold();
            } else {
                leg.hold();
            }
        } catch (InvalidStateException | PlatformException refused) {
            // The cluster may refuse, but a request that it accepts must reach its postcondition.
            assertNotEquals(CiscoJtapiException.CTIERR_TIMEOUT,
                    ((CiscoJtapiException) refused).getErrorCode(), refused::toString);
        }
    }

    private void hangUp(List<ObservedDevice> devices) throws Exception {
        for (String phone : PHONES) {
            cluster.run("phone " + phone + " hangup");
        }
        cluster.advance(6_000);
        for (ObservedDevice device : devices) {
            while (device.address.getConnections() != null) {
                device.connection().disconnect();
                cluster.advance(600);
            }
        }
    }

    /** CTI reports a held call as RINGBACK while a new party rings: snapshots omit the hold. */
    private static int state(TerminalConnection leg) {
        boolean answered = Arrays.stream(leg.getConnection().getCall().getConnections())
                .allMatch(connection -> connection.getState() == Connection.CONNECTED);
        return answered
                ? ((CallControlTerminalConnection) leg).getCallControlState() : leg.getState();
    }

    private static Set<String> legs(Provider provider) throws Exception {
        Set<String> legs = new TreeSet<>();
        for (Terminal terminal : provider.getTerminals()) {
            if (terminal.getTerminalConnections() != null) {
                Arrays.stream(terminal.getTerminalConnections()).forEach(leg -> legs.add(terminal
                        + " call " + ((CiscoCall) leg.getConnection().getCall()).getCallID()
                        + " state " + state(leg)));
            }
        }
        return legs;
    }
}
