package rehome.conformance;

import java.io.File;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The command "run": checks the lab, shows the plan, asks, and records the flows. */
final class Recording {
    private static final String NEWER_JAR = "a newer jtapi.jar";

    private final Options options;
    private final Host host;
    private final Consumer<String> out;
    private final Clock clock;
    private final Lab lab;
    private final Log log;
    private final List<Flow> flows = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();
    private boolean stopped;

    Recording(Options options, Host host, Consumer<String> out) {
        this.options = options;
        this.host = host;
        this.out = out;
        clock = new Clock(host, options.quietMs);
        lab = new Lab(TextFile.read(options.files.get(0)));
        log = new Log(options.files.get(1));
    }

    /** Returns the exit status. */
    int run() throws Exception {
        if (new File(log.name).exists()) {
            throw new KitException(log.name + " exists; remove it, or name another log");
        }
        lab.checkCertificates(Session.isSecureByDefault(host));
        lab.password = lab.password != null ? lab.password : host.password(lab.user);
        if (lab.password == null) {
            throw new KitException("no password; set JTAPI_PASSWORD, or add it to " + lab.file);
        }
        out.accept("Checking the devices at " + lab.ctimanagers + "...");
        try (Phones phones = new Phones(new Session(lab, clock, lab.options2, null))) {
            Session session = phones.session;
            Survey.run(session, log);
            phones.check();
            select(session);
            if (flows.stream().anyMatch(Flow::needsOperator)
                    && !phones.forwards.values().stream().allMatch(String::isEmpty)) {
                throw new KitException("a test phone is forwarded, which the kit could not restore"
                        + " during an outage; cancel the forward, or omit --failures");
            }
            printPlan(phones.forwards);
        }
        if (!options.yes && !("" + host.ask("Continue? [y/N]")).matches("(?i) *y(es)? *")) {
            throw new KitException("canceled; nothing was changed. Answer y, or use --yes.");
        }
        log.header.put("runs", "" + options.runs);
        flows.forEach(flow -> log.unfinished.add(flow.name));
        TextFile.write(log.name, log.toString());
        host.protect(this::recordAll);
        return stopped ? 2 : failed.isEmpty() ? 0 : 1;
    }

    private void select(Session session) throws Exception {
        Map<String, List<String>> skipped = new LinkedHashMap<>();
        for (Flow flow : Flow.ALL) {
            if (!options.selects(flow.name) || flow.needsRehome() && !host.isSimulated()) {
                continue;
            }
            String missing = missing(flow, session);
            if (missing == null) {
                flows.add(flow);
            } else {
                skipped.computeIfAbsent(missing, key -> new ArrayList<>()).add(flow.name);
                log.skipped.put(flow.name, missing);
            }
        }
        if (!skipped.isEmpty()) {
            out.accept("\nSkipped flows, by what they need:");
        }
        skipped.forEach((need, names) -> out.accept("  " + need + ": " + String.join(", ", names)));
        if (flows.isEmpty()) {
            throw new KitException(skipped.isEmpty() ? "no flow of the kit matches --flows"
                    : "no flow can run; add what the skipped flows need");
        }
    }

    /** Returns the first thing that the flow needs and does not have, or null. */
    private String missing(Flow flow, Session session) throws Exception {
        try {
            if (flow.roles().contains(Role.BUSY) && lab.devices.containsKey(Role.D)
                    && session.address(Role.D).getBusyTrigger(session.terminal(Role.D)) == 1) {
                lab.numbers.put(Role.BUSY, new ArrayList<>());
            }
        } catch (LinkageError e) {
            return NEWER_JAR;
        }
        return flow.roles().stream().filter(role -> !lab.numbers.containsKey(role))
                .map(role -> role + " (" + role.meaning + ")").findFirst()
                .orElse(flow.needsOperator() && !options.failures ? "--failures" : null);
    }

