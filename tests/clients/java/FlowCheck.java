package com.cisco.jtapi;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import rehome.conformance.Event;
import rehome.conformance.Flow;
import rehome.conformance.Log;
import rehome.conformance.Statement;

/** Compares a recorded run with each list that the flow's source gives. */
final class FlowCheck {
    /** What the log's application records. */
    private static final String CORE = "Call(Active|Invalid)|(Term)?Conn.*|CiscoCallInfoChanged";

    /** Each comparison, with the source's list and Rehome's side by side. */
    final StringBuilder report = new StringBuilder();
    final List<String> failures = new ArrayList<>();

    private final Flow flow;
    private Log.Step step;

    FlowCheck(Flow flow, Log.Run run) {
        this.flow = flow;
        report.append("flow " + flow + " (" + flow.text("source") + ")\n");
        Iterator<Log.Step> steps = run.steps.iterator();
        for (Statement statement : flow.statements) {
            List<String> words = Statement.words(statement.text);
            if (statement.isAction()) {
                step = steps.next();
                report.append(statement + "\n");
            } else if (statement.keyword.equals("throws")) {
                if (!statement.text.equals("anything")) {
                    compare(statement, "the exception", words, Statement.words(step.thrown).stream()
                            .limit(words.size()).collect(Collectors.toList()));
                }
            } else if (statement.keyword.equals("state")) {
                compare(statement, "these fields of the call", words, Statement.fields(words)
                        .keySet().stream().map(key -> key + "=" + step.state.getOrDefault(key, "?"))
                        .collect(Collectors.toList()));
            } else if (!statement.keyword
                    .matches("source|needs|omit|ours|differs|times|checksum")) {
                compareEvents(statement);
            }
        }
    }

    private void compareEvents(Statement statement) {
        List<Event> expected = flow.events(statement.text);
        Set<String> keys = expected.stream().map(Event::key).collect(Collectors.toSet());
        List<String> omitted = Statement.words(flow.text("omit"));
        Predicate<Event> selected = item -> keys.contains(item.key());
        String scope;
        switch (statement.keyword) {
            case "all":
                selected = item -> !omitted.contains(item.name);
                scope = "all events" + (omitted.isEmpty() ? "" : " but " + omitted) + ", in order";
                break;
            case "core":
                selected = item -> item.name.matches(CORE);
                scope = "the core events, in order";
                break;
            case "listed":
                scope = "only the listed events, in order";
                break;
            case "unordered":
                scope = "only the listed events, in any order";
                break;
            case "absent":
                List<Event> patterns = expected;
                selected = item -> patterns.stream().anyMatch(pattern -> matches(pattern, item));
                scope = "that there is no " + statement.text;
                expected = Collections.emptyList();
                break;
            default:
                throw new AssertionError(statement.place + ": unknown keyword");
        }
        List<Event> actual = step.events.stream().filter(selected).collect(Collectors.toList());
        compare(statement, scope, texts(statement, expected),
                texts(statement, withAttributes(actual, expected)));
    }

    private static boolean matches(Event pattern, Event item) {
        return pattern.name.equals(item.name) && (pattern.call == 0 || pattern.call == item.call)
                && (pattern.subject.isEmpty() || pattern.subject.equals(item.subject));
    }

    /** Gives each event the attributes that the source states for it. */
    private List<Event> withAttributes(List<Event> actual, List<Event> expected) {
        List<Event> unmatched = new ArrayList<>(expected);
        List<Event> result = new ArrayList<>();
        for (Event item : actual) {
            Event copy = new Event(item.call, item.name, item.subject);
            Event model = unmatched.stream().filter(other -> other.key().equals(item.key()))
                    .findFirst().orElse(copy);
            unmatched.remove(model);
            model.attributes.keySet().forEach(key -> copy.attributes.put(key,
                    item.attributes.getOrDefault(key, Event.NORMAL)));
            result.add(copy);
        }
        return result;
    }

    private static List<String> texts(Statement statement, List<Event> items) {
        List<String> texts = items.stream().map(Event::toString).collect(Collectors.toList());
        if (statement.keyword.equals("unordered")) {
            Collections.sort(texts);
        }
        return texts;
    }

    private void compare(Statement statement, String scope, List<String> source,
            List<String> actual) {
        report.append(String.format("  compared: %s%n    %-58s%s%n", scope, "SOURCE", "REHOME"));
        for (int i = 0; i < Math.max(source.size(), actual.size()); i++) {
            String left = i < source.size() ? source.get(i) : "";
            String right = i < actual.size() ? actual.get(i) : "";
            report.append(String.format("  %s %-57s %s%n", left.equals(right) ? " " : "!", left,
                    right));
        }
        String ours = flow.statements.stream().skip(flow.statements.indexOf(statement) + 1).limit(1)
                .filter(next -> next.keyword.equals("ours")).map(next -> next.text).findAny()
                .orElse(null);
        if (ours == null) {
            if (!source.equals(actual)) {
                failures.add(statement.place + " differs from the source: " + actual);
            }
        } else if (source.equals(actual)) {
            failures.add(statement.place + " now matches the source; remove its \"ours\"");
        } else if (!actual.equals(statement.keyword.matches("state|throws")
                ? Statement.words(ours) : texts(statement, flow.events(ours)))) {
            failures.add(statement.place + " differs from the source and its \"ours\": " + actual);
        }
    }
}
