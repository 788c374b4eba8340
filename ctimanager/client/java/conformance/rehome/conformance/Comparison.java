package rehome.conformance;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares two logs flow by flow, and prints the result. */
public final class Comparison {
    static final String UNSTEADY = "The runs of one log differ from each other. If events were"
            + " late, record it again with a longer --quiet-ms.";

    public enum Verdict { DIFFERENT, SAME, FAILED, UNFINISHED, CHANGED, ONLY_LEFT, ONLY_RIGHT }

    final Log left;
    final Log right;
    final Map<String, List<StepComparison>> steps = new LinkedHashMap<>();
    private final Map<Verdict, List<String>> verdicts = new EnumMap<>(Verdict.class);

    public Comparison(Log left, Log right, Predicate<String> selection) {
        this.left = left;
        this.right = right;
        Set<String> names = new LinkedHashSet<>();
        for (Log log : new Log[] {left, right}) {
            names.addAll(log.flows.keySet());
            names.addAll(log.unfinished);
        }
        names.stream().filter(selection).forEach(name -> flows(compare(name)).add(name));
    }

    public List<String> flows(Verdict verdict) {
        return verdicts.computeIfAbsent(verdict, key -> new ArrayList<>());
    }

    private Verdict compare(String flow) {
        List<Log.Run> lefts = left.flows.get(flow);
        List<Log.Run> rights = right.flows.get(flow);
        if (left.unfinished.contains(flow) || right.unfinished.contains(flow)) {
            return Verdict.UNFINISHED;
        } else if (lefts == null || rights == null) {
            return lefts == null ? Verdict.ONLY_RIGHT : Verdict.ONLY_LEFT;
        }
        List<Log.Run> all = new ArrayList<>(lefts);
        all.addAll(rights);
        boolean failed = all.stream().anyMatch(run -> run.failed);
        List<StepComparison> compared = new ArrayList<>();
        for (int i = 0; column(all, i).size() == all.size(); i++) {
            if (column(all, i).stream().map(step -> "" + step.action).distinct().count() > 1) {
                return Verdict.CHANGED;
            }
            compared.add(new StepComparison(column(lefts, i), column(rights, i)));
        }
        steps.put(flow, compared);
        if (compared.stream().anyMatch(step -> !step.differences.isEmpty())) {
            return Verdict.DIFFERENT;
        }
        return failed ? Verdict.FAILED
                : column(all, compared.size()).isEmpty() ? Verdict.SAME : Verdict.CHANGED;
    }

    private static List<Log.Step> column(List<Log.Run> runs, int index) {
        return runs.stream().filter(run -> index < run.steps.size())
                .map(run -> run.steps.get(index)).collect(Collectors.toList());
    }

    private int compared() {
        return flows(Verdict.SAME).size() + flows(Verdict.DIFFERENT).size();
    }

    private int incomplete() {
        return flows(Verdict.FAILED).size() + flows(Verdict.UNFINISHED).size()
                + flows(Verdict.CHANGED).size();
    }

    int exitStatus() {
        return compared() == 0 ? 2 : flows(Verdict.DIFFERENT).size() + incomplete() > 0 ? 1 : 0;
    }

    String summary() {
        int different = flows(Verdict.DIFFERENT).size();
        return (compared() == 0 ? "No flow was compared."
                : (different == 0 ? "No difference in " : "Differences in " + different + " of ")
                        + Main.count(compared(), "flow") + ".")
                + (incomplete() == 0 ? "" : " " + incomplete() + " could not be compared.");
    }

    static String describe(Log log) {
        return log.name + ": " + log.header.entrySet().stream()
                .filter(entry -> !entry.getKey().equals("runs"))
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining(", "));
    }

    /** A reason for differences that the user may not have thought of, or an empty string. */
    String hint() {
        return flows(Verdict.DIFFERENT).isEmpty()
                || Objects.equals(left.header.get("phones"), right.header.get("phones")) ? ""
                : "The phones' protocols differ. In Rehome, a SIP phone ends a failed call by"
                        + " itself, and an SCCP phone does not.";
    }

    /** The flows that were not compared, by reason. */
    Map<String, List<String>> omissions() {
        Map<String, List<String>> reasons = new LinkedHashMap<>();
        reasons.put("failed in both logs", flows(Verdict.FAILED));
        reasons.put("left out by a run that stopped early", flows(Verdict.UNFINISHED));
        reasons.put("with other steps in each log", flows(Verdict.CHANGED));
        reasons.put("only in " + left.name, flows(Verdict.ONLY_LEFT));
        reasons.put("only in " + right.name, flows(Verdict.ONLY_RIGHT));
        reasons.values().removeIf(List::isEmpty);
        return reasons;
    }

    /** Without details, only the first difference of each flow is shown. */
    public void print(Consumer<String> out, boolean details) {
        out.accept(summary() + "\n  - " + describe(left) + "\n  + " + describe(right) + "\n"
                + hint());
        for (String flow : flows(Verdict.DIFFERENT)) {
            int count = steps.get(flow).stream().mapToInt(step -> step.differences.size()).sum();
            out.accept("\n" + flow + ": " + Main.count(count, "difference")
                    + (details || count == 1 ? "" : " (--details shows all)"));
            int limit = details ? count : 1;
            steps.get(flow).stream().filter(step -> !step.differences.isEmpty()).limit(limit)
                    .forEach(step -> print(out, step, limit));
        }
        steps.forEach((flow, all) -> all.stream()
                .filter(step -> details && !step.left.step.times.isEmpty())
                .forEach(step -> out.accept("\n" + flow + ": times, not compared\n  "
                        + step.left.step.action + "\n  -" + Statement.format(step.left.step.times)
                        + "\n  +" + Statement.format(step.right.step.times))));
        omissions().forEach((reason, flows) -> out.accept("\nNot compared: "
                + Main.count(flows.size(), "flow") + " " + reason
                + (details ? "\n  " + String.join(", ", flows) : " (--details lists them)")));
    }

    private static void print(Consumer<String> out, StepComparison step, int limit) {
        out.accept("  " + step.left.step.action);
        step.differences.stream().limit(limit).forEach(one -> out.accept(
                "  - " + (one.left == null ? "(missing)" : one.left) + "\n  + "
                        + (one.right == null ? "(missing)" : one.right)));
        if (step.unsteady) {
            out.accept("  " + UNSTEADY);
        }
    }
}
