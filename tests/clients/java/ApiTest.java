package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.cisco.cti.util.Condition;
import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoConnection;
import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoJtapiPeer;
import com.cisco.jtapi.extensions.CiscoTermDeviceStateIdleEv;
import com.cisco.jtapi.extensions.CiscoTermInServiceEv;
import com.cisco.services.alarm.Alarm;
import com.cisco.services.alarm.AlarmManager;
import com.cisco.services.alarm.AlarmWriter;
import com.cisco.services.alarm.DefaultAlarmWriter;
import com.cisco.services.alarm.ParameterList;
import com.cisco.services.tracing.LogFileTraceWriter;
import com.cisco.services.tracing.OutputStreamTraceWriter;
import com.cisco.services.tracing.SyslogTraceWriter;
import com.cisco.services.tracing.Trace;
import com.cisco.services.tracing.TraceManager;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.telephony.Call;
import javax.telephony.InvalidStateException;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.JtapiPeerUnavailableException;
import javax.telephony.Provider;
import javax.telephony.TerminalConnection;
import javax.telephony.callcontrol.capabilities.CallControlTerminalConnectionCapabilities;
import javax.telephony.callcontrol.events.CallCtlEv;
import javax.telephony.callcontrol.events.CallCtlTermConnTalkingEv;
import javax.telephony.events.ConnAlertingEv;
import javax.telephony.events.ProvInServiceEv;
import javax.telephony.events.TermConnRingingEv;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The constants and concrete classes of the public API. */
class ApiTest {
    @Test
    void constants_have_the_documented_values() {
        assertEquals(111, ProvInServiceEv.ID);
        assertEquals(219, CallCtlTermConnTalkingEv.ID);
        assertEquals(88, CiscoConnection.ESTABLISHED);
        assertEquals(0x40001003, CiscoTermInServiceEv.ID);
        assertEquals(0x40001009, CiscoTermDeviceStateIdleEv.ID);
        assertEquals(0x8CCC0060, CiscoJtapiException.DIRECTORY_LOGIN_FAILED);
        assertEquals(17, CiscoCallEv.CAUSE_USERBUSY);
        assertEquals(513, Codes.cause("DPARK_UNPARK"));
        assertEquals(514, Codes.cause("DPARK_REMINDER"));
    }

    @Test
    void the_decoder_names_constants() {
        assertEquals("CiscoTransferStartEv", JTAPIDecoder.getEvent(0x40003006));
        assertEquals("CAUSE_SNAPSHOT", JTAPIDecoder.getCause(110));
        assertEquals("CAUSE_BUSY", JTAPIDecoder.getCallCtlCause(203));
        assertEquals(CallCtlEv.CAUSE_TRANSFER, JTAPIDecoder.getCallCtlCauseFromReason(2));
        assertEquals("100", JTAPIDecoder.getMetaCode(100));
    }

    @Test
    void an_exception_has_its_fields_and_error_code() {
        InvalidStateExceptionImpl e = new InvalidStateExceptionImpl(this,
                InvalidStateException.CALL_OBJECT, Call.IDLE, Codes.error("HOLDFAILED"), "text");
        assertEquals(Arrays.asList(this, 1, 32, 0x8CCC000F, "CTIERR_HOLDFAILED", "text"),
                Arrays.asList(e.getObject(), e.getObjectType(), e.getState(), e.getErrorCode(),
                        e.getErrorName(), e.getMessage()));
        assertEquals("the call could not be put on hold", e.getErrorDescription());
        assertEquals("CTIERR_UNSPECIFIED", new PlatformExceptionImpl("text").getErrorName());
    }

    @Test
    void the_factory_finds_the_default_peer_and_rejects_other_classes() throws Exception {
        for (String name : Arrays.asList(null, "", "DefaultJtapiPeer")) {
            assertTrue(JtapiPeerFactory.getJtapiPeer(name) instanceof CiscoJtapiPeer);
        }
        for (String name : Arrays.asList("no.such.Peer", "java.lang.String")) {
            assertTrue(assertThrows(JtapiPeerUnavailableException.class,
                    () -> JtapiPeerFactory.getJtapiPeer(name)).getMessage().contains(name));
        }
    }

    @Test
    void a_condition_stays_set_until_it_is_reset() {
        Condition condition = new Condition();
        new Thread(() -> condition.set(7)).start();
        condition.waitTrue();
        assertEquals(7, condition.getCause());
        assertTrue(condition.waitTrue(1));
        condition.reset();
        assertFalse(condition.waitTrue(1));
    }

