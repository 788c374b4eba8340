package rehome.tools;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One name declared in an .api file, with its members. */
final class Declaration {
    enum Kind { INTERFACE, EXCEPTION, EXTEND, CLASS, ALIAS, BASE, EVENT, VALUE, BEAN, INERT }

    final String location;
    final Kind kind;
    final String packageName;
    final String name;
    final List<String> supertypes = new ArrayList<>();
    /** Java literals by name. */
    final Map<String, String> constants = new LinkedHashMap<>();
    final List<Signature> methods = new ArrayList<>();
    /** The listed getters of an event, value or bean, each with its expression or null. */
    final Map<String, String> getters = new LinkedHashMap<>();

    Declaration(String location, Kind kind, String packageName, String name) {
        this.location = location;
        this.kind = kind;
        this.packageName = packageName;
        this.name = name;
    }

    void addConstant(String where, String constant, String literal) {
        if (constants.put(constant, literal) != null) {
            throw new DeclarationException(where, name + "." + constant + " is declared twice");
        }
    }
}
