package rehome.conformance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;

/** What the flows gave on one cluster, in the notation of flows.txt. */
public final class Log {
    static final int RUNS_MAX = 20;
    private static final int EVENTS_MAX = 500;
    private static final String MAGIC = "rehome-conformance-log";
    private static final String FORMAT = "1";

    /** An action and its result. */
    public static final class Step {
        public final Statement action;
        public final List<Event> events = new ArrayList<>();
        public final Map<String, String> state = new LinkedHashMap<>();
        /** When the in-service and out-of-service events came, after the step's first event. */
        public final Map<String, String> times = new LinkedHashMap<>();
        public String thrown = "nothing";

        Step(Statement action) {
            this.action = action;
        }

        /** Other steps only prepare, and have no events or state. */
        public boolean isRecorded() {
            return action.keyword.equals("when");
        }

        @Override
        public String toString() {
            return action + "\n" + (!isRecorded() ? "" : "all " + Event.format(events) + "\n")
                    + line("state", state) + line("times", times)
                    + (thrown.equals("nothing") ? "" : "throws " + thrown + "\n");
        }

        private static String line(String keyword, Map<String, String> fields) {
            return fields.isEmpty() ? "" : keyword + Statement.format(fields) + "\n";
        }
    }

    /** One run of a flow. */
    public static final class Run {
        public final List<Step> steps = new ArrayList<>();
        /** Whether an exception from the last step ended it early. */
        public boolean failed;

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder();
            steps.forEach(text::append);
            return text + (failed ? "failed\n" : "");
        }
    }

    /** The different results of each flow. */
    public final Map<String, List<Run>> flows = new LinkedHashMap<>();
    final Map<String, String> header = new LinkedHashMap<>();
    /** The selected flows that did not get to run. */
    final Set<String> unfinished = new LinkedHashSet<>();
    /** The selected flows that the lab, the options or the jar ruled out, and what each needs. */
    final Map<String, String> skipped = new LinkedHashMap<>();
    final String name;

    Log(String name) {
        this.name = name;
    }

    public void add(String flow, Run run) {
        List<Run> runs = flows.computeIfAbsent(flow, key -> new ArrayList<>());
        if (runs.stream().map(Run::toString).noneMatch(run.toString()::equals)) {
            runs.add(run);
        }
    }

    public static Log read(TextFile file, String name) {
        List<Statement> statements = Statement.readAll(file);
        if (statements.isEmpty() || !statements.get(0).keyword.equals(MAGIC)) {
            throw new KitException(file.name + " is not a conformance log; \"run\" writes one");
        } else if (!statements.get(0).text.equals(FORMAT)) {
            throw new KitException(file.name + " has an unknown format; use the kit that wrote it");
        }
        Log log = new Log(name);
        Statement last = statements.remove(statements.size() - 1);
        String place = last.place;
        try {
            require(last.keyword.equals("checksum"), "it does not end with its checksum");
            Run run = null;
            for (Statement statement : statements.subList(1, statements.size())) {
                place = statement.place;
                run = log.read(statement, run);
            }
            place = last.place;
            require(last.text.equals(checksum(statements)), "it does not match its checksum");
            log.flows.values().forEach(runs -> runs.forEach(one -> require(one.steps.stream()
                    .anyMatch(step -> one.failed || step.isRecorded()), "a flow has no result")));
        } catch (IllegalArgumentException e) {
            throw new KitException(place + ": the log is damaged: " + e.getMessage()
                    + "; copy it again, or record a new one");
        }
        return log;
    }

    /** Returns the run to which the next statement belongs. */
    private Run read(Statement statement, Run run) {
        require(statement.toString().matches("[ -~]*"), "it has an invalid character");
        if (statement.keyword.equals("flow")) {
            List<Run> runs = flows.computeIfAbsent(statement.text, key -> new ArrayList<>());
            require(runs.size() < RUNS_MAX, "a flow has more than " + RUNS_MAX + " results");
            runs.add(new Run());
            return runs.get(runs.size() - 1);
        } else if (statement.keyword.equals("unfinished")) {
            unfinished.add(statement.text);
        } else if (statement.keyword.equals("skipped")) {
            return run; // for the reader only
        } else if (run == null) {
            header.put(statement.keyword, statement.text);
        } else if (statement.isAction()) {
            run.steps.add(new Step(statement));
        } else {
            require(!run.steps.isEmpty(), "a result has no step");
            readResult(statement, run, run.steps.get(run.steps.size() - 1));
        }
        return run;
    }

    private static void readResult(Statement statement, Run run, Step step) {
        switch (statement.keyword) {
            case "all":
                step.events.addAll(Event.parse(statement.text, Collections.emptyMap()));
                break;
            case "state":
                step.state.putAll(Statement.fields(Statement.words(statement.text)));
                break;
            case "times":
                step.times.putAll(Statement.fields(Statement.words(statement.text)));
                break;
            case "throws":
                step.thrown = statement.text;
                break;
            default:
                require(statement.keyword.equals("failed"), "it has an unknown statement");
                run.failed = true;
        }
        require(step.events.size() + step.state.size() <= EVENTS_MAX,
                "a step has more than " + EVENTS_MAX + " events and fields");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** Comments, spacing and the encoding do not affect it. */
    private static String checksum(List<Statement> statements) {
        CRC32 sum = new CRC32();
        statements.forEach(one -> sum.update((one + "\n").getBytes(StandardCharsets.UTF_8)));
        return String.format("%08x", sum.getValue());
    }

    /** Appends the checksum to the text of a log. */
    public static String seal(String text) {
        TextFile file = new TextFile("", text.getBytes(StandardCharsets.UTF_8));
        return text + "\nchecksum " + checksum(Statement.readAll(file)) + "\n";
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(MAGIC + " " + FORMAT + "\n");
        header.forEach((key, value) -> text.append(key + " " + value + "\n"));
        unfinished.forEach(flow -> text.append("unfinished " + flow + "\n"));
        skipped.forEach((flow, need) -> text.append("skipped " + flow + " needs " + need + "\n"));
        flows.forEach((flow, runs) -> runs.forEach(
                run -> text.append("\nflow " + flow + "\n" + run)));
        return seal(text.toString());
    }
}
