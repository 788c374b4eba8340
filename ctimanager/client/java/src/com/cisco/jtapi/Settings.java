package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoJtapiException;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The values of jtapi.ini and the rehome.* system properties; see docs/reference/jtapi.md. */
final class Settings {
    /** The defaults and ranges are those of docs/reference/parameters.md. */
    enum Timer {
        HEARTBEAT("DesiredServerHeartbeatInterval", 30, 86400, "heartbeat_s"),
        OPEN("ProviderOpenRequestTimeout", 200, 3600, "open_timeout_s"),
        RETRY("ProviderRetryInterval", 30, 3600, "retry_s"),
        REQUEST("CtiRequestTimeout", 30, 3600, "request_timeout_s"),
        REDIRECT("CtiRedirectRequestTimeout", 120, 3600, "redirect_timeout_s"),
        CONNECT("JavaSocketConnectTimeout", 15, 3600, "connect_timeout_s"),
        POSTCONDITION("JtapiPostConditionTimeout", 5, 3600, null),
        ROUTE_SELECT("RouteSelectTimeout", 5000, 600000, null);

        final String key;
        final int standard;
        final int max;
        /** The field of ProviderOpen, or null if the timer runs in the jar. */
        final String field;

        Timer(String key, int standard, int max, String field) {
            this.key = key;
            this.standard = standard;
            this.max = max;
            this.field = field;
        }
    }

    private static final String FILE = "jtapi.ini";

    private final Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final String source;

    Settings(String source, Map<?, ?> entries) {
        this.source = source;
        entries.forEach((key, value) -> values.put(key.toString(), value.toString().trim()));
    }

    /** Reads jtapi.ini, if there is one. System properties take precedence. */
    static Settings load() {
        Map<String, String> entries = new LinkedHashMap<>();
        String source = FILE;
        try {
            URL file = locate();
            if (file != null) {
                source = file.getPath();
                entries.putAll(IniFile.read(file));
            }
        } catch (IOException e) {
            throw new PlatformExceptionImpl("cannot read " + source + ": " + e.getMessage());
        }
        for (String name : System.getProperties().stringPropertyNames()) {
            if (name.startsWith("rehome.")) {
                entries.put(name, System.getProperty(name, ""));
            }
        }
        return new Settings(source, entries);
    }

    private static URL locate() throws IOException {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        URL found = loader == null ? null : loader.getResource(FILE);
        if (found == null) {
            found = Settings.class.getResource("/" + FILE);
        }
        for (File file : Arrays.asList(new File(FILE), new File(jarDirectory(), FILE))) {
            if (found == null && file.isFile()) {
                found = file.toURI().toURL();
            }
        }
        return found;
    }

    /** Returns null if the jar is not a plain file, for example inside another archive. */
    private static File jarDirectory() {
        try {
            URL jar = Settings.class.getProtectionDomain().getCodeSource().getLocation();
            return new File(jar.toURI()).getParentFile();
        } catch (URISyntaxException | RuntimeException e) {
            return null;
        }
    }

    Settings with(Map<String, String> overrides) {
        Settings copy = new Settings(source, Collections.emptyMap());
        copy.values.putAll(values);
        copy.values.putAll(overrides);
        return copy;
    }

    Settings with(String key, String value) {
        return with(Collections.singletonMap(key, value));
    }

    /** For "ca.file", returns the setting rehome.ca.file, or else the variable REHOME_CA_FILE. */
    String variable(String name) {
        String variable = "REHOME_" + name.replace('.', '_').toUpperCase(Locale.ROOT);
        // cmd.exe and Docker's environment files keep the quotes around a value.
        return values.getOrDefault("rehome." + name, System.getenv().getOrDefault(variable, "")
                .trim().replaceFirst("^([\"'])(.*)\\1$", "$2"));
    }

    boolean isRemote() {
        return !variable("relay").isEmpty();
    }

    String get(String key) {
        return values.getOrDefault(key, "");
    }

    int get(Timer timer) {
        int value = configured(timer);
        return value == 0 ? timer.standard : value;
    }

    /** Returns 0 if the timer is not set. */
    int configured(Timer timer) {
        String text = get(timer.key).split(";", 2)[0].trim();
        if (text.isEmpty()) {
            return 0;
        }
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) > timer.max) {
            throw new PlatformExceptionImpl(CiscoJtapiException.CTIERR_INVALID_PARAMETER,
                    source + ": " + timer.key + " is '" + text + "'; use a whole number of "
                    + (timer == Timer.ROUTE_SELECT ? "milliseconds" : "seconds")
                    + " from 1 to " + timer.max);
        }
        return Integer.parseInt(text);
    }

    int routeSelectTimeoutMs() {
        return get(Timer.ROUTE_SELECT);
    }

    List<String> ctiManagers() {
        try {
            return ProviderString.hosts(get("CtiManagers"));
        } catch (IllegalArgumentException e) {
            throw new PlatformExceptionImpl(CiscoJtapiException.CTIERR_INVALID_PARAMETER,
                    source + ": CtiManagers: " + e.getMessage());
        }
    }

    String command() {
        return get("rehome.command").isEmpty() ? "rehome" : get("rehome.command");
    }

    /** The environment of the bridge process. */
    Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(System.getenv());
        if (!get("rehome.cluster").isEmpty()) {
            environment.put("REHOME_CLUSTER", get("rehome.cluster"));
        }
        environment.merge("REHOME_HOSTS", get("rehome.hosts"), (old, own) -> own + "," + old);
        return environment;
    }
}
