package rehome.tools;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an .api file. A declaration starts in the first column and its members are indented by four
 * spaces. A line with more indentation continues the previous one, and one that starts with # is a
 * comment. A declaration may list several names, which then have the same supertypes and members.
 *
 * <pre>
 * package a.b                        the package of the following declarations
 * interface A=100, B : C, D          A.ID is 100, B.ID is 101; both extend C and D
 *     IDLE=16 BUSY NAME="text"       constants; BUSY is 17
 *     int size, find(Call) throws E  methods with the same result and exceptions
 *     void f(int x | int y)          overloads: the parameters may end at each bar
 *     property int Size              getSize and setSize
 * exception E : Exception            its methods return its constructor's arguments
 * extend A                           more members of A
 * class K                            a class of the JDK or of ../src
 * alias X : E, F                     an abbreviation in throws lists
 * </pre>
 *
 * <p>The other declarations generate parts of the implementation. A method that they do not list
 * throws the "not supported" exception.
 *
 * <pre>
 * base ABase : A, B                  an interface with a default for every method
 * value A(getX, getY = 2)            new AImpl(x); getY returns the Java expression
 * event A(getX)                      new AImpl(subject, context, x)
 * bean A(getY = 2)                   new AImpl(), with a field per property; y starts as 2
 * inert C(getX = flag("K"), f) : A   a class in which setX only stores K, and f does nothing
 * </pre>
 */
final class ApiReader {
    private static final String NAME = "[A-Za-z]\\w*";
    private static final String TYPE = NAME + "(?:\\[\\]){0,2}";
    private static final Pattern HEADING = Pattern.compile("(\\w+) (.+?)(?: ?: ?([\\w, ]+))?");
    private static final Pattern DECLARED =
            Pattern.compile("(" + NAME + ")(?:=(\\S+)|\\((.*)\\))?");
    private static final Pattern GETTER = Pattern.compile("(" + NAME + ")(?: ?= ?(.+))?");
    private static final Pattern CONSTANT =
            Pattern.compile("([A-Z][A-Z0-9_]*)(?:=(\"\\w*\")|=(.+))?");
    private static final Pattern METHODS =
            Pattern.compile("(property )?(" + TYPE + ") (.+?)(?: throws (.+))?");
    private static final Pattern METHOD = Pattern.compile("(" + NAME + ")(?:\\((.*)\\))?");
    private static final Pattern PARAMETER = Pattern.compile("(" + TYPE + ")(?: (" + NAME + "))?");

    private final List<Declaration> declarations = new ArrayList<>();
    /** The declarations that the next member belongs to. */
    private final List<Declaration> current = new ArrayList<>();
    private String packageName = JavaFile.IMPLEMENTATION;
    private String location;
    /** The value of the next constant in the statement, or null before the first. */
    private Integer next;

    private ApiReader() {}

    static List<Declaration> read(String fileName, String text) {
        ApiReader reader = new ApiReader();
        String[] lines = text.replace("\uFEFF", "").replace("\t", "    ").split("\\R");
        StringBuilder statement = new StringBuilder();
        for (int i = 0; i < lines.length; i++) {
            if (lines[i].trim().isEmpty() || lines[i].trim().startsWith("#")) {
                continue;
            }
            if (statement.length() == 0 || !lines[i].startsWith("     ")) {
                reader.statement(statement.toString());
                statement.setLength(0);
                reader.location = fileName + ":" + (i + 1);
            }
            statement.append(lines[i]);
        }
        reader.statement(statement.toString());
        return reader.declarations;
    }

    private void statement(String indented) {
        String text = indented.trim().replaceAll(" +", " ");
        next = null;
        if (text.isEmpty()) {
            return;
        }
        if (!indented.startsWith(" ")) {
            heading(text);
        } else if (current.isEmpty()) {
            throw error("a member must follow interface, exception or extend;"
                    + " indent a continuation line by eight spaces");
        } else if (text.contains("=") || text.matches("[A-Z0-9_ ]+")) {
            constants(text);
        } else {
            methods(text);
        }
    }

