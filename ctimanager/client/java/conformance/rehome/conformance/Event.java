package rehome.conformance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An event as flows and logs name it. */
public final class Event {
    /** The value of an attribute that a log leaves out. */
    public static final String NORMAL = "NORMAL";

    /** Counts the calls in the order in which the observer saw them; 0 if none is specified. */
    public final int call;
    public final String name;
    public final String subject;
    public final Map<String, String> attributes = new LinkedHashMap<>();

    public Event(int call, String name, String subject) {
        this.call = call;
        this.name = name;
        this.subject = subject;
    }

    /** Parses a list and expands its groups. Throws IllegalArgumentException if it is malformed. */
    static List<Event> parse(String list, Map<String, List<String>> groups) {
        List<Event> events = new ArrayList<>();
        int call = 0;
        for (String entry : list.equals("nothing") ? new String[0] : list.split(",", -1)) {
            List<String> words = new ArrayList<>(Statement.words(entry));
            if (words.size() > 1 && words.get(0).matches("#\\d{1,3}")) {
                call = Integer.parseInt(words.remove(0).substring(1));
            }
            if (words.isEmpty() || !words.get(0).matches("\\w+")) {
                throw new IllegalArgumentException("an event has no name");
            }
            String first = words.remove(0);
            String subject = words.isEmpty() || words.get(0).contains("=") ? "" : words.remove(0);
            for (String name : groups.getOrDefault(first, Collections.singletonList(first))) {
                Event event = new Event(call, name, subject);
                event.attributes.putAll(Statement.fields(words));
                events.add(event);
            }
        }
        return events;
    }

    /** The inverse of parse, with one event on each line. */
    static String format(List<Event> events) {
        List<String> lines = new ArrayList<>();
        int previous = 0;
        for (Event event : events) {
            lines.add((previous > 1 && event.call <= 1 ? "#1 " : "") + event);
            previous = event.call;
        }
        return lines.isEmpty() ? "nothing" : String.join(",\n    ", lines);
    }

    /** The text without the attributes. */
    public String key() {
        return ((call > 1 ? "#" + call + " " : "") + name + " " + subject).trim();
    }

    @Override
    public String toString() {
        return key() + Statement.format(attributes);
    }
}
