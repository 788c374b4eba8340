package com.cisco.jtapi;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reaches a bridge through the relay. */
final class RelayTransport extends StreamTransport {
    private final RelayConnection relay;

    RelayTransport(Settings settings) {
        String name = !settings.variable("app").isEmpty() ? settings.variable("app")
                : name(System.getProperty("sun.java.command", ""),
                        System.getProperty("java.class.path", ""));
        String join = settings.variable("token");
        relay = new RelayConnection(settings, new Request("").with("keepalive", true)
                .with("name", name).with("hosts", settings.environment().get("REHOME_HOSTS"))
                .with("join", join.isEmpty() ? null : join), settings.get(Settings.Timer.CONNECT));
    }

    /** Providers share a connection if this is equal. */
    static List<Object> key(Settings settings) {
        return Stream.of("relay", "app", "hosts", "ca.file", "cert.file", "cert.password")
                .map(settings::variable).collect(Collectors.toList());
    }

    /** Returns the simple name of the main class or jar of a command line, or null. */
    static String name(String command, String jar) {
        // With -jar, the class path is that file, whose name can contain spaces.
        String name = jar.endsWith(".jar") && command.startsWith(jar)
                ? jar.replaceAll(".*[/\\\\]|\\.jar$", "")
                : command.split(" ", 2)[0].replaceFirst(".*[/.]", "");
        return name.matches("\\w[\\w.-]{0,31}") ? name : null;
    }

    @Override
    public void start(Bridge receiver) {
        start(receiver, relay.in, relay.out, SHORTEST_TICK_MS);
    }

    @Override
    void tick(int silence) {
        send("");
    }

    @Override
    String ended(IOException error) {
        return "lost the connection to " + relay + (error instanceof SocketTimeoutException
                ? ", which was silent for " + RelayConnection.SILENCE_SECONDS + " s"
                : error == null ? "" : ": " + error.getMessage());
    }

    @Override
    void abort() {
        relay.close();
    }
}