    private void heading(String text) {
        Matcher heading = match(HEADING, text, "KEYWORD NAME [: SUPERTYPES]");
        current.clear();
        if (heading.group(1).equals("package")) {
            packageName = match(Pattern.compile("[a-z][a-z0-9.]*"), heading.group(2),
                    "a package name").group();
            return;
        }
        Declaration.Kind kind = kind(heading.group(1));
        for (String item : split(heading.group(2))) {
            Matcher parts = match(DECLARED, item, "NAME, NAME=ID or NAME(GETTERS)");
            Declaration declaration = new Declaration(location, kind, packageName, parts.group(1));
            declaration.supertypes.addAll(split(heading.group(3)));
            if (parts.group(2) != null || next != null) {
                declaration.addConstant(location, "ID", number(parts.group(2)));
            }
            for (String listed : split(parts.group(3))) {
                Matcher getter = match(GETTER, listed, "GETTER or GETTER = EXPRESSION");
                declaration.getters.put(getter.group(1), getter.group(2));
            }
            declarations.add(declaration);
            if (kind == Declaration.Kind.INTERFACE || kind == Declaration.Kind.EXCEPTION
                    || kind == Declaration.Kind.EXTEND) {
                current.add(declaration);
            }
        }
    }

    private Declaration.Kind kind(String keyword) {
        try {
            return Declaration.Kind.valueOf(keyword.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw error("unknown keyword '" + keyword + "'; use package or one of "
                    + Arrays.toString(Declaration.Kind.values()).toLowerCase(Locale.ROOT));
        }
    }

    private void constants(String text) {
        for (String item : text.split(" ")) {
            Matcher parts = match(CONSTANT, item, "CONSTANT or CONSTANT=VALUE");
            String literal = parts.group(2) != null ? parts.group(2) : number(parts.group(3));
            current.forEach(owner -> owner.addConstant(location, parts.group(1), literal));
        }
    }

    /** Returns the literal of the given number, or of the next one if there is none. */
    private String number(String text) {
        if (text != null) {
            try {
                next = text.startsWith("0x") ? Integer.parseUnsignedInt(text.substring(2), 16)
                        : Integer.parseInt(text);
            } catch (NumberFormatException e) {
                throw error("expected a 32-bit number, found '" + text + "'");
            }
        } else if (next == null) {
            throw error("the first constant of a line needs a value");
        }
        int value = next++;
        return value == (short) value ? Integer.toString(value) : String.format("0x%08X", value);
    }

    private void methods(String text) {
        Matcher line = match(METHODS, text, "TYPE METHODS [throws EXCEPTIONS]");
        String type = line.group(2);
        List<String> exceptions = split(line.group(4));
        for (String item : split(line.group(3))) {
            if (line.group(1) == null) {
                overloads(type, item, exceptions);
            } else {
                overloads(type, "get" + item, exceptions);
                overloads("void", "set" + item + "(" + type + " value)", exceptions);
            }
        }
    }

    private void overloads(String result, String text, List<String> exceptions) {
        Matcher method = match(METHOD, text, "METHOD or METHOD(PARAMETERS)");
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String group : Objects.toString(method.group(2), "").split("\\|")) {
            for (String item : split(group)) {
                Matcher parts = match(PARAMETER, item, "TYPE or TYPE NAME");
                String name = parts.group(2) != null ? parts.group(2)
                        : Signature.variableName(item.replace("[]", "s"));
                if (parameters.put(name, parts.group(1)) != null || name.equals(parts.group(1))) {
                    throw error("give the parameter '" + item + "' a unique name");
                }
            }
            for (Declaration owner : current) {
                Signature signature =
                        new Signature(location, owner.name, result, method.group(1), parameters);
                signature.exceptions.addAll(exceptions);
                owner.methods.add(signature);
            }
        }
    }

    /** Splits a list, which may be null, at the commas that are outside brackets. */
    private List<String> split(String list) {
        List<String> items = new ArrayList<>();
        if (list == null || list.trim().isEmpty()) {
            return items;
        }
        int depth = 0;
        int start = 0;
        for (int i = 0; i <= list.length() && depth >= 0; i++) {
            char c = i < list.length() ? list.charAt(i) : ',';
            if (c == '(' || c == '{') {
                depth++;
            } else if (c == ')' || c == '}') {
                depth--;
            } else if (c == ',' && depth == 0) {
                items.add(list.substring(start, i).trim());
                start = i + 1;
            }
        }
        if (depth != 0) {
            throw error("unbalanced parentheses; indent a continuation line by eight spaces");
        }
        return items;
    }

    private Matcher match(Pattern pattern, String text, String expected) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw error("expected " + expected + ", found '" + text + "'");
        }
        return matcher;
    }

    private DeclarationException error(String message) {
        return new DeclarationException(location, message);
    }
}
