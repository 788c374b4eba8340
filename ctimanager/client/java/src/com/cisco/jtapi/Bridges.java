package com.cisco.jtapi;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The bridges of this JVM, one for each cluster and certificate that has a provider. */
final class Bridges {
    private static final Pattern ADDRESS = Pattern.compile("127\\.(\\d+)\\.0\\.\\d+");
    private static final Map<List<Object>, Bridge> RUNNING = new HashMap<>();

    private Bridges() {
    }

    /** Creates a provider on the bridge for its cluster, which is started if necessary. */
    static synchronized ProviderImpl attach(Login login) {
        Map<String, String> environment = login.settings.environment();
        String host = login.hosts.get(0);
        List<Object> key = login.settings.isRemote() ? RelayTransport.key(login.settings)
                : Arrays.asList(login.settings.command(), environment, cluster(environment, host));
        RUNNING.values().removeIf(Bridge::isClosed);
        Bridge bridge = RUNNING.get(key);
        if (bridge != null) {
            synchronized (bridge.lock) {
                if (!bridge.isClosed()) {
                    return new ProviderImpl(bridge, login);
                }
            }
        }
        bridge = Bridge.start(login.settings.isRemote()
                ? new RelayTransport(login.settings) : new BridgeProcess(login.settings, host));
        RUNNING.put(key, bridge);
        return new ProviderImpl(bridge, login);
    }

    /** Returns the number of the cluster if the host selects one, as in app-bridge.md. */
    static String cluster(Map<String, String> environment, String host) {
        if (!environment.getOrDefault("REHOME_RUN", "").isEmpty()
                || !environment.getOrDefault("REHOME_CLUSTER", "").isEmpty()) {
            return "";
        }
        String target = Arrays.stream(environment.getOrDefault("REHOME_HOSTS", "").split("[,\n]"))
                .map(alias -> alias.split("="))
                .filter(pair -> pair.length == 2 && pair[0].trim().equalsIgnoreCase(host))
                .map(pair -> pair[1].trim()).findFirst().orElse(host);
        Matcher address = ADDRESS.matcher(target);
        return address.matches() ? address.group(1) : "";
    }
}
