package rehome.conformance;

import com.cisco.jtapi.extensions.CiscoJtapiException;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.telephony.events.Ev;

/**
 * Names events, constants and exceptions by the public API of the jar in use. Constants are read at
 * run time, because the compiler would copy Rehome's values, and not all of those are confirmed.
 */
final class ApiNames {
    /** Picks the same one of several synonyms in any JVM. */
    private static final Comparator<String> SHORTEST =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private ApiNames() {
    }

    /** The interface whose ID is the event's, without "Ev". */
    static String event(Ev event) {
        return publicTypes(event.getClass())
                .filter(type -> find(type.getDeclaredFields(), "ID"::equals, event.getID())
                        .isPresent())
                .map(type -> type.getSimpleName().replaceFirst("Ev$", "")).min(SHORTEST)
                .orElse(hex(event.getID()));
    }

    /** The type and any error code. The message is left out, because it can name a device. */
    static String exception(Throwable thrown) {
        String type = publicTypes(thrown.getClass()).findFirst().get().getSimpleName();
        return !(thrown instanceof CiscoJtapiException) ? type : type + " " + constant(
                ((CiscoJtapiException) thrown).getErrorCode(), "", CiscoJtapiException.class);
    }

    /** The name without its prefix, from the first type that has the value. */
    static String constant(int value, String prefix, Class<?>... types) {
        for (Class<?> type : types) {
            Optional<String> name = find(type.getFields(), any -> any.startsWith(prefix), value);
            if (name.isPresent()) {
                return name.get().substring(prefix.length());
            }
        }
        return hex(value);
    }

    /** For constants without a common prefix. */
    static String oneOf(int value, Class<?> type, String... names) {
        return find(type.getFields(), Arrays.asList(names)::contains, value).orElse(hex(value));
    }

    static int value(Class<?> type, String name) throws ReflectiveOperationException {
        return type.getField(name).getInt(null);
    }

    /** Runs code that uses a class or method which an older jar lacks, and which is optional. */
    static void ifPresent(Runnable use) {
        try {
            use.run();
        } catch (LinkageError e) {
            return; // the caller has a default
        }
    }

    private static Optional<String> find(Field[] fields, Predicate<String> names, int value) {
        return Arrays.stream(fields).filter(field -> {
            try {
                return names.test(field.getName()) && field.get(null).equals(value);
            } catch (IllegalAccessException e) {
                return false;
            }
        }).map(Field::getName).min(SHORTEST);
    }

    /** Classes come first, starting with the most specific. */
    private static Stream<Class<?>> publicTypes(Class<?> type) {
        if (type == null) {
            return Stream.empty();
        }
        Stream<Class<?>> inherited = Stream.concat(publicTypes(type.getSuperclass()),
                Arrays.stream(type.getInterfaces()).flatMap(ApiNames::publicTypes));
        return Stream.of("java", "com.cisco.jtapi.extensions.").anyMatch(type.getName()::startsWith)
                ? Stream.concat(Stream.of(type), inherited) : inherited;
    }

    private static String hex(int value) {
        return "0x" + Integer.toHexString(value);
    }
}