    @Test
    void events_print_their_subject_and_capabilities_follow_the_state() throws Exception {
        try (Cluster cluster = new Cluster("three-nodes")) {
            Provider provider = cluster.provider("ccm1;login=ivr;passwd=ivr");
            Recorder events = cluster.recorder();
            provider.getAddress("1001").addCallObserver(events);
            cluster.run("phone 1002 call 1001");
            String text = events.last(ConnAlertingEv.class).toString();
            assertTrue(text.startsWith("ConnAlertingEv 1001::1 Cause:100 "), text);

            TerminalConnection phone = events.last(TermConnRingingEv.class).getTerminalConnection();
            assertEquals("true false false", answerHoldLeave(phone.getCapabilities()));
            phone.answer();
            assertEquals("false true false", answerHoldLeave(phone.getCapabilities()));
            assertEquals("true true false",
                    answerHoldLeave(provider.getTerminalConnectionCapabilities()));
            assertTrue(provider.getCallCapabilities().canConnect());
            assertTrue(provider.getAddressCapabilities().isObservable());
            assertTrue(provider.getTerminalCapabilities().isObservable());
            assertTrue(provider.getConnectionCapabilities().canDisconnect());
        }
    }

    private static String answerHoldLeave(Object capabilities) {
        CallControlTerminalConnectionCapabilities it =
                (CallControlTerminalConnectionCapabilities) capabilities;
        return it.canAnswer() + " " + it.canHold() + " " + it.canLeave();
    }

    @Test
    void traces_are_filtered_and_formatted() {
        TraceManager manager = new CiscoJtapiPeerImpl().getTraceManager();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        manager.getTraceWriterManager().addTraceWriter(new OutputStreamTraceWriter(6, out));
        Trace info = manager.getConditionalTrace("IVR", Trace.INFORMATIONAL);
        info.println("disabled");
        manager.getUnconditionalTrace(Trace.DEBUGGING).println("above the level");
        manager.getUnconditionalTrace(Trace.ERROR).println("one");
        manager.enableAll();
        manager.disableTimeStamp();
        info.println("MENU", "two");
        assertTrue(out.toString().matches("0: .+ %JTAPI-3-UNK:one\n1: %JTAPI-IVR-6-MENU:two\n"),
                out.toString());
    }

    @Test
    void an_alarm_reaches_an_enabled_writer_of_the_application() throws IOException {
        List<String> sent = new ArrayList<>();
        AlarmWriter writer = new DefaultAlarmWriter(1444, "alarms.invalid") {
            @Override
            public void send(String message) {
                sent.add(message);
            }
        };
        Alarm alarm = new AlarmManager("IVR", writer, null, null).createAlarm("PORT", Alarm.ERROR);
        ParameterList parameters = new ParameterList("a", "1");
        parameters.addParameter("b", "2");
        parameters.addParameter("c", "3");
        parameters.removeParameter("b");
        alarm.send("STUCK", parameters);
        alarm.send("");
        writer.setEnabled(false);
        alarm.send("LATE", "a", "1");
        assertEquals(Arrays.asList("%IVR-PORT-3-STUCK:[a=1][c=3]", "%IVR-PORT-3-UNK:"), sent);
    }

    /** Over loopback, a datagram or connection arrives before the call that sends it returns. */
    @Test
    void the_alarm_and_syslog_writers_send_nothing() throws IOException {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        String host = any.getAddress().getHostAddress();
        try (ServerSocketChannel service = ServerSocketChannel.open().bind(any);
                DatagramChannel collector = DatagramChannel.open().bind(any)) {
            service.configureBlocking(false);
            collector.configureBlocking(false);
            new DefaultAlarmWriter(service.socket().getLocalPort(), host).send("alarm");
            new SyslogTraceWriter(collector.socket().getLocalPort(), host).println("trace", 0);
            assertNull(service.accept());
            assertNull(collector.receive(ByteBuffer.allocate(100)));
        }
    }

    @Test
    void the_jar_lists_its_unconfirmed_constants() throws IOException {
        List<String> lines;
        try (BufferedReader list = new BufferedReader(new InputStreamReader(
                Alarm.class.getResourceAsStream("/META-INF/unconfirmed.txt"), "UTF-8"))) {
            lines = list.lines().collect(Collectors.toList());
        }
        assertTrue(lines.containsAll(Arrays.asList("CiscoConnection.REDIRECT_NORMAL 2",
                "CiscoJtapiException.HOLDFAILED " + 0x8CCC000F, "LogFileTraceWriter.MIN_FILES 2",
                "CiscoTermSnapshotEv.ID " + 0x40001012)));
        assertFalse(lines.stream().anyMatch(line -> line.matches(
                "(CiscoCallEv\\.|CiscoTermInServiceEv\\.ID|Connection\\.|Alarm\\.ERROR).*")));
    }

    @Test
    void log_files_rotate(@TempDir Path directory) throws IOException {
        LogFileTraceWriter writer =
                new LogFileTraceWriter(directory.toString(), "logs", "ivr", "txt", 2, 0, true);
        writer.setHeader("header");
        String full = String.join("", Collections.nCopies(writer.getMaxFileSize(), "x"));
        Stream.of(full, full, "last").forEach(message -> writer.println(message, Trace.ERROR));
        writer.close();
        assertEquals(Arrays.asList("header", "2: last"),
                Files.readAllLines(directory.resolve("logs/ivr1.txt")));
        assertEquals(Arrays.asList("header", "1: " + full),
                Files.readAllLines(directory.resolve("logs/ivr2.txt")));
    }
}
