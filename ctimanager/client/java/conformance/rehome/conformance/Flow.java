package rehome.conformance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** One flow of flows.txt. */
public final class Flow {
    public static final List<Flow> ALL = readAll(TextFile.included("flows.txt"));

    public final String name;
    public final List<Statement> statements = new ArrayList<>();
    private final Map<String, List<String>> groups;
    /** The words of its actions and of "needs". */
    private final Set<String> used = new HashSet<>();

    private Flow(String name, Map<String, List<String>> groups) {
        this.name = name;
        this.groups = groups;
    }

    public static List<Flow> readAll(TextFile file) {
        Map<String, List<String>> groups = new HashMap<>();
        List<Flow> flows = new ArrayList<>();
        for (Statement statement : Statement.readAll(file)) {
            List<String> words = Arrays.asList(statement.text.split(";? "));
            if (statement.keyword.equals("group")) {
                groups.put(words.get(0), words.subList(1, words.size()));
            } else if (statement.keyword.equals("flow")) {
                flows.add(new Flow(statement.text, groups));
            } else if (!flows.isEmpty()) {
                Flow flow = flows.get(flows.size() - 1);
                flow.statements.add(statement);
                if (statement.isAction() || statement.keyword.equals("needs")) {
                    flow.used.addAll(words);
                }
            }
        }
        return flows;
    }

    static Flow testCall(Role caller, Role called) {
        String text = String.format("flow test%ngiven other %s connect %s; other %<s answer",
                caller, called);
        return readAll(new TextFile("", text.getBytes(StandardCharsets.UTF_8))).get(0);
    }

    public boolean has(String keyword) {
        return statements.stream().anyMatch(statement -> statement.keyword.equals(keyword));
    }

    /** Returns the text of the statements with this keyword. */
    public String text(String keyword) {
        return statements.stream().filter(statement -> statement.keyword.equals(keyword))
                .map(statement -> statement.text).collect(Collectors.joining(" "));
    }

    public List<Event> events(String list) {
        return Event.parse(list, groups);
    }

    public Set<Role> roles() {
        Set<Role> roles = EnumSet.allOf(Role.class);
        roles.removeIf(role -> !used.contains(role.name()));
        return roles;
    }

    /** Whether it needs Rehome's commands, or the timers of the test topology. */
    public boolean needsRehome() {
        return used.contains("rehome");
    }

    boolean callsPilot() {
        return used.contains(Role.PILOT.name()) || used.contains(Role.BROADCAST.name());
    }

    public boolean needsOperator() {
        return used.contains("operator");
    }

    /** Whether an exception from this action is a result, and not a failure of the flow. */
    boolean mayThrow(Statement action) {
        return statements.stream().skip(statements.indexOf(action) + 1)
                .filter(next -> next.isAction() || next.keyword.equals("throws")).limit(1)
                .anyMatch(next -> !next.isAction());
    }

    @Override
    public String toString() {
        return name;
    }
}
