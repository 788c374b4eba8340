package rehome.conformance;

import com.cisco.jtapi.extensions.*;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.telephony.Terminal;

/** Checks a lab file against the cluster and completes its numbers. It makes no change. */
final class Survey {
    private Survey() {
    }

    /** Also fills in the header of the log. */
    static void run(Session session, Log log) throws Exception {
        Lab lab = session.lab;
        for (Role role : lab.devices.keySet()) {
            findLine(lab, role, findDevice(session, role));
        }
        Set<String> protocols = new TreeSet<>();
        for (Role role : lab.phones()) {
            checkSharing(session, role);
            CiscoTerminal phone = session.terminal(role);
            ApiNames.ifPresent(() -> protocols.add(ApiNames.constant(phone.getProtocol(),
                    "PROTOCOL_", CiscoTerminalProtocol.class)));
        }
        for (Role role : lab.numbers.keySet()) {
            for (String number : lab.numbers.get(role)) {
                String first = lab.roleOfNumber(number);
                if (!first.equals(role == Role.Y ? "X" : role.name())) {
                    throw lab.error(role.name(), role == Role.Y ? "Y must have the line of X"
                            : role + " has the same number as " + first + "; choose another");
                }
            }
        }
        if (lab.devices.containsKey(Role.Y)) {
            lab.numbers.put(Role.SHARED, lab.numbers.get(Role.Y));
        }
        log.header.put("jar", jarVersion());
        log.header.put("cluster", lab.version != null ? lab.version : "unknown");
        if (lab.version == null) {
            ApiNames.ifPresent(
                    () -> log.header.put("cluster", version(session.provider.getVersion())));
        }
        log.header.put("phones", protocols.isEmpty() ? "unknown" : String.join(" and ", protocols));
    }

    private static Terminal findDevice(Session session, Role role) throws Exception {
        Lab lab = session.lab;
        String name = lab.devices.get(role);
        Terminal terminal = Session.list(session.provider.getTerminals()).stream()
                .filter(any -> any.getName().equalsIgnoreCase(name)).findAny()
                .orElseThrow(() -> lab.error(role.name(), "user " + lab.user + " has no device "
                        + name + "; check the name and the user's Controlled Devices"));
        lab.devices.put(role, terminal.getName());
        ApiNames.ifPresent(() -> {
            if (((CiscoTerminal) terminal).isRestricted()) {
                throw lab.error(role.name(), name + " is restricted; allow CTI control of it, and"
                        + " add the user to the \"Standard CTI Allow Control of Phones\" groups");
            }
        });
        if (terminal instanceof CiscoRouteTerminal != (role == Role.R)
                || role != Role.R && terminal instanceof CiscoMediaTerminal != (role == Role.P)
                || !lab.roleOfDevice(name).equals(role == Role.B2 ? "B" : role.name())) {
            throw lab.error(role.name(), name + " cannot be " + role + "; name " + role.meaning);
        }
        return terminal;
    }

    private static void findLine(Lab lab, Role role, Terminal terminal) {
        List<String> given = lab.numbers.get(role);
        List<String> lines = Session.list(terminal.getAddresses()).stream()
                .map(line -> Lab.dialable(line.getName())).collect(Collectors.toList());
        List<String> found = new ArrayList<>(lines);
        found.removeIf(line -> given.isEmpty() ? !line.matches("[0-9+*#]+")
                : !given.get(0).matches(Pattern.quote(line).replace("X", "\\E\\d\\Q")));
        if (found.size() != 1) {
            throw lab.error(role.name(), terminal.getName() + " has the lines " + lines
                    + "; choose one with \"" + role + " = " + terminal.getName() + " NUMBER\"");
        }
        given.addAll(found);
    }

    /** A call to a shared line would ring devices that the user has not named. */
    private static void checkSharing(Session session, Role role) throws Exception {
        Set<Role> allowed = role == Role.X || role == Role.Y ? EnumSet.of(Role.X, Role.Y)
                : EnumSet.of(role);
        for (Terminal other : session.address(role).getTerminals()) {
            if (allowed.stream().map(session.lab.devices::get).noneMatch(other.getName()::equals)) {
                throw session.lab.error(role.name(), "the line of " + role + " is also on "
                        + other.getName() + "; choose a line that is not shared");
            }
        }
    }

    static String jarVersion() {
        try {
            return version("" + Class.forName("CiscoJtapiVersion").getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            return "unknown";
        }
    }

    /** Keeps only the version number, so that no other text of the jar reaches the log. */
    private static String version(String text) {
        Matcher number = Pattern.compile("\\d+\\.\\d+\\(\\d+(\\.\\d+)?\\)").matcher("" + text);
        return !number.find() ? "unknown"
                : (text.startsWith("Rehome") ? "Rehome's " : "") + number.group();
    }
}
