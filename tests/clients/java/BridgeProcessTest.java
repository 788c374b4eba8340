package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.PlatformException;
import javax.telephony.Provider;
import javax.telephony.callcontrol.CallControlAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding, sharing and watching the bridge process, as configured by a real jtapi.ini. */
@Tag("real-time")
class BridgeProcessTest {
    @TempDir
    Path directory;

    /** Opens a provider, with a shell script in place of rehome. */
    private Provider open(String host, String script, String... settings) throws Exception {
        Path command = directory.resolve("my rehome");
        if (script != null) {
            Files.write(command, Arrays.asList("#!/bin/sh", script)).toFile().setExecutable(true);
        }
        Files.write(directory.resolve("jtapi.ini"),
                Arrays.asList("rehome.command=" + command, String.join("\n", settings)));
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            thread.setContextClassLoader(loader);
            return JtapiPeerFactory.getJtapiPeer(null).getProvider(host + ProviderFixture.LOGIN);
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private void fails(String expected, String script, String... settings) {
        String message = assertThrows(
                PlatformException.class, () -> open("ccm1", script, settings)).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void a_missing_or_broken_bridge_is_explained() {
        fails("-Drehome.command", null);
        fails("set REHOME_RELAY", null);
        fails("not valid JSON", "echo hello");
        fails("-- app-bridge --ctimanager ccm1 --keepalive 4800ms (rehome app-bridge exited with"
                + " status 3)", "echo \"$@\" >&2; exit 3");
    }

    @Test
    void a_frozen_bridge_times_out() {
        fails("has not responded for 1 s", "exec cat 3>&1 >/dev/null", "CtiRequestTimeout=1");
    }

    @Test
    void a_system_property_overrides_the_file() {
        System.setProperty("rehome.cluster", "wins");
        try {
            fails("-- wins", "echo $REHOME_CLUSTER >&2", "rehome.cluster=loses");
        } finally {
            System.clearProperty("rehome.cluster");
        }
    }

    @Test
    void an_alias_selects_the_bridge_of_its_cluster() {
        Map<String, String> environment = new HashMap<>();
        environment.put("REHOME_HOSTS", ",a=ccm1, B = 127.7.0.2");
        assertEquals("", Bridges.cluster(environment, "a"));
        assertEquals("7", Bridges.cluster(environment, "b"));
        environment.put("REHOME_RUN", "/run");
        assertEquals("", Bridges.cluster(environment, "127.1.0.1"));
    }

    @Test
    void secure_providers_share_a_bridge_until_the_last_one_ends() throws Exception {
        String name = "j" + Long.toHexString(System.nanoTime());
        String settings = "rehome.hosts=cucm.invalid=ccm2\nrehome.cluster=" + name;
        Path key = directory.resolve("app.key");
        Subprocess.run("rehome", "up", "tests/clients/java/provider.lua", "--cluster", name);
        try {
            Subprocess.run("rehome", "admin", "--cluster", name, "change", "userkey", "app",
                    "--file", key.toString());
            Provider first = open("ccm1", "echo $$ >>\"$0.log\"; exec rehome \"$@\"", settings);
            fails("missing.key", null, settings, "rehome.key=./missing.key");
            Provider second = open("cucm.invalid", null, settings, "rehome.key=" + key);
            first.shutdown();
            assertNull(((CallControlAddress) second.getAddress("1001")).getForwarding());
            second.shutdown();
            open("ccm1", null, settings).shutdown();
            assertEquals(2, Files.readAllLines(directory.resolve("my rehome.log")).size());
        } finally {
            Subprocess.run("rehome", "down", "--cluster", name);
        }
    }
}
