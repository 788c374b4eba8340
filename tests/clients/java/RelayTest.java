package com.cisco.jtapi;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.*;

import com.cisco.jtapi.extensions.CiscoJtapiException;
import com.cisco.jtapi.extensions.CiscoJtapiPeer;
import com.cisco.jtapi.extensions.CiscoJtapiProperties;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import javax.telephony.JtapiPeerFactory;
import javax.telephony.PlatformException;
import javax.telephony.Provider;
import javax.telephony.events.ProvShutdownEv;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The jar as a client of a real relay. The users ivr and desk need certificates; app does not. */
@Tag("real-time")
class RelayTest {
    private static final int FAILURE = CiscoJtapiException.CTIERR_CTI_FAILURE;
    private static final int INVALID = CiscoJtapiException.CTIERR_INVALID_PARAMETER;
    private static final int SECURITY = CiscoJtapiException.CTIERR_USER_NOT_AUTH_FOR_SECURITY;
    private static final String CLUSTER = "j" + Long.toHexString(System.nanoTime());

    @TempDir
    static Path certificates;
    private static Message variables;
    private static String relay;

    @TempDir
    Path directory;
    private final List<Provider> providers = new ArrayList<>();
    private CiscoJtapiPeer peer;

    @BeforeAll
    static void startCluster() throws Exception {
        rehome("up tests/clients/java/relay.lua --relay --relay-at 127.0.0.1:0");
        rehome("admin add usercert ivr --file " + certificates.resolve("ivr.pem"));
        rehome("admin add usercert desk --password a,b --file "
                + certificates.resolve("desk-7.p12"));
        variables = Message.parse(rehome("env --json").replace('\n', ' '));
        relay = variables.text("REHOME_RELAY");
    }

    @AfterAll
    static void stopCluster() throws Exception {
        rehome("down");
    }

    @BeforeEach
    void useRelay() throws Exception {
        set("command", "/nonexistent");
        set("relay", relay);
        set("ca.file", variables.text("REHOME_CA_FILE"));
        peer = (CiscoJtapiPeer) JtapiPeerFactory.getJtapiPeer(null);
    }

    @AfterEach
    void forgetRelay() {
        providers.forEach(Provider::shutdown);
        System.getProperties().keySet().removeIf(key -> key.toString().startsWith("rehome."));
    }

    private static String rehome(String arguments) throws Exception {
        return Subprocess.run("sh", "-c", "rehome --cluster " + CLUSTER + " " + arguments);
    }

    private static void set(String name, Object value) {
        System.setProperty("rehome." + name, value.toString());
    }

    private Provider open(String user, String options) {
        Provider provider = peer.getProvider("ccm1;login=" + user + ";passwd=secret" + options);
        providers.add(provider);
        assertEquals("1001", assertDoesNotThrow(() -> provider.getAddresses())[0].getName());
        return provider;
    }

    private static void fails(int code, String expected, Executable action) {
        PlatformException e = assertThrows(PlatformException.class, action);
        assertTrue(e.getMessage().contains(expected), e.getMessage());
        assertEquals(code, ((CiscoJtapiException) e).getErrorCode(), e.getMessage());
    }

    private void fails(int code, String expected) {
        fails(code, expected, () -> open("app", ""));
    }

    @Test
    void a_lost_connection_shuts_down_its_providers_and_the_next_one_connects_again()
            throws Exception {
        set("app", "lost");
        set("hosts", "cucm.invalid=ccm1");
        Provider first = peer.getProvider("cucm.invalid;login=app;passwd=secret");
        Provider second = open("app", "");
        CountDownLatch ended = new CountDownLatch(2);
        for (Provider provider : Arrays.asList(first, second)) {
            provider.addObserver(events -> Arrays.stream(events)
                    .filter(ProvShutdownEv.class::isInstance).forEach(event -> ended.countDown()));
        }
        rehome("kill app:lost");
        ended.await();
        assertTrue(((ProviderImpl) first).failure.contains("rehome kill"));
        open("app", "");
    }

    @Test
    void the_relay_is_verified_by_its_fingerprint_or_its_authority() throws Exception {
        set("relay", "tls://" + relay);
        open("app", "");
        set("ca.file", certificates.resolve("ivr.pem"));
        fails(FAILURE, "is not signed by the authority in " + certificates.resolve("ivr.pem"));
        set("ca.file", "tests/clients/java/relay.lua");
        fails(SECURITY, "relay.lua: it has no complete BEGIN CERTIFICATE block");
        set("ca.file", "");
        fails(SECURITY, "REHOME_CA_FILE is not set");

        String fingerprint = Subprocess.run("keytool", "-J-XX:TieredStopAtLevel=1", "-printcert",
                "-sslserver", relay).replaceFirst("(?s).*?SHA-?256: (\\S+).*", "$1");
        set("relay", "tls://" + relay + "?sha256=" + fingerprint);
        open("app", "");
        set("relay", "tls://" + relay + "?sha256=" + fingerprint.replaceAll("\\w", "0"));
        fails(FAILURE, "another fingerprint");
    }

