package rehome.tools;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Generates bases, events, values and beans. */
final class Implementations {
    /** An event extends the hand-written NAMEImpl of the first of these that it implements. */
    private static final List<String> EVENT_ROOTS =
            Arrays.asList("TermConnEv", "ConnEv", "CallEv", "AddrEv", "TermEv", "ProvEv");
    /** The other interfaces whose methods those classes provide. */
    private static final List<String> EVENT_COMMON =
            Arrays.asList("Ev", "CallCtlEv", "CallCtlCallEv", "CiscoCallEv", "CiscoProvEv",
                    "MediaEv");

    private final Api api;

    Implementations(Api api) {
        this.api = api;
    }

    JavaFile base(Declaration type) {
        Set<Declaration> owners = api.ancestors(type);
        for (Declaration ancestor : api.ancestors(type)) {
            if (ancestor.kind == Declaration.Kind.BASE) {
                owners.removeAll(api.ancestors(ancestor));
            }
        }
        JavaFile file = new JavaFile(JavaFile.IMPLEMENTATION, type.name);
        file.add("@SuppressWarnings(\"rawtypes\")", "public interface " + type.name + " extends "
                + String.join(", ", type.supertypes) + " {");
        for (Signature method : Api.methods(owners)) {
            if (method.name.equals("getProviderCapabilities")) {
                file.override("default " + method.toJava(), "return getCapabilities();");
            } else if (method.name.endsWith("Capabilities")
                    && !method.result.equals("ProviderCapabilities")) {
                file.override("default " + method.toJava(),
                        "return Capabilities.of(" + method.result + ".class, this);");
            } else {
                unsupported(file, "default", method);
            }
        }
        return file.add("}");
    }

    JavaFile event(Declaration type) {
        Set<Declaration> owners = api.ancestors(type);
        Declaration root = EVENT_ROOTS.stream().map(api.types::get)
                .filter(it -> owners.contains(it) && !it.methods.isEmpty())
                .findFirst().orElseThrow(() -> new DeclarationException(type.location,
                        type.name + " extends none of " + EVENT_ROOTS + "; declare it as a value"));
        JavaFile file = begin(type, " extends " + root.name + "Impl");
        file.fields(arguments(type), root.methods.get(0).result + " subject, EventContext context",
                "", "subject, context");
        if (!type.getters.containsKey("getID")) {
            file.override("public int getID()", "return " + type.name + ".ID;");
        }
        owners.removeIf(it -> EVENT_ROOTS.contains(it.name) || EVENT_COMMON.contains(it.name));
        return getters(file, type, owners);
    }

    JavaFile value(Declaration type) {
        JavaFile file = begin(type, " extends Value").fields(arguments(type), "", "", "");
        file.override("Object[] fields()", arguments(type).stream().map(Signature::field)
                .collect(Collectors.joining(", ", "return new Object[] {", "};")));
        return getters(file, type, api.ancestors(type));
    }

    JavaFile bean(Declaration type) {
        type.getters.keySet().forEach(name -> getter(type, name));
        JavaFile file = begin(type, "");
        for (Signature method : Api.methods(api.ancestors(type))) {
            if (method.parameters.isEmpty()) {
                String initial = type.getters.get(method.name);
                file.add("", "private volatile " + method.result + " " + method.field()
                        + (initial == null ? ";" : " = " + initial + ";"));
                file.override("public " + method.toJava(), "return " + method.field() + ";");
            } else {
                file.override("public " + method.toJava(), method.field() + " = value;");
            }
        }
        return file.add("}");
    }

    JavaFile inert(Declaration type) {
        type.getters.keySet().forEach(name -> getter(type, name));
        JavaFile file = new JavaFile(JavaFile.IMPLEMENTATION, type.name).add(
                "public abstract class " + type.name + " implements " + type.supertypes.get(0)
                + " {", "abstract void set(String key, Object value);",
                "abstract boolean flag(String key);",
                "abstract String text(String key, String standard);",
                "abstract int number(String key, int standard);");
        for (Signature method : Api.methods(api.ancestors(type))) {
            String name = method.name.replaceFirst("^set", "get");
            String read = type.getters.get(name);
            String write = read == null ? "" : "set(" + read.split("[(,)]")[1] + ", value); ";
            if (type.getters.containsKey(name)) {
                file.override("public " + method.toJava(), method.result.equals("void")
                        ? write + "// support: no effect" : "return " + read + ";");
            }
        }
        return file.add("}");
    }

    private static JavaFile begin(Declaration type, String superclass) {
        String name = type.name + "Impl";
        return new JavaFile(JavaFile.IMPLEMENTATION, name).add("public final class " + name
                + superclass + " implements " + String.join(", ", type.supertypes) + " {");
    }

    private JavaFile getters(JavaFile file, Declaration type, Set<Declaration> owners) {
        type.getters.forEach((name, expression) -> {
            Signature getter = getter(type, name);
            file.override("public " + getter.toJava(),
                    "return " + (expression == null ? getter.field() : expression) + ";");
        });
        for (Signature method : Api.methods(owners)) {
            if (!type.getters.containsKey(method.name)) {
                unsupported(file, "public", method);
            }
        }
        return file.add("}");
    }

    private List<Signature> arguments(Declaration type) {
        return type.getters.keySet().stream().filter(name -> type.getters.get(name) == null)
                .map(name -> getter(type, name)).collect(Collectors.toList());
    }

    private Signature getter(Declaration type, String name) {
        Map<String, Signature> methods = new TreeMap<>();
        Api.methods(api.ancestors(type)).forEach(method -> methods.put(method.name, method));
        if (!methods.containsKey(name)) {
            throw new DeclarationException(type.location,
                    type.name + " has no method " + name + "; it has " + methods.keySet());
        }
        return methods.get(name);
    }

    private static void unsupported(JavaFile file, String modifier, Signature method) {
        String exception = method.exceptions.contains("MethodNotSupportedException")
                ? "MethodNotSupportedExceptionImpl" : "PlatformExceptionImpl";
        file.override("@NotSupported " + modifier + " " + method.toJava(), "throw new " + exception
                + "(\"" + method.owner + "." + method.key() + "\" + NotSupported.MESSAGE);");
    }
}
