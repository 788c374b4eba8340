package rehome.conformance;

import com.cisco.jtapi.extensions.CiscoAddrEvFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javax.telephony.Call;

/** Runs a flow once, with two new providers, and records what the first one observes. */
final class FlowRun {
    /** A phone falls back after the Connection Monitor Duration, two minutes by default. */
    private static final int FAILOVER_TIMEOUT_MS = 300_000;

    final Log.Run result = new Log.Run();
    /** Why the flow failed, for the terminal only: it can contain private data. */
    String failure;

    private final Flow flow;
    private final Lab lab;
    private final Clock clock;
    private final Consumer<String> out;
    private Session session;
    private Phones phones;
    private Host.Task outstanding;

    FlowRun(Flow flow, Lab lab, Clock clock, Consumer<String> out) {
        this.flow = flow;
        this.lab = lab;
        this.clock = clock;
        this.out = out;
    }

    void run() throws Exception {
        try (Session first = new Session(lab, clock, lab.options, flow);
                Phones second = new Phones(new Session(lab, clock, lab.options2, flow))) {
            session = first;
            phones = second;
            session.observer.listener = clock.host::observed;
            phones.take();
            recordAll();
        }
    }

    private void recordAll() throws Exception {
        try {
            for (Statement statement : flow.statements) {
                if (statement.isAction() && !result.failed) {
                    record(statement);
                }
            }
            if (outstanding != null) {
                operate(outstanding);
            }
        } finally {
            if (outstanding != null) {
                out.accept("\n" + Host.Task.HANG_UP.text + " now. " + outstanding.text + ".");
            }
        }
    }

    private void record(Statement statement) throws Exception {
        Log.Step step = new Log.Step(statement);
        result.steps.add(step);
        session.observer.received.clear();
        List<String> words = null;
        try {
            String actions = statement.keyword.matches("given|when") ? statement.text
                    : statement.toString();
            for (String action : actions.split(";")) {
                words = Statement.words(action);
                checkUndisturbed();
                perform(words);
                finish(words);
            }
        } catch (KitException | ReflectiveOperationException e) {
            throw e; // a constant that the jar lacks is not a result
        } catch (Exception e) {
            finish(words);
            step.thrown = ApiNames.exception(e);
            result.failed = !flow.mayThrow(statement);
            failure = "\"" + statement + "\" threw " + step.thrown + ": " + e.getMessage();
        }
        checkUndisturbed();
        if (step.isRecorded()) {
            FlowValues values = new FlowValues(session);
            List<Observer.Received> received = new ArrayList<>(session.observer.received);
            for (Observer.Received one : received) {
                step.events.add(values.describe(one));
                if (flow.needsOperator() && one.name.endsWith("Service")) {
                    step.times.put(one.name, String.format(Locale.ROOT, "%.2fs",
                            (one.timeMs - received.get(0).timeMs) / 1000.0));
                }
            }
            step.state.putAll(values.state(phones.session));
        }
    }

    /** Waits for the events of an action, and adopts the calls that the cluster made for it. */
    private void finish(List<String> words) throws Exception {
        clock.settle();
        boolean takes = words.stream().anyMatch(word -> word.matches("unpark|(group-)?pickup"));
        boolean moves = takes || words.stream()
                .anyMatch(word -> word.matches("park|conference|(transfer|redirect).*"));
        for (Call call : phones.foreignCalls(session)) {
            // Taking a call begins with a temporary one, and moving a call can change its ID.
            if (takes && call.getState() == Call.INVALID || moves && phones.own.leadTo(call)
                    || words.get(0).equals("rehome")) {
                phones.own.add(call);
            }
        }
    }

    private void checkUndisturbed() throws Exception {
        clock.checkInterruption();
        phones.checkUnused(session);
        if (!flow.needsOperator()) {
            phones.checkLab();
        }
    }

    private void perform(List<String> words) throws Exception {
        List<String> rest = words.subList(1, words.size());
        switch (words.get(0)) {
            case "hunt-lists":
                break;
            case "other":
                new Request(phones.session, phones, rest).perform();
                break;
            case "operator":
                operate(Host.Task.valueOf(rest.get(0)));
                break;
            case "await":
                out.accept("Waiting up to 5 minutes for " + rest.get(0) + "Ev...");
                session.await(FAILOVER_TIMEOUT_MS, "there was no " + rest.get(0) + "Ev",
                        () -> session.observer.received.stream()
                                .anyMatch(one -> one.name.equals(rest.get(0))));
                break;
            case "wait":
                clock.host.sleep(Math.round(1000 * Double.parseDouble(rest.get(0))));
                break;
            case "rehome":
                clock.host.command(rest);
                break;
            case "observe":
            case "observe-separately":
                observe(rest, words.get(0).equals("observe") ? session.observer
                        : new Observer(clock));
                break;
            case "unobserve":
                session.terminal(Role.valueOf(rest.get(0))).removeCallObserver(session.observer);
                break;
            case "watch":
            case "watch-parking":
                watch(Role.valueOf(rest.get(0)), !words.get(0).equals("watch"));
                break;
            default:
                new Request(session, phones, words).perform();
        }
    }

    private void observe(List<String> names, Observer observer) throws Exception {
        for (String name : names) {
            Role role = Role.valueOf(name);
            session.terminal(role).addCallObserver(observer);
            if (role != Role.P) { // a port must be registered first
                session.awaitService(role);
            }
        }
    }

    private void watch(Role role, boolean parking) throws Exception {
        if (parking) {
            CiscoAddrEvFilter filter = session.address(role).getFilter();
            filter.setCiscoAddrParkStatusEvFilter(true);
            session.address(role).setFilter(filter);
        } else {
            session.provider.addObserver(session.observer);
            session.terminal(role).addObserver(session.observer);
        }
        session.address(role).addObserver(session.observer);
        session.awaitService(role);
    }

    private void operate(Host.Task task) {
        if (task.undo != null) {
            outstanding = task.undo;
        }
        String node = task == Host.Task.STOP_CTIMANAGER ? lab.ctimanagers.split(",")[0] : "";
        if (clock.host.ask(task.text + node + ",\nthen press Enter.") == null) {
            clock.checkInterruption();
            throw new KitException("the input ended; guided failures need an operator");
        }
        if (task == outstanding) {
            outstanding = null;
        }
    }
}
