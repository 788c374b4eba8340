import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import com.cisco.jtapi.extensions.CiscoRouteTerminal;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import javax.telephony.Address;
import javax.telephony.Call;
import javax.telephony.Connection;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.Provider;
import javax.telephony.Terminal;
import javax.telephony.callcontrol.CallControlAddress;
import javax.telephony.callcontrol.CallControlCallObserver;
import javax.telephony.callcontrol.CallControlConnection;
import javax.telephony.callcontrol.CallControlForwarding;

/**
 * The JTAPI load of scripts/soak, for the devices of topology.lua. The arguments are pairs of a
 * user and its CTIManagers. Each address has a thread that places, answers and ends calls.
 *
 * <p>It reads the commands start, stop, heap and report from standard input, answers each with a
 * line of JSON, and exits at the end of the input.
 */
public final class Load implements Runnable {
    private static final long TICK_MS = 200;
    private static final int CALL_EVERY_TICKS = 25;
    private static final int HANG_UP_TICKS = 10;
    private static final CiscoMediaCapability[] CODECS = {
        CiscoMediaCapability.G711_64K_30_MILLISECONDS
    };
    private static final Map<String, Integer> COMPLETED = new ConcurrentHashMap<>();
    private static volatile boolean loading;

    private final String user;
    private final Terminal terminal;
    private final Address address;
    private Map<Connection, Integer> ages = new HashMap<>();
    private Call placed;

    private Load(String user, Terminal terminal) throws Exception {
        this.user = user;
        this.terminal = terminal;
        address = terminal.getAddresses()[0];
        if (terminal instanceof CiscoRouteTerminal) {
            ((CiscoRouteTerminal) terminal)
                    .register(CODECS, CiscoRouteTerminal.NO_MEDIA_REGISTRATION);
        } else if (terminal instanceof CiscoMediaTerminal) {
            int rtpPort = 40000 + 2 * Integer.parseInt(address.getName());
            ((CiscoMediaTerminal) terminal)
                    .register(InetAddress.getLoopbackAddress(), rtpPort, CODECS);
        }
        address.addObserver(events -> { });
        address.addCallObserver((CallControlCallObserver) events -> { });
    }

    public static void main(String[] args) throws Exception {
        List<Provider> providers = new ArrayList<>();
        try {
            for (int i = 0; i < args.length; i += 2) {
                Provider provider = JtapiPeerFactory.getJtapiPeer(null)
                        .getProvider(args[i + 1] + ";login=" + args[i] + ";passwd=soak");
                providers.add(provider);
                COMPLETED.put("JTAPI calls of " + args[i], 0);
                for (Terminal terminal : provider.getTerminals()) {
                    Thread thread = new Thread(new Load(args[i], terminal));
                    thread.setDaemon(true);
                    thread.start();
                }
            }
            COMPLETED.put("JTAPI forwarding changes", 0);
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                loading = line.equals("start") || loading && !line.equals("stop");
                System.out.println(line.equals("heap") ? heap() : report(providers));
            }
        } finally {
            providers.forEach(Provider::shutdown);
        }
    }

    private static String heap() {
        System.gc();
        long used = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getCollectionUsage() != null)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed()).sum();
        return "{\"bytes\": " + used + "}";
    }

    private static String report(List<Provider> providers) throws Exception {
        StringJoiner completed = new StringJoiner(", ", "{", "}");
        StringJoiner down = new StringJoiner(", ", "[", "]");
        int calls = 0;
        COMPLETED.forEach((name, count) -> completed.add("\"" + name + "\": " + count));
        for (Provider provider : providers) {
            Call[] current = provider.getCalls();
            calls += current == null ? 0 : current.length;
            for (Address address : provider.getAddresses()) {
                if (!isInService(address)) {
                    down.add("\"" + address.getName() + "\"");
                }
            }
        }
        return "{\"completed\": " + completed + ", \"out_of_service\": " + down
                + ", \"calls\": " + calls + "}";
    }

    @Override
    public void run() {
        while (true) {
            try {
                Thread.sleep(TICK_MS);
                if (isInService(address)) {
                    tick();
                }
            } catch (Exception e) {
                // Any request can meet a fault. The next tick acts on the state that results.
                System.err.println(address.getName() + ": " + e);
            }
        }
    }

    private void tick() throws Exception {
        Connection[] connections = address.getConnections();
        Map<Connection, Integer> before = ages;
        ages = new HashMap<>();
        if (connections != null) {
            for (Connection connection : connections) {
                ages.put(connection, before.getOrDefault(connection, 0) + 1);
            }
            for (Connection connection : connections) {
                advance((CallControlConnection) connection);
            }
        } else if (loading && !(terminal instanceof CiscoRouteTerminal)
                && pick(1, CALL_EVERY_TICKS) == 1) {
            act();
        }
    }

    private void act() throws Exception {
        if (address.getName().endsWith("001") && pick(0, 1) == 0) {
            // CallManager writes this to the database.
            CallControlAddress line = (CallControlAddress) address;
            line.setForwarding(new CallControlForwarding[] {new CallControlForwarding("1002")});
            line.cancelForwarding();
            COMPLETED.merge("JTAPI forwarding changes", 1, Integer::sum);
            return;
        }
        int group = 1000 * pick(1, 4);
        int phone = 1000 * pick(1, 5) + pick(1, 10);
        int[] numbers = {group + pick(101, 104), group + 200, 90000 + group, phone};
        // Only ports call phones: a preserved call between two phones lasts until a user hangs up.
        int number = numbers[pick(0, terminal instanceof CiscoMediaTerminal ? 3 : 2)];
        placed = address.getProvider().createCall();
        placed.connect(terminal, address, String.valueOf(number));
    }

    private void advance(CallControlConnection connection) throws Exception {
        int state = connection.getCallControlState();
        if (connection.getCall() == placed && isAnswered(placed)) {
            connection.disconnect();
            COMPLETED.merge("JTAPI calls of " + user, 1, Integer::sum);
        } else if (state == CallControlConnection.FAILED || ages.get(connection) > HANG_UP_TICKS) {
            connection.disconnect();
        } else if (state == CallControlConnection.OFFERED
                && terminal instanceof CiscoRouteTerminal) {
            connection.redirect(String.valueOf(1000 * pick(1, 4) + pick(101, 104)));
        } else if (state == CallControlConnection.OFFERED) {
            connection.accept();
        } else if (state == CallControlConnection.ALERTING
                && terminal instanceof CiscoMediaTerminal) {
            connection.getTerminalConnections()[0].answer();
        }
    }

    private static boolean isAnswered(Call call) {
        Connection[] ends = call.getConnections();
        return ends != null && ends.length == 2 && isEstablished(ends[0]) && isEstablished(ends[1]);
    }

    private static boolean isEstablished(Connection connection) {
        return ((CallControlConnection) connection).getCallControlState()
                == CallControlConnection.ESTABLISHED;
    }

    private static boolean isInService(Address address) {
        return ((CiscoAddress) address).getState() == CiscoAddress.IN_SERVICE;
    }

    private static int pick(int first, int last) {
        return ThreadLocalRandom.current().nextInt(first, last + 1);
    }
}
