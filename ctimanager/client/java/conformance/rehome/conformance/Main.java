package rehome.conformance;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** The conformance kit. Only "run" needs a jtapi.jar, and it uses only the public API. */
public final class Main {
    private static final int COLUMNS = 80;

    private Main() {
    }

    public static void main(String[] args) {
        System.exit(run(args, new RealHost(), System.out, System.err));
    }

    /** Returns the exit status. */
    public static int run(String[] args, Host host, PrintStream output, PrintStream errors) {
        Consumer<String> out = text -> print(output, text);
        if (args.length == 0 || Arrays.stream(args).anyMatch(arg -> arg.matches("-h|(--)?help"))) {
            output.print(TextFile.included("help.txt").text);
            Arrays.stream(Role.values())
                    .filter(role -> role.isDevice() || role.kind == Role.Kind.NUMBER)
                    .forEach(role -> output.printf("  %-13s%s%n", role, role.meaning));
            return args.length == 0 ? 2 : 0;
        }
        try {
            Options options = new Options(args);
            if (options.command.equals("compare")) {
                return compare(options, out);
            } else if (Main.class.getResource("/javax/telephony/Provider.class") == null) {
                throw new KitException("cannot find jtapi.jar; copy the cluster's jar into the"
                        + " folder of rehome-conformance.jar");
            }
            return new Recording(options, host, out).run();
        } catch (Exception | LinkageError e) {
            print(errors, "Error: " + explain(e));
            return 2;
        }
    }

    private static int compare(Options options, Consumer<String> out) throws Exception {
        List<String> files = options.files;
        String last = files.get(files.size() - 1);
        Log right = Log.read(TextFile.read(last), last);
        Log left = files.size() == 1 ? Log.read(TextFile.included("rehome.log"), "Rehome's log")
                : Log.read(TextFile.read(files.get(0)), files.get(0));
        if (files.size() == 2 && Files.isSameFile(Paths.get(files.get(0)), Paths.get(last))) {
            throw new KitException("both logs are the same file; name two different ones");
        }
        Comparison comparison = new Comparison(left, right, options::selects);
        comparison.print(out, options.details);
        if (options.html != null) {
            TextFile.write(options.html, new Page(comparison).toString());
            out.accept("\nWrote " + options.html + ".");
        }
        return comparison.exitStatus();
    }

    static String explain(Throwable error) {
        return error instanceof KitException ? error.getMessage()
                : error instanceof LinkageError ? error + "; check that jtapi.jar is Cisco's or"
                        + " Rehome's, and that the libraries it needs are on the class path"
                : error.toString();
    }

    static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Wraps long lines at spaces. */
    private static void print(PrintStream stream, String text) {
        for (String line : text.split("\n")) {
            String indent = "";
            int start = 0;
            while (indent.length() + line.length() - start > COLUMNS) {
                int end = line.lastIndexOf(' ', start + COLUMNS - indent.length());
                end = end > start + 3 ? end : line.indexOf(' ', start + 4);
                if (end < 0) {
                    break;
                }
                stream.println(indent + line.substring(start, end));
                indent = line.startsWith(" ") ? "      " : "";
                start = end + 1;
            }
            stream.println(indent + line.substring(start));
        }
    }
}
