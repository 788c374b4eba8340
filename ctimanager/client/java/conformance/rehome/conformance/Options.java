package rehome.conformance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The command line, which help.txt describes. */
final class Options {
    final String command;
    final List<String> files = new ArrayList<>();
    int runs = 3;
    int quietMs = 500;
    boolean failures;
    boolean yes;
    boolean details;
    String html;
    private Pattern flows = Pattern.compile(".*");
    private final Deque<String> words = new ArrayDeque<>();

    Options(String[] args) {
        for (String arg : args) {
            words.addAll(Arrays.asList(arg.split("=", arg.startsWith("--") ? 2 : 1)));
        }
        command = words.remove();
        require(command.matches("run|compare"), "the command must be run or compare");
        while (!words.isEmpty()) {
            read(words.remove());
        }
        require(files.size() == 2 || files.size() == 1 && command.equals("compare"),
                command.equals("run") ? "run needs a lab file and the name of a new log"
                        : "compare needs one or two logs");
    }

    private void read(String word) {
        switch (command + " " + word) {
            case "run --flows":
            case "compare --flows":
                try {
                    flows = Pattern.compile(value(word));
                } catch (PatternSyntaxException e) {
                    require(false, "--flows needs a regular expression, such as 'hold.*'");
                }
                break;
            case "run --runs":
                runs = number(word, Log.RUNS_MAX);
                break;
            case "run --quiet-ms":
                quietMs = number(word, 3000); // a CTI port has 4 s to accept a call
                break;
            case "run --failures":
                failures = true;
                break;
            case "run --yes":
                yes = true;
                break;
            case "compare --details":
                details = true;
                break;
            case "compare --html":
                html = value(word);
                require(html.matches("(?i).*\\.html?"), "--html needs a name that ends in .html");
                break;
            default:
                require(!word.startsWith("-"), command + " has no option " + word);
                files.add(word);
        }
    }

    boolean selects(String flow) {
        return flows.matcher(flow).matches();
    }

    private String value(String option) {
        require(!words.isEmpty(), option + " needs a value");
        return words.remove();
    }

    private int number(String option, int max) {
        String text = value(option);
        require(text.matches("[1-9]\\d{0,5}") && Integer.parseInt(text) <= max,
                option + " needs a number from 1 to " + max);
        return Integer.parseInt(text);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new KitException(problem + "; see --help");
        }
    }
}
