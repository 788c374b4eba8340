package rehome.tools;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Derives the tables of jtapi-support.md from the jar, which must be on the class path. */
public final class SupportTable {
    private static final String MARKER = "<!-- `make docs` generates the rest. -->\n";

    private final List<Class<?>> interfaces = new ArrayList<>();
    private final List<Class<?>> implementations = new ArrayList<>();
    private final Effects effects;

    public SupportTable(String jar) throws IOException, ClassNotFoundException {
        effects = new Effects(jar.replaceFirst("\\.jar$", "-sources.jar"));
        try (ZipFile zip = new ZipFile(jar)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().endsWith(".class")) {
                    String name = entry.getName().replace(".class", "").replace('/', '.');
                    add(Class.forName(name, false, SupportTable.class.getClassLoader()));
                }
            }
        }
        interfaces.sort(Comparator.comparing(Class::getSimpleName));
    }

    public static void main(String[] args) throws IOException, ClassNotFoundException {
        if (args.length != 2) {
            System.err.println("usage: SupportTable JAR PAGE");
            System.exit(2);
        }
        Path path = Paths.get(args[1]);
        String page = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
        Files.write(path, new SupportTable(args[0]).update(page).getBytes(StandardCharsets.UTF_8));
    }

    /** The interfaces of the public API. */
    public List<Class<?>> interfaces() {
        return interfaces;
    }

    /** The concrete classes that implement an interface or extend a class. */
    public List<Class<?>> implementations(Class<?> type) {
        return implementations.stream().filter(type::isAssignableFrom).collect(Collectors.toList());
    }

    /** Returns the page with everything after the marker regenerated. */
    public String update(String page) {
        StringBuilder rows = new StringBuilder();
        List<String> complete = new ArrayList<>();
        List<String> absent = new ArrayList<>();
        List<String> unsent = new ArrayList<>();
        for (Class<?> type : interfaces) {
            String name = type.getSimpleName();
            boolean implemented = !implementations(type).isEmpty();
            String row = implemented ? row(type) : "";
            if (name.matches(".*Ev(ent)?")) {
                if (!implemented) {
                    unsent.add(name);
                }
            } else if (type.getMethods().length == 0
                    || name.matches(".*(Observer|Callback|Capabilities)")) {
                continue;
            } else if (!implemented) {
                absent.add(name);
            } else if (row.isEmpty()) {
                complete.add(name);
            }
            rows.append(row);
        }
        return page.split(Pattern.quote(MARKER))[0] + MARKER
                + section("Interfaces whose own methods are all supported", complete)
                + "\n## Partly supported interfaces\n\n"
                + "| Interface | Supported | Accepted, but limited | Not supported |\n"
                + "| --- | --- | --- | --- |\n" + rows
                + section("Interfaces that no object implements", absent)
                + section("Events that are never sent", unsent) + "\nAll other events are sent.\n";
    }

    private void add(Class<?> type) {
        if (!Modifier.isAbstract(type.getModifiers())) {
            implementations.add(type);
        } else if (type.isInterface()
                && !type.getPackage().getName().equals(JavaFile.IMPLEMENTATION)) {
            interfaces.add(type);
        }
    }

    /** How many of the classes that have a method support it. */
    private enum Support { ALL, SOME, NONE }

    private Support support(Method method) {
        List<Class<?>> classes = implementations(method.getDeclaringClass());
        long count = classes.stream().filter(type -> supports(type, method)).count();
        return count == 0 ? Support.NONE : count == classes.size() ? Support.ALL : Support.SOME;
    }

    private static boolean supports(Class<?> type, Method method) {
        try {
            return Stream.of(type.getMethod(method.getName(), method.getParameterTypes())
                    .getAnnotations())
                    .noneMatch(it -> it.annotationType().getSimpleName().equals("NotSupported"));
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the row of an interface, or "" if all its methods are supported. */
    private String row(Class<?> type) {
        Map<Method, Support> methods = Stream.of(type.getDeclaredMethods())
                .collect(Collectors.toMap(method -> method, this::support));
        Set<String> supported = new TreeSet<>();
        Set<String> limited = new TreeSet<>();
        Set<String> unsupported = new TreeSet<>();
        methods.forEach((method, support) -> {
            boolean overloadsDiffer = methods.keySet().stream().anyMatch(other ->
                    other.getName().equals(method.getName()) && methods.get(other) != support);
            String parameters = Stream.of(method.getParameterTypes()).map(Class::getSimpleName)
                    .collect(Collectors.joining(", ", "(", ")"));
            String limit = limit(method);
            (support == Support.NONE ? unsupported : limit.isEmpty() ? supported : limited)
                    .add(method.getName() + (overloadsDiffer && limit.isEmpty() ? parameters : "")
                            + (support == Support.SOME ? "\\*" : "") + limit);
        });
        if (limited.isEmpty() && methods.values().stream().allMatch(Support.ALL::equals)) {
            return "";
        }
        return "| " + type.getSimpleName() + " | " + String.join(", ", supported) + " | "
                + String.join(", ", limited) + " | " + String.join(", ", unsupported) + " |\n";
    }

    /** Returns the limit of a method in parentheses, or "" unless all classes share it. */
    private String limit(Method method) {
        Set<String> limits = implementations(method.getDeclaringClass()).stream()
                .filter(type -> supports(type, method)).map(type -> effects.limit(type, method))
                .collect(Collectors.toSet());
        return limits.size() != 1 || limits.contains("") ? "" : " (" + limits.toArray()[0] + ")";
    }

    private static String section(String title, List<String> names) {
        String wrapped = (String.join(", ", names) + ". ").replaceAll("(.{1,100}) ", "$1\n");
        return "\n## " + title + "\n\n" + wrapped;
    }
}
