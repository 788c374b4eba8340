import com.cisco.jtapi.extensions.CiscoAddrInServiceEv;
import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import com.cisco.jtapi.extensions.CiscoRouteTerminal;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.telephony.Address;
import javax.telephony.AddressObserver;
import javax.telephony.Connection;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.Provider;
import javax.telephony.ProviderObserver;
import javax.telephony.Terminal;
import javax.telephony.callcontrol.CallControlCallObserver;
import javax.telephony.callcontrol.CallControlConnection;
import javax.telephony.events.AddrEv;
import javax.telephony.events.CallEv;
import javax.telephony.events.ProvEv;
import javax.telephony.events.ProvInServiceEv;

/**
 * The call control of an IVR: redirects each call from a route point to an idle CTI port, and
 * answers it there.
 *
 * <pre>
 * javac -cp jtapi.jar -d . Ivr.java
 * rehome drill --user ivr --call 5000 -- java -cp jtapi.jar:. Ivr
 * </pre>
 *
 * <p>Three rules make it survive failures:
 *
 * <ol>
 *   <li>It lists at least two CTIManagers.
 *   <li>It waits while it is out of service. JTAPI reconnects and reopens the devices.
 *   <li>It acts on the current state of calls and keeps no copy of it. A call from a snapshot is
 *       thus treated like a new one, and a lost call leaves nothing behind.
 * </ol>
 */
public final class Ivr implements ProviderObserver, AddressObserver, CallControlCallObserver {
    /** {@code rehome drill} sets these variables, and {@code rehome env} prints them. */
    private static final String PROVIDER = variable("REHOME_CTIMANAGERS", "127.1.0.1,127.1.0.2")
            + ";login=" + variable("REHOME_USER", "ivr")
            + ";passwd=" + variable("REHOME_PASSWORD", "ivr");
    private static final int FIRST_RTP_PORT = 24000;
    private static final CiscoMediaCapability[] CODECS = {
        CiscoMediaCapability.G711_64K_30_MILLISECONDS
    };

    private final CountDownLatch inService = new CountDownLatch(1);
    private final List<Address> routePoints = new ArrayList<>();
    private final List<Address> ports = new ArrayList<>();

    /** Takes an optional provider string, and runs until it is terminated. */
    public static void main(String[] args) throws Exception {
        Provider provider = JtapiPeerFactory.getJtapiPeer(null)
                .getProvider(args.length > 0 ? args[0] : PROVIDER);
        Runtime.getRuntime().addShutdownHook(new Thread(provider::shutdown));
        Ivr ivr = new Ivr();
        provider.addObserver(ivr);
        ivr.inService.await();
        for (Terminal terminal : provider.getTerminals()) {
            ivr.open(terminal);
        }
        Thread.currentThread().join();
    }

    private static String variable(String name, String standard) {
        String value = System.getenv(name);
        return value == null || value.isEmpty() ? standard : value;
    }

    private synchronized void open(Terminal terminal) throws Exception {
        if (terminal instanceof CiscoRouteTerminal) {
            ((CiscoRouteTerminal) terminal)
                    .register(CODECS, CiscoRouteTerminal.NO_MEDIA_REGISTRATION);
            observe(terminal, routePoints);
        } else if (terminal instanceof CiscoMediaTerminal) {
            int rtpPort = FIRST_RTP_PORT + 2 * ports.size();
            ((CiscoMediaTerminal) terminal)
                    .register(InetAddress.getLoopbackAddress(), rtpPort, CODECS);
            observe(terminal, ports);
        }
    }

    private void observe(Terminal terminal, List<Address> list) throws Exception {
        for (Address address : terminal.getAddresses()) {
            list.add(address);
            address.addObserver(this);
            address.addCallObserver(this);
        }
    }

    @Override
    public void providerChangedEvent(ProvEv[] events) {
        for (ProvEv event : events) {
            System.out.println(event);
            if (event.getID() == ProvInServiceEv.ID) {
                inService.countDown();
            }
        }
    }

    @Override
    public void addressChangedEvent(AddrEv[] events) {
        for (AddrEv event : events) {
            System.out.println(event);
            // After a failover, a call may be waiting for the first port to return.
            if (event.getID() == CiscoAddrInServiceEv.ID) {
                serveCalls();
            }
        }
    }

    @Override
    public void callChangedEvent(CallEv[] events) {
        serveCalls();
    }

    private synchronized void serveCalls() {
        ports.forEach(address -> serve(address, true));
        routePoints.forEach(address -> serve(address, false));
    }

    private void serve(Address address, boolean isPort) {
        Connection[] connections = address.getConnections();
        if (connections == null || !isInService(address)) {
            return;
        }
        for (Connection connection : connections) {
            try {
                advance((CallControlConnection) connection, isPort);
            } catch (Exception e) {
                // Any request can fail. If the call survives, a snapshot will report it again.
                System.out.println(address.getName() + ": " + e);
            }
        }
    }

    private void advance(CallControlConnection connection, boolean isPort) throws Exception {
        int state = connection.getCallControlState();
        if (state == CallControlConnection.OFFERED) {
            connection.accept();
        } else if (state == CallControlConnection.ALERTING && isPort) {
            connection.getTerminalConnections()[0].answer();
            System.out.println(connection.getAddress().getName() + ": answered");
        } else if (state == CallControlConnection.ALERTING) {
            redirect(connection);
        }
    }

    /** Uses the ports in turn. If none is idle, the call keeps ringing. */
    private void redirect(CallControlConnection connection) throws Exception {
        for (int i = 0; i < ports.size(); i++) {
            Address port = ports.get(0);
            Collections.rotate(ports, -1);
            if (isInService(port) && port.getConnections() == null) {
                connection.redirect(port.getName());
                return;
            }
        }
    }

    private static boolean isInService(Address address) {
        return ((CiscoAddress) address).getState() == CiscoAddress.IN_SERVICE;
    }
}