    private void printPlan(Map<Role, String> forwards) {
        int runs = flows.stream().allMatch(Flow::needsOperator) ? 1 : options.runs;
        out.accept("\nThe kit will run " + Main.count(flows.size(), "flow") + ", "
                + Main.count(runs, "time") + " each. The jar is " + log.header.get("jar")
                + ".\nThe flows make, answer, transfer, forward and end calls, using only:");
        lab.numbers.forEach((role, numbers) -> {
            if (role == Role.PARK || role.kind != Role.Kind.DERIVED) {
                out.accept(String.format("  %-10s%-17s%s", role, lab.devices.getOrDefault(role, ""),
                        numbers.isEmpty() ? "a free park number" : numbers.get(0)));
            }
        });
        forwards.forEach((role, number) -> {
            if (!number.isEmpty()) {
                out.accept(role + " is forwarded to " + number + ". The kit will cancel that during"
                        + " each flow, and then restore it.");
            }
        });
        if (flows.stream().anyMatch(Flow::needsOperator)) {
            out.accept("The guided failures run once. They ask you to stop and start services,"
                    + " which affects all users of those nodes.");
        }
        out.accept("Ctrl-C stops the run, ends its calls and restores the forwards.");
    }

    /** Prints its own errors, because an interrupted JVM exits as soon as it returns. */
    private void recordAll() {
        try {
            if (!host.isSimulated()) {
                callEachPhone();
            }
            for (Flow flow : flows) {
                out.accept("[" + (flows.indexOf(flow) + 1) + "/" + flows.size() + "] " + flow);
                record(flow);
                TextFile.write(log.name, log.toString());
            }
        } catch (Exception | LinkageError e) {
            out.accept("Stopped: " + (host.isInterrupted() && !(e instanceof KitException)
                    ? "interrupted" : Main.explain(e)));
            for (Throwable cleanup : e.getSuppressed()) {
                if (!Main.explain(cleanup).equals(Main.explain(e))) {
                    out.accept("Error: " + Main.explain(cleanup));
                }
            }
            stopped = true;
        }
        List<String> skipped = flows.stream().map(Flow::toString).filter(log.skipped::containsKey)
                .collect(Collectors.toList());
        int done = flows.size() - log.unfinished.size() - skipped.size();
        out.accept("\nRecorded " + done + " of " + Main.count(flows.size(), "flow") + " in "
                + log.name + "."
                + (failed.isEmpty() ? "" : " These ended early: " + String.join(", ", failed))
                + (skipped.isEmpty() ? ""
                        : "\nThese need " + NEWER_JAR + ": " + String.join(", ", skipped)));
        stopped |= done == 0;
        if (done > 0) {
            out.accept("Next: java -jar rehome-conformance.jar compare " + log.name);
        }
    }

    private void callEachPhone() throws Exception {
        for (Role role : lab.phones()) {
            Role caller = role == Role.A ? Role.B : Role.A;
            if (lab.devices.containsKey(caller)
                    && flows.stream().anyMatch(flow -> flow.roles().contains(role))) {
                out.accept("Test call from " + caller + " to " + role);
                FlowRun run = new FlowRun(Flow.testCall(caller, role), lab, clock, out);
                run.run();
                if (run.result.failed) {
                    throw new KitException(caller + " cannot call " + role + "; check that both are"
                            + " plugged in, and their calling search spaces.\n" + run.failure);
                }
            }
        }
    }

    private void record(Flow flow) throws Exception {
        for (int i = 0; i < (flow.needsOperator() ? 1 : options.runs); i++) {
            clock.checkInterruption();
            FlowRun run = new FlowRun(flow, lab, clock, out);
            try {
                run.run();
            } catch (LinkageError | ReflectiveOperationException e) {
                if (e.getSuppressed().length > 0) {
                    throw e; // the cleanup has failed too
                }
                out.accept("  Skipped: it needs " + NEWER_JAR + " (" + e + ")");
                log.skipped.put(flow.name, NEWER_JAR);
                break;
            }
            log.add(flow.name, run.result);
            if (run.result.failed) {
                out.accept("  Failed: " + run.failure);
                failed.add(flow.name);
                break;
            }
        }
        log.unfinished.remove(flow.name);
    }
}
