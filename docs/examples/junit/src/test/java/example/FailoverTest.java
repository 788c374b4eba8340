package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.cisco.jtapi.extensions.CiscoAddrInServiceEv;
import com.cisco.jtapi.extensions.CiscoAddrOutOfServiceEv;
import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import com.cisco.jtapi.extensions.CiscoOutOfServiceEv;
import java.net.InetAddress;
import java.time.Duration;
import javax.telephony.Address;
import javax.telephony.Provider;
import javax.telephony.callcontrol.CallControlConnection;
import javax.telephony.callcontrol.events.CallCtlConnOfferedEv;
import javax.telephony.events.ProvInServiceEv;
import javax.telephony.events.ProvOutOfServiceEv;
import javax.telephony.events.TermConnRingingEv;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class FailoverTest {
    @RegisterExtension
    final RehomeCluster cluster = new RehomeCluster("three-nodes");
    private final Events events = new Events();

    @BeforeEach
    void openPort() throws Exception {
        Provider provider = cluster.provider("ivr", "ivr", 1, 2);
        provider.addObserver(events);
        events.await(ProvInServiceEv.class);

        CiscoMediaTerminal port = (CiscoMediaTerminal) provider.getTerminal("CTIP_6001");
        port.register(InetAddress.getByName("127.0.0.1"), 24000,
                new CiscoMediaCapability[] {CiscoMediaCapability.G711_64K_30_MILLISECONDS});
        Address line = provider.getAddress("6001");
        line.addObserver(events);
        line.addCallObserver(events);
        events.await(CiscoAddrInServiceEv.class);
        events.clear();
    }

    @Test
    void portSurvivesItsCallManager() throws Exception {
        RehomeCluster.Conversation call = cluster.talk("1003", "1004");

        cluster.run("kill", "ccm1:callmanager");
        cluster.expectFailover("ivr", "CTIP_6001", "ccm2");
        call.expectPreserved(Duration.ofSeconds(1));
        assertEquals(CiscoOutOfServiceEv.CAUSE_CALLMANAGER_FAILURE,
                events.await(CiscoAddrOutOfServiceEv.class).getCause());
        events.await(CiscoAddrInServiceEv.class);
        cluster.phone("1002").waitForNode("ccm2");
        answerCall();
    }

    @Test
    void providerSurvivesItsCtiManager() throws Exception {
        cluster.run("kill", "ccm1:ctimanager");
        events.await(ProvOutOfServiceEv.class);
        events.await(ProvInServiceEv.class);
        events.await(CiscoAddrInServiceEv.class);
        answerCall();
    }

    private void answerCall() throws Exception {
        cluster.run("phone", "1002", "call", "6001");
        CallCtlConnOfferedEv offered = events.await(CallCtlConnOfferedEv.class);
        assertEquals("1002", offered.getCallingAddress().getName());
        ((CallControlConnection) offered.getConnection()).accept();
        events.await(TermConnRingingEv.class).getTerminalConnection().answer();
        cluster.phone("1002").waitForState("CONNECTED");
    }
}
