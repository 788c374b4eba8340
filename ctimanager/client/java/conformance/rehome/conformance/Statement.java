package rehome.conformance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A keyword and its text, in flows.txt or a log. conformance-flows.md has the notation. */
public final class Statement {
    /** The file and line. */
    public final String place;
    public final String keyword;
    public final String text;

    private Statement(String place, List<String> words) {
        this.place = place;
        keyword = words.get(0);
        text = String.join(" ", words.subList(1, words.size()));
    }

    static List<Statement> readAll(TextFile file) {
        Map<Integer, List<String>> starts = new LinkedHashMap<>();
        List<String> words = null;
        int number = 0;
        for (String line : file.lines()) {
            number++;
            if (line.trim().isEmpty() || line.startsWith("#")) {
                continue;
            }
            if (words == null || !line.startsWith(" ")) {
                words = new ArrayList<>();
                starts.put(number, words);
            }
            words.addAll(words(line));
        }
        List<Statement> statements = new ArrayList<>();
        starts.forEach((line, all) -> statements.add(new Statement(file.name + ":" + line, all)));
        return statements;
    }

    public static List<String> words(String text) {
        return text.trim().isEmpty() ? Collections.emptyList()
                : Arrays.asList(text.trim().split(" +"));
    }

    /** Parses words of the form NAME=VALUE. Throws IllegalArgumentException for other words. */
    public static Map<String, String> fields(List<String> words) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String word : words) {
            String[] pair = word.split("=", -1);
            if (pair.length != 2 || fields.put(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException("a field is malformed or repeated");
            }
        }
        return fields;
    }

    /** Each field is preceded by a space. */
    static String format(Map<String, String> fields) {
        StringBuilder text = new StringBuilder();
        fields.forEach((key, value) -> text.append(' ').append(key).append('=').append(value));
        return text.toString();
    }

    /** Whether the statement says what to do, as opposed to what happens. */
    public boolean isAction() {
        return Arrays.asList("hunt-lists", "observe", "given", "when").contains(keyword);
    }

    @Override
    public String toString() {
        return (keyword + " " + text).trim();
    }
}
