import com.cisco.jtapi.extensions.CiscoAddrOutOfServiceEv;
import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import com.cisco.jtapi.extensions.CiscoOutOfServiceEv;
import java.io.File;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import javax.telephony.Address;
import javax.telephony.AddressObserver;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.Provider;
import javax.telephony.ProviderObserver;
import javax.telephony.callcontrol.CallControlCallObserver;
import javax.telephony.callcontrol.CallControlConnection;
import javax.telephony.callcontrol.events.CallCtlConnOfferedEv;
import javax.telephony.events.AddrEv;
import javax.telephony.events.CallEv;
import javax.telephony.events.Ev;
import javax.telephony.events.ProvEv;
import javax.telephony.events.ProvOutOfServiceEv;
import javax.telephony.events.TermConnActiveEv;
import javax.telephony.events.TermConnDroppedEv;
import javax.telephony.events.TermConnRingingEv;

/** Answers calls at CTI port 6001, with the bugs or recovery strategy that its arguments name. */
public final class Variant implements ProviderObserver, AddressObserver, CallControlCallObserver {
    private static List<String> variants;

    private Provider provider;
    private volatile boolean paused;
    private boolean busy;

    public static void main(String[] args) throws Exception {
        variants = Arrays.asList(args);
        if (is("lock-file")) {
            File lock = new File("variant.lock");
            if (!lock.createNewFile()) {
                throw new IllegalStateException("already running");
            }
            lock.deleteOnExit();
        }
        new Variant().logIn(is("logs-in-again")
                ? "cucm1.example.com" : "cucm1.example.com,127.1.0.2");
        System.in.read();
        System.exit(0);
    }

    private static boolean is(String variant) {
        return variants.contains(variant);
    }

    private void logIn(String hosts) throws Exception {
        provider = JtapiPeerFactory.getJtapiPeer(null).getProvider(hosts + ";login=ivr;passwd=ivr");
        provider.addObserver(this);
        ((CiscoMediaTerminal) provider.getTerminal("CTIP_6001")).register(
                InetAddress.getLoopbackAddress(), 24000,
                new CiscoMediaCapability[] {CiscoMediaCapability.G711_64K_30_MILLISECONDS});
        Address address = provider.getAddress("6001");
        address.addObserver(this);
        address.addCallObserver(this);
    }

    @Override
    public void providerChangedEvent(ProvEv[] events) {
        for (ProvEv event : events) {
            if (event.getID() == ProvOutOfServiceEv.ID) {
                outOfService();
            }
        }
    }

    private void outOfService() {
        if (is("exits")) {
            System.exit(0);
        } else if (is("shuts-down")) {
            provider.shutdown();
        } else if (is("logs-in-again")) {
            // The new provider starts while the old one still exists. Until the cluster has
            // noticed the failure, the port cannot be registered again.
            while (!tryBackup()) {
                System.out.println("trying again");
            }
            provider.shutdown();
        }
    }

    private static boolean tryBackup() {
        Variant next = new Variant();
        try {
            next.logIn("127.1.0.2");
            return true;
        } catch (Exception e) {
            System.out.println(e);
            next.provider.shutdown();
            return false;
        }
    }

    @Override
    public void addressChangedEvent(AddrEv[] events) {
        for (AddrEv event : events) {
            if (event.getID() == CiscoAddrOutOfServiceEv.ID) {
                paused = is("stops-at-rehome") && event.getCause()
                        == CiscoOutOfServiceEv.CAUSE_REHOME_TO_HIGHER_PRIORITY_CM;
            }
        }
    }

    @Override
    public void callChangedEvent(CallEv[] events) {
        for (CallEv event : events) {
            boolean snapshot = event.getCause() == Ev.CAUSE_SNAPSHOT;
            try {
                if (!paused && !(snapshot && is("ignores-snapshot"))) {
                    handle(event, snapshot);
                }
            } catch (Exception e) {
                System.out.println(e);
            }
        }
    }

    private void handle(CallEv event, boolean snapshot) throws Exception {
        if (event.getID() == CallCtlConnOfferedEv.ID) {
            CallControlConnection connection =
                    (CallControlConnection) ((CallCtlConnOfferedEv) event).getConnection();
            if (busy && is("stays-busy")) {
                connection.reject();
            } else {
                busy = true;
                connection.accept();
            }
        } else if (event.getID() == TermConnRingingEv.ID) {
            ((TermConnRingingEv) event).getTerminalConnection().answer();
        } else if (event.getID() == TermConnActiveEv.ID && snapshot && is("drops-calls")) {
            ((TermConnActiveEv) event).getTerminalConnection().getConnection().disconnect();
        } else if (snapshot && is("blocks")) {
            Thread.sleep(Long.MAX_VALUE);
        } else if (event.getID() == TermConnDroppedEv.ID) {
            // A call that is lost while it is offered never gets here.
            busy = false;
        }
    }
}
