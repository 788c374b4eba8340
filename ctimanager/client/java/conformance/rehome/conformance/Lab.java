package rehome.conformance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The user's file with the login and the roles. Errors never quote it: it can hold a password. */
public final class Lab {
    /** Stands for a device or number that has no role. */
    static final String OTHER = "OTHER";

    final Map<Role, String> devices = new EnumMap<>(Role.class);
    /** Has every available role. The first number is the one to dial. Survey adds the lines. */
    final Map<Role, List<String>> numbers = new EnumMap<>(Role.class);
    final String file;
    String ctimanagers;
    String user;
    String password;
    /** The ends of the provider strings: of the recorded provider, and of the second one. */
    String options = "";
    String options2;
    String version;
    private final Map<String, Integer> lines = new HashMap<>();

    public Lab(TextFile text) {
        file = text.name;
        int number = 0;
        for (String line : text.lines()) {
            number++;
            if (line.trim().matches("(?s)|[#;].*|\\[.*]")) {
                continue;
            }
            String[] pair = line.split("[=:]", 2);
            String key = pair[0].trim().toUpperCase(Locale.ROOT);
            Integer earlier = lines.put(key, number);
            require(pair.length == 2, key, "expected NAME = VALUE");
            require(earlier == null, key, "line " + earlier + " has the same name; remove one");
            String value = key.equals("PASSWORD") ? pair[1] : pair[1].split(" [#;]( |$)", 2)[0];
            set(key, value.trim().replaceFirst("^([\"'])(.*)\\1$", "$2"));
        }
        if (ctimanagers == null || user == null) {
            throw new KitException(file + ": add the line \""
                    + (user == null ? "user = NAME" : "ctimanagers = HOST, HOST") + "\"");
        }
        options2 = options2 == null ? options : options2;
    }

    /** CUCM can mark a certificate as compromised if two providers use it at once. */
    void checkCertificates(boolean secureByDefault) {
        String first = instance(options);
        String second = instance(options2);
        boolean secure = secureByDefault
                || (options + options2).matches("(?is).*;\\s*(InstanceID|CertPath|CAPF)\\s*=.*");
        if (secure && (first.isEmpty() || second.isEmpty() || first.equalsIgnoreCase(second))) {
            throw new KitException(file + ": every flow opens two providers, and CUCM allows only"
                    + " one for each certificate. Give user " + user + " a second CAPF profile, and"
                    + " put a different InstanceID into each of \"options\" and \"options2\".");
        }
    }

    private static String instance(String options) {
        Matcher last = Pattern.compile("(?is).*;\\s*InstanceID\\s*=([^;]*).*").matcher(options);
        return last.matches() ? last.group(1).trim() : "";
    }

    private void set(String key, String value) {
        require(!value.isEmpty(), key, "the value is missing; add it, or remove the line");
        require(key.startsWith("OPTIONS") || !value.contains(";"), key,
                "JTAPI does not allow a semicolon here; remove it");
        List<String> words = new ArrayList<>(Statement.words(value.replace(',', ' ')));
        switch (key) {
            case "CTIMANAGERS":
                ctimanagers = String.join(",", words);
                break;
            case "USER":
                user = value;
                break;
            case "PASSWORD":
                password = value;
                break;
            case "OPTIONS":
                options = ";" + value;
                break;
            case "OPTIONS2":
                options2 = ";" + value;
                break;
            case "VERSION":
                require(value.matches("\\d\\d?(\\.\\d([.(]\\d(\\.\\d{5}(-\\d+)?)?\\)?)?)?(SU\\d)?"),
                        key, "expected a CUCM version such as 14.0.1.13900-155");
                version = value;
                break;
            case "PARK":
                require(value.matches("(?i)yes|no|true|false"), key, "expected yes or no");
                if (value.matches("(?i)yes|true")) {
                    numbers.put(Role.PARK, new ArrayList<>());
                }
                break;
            default:
                assign(key, words);
        }
    }

    private void assign(String key, List<String> words) {
        Role role = Arrays.stream(Role.values())
                .filter(known -> known.name().equals(key) && known.kind != Role.Kind.DERIVED)
                .findAny().orElseThrow(() -> error(key, "unknown name; --help lists the names"));
        String expected = role.isDevice() ? "expected a device name, and optionally its number"
                : "expected one number, without spaces";
        require(!words.isEmpty(), key, expected);
        if (role.isDevice()) {
            devices.put(role, words.remove(0));
        }
        require(role.kind == Role.Kind.SIMULATED
                || String.join(" ", words).matches("(\\\\?\\+)?[0-9*#]*"), key, expected);
        words.replaceAll(Lab::dialable);
        numbers.put(role, words);
    }

    private void require(boolean condition, String key, String problem) {
        if (!condition) {
            throw error(key, problem);
        }
    }

    KitException error(String key, String problem) {
        return new KitException(file + ":" + lines.get(key) + ": " + problem);
    }

    /** CUCM stores a leading plus sign with a backslash. */
    static String dialable(String number) {
        return number.replace("\\", "");
    }

    List<Role> phones() {
        return devices.keySet().stream().filter(role -> role.kind == Role.Kind.PHONE)
                .collect(Collectors.toList());
    }

    /** The only source of numbers for requests, so a flow cannot dial any other. */
    String numberOf(String role) {
        return numbers.get(Role.valueOf(role)).get(0);
    }

    String roleOfNumber(String number) {
        return numbers.keySet().stream().filter(role -> number != null
                && numbers.get(role).contains(dialable(number)))
                .map(Role::name).findFirst().orElse(OTHER);
    }

    String roleOfDevice(String name) {
        return devices.keySet().stream().filter(role -> devices.get(role).equalsIgnoreCase(name))
                .map(Role::name).findFirst().orElse(OTHER);
    }
}
