package example;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The typed results of {@link RehomeCluster}. A fact that does not apply is null. */
public final class Results {
    private static final Pattern TOKEN =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[\\[\\]{}]|[-+.\\w]++");

    private Results() {}

    /** The answer of {@code rehome why}. */
    public static final class Explanation extends Result {
        public final List<String> says = list(json.get("says"), String.class::cast);
        public final String node = text("node");
        public final Story story = json.get("story") == null ? null : new Story(json.get("story"));
        public final List<Fix> fixes = list(json.get("fixes"), Fix::new);

        Explanation(Object json) {
            super(json);
        }
    }

    /** What became of a call. */
    public static final class Story extends Result {
        public final String call = text("call");
        public final String calling = text("calling");
        public final String dialed = text("dialed");
        public final String outcome = text("outcome");
        public final int cause = (int) number("cause");
        public final String gateway = text("gateway");
        public final String sent = text("sent");
        public final String sentCalling = text("sent_calling");
        public final String answeredBy = text("answered_by");
        public final String answeredLine = text("answered_line");
        public final String audio = text("audio");
        public final boolean partial = Boolean.TRUE.equals(json.get("partial"));
        public final String followed = text("followed");
        public final List<Step> steps = list(json.get("steps"), Step::new);

        Story(Object json) {
            super(json);
        }
    }

    /** A decision about a call. */
    public static final class Step extends Result {
        public final String kind = text("kind");
        public final String node = text("node");
        public final String text = text("text");

        Step(Object json) {
            super(json);
        }
    }

    /** A change that would let a failed call through. */
    public static final class Fix extends Result {
        public final String aim = text("aim");
        public final List<List<String>> commands =
                list(json.get("commands"), words -> list(words, String.class::cast));
        public final int otherDevices = (int) number("other_devices");

        Fix(Object json) {
            super(json);
        }
    }

    /** The callers of a traffic. */
    public static final class Ledger extends Result {
        public final List<Caller> callers = list(json.get("callers"), Caller::new);
        public final List<String> idleAgents = list(json.get("idle_agents"), String.class::cast);

        Ledger(Object json) {
            super(json);
        }

        /** Returns the number of callers with that outcome, such as "served". */
        public long count(String outcome) {
            if (!(json.get(outcome) instanceof Number)) {
                throw new IllegalArgumentException("there is no outcome '" + outcome + "'");
            }
            return number(outcome);
        }
    }

    /** What became of one caller. */
    public static final class Caller extends Result {
        public final String number = text("number");
        public final String outcome = text("outcome");
        public final String at = text("at");
        public final Duration dialed = duration("dialed");
        public final Duration waited = duration("waited");
        public final Duration lasted = duration("lasted");
        public final String fault = text("fault");
        public final String requirement = text("requirement");
        public final boolean offeredTwice = Boolean.TRUE.equals(json.get("offered_twice"));
        public final String call = text("call");
        public final String says = text("says");

        Caller(Object json) {
            super(json);
        }
    }

    /** A call detail record. */
    public static final class CallRecord extends Result {
        public final String call = text("call");
        public final String node = text("node");
        public final long time = number("time");
        public final long seconds = number("seconds");
        public final int cause = (int) number("cause");
        public final String calling = text("calling");
        public final String originalCalled = text("original_called");
        public final String finalCalled = text("final_called");
        public final String callingDevice = text("calling_device");
        public final String calledDevice = text("called_device");

        CallRecord(Object json) {
            super(json);
        }
    }

    abstract static class Result {
        final Map<?, ?> json;

        Result(Object json) {
            this.json = (Map<?, ?>) json;
        }

        final String text(String key) {
            return (String) json.get(key);
        }

        final long number(String key) {
            return json.get(key) == null ? 0 : ((Number) json.get(key)).longValue();
        }

        final Duration duration(String key) {
            return Duration.ofMillis(Math.round(((Number) json.get(key)).doubleValue() * 1000));
        }

        @Override
        public final String toString() {
            return json.toString();
        }
    }

    static <T> List<T> list(Object array, Function<Object, T> element) {
        return array == null ? Collections.emptyList()
                : ((List<?>) array).stream().map(element).collect(Collectors.toList());
    }

    /** Reads a JSON object that {@code rehome} has printed, without validating it. */
    static Map<?, ?> parse(String json) {
        Matcher tokens = TOKEN.matcher(json);
        return (Map<?, ?>) value(tokens, next(tokens));
    }

    private static String next(Matcher tokens) {
        if (!tokens.find()) {
            throw new IllegalArgumentException("the JSON is incomplete");
        }
        return tokens.group();
    }

    private static Object value(Matcher tokens, String token) {
        switch (token.charAt(0)) {
            case '{':
                Map<String, Object> object = new LinkedHashMap<>();
                for (String key = next(tokens); !key.equals("}"); key = next(tokens)) {
                    object.put(unquote(key), value(tokens, next(tokens)));
                }
                return object;
            case '[':
                List<Object> array = new ArrayList<>();
                for (String first = next(tokens); !first.equals("]"); first = next(tokens)) {
                    array.add(value(tokens, first));
                }
                return array;
            case '"':
                return unquote(token);
            case 't':
            case 'f':
                return Boolean.valueOf(token);
            default:
                return token.equals("null") ? null : Double.valueOf(token);
        }
    }

    private static String unquote(String token) {
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < token.length() - 1; i++) {
            char c = token.charAt(i);
            if (c == '\\' && token.charAt(++i) == 'u') {
                c = (char) Integer.parseInt(token.substring(i + 1, i + 5), 16);
                i += 4;
            } else if (c == '\\') {
                c = "\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(token.charAt(i)));
            }
            text.append(c);
        }
        return text.toString();
    }
}
