import com.cisco.jtapi.extensions.CiscoAddrOutOfServiceEv;
import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoCall;
import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoMediaTerminal;
import com.cisco.jtapi.extensions.CiscoRouteTerminal;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.telephony.AddressObserver;
import javax.telephony.Connection;
import javax.telephony.JtapiPeer;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.Provider;
import javax.telephony.ProviderObserver;
import javax.telephony.Terminal;
import javax.telephony.TerminalConnection;
import javax.telephony.callcontrol.CallControlCallObserver;
import javax.telephony.callcontrol.CallControlConnection;
import javax.telephony.callcontrol.CallControlTerminalConnection;
import javax.telephony.events.AddrEv;
import javax.telephony.events.CallEv;
import javax.telephony.events.ProvEv;
import javax.telephony.events.ProvOutOfServiceEv;

/**
 * A call center that answers waiting callers on CTI ports and holds them until an agent is free.
 *
 * <p>The user's route point is the number to call, its CTI ports are the queue, and its phones are
 * the agents. One thread owns all state. After each event, and twice a second, it reads the JTAPI
 * objects and decides what to do. Requests run on other threads, because a hung CallManager can
 * block them for half a minute.
 *
 * <p>The optional argument enables one of the bugs that README.md describes.
 */
public final class CallCenter
        implements ProviderObserver, AddressObserver, CallControlCallObserver {
    private enum Bug {
        NONE,
        STALE_CONNECTIONS,
        THREE_LOGINS,
        LOG_OUT_AGENTS,
        CLEAR_PORTS,
        NEW_TICKETS,
        BLOCKING_REQUESTS;

        /** Accepts "j1" as well as "stale-connections". */
        static Bug parse(String name) {
            return name.matches("j[1-6]")
                    ? values()[name.charAt(1) - '0']
                    : valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
        }
    }

    private static final long TICK_MS = 500;
    /** How long a line's calls may take to show, after it enters service or after a redirect. */
    private static final long SETTLE_MS = 1500;
    private static final long RETRY_MS = 1000;
    private static final long REOPEN_MS = 5000;
    /** How long an unseen caller keeps a ticket. It must outlast any outage that calls survive. */
    private static final long TICKET_MS = TimeUnit.MINUTES.toMillis(30);
    private static final int MAX_REFUSALS = 3;
    private static final int FIRST_RTP_PORT = 24000;
    private static final CiscoMediaCapability[] CODECS = {
        CiscoMediaCapability.G711_64K_30_MILLISECONDS
    };

    @FunctionalInterface
    private interface Request {
        void run() throws Exception;
    }

    /** The line of a route point, port or agent. */
    private static final class Line {
        final Terminal terminal;
        final CiscoAddress address;
        final int rtpPort;
        boolean opening;
        long openAt;
        boolean up;
        long upSince;
        boolean everUp;
        boolean reserved;
        long lastUsed;

        Line(Terminal terminal, int rtpPort) {
            this.terminal = terminal;
            this.address = (CiscoAddress) terminal.getAddresses()[0];
            this.rtpPort = rtpPort;
        }

        List<Connection> connections() {
            Connection[] connections = address.getConnections();
            return connections == null ? Collections.emptyList() : Arrays.asList(connections);
        }

        boolean isSettling() {
            return up && now() - upSince < SETTLE_MS;
        }

        boolean isFree() {
            return up && !reserved && now() - Math.max(upSince, lastUsed) >= SETTLE_MS
                    && connections().isEmpty();
        }
    }

    /** A place in the queue. It belongs to a call ID, because a failover replaces the objects. */
    private static final class Caller {
        final long ticket;
        Line line;
        CallControlConnection connection;
        long lastSeen;
        boolean pending;
        long lastRequest;
        long retryAt;
        int refusals;

        Caller(long ticket) {
            this.ticket = ticket;
        }
    }

    private static final long STARTED = System.nanoTime();

    private final Provider provider;
    private final Bug bug;
    private final BlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final List<Line> lines = new ArrayList<>();
    private final List<Line> pilots = new ArrayList<>();
    private final List<Line> ports = new ArrayList<>();
    private final List<Line> agents = new ArrayList<>();
    private final Map<Integer, Caller> callers = new HashMap<>();
    private long nextTicket = 1;

    private CallCenter(Provider provider, Bug bug) {
        this.provider = provider;
        this.bug = bug;
    }

    /** Runs until it is terminated. */
    public static void main(String[] args) throws Exception {
        Bug bug = args.length == 0 ? Bug.NONE : Bug.parse(args[0]);
        String login = System.getenv("REHOME_CTIMANAGERS")
                + ";login=" + System.getenv("REHOME_USER")
                + ";passwd=" + System.getenv("REHOME_PASSWORD");
        JtapiPeer peer = JtapiPeerFactory.getJtapiPeer(null);
        while (true) {
            new CallCenter(logIn(peer, login, bug), bug).serve();
            Thread.sleep(RETRY_MS);
        }
    }

    private static Provider logIn(JtapiPeer peer, String login, Bug bug)
            throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return peer.getProvider(login);
            } catch (RuntimeException e) {
                log("cannot log in: " + e);
                if (bug == Bug.THREE_LOGINS && attempt == 3) {
                    System.exit(1);
                }
                Thread.sleep(REOPEN_MS);
            }
        }
    }

    /** Returns when the provider has shut down. JTAPI recovers from lesser failures by itself. */
    private void serve() {
        try {
            provider.addObserver(this);
            while (provider.getState() != Provider.SHUTDOWN) {
                Runnable task = inbox.poll(TICK_MS, TimeUnit.MILLISECONDS);
                for (; task != null; task = inbox.poll()) {
                    task.run();
                }
                if (provider.getState() == Provider.IN_SERVICE) {
                    step();
                }
            }
        } catch (Exception e) {
            log("starting over: " + e);
        } finally {
            workers.shutdownNow();
            provider.shutdown();
        }
    }

    private void step() {
        if (lines.isEmpty()) {
            findLines();
        }
        lines.forEach(this::maintain);
        List<Caller> queue = readQueue();
        assignAgents(queue);
        queue.stream().filter(CallCenter::isReady).forEach(this::seat);
    }

    private void findLines() {
        Terminal[] terminals;
        try {
            terminals = provider.getTerminals();
        } catch (Exception e) {
            log("cannot list the devices: " + e);
            return;
        }
        for (Terminal terminal : terminals) {
            Line line = new Line(terminal, FIRST_RTP_PORT + 2 * ports.size());
            lines.add(line);
            if (terminal instanceof CiscoRouteTerminal) {
                pilots.add(line);
            } else if (terminal instanceof CiscoMediaTerminal) {
                ports.add(line);
            } else {
                agents.add(line);
            }
        }
    }

    /** Notes when a line enters service, and keeps trying to open one that is out of service. */
    private void maintain(Line line) {
        boolean up = line.address.getState() == CiscoAddress.IN_SERVICE;
        if (up && !line.up) {
            log(line.address.getName() + " is in service");
            line.upSince = now();
            line.everUp = true;
        }
        line.up = up;
        if (bug == Bug.CLEAR_PORTS && line.isSettling() && ports.contains(line)) {
            for (Connection leftover : line.connections()) {
                submit(leftover::disconnect, error -> { });
            }
        }
        if ((up && isRegistered(line.terminal)) || line.opening || now() < line.openAt) {
            return;
        }
        line.opening = true;
        submit(() -> open(line), error -> {
            line.opening = false;
            line.openAt = now() + REOPEN_MS;
        });
    }

    private static boolean isRegistered(Terminal terminal) {
        if (terminal instanceof CiscoRouteTerminal) {
            return ((CiscoRouteTerminal) terminal).isRegisteredByThisApp();
        }
        return !(terminal instanceof CiscoMediaTerminal)
                || ((CiscoMediaTerminal) terminal).isRegisteredByThisApp();
    }

    /** Adding an observer again is harmless, and retries a device that could not be reopened. */
    private void open(Line line) throws Exception {
        line.address.addObserver(this);
        line.address.addCallObserver(this);
        if (isRegistered(line.terminal)) {
            return;
        }
        if (line.terminal instanceof CiscoRouteTerminal) {
            ((CiscoRouteTerminal) line.terminal)
                    .register(CODECS, CiscoRouteTerminal.NO_MEDIA_REGISTRATION);
        } else {
            ((CiscoMediaTerminal) line.terminal)
                    .register(InetAddress.getLoopbackAddress(), line.rtpPort, CODECS);
        }
    }

    /** Returns the callers who are now at the route point or on a port, longest wait first. */
    private List<Caller> readQueue() {
        Map<Integer, Caller> present = new HashMap<>();
        // During a redirect to a port, a call is on both lines. The port counts.
        for (List<Line> group : Arrays.asList(ports, pilots)) {
            for (Line line : group) {
                for (Connection connection : line.connections()) {
                    int id = ((CiscoCall) connection.getCall()).getCallID().intValue();
                    if (!line.up || present.containsKey(id)) {
                        continue;
                    }
                    Caller caller = callers.computeIfAbsent(id, key -> new Caller(nextTicket++));
                    if (bug != Bug.STALE_CONNECTIONS || caller.line != line) {
                        caller.connection = (CallControlConnection) connection;
                    }
                    caller.line = line;
                    caller.lastSeen = now();
                    present.put(id, caller);
                }
            }
        }
        callers.values().removeIf(caller -> now() - caller.lastSeen > TICKET_MS);
        List<Caller> queue = new ArrayList<>(present.values());
        queue.sort(Comparator.comparingLong(caller -> caller.ticket));
        return queue;
    }

    private void assignAgents(List<Caller> queue) {
        if (ports.stream().anyMatch(Line::isSettling)) {
            return; // The first caller in the queue may not have been reported yet.
        }
        for (Caller caller : queue) {
            Line agent = longestFree(agents);
            if (agent == null) {
                return;
            }
            if (!caller.pending && isSeated(caller)) {
                redirect(caller, agent);
            } else if (caller.pending && now() - caller.lastRequest < SETTLE_MS) {
                return; // Nobody overtakes a caller who is merely on the way to a port.
            }
        }
    }

    /** Tells whether a caller is where an agent can be assigned: ringing at the pilot, or held. */
    private boolean isSeated(Caller caller) {
        int state = caller.connection.getCallControlState();
        if (state == CallControlConnection.OFFERED) {
            return false;
        }
        return pilots.contains(caller.line)
                || (state != CallControlConnection.ALERTING && talking(caller) == null);
    }

    /** Takes the next step of: accept, redirect to a port, accept, answer, hold. */
    private void seat(Caller caller) {
        CallControlConnection connection = caller.connection;
        int state = connection.getCallControlState();
        CallControlTerminalConnection talking = talking(caller);
        if (state == CallControlConnection.OFFERED) {
            request(caller, connection::accept, () -> { });
        } else if (state == CallControlConnection.ALERTING && pilots.contains(caller.line)) {
            Line port = longestFree(ports);
            if (port != null) {
                redirect(caller, port);
            }
        } else if (state == CallControlConnection.ALERTING) {
            request(caller, () -> connection.getTerminalConnections()[0].answer(), () -> { });
        } else if (caller.refusals >= MAX_REFUSALS) {
            // The call is preserved, so it can never reach an agent. Let the caller dial again.
            request(caller, connection::disconnect, () -> { });
        } else if (talking != null) {
            request(caller, talking::hold, () -> { });
        }
    }

    private static CallControlTerminalConnection talking(Caller caller) {
        TerminalConnection[] ends = caller.connection.getTerminalConnections();
        if (ends == null) {
            return null;
        }
        CallControlTerminalConnection end = (CallControlTerminalConnection) ends[0];
        return end.getCallControlState() == CallControlTerminalConnection.TALKING ? end : null;
    }

    private static boolean isReady(Caller caller) {
        return !caller.pending && now() >= caller.retryAt;
    }

    private static Line longestFree(List<Line> group) {
        return group.stream().filter(Line::isFree)
                .min(Comparator.comparingLong(line -> line.lastUsed)).orElse(null);
    }

    /** If the redirect fails, the caller keeps the ticket and the destination goes last in turn. */
    private void redirect(Caller caller, Line destination) {
        CallControlConnection connection = caller.connection;
        String number = destination.address.getName();
        log("ticket " + caller.ticket + " goes to " + number);
        destination.reserved = true;
        request(caller, () -> connection.redirect(number), () -> {
            destination.reserved = false;
            destination.lastUsed = now();
        });
    }

    private void request(Caller caller, Request request, Runnable finished) {
        caller.pending = true;
        caller.lastRequest = now();
        submit(request, error -> {
            caller.pending = false;
            if (error == null) {
                caller.line = null; // The request may have moved the call.
                caller.refusals = 0;
            } else {
                caller.retryAt = now() + RETRY_MS;
                caller.refusals += isRefusal(error) ? 1 : 0;
            }
            finished.run();
        });
    }

    private static boolean isRefusal(Exception error) {
        return error instanceof CiscoJtapiException
                && ((CiscoJtapiException) error).getErrorCode()
                        == CiscoJtapiException.CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE;
    }

    /** Runs a request, then passes its exception, or null, to a function on the main thread. */
    private void submit(Request request, Consumer<Exception> finished) {
        Runnable job = () -> {
            try {
                request.run();
                inbox.add(() -> finished.accept(null));
            } catch (Exception e) {
                log("request failed: " + e);
                inbox.add(() -> finished.accept(e));
            }
        };
        if (bug == Bug.BLOCKING_REQUESTS) {
            job.run();
        } else {
            workers.execute(job);
        }
    }

    @Override
    public void providerChangedEvent(ProvEv[] events) {
        for (ProvEv event : events) {
            log(event.toString());
            boolean lost = event instanceof ProvOutOfServiceEv;
            inbox.add(() -> {
                if (lost && bug == Bug.NEW_TICKETS) {
                    callers.clear();
                }
            });
        }
    }

    @Override
    public void addressChangedEvent(AddrEv[] events) {
        for (AddrEv event : events) {
            boolean lost = event instanceof CiscoAddrOutOfServiceEv;
            inbox.add(() -> {
                if (lost) {
                    lines.stream().filter(line -> line.address.equals(event.getAddress()))
                            .forEach(this::lineLost);
                }
            });
        }
    }

    /** A failover can be over before the next step, which must still wait for the snapshot. */
    private void lineLost(Line line) {
        line.up = false;
        boolean failed = line.everUp && now() - line.upSince > SETTLE_MS;
        if (bug == Bug.LOG_OUT_AGENTS && failed) {
            agents.remove(line);
        }
    }

    @Override
    public void callChangedEvent(CallEv[] events) {
        inbox.add(() -> { });
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - STARTED);
    }

    private static void log(String text) {
        System.out.println(now() + " ms: " + text);
    }
}
