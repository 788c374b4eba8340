package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.PlatformException;
import javax.telephony.events.Ev;
import org.junit.jupiter.api.Test;
import rehome.tools.SupportTable;

/** Checks that docs/reference/jtapi-support.md is current and true. */
class SupportTest {
    private final SupportTable table;

    SupportTest() throws Exception {
        table = new SupportTable(System.getenv("REHOME_BUILD") + "/jtapi.jar");
    }

    private static String read(Path path) throws IOException {
        return new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
    }

    @Test
    void the_page_is_current() throws IOException {
        String page = read(Paths.get("docs/reference/jtapi-support.md"));
        assertTrue(page.equals(table.update(page)), "run `make docs`");
    }

    @Test
    void every_unsupported_method_throws_and_names_itself() throws Exception {
        // These methods use no state, so the objects are allocated without a constructor.
        Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        unsafe.setAccessible(true);
        Method allocate = unsafe.getType().getMethod("allocateInstance", Class.class);
        Set<String> checked = new HashSet<>();
        for (Class<?> type : table.implementations(Object.class)) {
            for (Method method : type.getMethods()) {
                if (method.isAnnotationPresent(NotSupported.class)) {
                    expectUnsupported(allocate.invoke(unsafe.get(null), type), method);
                    checked.add(method.getName());
                }
            }
        }
        assertTrue(checked.containsAll(Arrays.asList("startMonitor", "startRecording")));
    }

    private static void expectUnsupported(Object object, Method method) {
        Object[] zeros = Stream.of(method.getParameterTypes())
                .map(type -> Array.get(Array.newInstance(type, 1), 0)).toArray();
        Throwable thrown = assertThrows(InvocationTargetException.class,
                () -> method.invoke(object, zeros)).getCause();
        Class<?> checked = MethodNotSupportedException.class;
        assertEquals(Arrays.asList(method.getExceptionTypes()).contains(checked) ? checked
                : PlatformException.class, thrown.getClass().getSuperclass(), method.toString());
        assertTrue(thrown.getMessage().matches("\\w+." + method.getName() + ".* not supported.*"));
    }

    @Test
    void every_event_and_value_class_is_used_by_the_implementation() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (File file : new File("ctimanager/client/java/src/com/cisco/jtapi").listFiles()) {
            sources.append(file.isFile() ? read(file.toPath()) : "");
        }
        for (File file : new File("ctimanager/client/java/api").listFiles()) {
            sources.append(read(file.toPath()));
        }
        assertEquals("", Stream.of(Ev.class, Value.class)
                .flatMap(type -> table.implementations(type).stream()).map(Class::getSimpleName)
                .filter(name -> sources.indexOf("new " + name) < 0
                        && sources.indexOf(name + "::new") < 0)
                .collect(Collectors.joining(" ")));
    }

    @Test
    void limited_methods_are_not_listed_as_supported() {
        String page = table.update("");
        for (String entry : Arrays.asList("setTracePath (no effect)",
                "setDNDChangedEvFilter (no effect)", "getVoiceMailPilot (always `\"\"`)",
                "getBitRate (always `0`)", "hold (ignores `contentId`)",
                "register (ignores `algorithms`)", "redirect (ignores `facCode`, `cmcCode`)")) {
            assertTrue(page.contains(entry), entry);
        }
        assertFalse(page.contains("setRTPEventsEnabled ("));
        assertTrue(page.contains("Address, Alarm, Call, "), "Call.connect has no ignored argument");
    }

    /** A setter that only stores its argument needs the note exactly if nothing uses the value. */
    @Test
    void setters_without_an_effect_say_so() throws IOException {
        Map<String, String> sources = new TreeMap<>();
        for (File file : new File("ctimanager/client/java/src/com/cisco/jtapi").listFiles()) {
            sources.put(file.getName(), file.isFile() ? read(file.toPath()) : "");
        }
        sources.put("InertProperties.java", read(Paths.get(System.getenv("REHOME_BUILD"),
                "jtapi/gen/com/cisco/jtapi/InertProperties.java")));
        Pattern setter = Pattern.compile("public void set(\\w+)\\([^{]*\\{[^{}]*?"
                + "(?:set\\((\"\\w+\"), value\\)|\\b(\\w+) = \\w+);"
                + "( // support: no effect)?\n    }");
        Set<String> checked = new TreeSet<>();
        sources.forEach((file, source) -> {
            String others = sources.values().stream().filter(other -> !other.equals(source))
                    .collect(Collectors.joining());
            for (Matcher found = setter.matcher(source); found.find(); ) {
                String field = found.group(3);
                // Its declaration, the setter and a getter each name a field once.
                boolean used = field == null ? others.contains(found.group(2))
                        : others.contains(".get" + found.group(1) + "(")
                                || source.replaceAll("return " + field + ";", "")
                                        .split("\\b" + field + "\\b").length > 3;
                assertEquals(used, found.group(4) == null, file + " set" + found.group(1));
                checked.add(found.group(1));
            }
        });
        assertTrue(checked.containsAll(Arrays.asList("TracePath", "TransferEnable")), "" + checked);
    }

    /** Applications cast to these classes, and cannot catch an exception that is not declared. */
    @Test
    void public_classes_declare_the_exceptions_of_their_interfaces() throws Exception {
        Set<String> narrowed = new TreeSet<>();
        for (Class<?> api : table.interfaces()) {
            for (Method method : api.getDeclaredMethods()) {
                Set<Class<?>> expected = new HashSet<>(Arrays.asList(method.getExceptionTypes()));
                expected.removeIf(RuntimeException.class::isAssignableFrom);
                for (Class<?> type : table.implementations(api)) {
                    Method own = type.getMethod(method.getName(), method.getParameterTypes());
                    if (!own.isDefault()
                            && !Arrays.asList(own.getExceptionTypes()).containsAll(expected)) {
                        narrowed.add(own.getDeclaringClass().getSimpleName() + "." + own.getName());
                    }
                }
            }
        }
        assertEquals(Collections.emptySet(), narrowed);
    }
}
