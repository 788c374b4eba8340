package rehome.conformance;

import java.util.ArrayList;
import java.util.List;
import rehome.conformance.Comparison.Verdict;

/** A comparison as one HTML file, with the two logs side by side. */
public final class Page {
    private final StringBuilder html = new StringBuilder(TextFile.included("head.html").text);
    private final Comparison comparison;

    public Page(Comparison comparison) {
        this.comparison = comparison;
        add("<h1 class=%s>%s</h1><p>%s<br>%s</p>", comparison.exitStatus() == 0 ? "good" : "bad",
                comparison.summary(), Comparison.describe(comparison.left),
                Comparison.describe(comparison.right));
        add("<p class=note>A, B and C are the test phones, and #2 is the observer's second call."
                + " A second provider performs the steps that start with \"other\"."
                + " Causes that are normal are left out. %s</p>", comparison.hint());
        section("Different", Verdict.DIFFERENT);
        section("The same", Verdict.SAME);
        comparison.omissions().forEach((reason, flows) -> add("<h2>Not compared: %s %s</h2><p>%s",
                Main.count(flows.size(), "flow"), reason, String.join(", ", flows)));
        add("</main>");
    }

    private void section(String title, Verdict verdict) {
        List<String> flows = comparison.flows(verdict);
        add(flows.isEmpty() ? "" : "<h2>%s: %s</h2>", title, Main.count(flows.size(), "flow"));
        add(verdict == Verdict.DIFFERENT ? "<p>%s</p>" : "", String.join(", ", flows));
        for (String flow : flows) {
            add("<details %s><summary>%s</summary><table><tr><th>%s<th>%s",
                    verdict == Verdict.DIFFERENT ? "open" : "", flow, comparison.left.name,
                    comparison.right.name);
            comparison.steps.get(flow).forEach(this::step);
            add("</table></details>");
        }
    }

    private void step(StepComparison step) {
        add("<tr class=step><td colspan=2>%s", step.left.step.action.toString());
        List<String> lefts = new ArrayList<>(step.left.texts.keySet());
        List<String> rights = new ArrayList<>(step.right.texts.keySet());
        // The fields that agree share one row, so that the events stand out.
        List<String> agreed = new ArrayList<>(lefts);
        agreed.removeIf(key -> !key.endsWith("=") || step.marked.contains(key));
        lefts.removeAll(agreed);
        rights.removeAll(agreed);
        while (!lefts.isEmpty() || !rights.isEmpty()) {
            // Of two unpaired facts, the one whose partner is farther away gets its own row.
            int order = Long.compare(distance(lefts, rights), distance(rights, lefts));
            boolean paired = distance(lefts, rights) == 0;
            String left = paired || order >= 0 ? lefts.remove(0) : null;
            String right = paired || order < 0 ? rights.remove(0) : null;
            String leftText = step.left.texts.getOrDefault(left, "");
            String rightText = step.right.texts.getOrDefault(right, "");
            add(step.marked.contains(left == null ? right : left) && !leftText.equals(rightText)
                    ? "<tr class=differs><td><mark>%s</mark><td><mark>%s</mark>"
                    : "<tr><td>%s<td>%s", leftText, rightText);
        }
        agreed.replaceAll(step.left.texts::get);
        add(agreed.isEmpty() ? "" : "<tr class=note><td colspan=2>In both: %s",
                String.join(" ", agreed));
        if (!step.left.step.times.isEmpty() || !step.right.step.times.isEmpty()) {
            add("<tr class=note><td>Times:%s<td>Times:%s", Statement.format(step.left.step.times),
                    Statement.format(step.right.step.times));
        }
        add(step.unsteady ? "<tr class=note><td colspan=2>%s" : "", Comparison.UNSTEADY);
    }

    /** The position of the first key among the others; largest if absent, and -1 without keys. */
    private static long distance(List<String> keys, List<String> others) {
        return keys.isEmpty() ? -1 : Integer.toUnsignedLong(others.indexOf(keys.get(0)));
    }

    private void add(String format, String... texts) {
        Object[] escaped = new Object[texts.length];
        for (int i = 0; i < texts.length; i++) {
            escaped[i] = texts[i].replace("&", "&amp;").replace("<", "&lt;");
        }
        html.append(String.format(format, escaped)).append('\n');
    }

    @Override
    public String toString() {
        return html.toString();
    }
}