    @Test
    void grp_06_security_properties_select_each_users_certificate() throws Exception {
        fails(CiscoJtapiException.CTIERR_CONNECTION_ON_INVALID_PORT, "REHOME_CERT_FILE",
                () -> open("ivr", ""));
        CiscoJtapiProperties properties = peer.getJtapiProperties();
        String path = certificates.toString();
        assertFalse(properties.IsCertificateUpdated("desk", "7"));
        properties.setSecurityPropertyForInstance(
                "desk", "7", "123", "tftp", "69", "capf", "3804", path, true, "a,b");
        assertTrue(properties.IsCertificateUpdated("desk", "7"));
        Provider desk = open("desk", ";InstanceID=7");
        Provider ivr = open("ivr", ";InstanceID=1;CAPF=capf;CertPath=" + path);
        assertNotSame(((ProviderImpl) desk).bridge, ((ProviderImpl) ivr).bridge);
        assertSame(((ProviderImpl) desk).bridge, ((ProviderImpl) open("desk", "")).bridge);

        fails(SECURITY, "password",
                () -> open("desk", ";InstanceID=7;CertStorePassphrase=wrong"));
        fails(SECURITY, "'rehome admin add usercert desk --file desk.pem'",
                () -> open("desk", ";InstanceID=8;CertPath=" + path));
        fails(SECURITY, "user desk has no certificate", () -> properties
                .updateCertificate("desk", "8", "123", "tftp", "69", "capf", "3804", path));
        properties.updateCertificate("ivr", "2", "123", "tftp", "69", "capf", "3804", path);
        assertTrue(properties.IsCertificateUpdated("ivr", "2"));
        set("cert.file", certificates.resolve("ivr.pem"));
        fails(CiscoJtapiException.CTIERR_DIRECTORY_LOGIN_FAILED, "belongs to another user",
                () -> open("app", ""));
        set("relay", "tcp://" + relay);
        fails(INVALID, "a certificate needs tls://", () -> open("desk", ""));
    }

    @Test
    void a_certificate_file_is_read_as_editors_save_it_or_is_refused() throws Exception {
        String pem = new String(Files.readAllBytes(certificates.resolve("ivr.pem")), UTF_8);
        set("cert.file", Files.write(directory.resolve("my ivr.txt"),
                ("Issued to ivr\n" + pem).replace("\n", " \r\n").getBytes(UTF_16)));
        open("ivr", "");
        assertThrows(PlatformException.class, () -> open("desk", ""));
        set("cert.file", Files.copy(Paths.get(variables.text("REHOME_CA_FILE")),
                directory.resolve("ca.pem")));
        fails(SECURITY, "no complete BEGIN PRIVATE KEY block");
        set("cert.file", directory);
        fails(SECURITY, directory + ": no such file");

        Path foreign = directory.resolve("foreign.p12");
        Subprocess.run("keytool", "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "EC",
                "-dname", "CN=app", "-storetype", "PKCS12", "-storepass", "secret", "-keystore",
                foreign.toString());
        set("cert.file", foreign);
        set("cert.password", "secret");
        fails(SECURITY, "'rehome admin add usercert");
    }

    @Test
    void an_unusable_address_is_explained() throws Exception {
        for (String address : Arrays.asList("host", "host:65536", "https://host:1", "host:1 x",
                "tls://host:1?sha256=abcd", "tls://host:1?sha1=00")) {
            set("relay", address);
            fails(INVALID, "is '" + address + "'; use HOST:PORT");
        }
        set("relay", relay);
        set("app", "two words");
        fails(FAILURE, "the relay at " + relay + ": hello: the name (REHOME_APP)");
        try (Socket unused = new Socket()) {
            unused.bind(new InetSocketAddress("127.0.0.1", 0));
            set("relay", "127.0.0.1:" + unused.getLocalPort());
            fails(FAILURE, "Connection refused"); // some JDKs add to these words
            fails(FAILURE, "; check REHOME_RELAY");
        }
    }

    @Test
    void another_kind_of_server_is_explained() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            set("relay", "127.0.0.1:" + server.getLocalPort());
            for (String reply : Arrays.asList("HTTP/1.1 400", "{\"event\":\"Hello\"}\n", "{\n")) {
                FutureTask<Socket> client = new FutureTask<>(() -> {
                    Socket socket = server.accept();
                    socket.getOutputStream().write(reply.getBytes(UTF_8));
                    return socket;
                });
                new Thread(client).start();
                fails(FAILURE, reply.contains("Hello") ? "version 1" : "is not a relay");
                client.get().close();
            }
            peer.getJtapiProperties().setJavaSocketConnectTimeout(1);
            fails(FAILURE, "timed out");
        }
    }

    @Test
    void commands_need_the_token_and_report_their_errors() throws Exception {
        fails(FAILURE, "REHOME_RELAY_TOKEN", () -> RelayConnection.open(false));
        set("relay.token", "wrong");
        fails(FAILURE, "token", () -> RelayConnection.open(false));
        set("relay.token", variables.text("REHOME_RELAY_TOKEN"));
        try (RelayConnection commands = RelayConnection.open(true)) {
            assertEquals("1", commands.get("speed"));
            assertTrue(assertThrows(IOException.class, () -> commands.run("kill", "ccm9"))
                    .getMessage().contains("ccm9"));
            assertTrue(commands.run("status").contains("ccm1:callmanager"));
        }
        set("relay", "");
        assertNull(RelayConnection.open(false));
    }

    @Test
    void the_default_name_is_that_of_the_main_class_or_jar() {
        assertEquals("Ivr", RelayTransport.name("Ivr", "jtapi.jar"));
        assertEquals("Main", RelayTransport.name("mod/com.example.Main a/b.jar", ""));
        String jar = "C:\\My Files\\ivr-1.2.jar";
        assertEquals("ivr-1.2", RelayTransport.name(jar + " --verbose", jar));
        assertNull(RelayTransport.name("Outer$Inner", "."));
        assertNull(RelayTransport.name("", ""));
    }
}
