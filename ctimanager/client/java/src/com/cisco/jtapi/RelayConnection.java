package com.cisco.jtapi;

import static com.cisco.jtapi.extensions.CiscoJtapiException.*;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.*;
import java.net.*;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.regex.*;
import javax.net.ssl.KeyManager;

/** A connection to the relay (remote.md). Tests can use it to run commands on the cluster. */
public final class RelayConnection implements AutoCloseable {
    static final int SILENCE_SECONDS = 30;
    /** The groups are the scheme, the host, the port and the fingerprint. */
    static final Pattern ADDRESS = Pattern.compile("(?i)(?:(tcp|tls)://)?([\\w.-]+|"
            + "\\[[\\w:.%]+]):(\\d{1,5})/?(?:\\?sha256=((?:\\p{XDigit}{2}:?){32}))?");

    BufferedReader in;
    OutputStream out;
    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final Matcher address;
    private final Message hello;

    /** Connects and says hello. Throws PlatformException. */
    RelayConnection(Settings settings, Request request, int seconds) {
        String text = settings.variable("relay");
        address = ADDRESS.matcher(text);
        boolean valid = address.matches() && Integer.parseInt(address.group(3)) <= 65535;
        String pin = valid ? address.group(4) : null;
        boolean tls = valid && ("tls".equalsIgnoreCase(address.group(1))
                || pin != null || !settings.variable("cert.file").isEmpty());
        if (!valid || tls && "tcp".equalsIgnoreCase(address.group(1))) {
            throw new PlatformExceptionImpl(CTIERR_INVALID_PARAMETER, "REHOME_RELAY (rehome.relay)"
                    + " is '" + text + "'; " + (valid ? "a certificate needs tls://" : "use"
                    + " HOST:PORT or tls://HOST:PORT?sha256=HEX, as 'rehome env' prints it"));
        }
        try {
            KeyManager[] keys = RelayTls.keys(settings); // slow, so before the relay's time limit
            socket.connect(new InetSocketAddress(
                    address.group(2), Integer.parseInt(address.group(3))), seconds * 1000);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(seconds * 1000);
            Socket link = tls ? RelayTls.handshake(socket, settings, keys, pin) : socket;
            in = new BufferedReader(new InputStreamReader(link.getInputStream(), UTF_8));
            out = link.getOutputStream();
            hello = ask(request.with("hello", 1));
            if (!hello.event().equals("Hello") || hello.number("version") != 1) {
                throw new IOException("it does not use version 1 of the relay protocol");
            }
            socket.setSoTimeout(SILENCE_SECONDS * 1000);
        } catch (IOException | GeneralSecurityException e) {
            close();
            throw new PlatformExceptionImpl(CTIERR_CTI_FAILURE, "cannot connect to " + this + ": "
                    + (e instanceof UnknownHostException ? "unknown host" : e.getMessage())
                    + "; check REHOME_RELAY against 'rehome env' on the cluster's machine");
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Opens a connection for commands, with REHOME_RELAY_TOKEN, or returns null if no relay is
     * set. An exclusive connection waits until no other is open. Throws PlatformException.
     */
    public static RelayConnection open(boolean exclusive) {
        Settings settings = Settings.load().with("rehome.cert.file", "");
        String token = settings.variable("relay.token");
        if (settings.isRemote() && token.isEmpty()) {
            throw new PlatformExceptionImpl(CTIERR_CTI_FAILURE, "commands need REHOME_RELAY_TOKEN");
        }
        return !settings.isRemote() ? null : new RelayConnection(settings, new Request("")
                .with("token", token).with("exclusive", exclusive), SILENCE_SECONDS);
    }

    /** Returns a field of the relay's Hello event, such as "topology" or "speed". */
    public String get(String field) {
        return hello.text(field);
    }

    /** Runs a command, such as "kill", "ccm1", and returns its output. Throws if it fails. */
    public synchronized String run(String... command) throws IOException {
        Message result = ask(new Request("").with("command", Arrays.asList(command)));
        if (!result.text("status").equals("0")) {
            throw new IOException((result.text("output") + result.text("error")).trim());
        }
        return result.text("output");
    }

    private Message ask(Request request) throws IOException {
        try {
            out.write((request.object() + "\n").getBytes(UTF_8));
            int first;
            do {
                first = in.read();
            } while (first == '\n');
            Message reply = Message.parse(first == '{' ? "{" + in.readLine() : "");
            if (reply.event().equals("RelayError")) {
                String why = this + ": " + reply.text("text");
                throw why.contains("certificate") ? RelayTls.refusal(why)
                        : new PlatformExceptionImpl(CTIERR_CTI_FAILURE, why);
            }
            return reply;
        } catch (IOException | IllegalArgumentException e) {
            close(); // a late reply must not be taken for that of the next command
            throw e instanceof IOException ? (IOException) e
                    : new IOException("it closed the connection, or is not a relay");
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is released in any case.
        }
    }

    @Override
    public String toString() {
        return "the relay at " + address.group(2) + ":" + address.group(3);
    }
}
