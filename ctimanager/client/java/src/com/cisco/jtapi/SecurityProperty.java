package com.cisco.jtapi;

import java.io.File;
import java.util.*;
import java.util.stream.Stream;

/** Cisco's security settings for one instance of a user. They select its certificate. */
final class SecurityProperty {
    /** The keys of getSecurityPropertyForInstance, in the order of a record in jtapi.ini. */
    private static final List<String> KEYS = Arrays.asList("user", "instanceID", "AuthCode", "TFTP",
            "TFTPPort", "CAPF", "CAPFPort", "CertPath");

    private final Hashtable<String, Object> table = new Hashtable<>();
    final boolean secure;
    final String passphrase;
    /** Whether the application has set it, as opposed to jtapi.ini. */
    boolean explicit;

    SecurityProperty(boolean secure, String passphrase, String... fields) {
        this.secure = secure;
        this.passphrase = Objects.toString(passphrase, "");
        for (int i = 0; i < KEYS.size(); i++) {
            table.put(KEYS.get(i), i < fields.length ? Objects.toString(fields[i], "").trim() : "");
        }
    }

    /** Parses the value of SecurityProperty. Only an explicit false turns security off. */
    static Stream<SecurityProperty> parse(String records) {
        return Arrays.stream(records.split(";")).map(record -> record.split(","))
                .filter(fields -> fields.length > 1).map(fields -> new SecurityProperty(
                fields.length < 9 || !fields[8].trim().matches("(?i)false|0"), "", fields));
    }

    String get(String key) {
        return (String) table.get(key);
    }

    boolean isFor(String user, String instance) {
        return get("user").equalsIgnoreCase(user) && get("instanceID").equals(instance);
    }

    Hashtable<String, Object> toTable(Settings settings) {
        Hashtable<String, Object> copy = new Hashtable<>(table);
        copy.put("securityOption", secure);
        copy.put("certificateStatus", !settings.isRemote() || select(settings) != null);
        return copy;
    }

    /** Returns the settings with this instance's certificate, or null if it has none. */
    Settings select(Settings settings) {
        File path = new File(get("CertPath").isEmpty() ? "." : get("CertPath").replace('\\', '/'));
        Settings selected = Stream.of(get("user") + "-" + get("instanceID"), get("user"))
                .flatMap(name -> Stream.of(name + ".p12", name + ".pfx", name + ".pem"))
                .map(name -> new File(path, name)).filter(File::exists).findFirst()
                .map(file -> settings.with("rehome.cert.file", file.getPath())).orElse(null);
        if (selected == null) {
            return settings.variable("cert.file").isEmpty() ? null : settings;
        }
        return passphrase.isEmpty() ? selected : selected.with("rehome.cert.password", passphrase);
    }

    /** Like select, but throws PlatformException if the certificate is missing. */
    Settings require(Settings settings) {
        if (select(settings) == null) {
            throw RelayTls.refusal(String.format("user %s has no certificate in the certificate"
                    + " path '%s'; run 'rehome admin add usercert %3$s --file %3$s.pem' on the"
                    + " cluster's machine, and copy the file there or name it in REHOME_CERT_FILE",
                    get("user"), get("CertPath"), shellWord(get("user"))));
        }
        return select(settings);
    }

    private static String shellWord(String text) {
        return text.matches("[-\\w./:,+@%=]+") ? text : "'" + text.replace("'", "'\"'\"'") + "'";
    }
}
