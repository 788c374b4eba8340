import com.cisco.jtapi.extensions.CiscoAddrInServiceEv;
import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicInteger;
import javax.telephony.Address;
import javax.telephony.AddressObserver;
import javax.telephony.Connection;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.Provider;
import javax.telephony.Terminal;
import javax.telephony.TerminalObserver;
import javax.telephony.callcontrol.CallControlCallObserver;
import javax.telephony.events.AddrEv;
import javax.telephony.events.CallEv;
import javax.telephony.events.CallInvalidEv;
import javax.telephony.events.ConnFailedEv;
import javax.telephony.events.TermConnRingingEv;
import javax.telephony.events.TermEv;

/**
 * The JTAPI counterpart of load.h. Its argument is a provider string. It prints a number each time
 * all ports have come into service, and in reply to each command on standard input: "calls N"
 * completes N calls, and "heap" reports the bytes in use after a garbage collection.
 */
public final class JtapiLoad implements AddressObserver, TerminalObserver {
    private final Provider provider;
    private final Terminal[] ports;
    private final List<Pair> pairs = new ArrayList<>();
    private final AtomicInteger toStart = new AtomicInteger();
    private final AtomicInteger toComplete = new AtomicInteger();
    private int inServiceEvents;

    /** Two ports with one call at a time. Its requests block only its own observer thread. */
    private final class Pair implements CallControlCallObserver {
        private final Terminal terminal;
        private final Address from;
        private final CiscoAddress to;

        Pair(Terminal caller, Terminal callee) throws Exception {
            terminal = caller;
            from = caller.getAddresses()[0];
            to = (CiscoAddress) callee.getAddresses()[0];
            from.addCallObserver(this);
            to.addCallObserver(this);
            to.setAutoAcceptStatus(CiscoAddress.AUTOACCEPT_ON, callee);
        }

        void call() throws Exception {
            if (toStart.getAndDecrement() > 0) {
                provider.createCall().connect(terminal, from, to.getName());
            }
        }

        private void handle(CallEv event) throws Exception {
            if (event.getID() == TermConnRingingEv.ID) {
                Connection caller = event.getCall().getConnections()[0];
                ((TermConnRingingEv) event).getTerminalConnection().answer();
                caller.disconnect();
            } else if (event.getID() == ConnFailedEv.ID) {
                throw new IllegalStateException(event.toString());
            } else if (event.getID() == CallInvalidEv.ID) {
                call();
                if (toComplete.decrementAndGet() == 0) {
                    System.out.println(0);
                }
            }
        }

        @Override
        public void callChangedEvent(CallEv[] events) {
            try {
                for (CallEv event : events) {
                    handle(event);
                }
            } catch (Exception e) {
                fail(e);
            }
        }
    }

    private JtapiLoad(String providerString) throws Exception {
        provider = JtapiPeerFactory.getJtapiPeer(null).getProvider(providerString);
        while (provider.getState() != Provider.IN_SERVICE) {
            Thread.sleep(10);
        }
        ports = provider.getTerminals();
        Arrays.sort(ports, Comparator.comparing(Terminal::getName));
    }

    private void open() throws Exception {
        CiscoMediaCapability[] codecs = {CiscoMediaCapability.G711_64K_30_MILLISECONDS};
        InetAddress ip = InetAddress.getLoopbackAddress();
        for (int i = 0; i < ports.length; i++) {
            ((CiscoMediaTerminal) ports[i]).register(ip, 20000 + i, codecs);
            ports[i].addObserver(this);
            ports[i].getAddresses()[0].addObserver(this);
        }
    }

    @Override
    public void addressChangedEvent(AddrEv[] events) {
        for (AddrEv event : events) {
            if (event.getID() == CiscoAddrInServiceEv.ID && ++inServiceEvents % ports.length == 0) {
                System.out.println(ports.length);
            }
        }
    }

    @Override
    public void terminalChangedEvent(TermEv[] events) {
        // Delivering these events is part of the measured work.
    }

    private void startCalls(int count) throws Exception {
        for (int i = 2 * pairs.size(); i + 1 < ports.length; i += 2) {
            pairs.add(new Pair(ports[i], ports[i + 1]));
        }
        toStart.set(count);
        toComplete.set(count);
        for (Pair pair : pairs) {
            new Thread(() -> {
                try {
                    pair.call();
                } catch (Exception e) {
                    fail(e);
                }
            }).start();
        }
    }

    private static void fail(Exception e) {
        e.printStackTrace();
        System.exit(1);
    }

    public static void main(String[] args) {
        try (Scanner commands = new Scanner(System.in, "UTF-8")) {
            JtapiLoad load = new JtapiLoad(args[0]);
            load.open();
            while (commands.hasNext()) {
                if (commands.next().equals("calls")) {
                    load.startCalls(commands.nextInt());
                } else {
                    Runtime runtime = Runtime.getRuntime();
                    runtime.gc();
                    System.out.println(runtime.totalMemory() - runtime.freeMemory());
                }
            }
            load.provider.shutdown();
        } catch (Exception e) {
            fail(e);
        }
    }
}
