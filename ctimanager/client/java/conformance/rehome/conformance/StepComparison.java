package rehome.conformance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the results that one step had in the runs of two logs. */
final class StepComparison {
    /** A step's events, fields and exception, under keys that pair them with another run's. */
    static final class Facts {
        final Log.Step step;
        final Map<String, String> texts = new LinkedHashMap<>();
        /** Of the events whose order is compared. */
        private final Map<String, Integer> positions = new LinkedHashMap<>();

        Facts(Log.Step step) {
            this.step = step;
            if (!step.thrown.equals("nothing")) {
                texts.put("throws", "throws " + step.thrown);
            }
            Map<String, Integer> counts = new HashMap<>();
            for (Event event : step.events) {
                int count = counts.merge(event.key(), 1, Integer::sum);
                String key = event.key() + (count > 1 ? " (" + count + ")" : "");
                texts.put(key, event.toString());
                // Media events follow the phones' responses, which race with call control. So do
                // the two phones of a shared line with each other.
                if (!event.name.startsWith("CiscoRTP") && !event.subject.equals(Role.Y.name())) {
                    positions.put(key, positions.size());
                }
            }
            step.state.forEach((key, value) -> texts.put(key + "=", key + "=" + value));
        }

        private boolean precedes(String first, String second) {
            return positions.getOrDefault(first, Integer.MAX_VALUE)
                    < positions.getOrDefault(second, -1);
        }
    }

    /** What each log has, or null if it has nothing. */
    static final class Difference {
        final String left;
        final String right;

        Difference(String left, String right) {
            this.left = left;
            this.right = right;
        }
    }

    /** The runs to show. If possible, each has a result that the other log never has. */
    final Facts left;
    final Facts right;
    final List<Difference> differences = new ArrayList<>();
    /** The keys of the facts that differ. */
    final Set<String> marked = new HashSet<>();
    /** Whether the runs of one log differ in more than their order. */
    final boolean unsteady;

    StepComparison(List<Log.Step> leftRuns, List<Log.Step> rightRuns) {
        List<Facts> lefts = leftRuns.stream().map(Facts::new).collect(Collectors.toList());
        List<Facts> rights = rightRuns.stream().map(Facts::new).collect(Collectors.toList());
        Facts unmatched = unmatched(lefts, rights);
        left = unmatched != null ? unmatched : lefts.get(0);
        unmatched = unmatched(rights, lefts);
        right = unmatched != null ? unmatched : rights.stream()
                .filter(run -> run.texts.equals(left.texts)).findFirst().orElse(rights.get(0));
        unsteady = unmatched(lefts, Collections.singletonList(left)) != null
                || unmatched(rights, Collections.singletonList(right)) != null;
        Set<String> keys = new LinkedHashSet<>(left.texts.keySet());
        keys.addAll(right.texts.keySet());
        for (String key : keys) {
            if (!Objects.equals(left.texts.get(key), right.texts.get(key))) {
                marked.add(key);
                differences.add(new Difference(left.texts.get(key), right.texts.get(key)));
            }
        }
        compareOrder(lefts, rights);
    }

    private static Facts unmatched(List<Facts> runs, List<Facts> others) {
        return runs.stream()
                .filter(run -> others.stream().noneMatch(other -> other.texts.equals(run.texts)))
                .findFirst().orElse(null);
    }

    /** Two events count only if each log has them in one order, and the orders are opposite. */
    private void compareOrder(List<Facts> lefts, List<Facts> rights) {
        Set<String> moved = new HashSet<>();
        for (String one : left.positions.keySet()) {
            for (String other : right.positions.keySet()) {
                if (lefts.stream().allMatch(run -> run.precedes(one, other))
                        && rights.stream().allMatch(run -> run.precedes(other, one))
                        && moved.add(one) & moved.add(other)) {
                    differences.add(
                            new Difference(one + ", then " + other, other + ", then " + one));
                }
            }
        }
        marked.addAll(moved);
    }
}
