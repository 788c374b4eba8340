package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.*;

import com.cisco.jtapi.extensions.*;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.telephony.*;
import javax.telephony.callcontrol.*;
import javax.telephony.events.Ev;

/**
 * A terminal and one of its addresses, as an application uses them. One observer receives their
 * terminal, address and call events, so that the order among all of these can be asserted.
 */
final class ObservedDevice {
    static final CiscoMediaCapability[] G711 = {CiscoMediaCapability.G711_64K_30_MILLISECONDS};
    static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String EXCEPT_MEDIA = "^(?!CiscoRTP|CiscoMedia|MediaTermConn)";

    final CiscoAddress address;
    final CiscoTerminal terminal;
    final Recorder events;
    private final Cluster cluster;

    ObservedDevice(Cluster cluster, Provider provider, String number) throws Exception {
        this.cluster = cluster;
        address = (CiscoAddress) provider.getAddress(number);
        terminal = (CiscoTerminal) address.getTerminals()[0];
        events = cluster.recorder();
        // The events of the opening depend on thread scheduling, so another observer gets them.
        Recorder opener = cluster.recorder();
        terminal.addObserver(opener);
        address.addObserver(opener);
        cluster.settle();
        terminal.addObserver(events);
        address.addObserver(events);
        address.addCallObserver(events);
        terminal.removeObserver(opener);
        address.removeObserver(opener);
    }

    /** A port gets static media, and a route point dynamic media. */
    void register() throws Exception {
        if (terminal instanceof CiscoMediaTerminal) {
            events.take();
            ((CiscoMediaTerminal) terminal).register(LOOPBACK, 24000, G711);
        } else if (terminal instanceof CiscoRouteTerminal) {
            CiscoRouteTerminal routePoint = (CiscoRouteTerminal) terminal;
            events.on(CiscoMediaOpenLogicalChannelEv.class, event -> routePoint.setRTPParams(
                    event.getCiscoRTPHandle(), new CiscoRTPParams(LOOPBACK, 24002)));
            routePoint.register(G711, CiscoRouteTerminal.DYNAMIC_MEDIA_REGISTRATION);
        }
    }

    // These methods set up calls, and discard the events of doing so.

    CallControlConnection offer(String caller) {
        cluster.run("phone " + caller + " call " + address);
        events.take();
        return connection();
    }

    CallControlTerminalConnection ring(String caller) throws Exception {
        CallControlConnection connection = offer(caller);
        if (connection.getCallControlState() == CallControlConnection.OFFERED) {
            connection.accept();
        }
        events.take();
        return leg();
    }

    CallControlTerminalConnection answer(String caller) throws Exception {
        ring(caller).answer();
        events.take();
        assertTalking();
        return leg();
    }

    Connection[] call(String number) throws Exception {
        return address.getProvider().createCall().connect(terminal, address, number);
    }

    /** Returns the connection of the newest call. */
    CallControlConnection connection() {
        cluster.settle();
        Connection[] connections = address.getConnections();
        assertNotNull(connections, address + " has no call");
        return (CallControlConnection) connections[connections.length - 1];
    }

    CallControlTerminalConnection leg() {
        return (CallControlTerminalConnection) connection().getTerminalConnections()[0];
    }

    void assertTalking() {
        assertEquals(CallControlTerminalConnection.TALKING, leg().getCallControlState());
    }

    void assertRinging(String caller) {
        assertEquals(CallControlTerminalConnection.RINGING, leg().getCallControlState());
        assertEquals(1, address.getConnections().length);
        assertEquals(caller, ((CiscoCall) connection().getCall()).getCallingAddress().getName());
    }

    void assertIdle() {
        cluster.settle();
        assertNull(address.getConnections());
        assertNull(terminal.getTerminalConnections());
    }

    /**
     * Asserts the exact events since the last call, apart from media events, and that the states
     * of the terminal and address match the last service event. An argument can list several
     * events, separated by commas.
     */
    List<Ev> expect(String... sequences) {
        List<Ev> seen = events.expectOnly(EXCEPT_MEDIA, Arrays.stream(sequences)
                .flatMap(sequence -> Stream.of(sequence.split(", "))).toArray(String[]::new));
        seen.stream()
                .filter(e -> e instanceof CiscoTermInServiceEv || e instanceof CiscoOutOfServiceEv)
                .reduce((first, second) -> second)
                .ifPresent(last -> assertInService(last instanceof CiscoTermInServiceEv));
        return seen;
    }

    void assertInService(boolean expected) {
        assertEquals(expected, terminal.getState() == CiscoTerminal.IN_SERVICE);
        assertEquals(expected, address.getState() == CiscoAddress.IN_SERVICE);
    }

    void expectInService() {
        expect(inService());
    }

    void expectMove(int cause) {
        expect(outOfService(cause), inService());
    }

    // These methods return sequences for expect().

    String inService() {
        return "CiscoTermInServiceEv " + terminal + ", CiscoAddrInServiceEv " + address;
    }

    String outOfService(int cause) {
        return "CiscoAddrOutOfServiceEv " + address + " " + cause
                + ", CiscoTermOutOfServiceEv " + terminal + " " + cause;
    }

    /** The end of a ringing or connected call with a party that is not observed. */
    String callEnded(String other) {
        return String.join(", ", disconnected(other), left(),
                "CallInvalidEv, CallObservationEndedEv");
    }

    /** The same, after the application has disconnected the device. */
    String callDropped(String other) {
        return String.join(", ", left(), disconnected(other),
                "CallInvalidEv, CallObservationEndedEv");
    }

    private String left() {
        return each(address + " " + terminal, "TermConnDroppedEv", "CallCtlTermConnDroppedEv")
                + ", " + disconnected(address);
    }

    private static String disconnected(Object party) {
        return each(party, "ConnDisconnectedEv", "CallCtlConnDisconnectedEv");
    }

    String talkingSnapshot(String caller) {
        return snapshot(caller, "TermConnActiveEv", "CallCtlTermConnTalkingEv");
    }

    /** The snapshot of an incoming call whose terminal connection has the given state events. */
    String snapshot(String caller, String core, String callControl) {
        String[] connected = {"ConnCreatedEv", "ConnConnectedEv", "CallCtlConnEstablishedEv"};
        String[] alerting = {"ConnCreatedEv", "ConnAlertingEv", "CallCtlConnAlertingEv"};
        return String.join(", ", "CallActiveEv", each(caller, connected),
                each(address, core.equals("TermConnRingingEv") ? alerting : connected),
                each(address + " " + terminal, "TermConnCreatedEv", core, callControl));
    }

    private static String each(Object subject, String... types) {
        return Stream.of(types).map(type -> type + " " + subject).collect(Collectors.joining(", "));
    }
}
