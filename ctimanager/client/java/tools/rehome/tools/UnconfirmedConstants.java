package rehome.tools;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lists the constants of Cisco's packages whose values no document confirms: all but those that the
 * given files declare. A compiler copies these values into an application.
 */
public final class UnconfirmedConstants {
    private UnconfirmedConstants() {}

    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        if (args.length < 3) {
            System.err.println("usage: UnconfirmedConstants LIST CLASSES CONFIRMED-FILE...");
            System.exit(2);
        }
        Map<String, String> inputs = Generator.read(Arrays.copyOfRange(args, 2, args.length));
        Api confirmed = Generator.api(inputs);
        CodeTables.generate(confirmed, Generator.tables(inputs));
        Path root = Paths.get(args[1]);
        Set<String> lines = new TreeSet<>();
        URL[] classPath = {root.toUri().toURL()};
        try (Stream<Path> files = Files.walk(root.resolve("com/cisco"));
                URLClassLoader loader = new URLClassLoader(classPath, null)) {
            for (Path file : files.filter(Files::isRegularFile).toArray(Path[]::new)) {
                String name = root.relativize(file).toString().replace(".class", "");
                add(Class.forName(name.replace('/', '.'), false, loader), confirmed, lines);
            }
        }
        Files.write(Paths.get(args[0]), lines);
    }

    private static void add(Class<?> type, Api confirmed, Set<String> lines)
            throws IllegalAccessException {
        if (type.getPackage().getName().equals(JavaFile.IMPLEMENTATION)) {
            return;
        }
        Declaration known = confirmed.types.get(type.getSimpleName());
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isPublic(field.getModifiers()) && Modifier.isStatic(field.getModifiers())
                    && (field.getType().isPrimitive() || field.getType() == String.class)
                    && (known == null || !known.constants.containsKey(field.getName()))) {
                lines.add(type.getSimpleName() + "." + field.getName() + " " + field.get(null));
            }
        }
    }
}
