package com.cisco.jtapi;

import static com.cisco.jtapi.extensions.CiscoJtapiException.CTIERR_USER_NOT_AUTH_FOR_SECURITY;

import java.io.*;
import java.math.BigInteger;
import java.net.Socket;
import java.security.*;
import java.security.cert.*;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.*;
import java.util.regex.*;
import javax.net.ssl.*;

/** TLS to the relay. The JVM's default key store and trust store are never used. */
final class RelayTls {
    private RelayTls() {
    }

    /** Verifies the relay by its fingerprint or, if that is null, with REHOME_CA_FILE. */
    static Socket handshake(Socket socket, Settings settings, KeyManager[] keys, String fingerprint)
            throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, fingerprint == null ? authority(settings.variable("ca.file"))
                : new TrustManager[] {new Pinned(fingerprint)}, null);
        SSLSocket tls = (SSLSocket) context.getSocketFactory()
                .createSocket(socket, "rehome-relay", socket.getPort(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setProtocols(Arrays.stream(parameters.getProtocols())
                .filter(name -> name.compareTo("TLSv1.2") >= 0).toArray(String[]::new));
        parameters.setEndpointIdentificationAlgorithm(fingerprint == null ? "HTTPS" : null);
        tls.setSSLParameters(parameters);
        try {
            tls.startHandshake();
        } catch (SSLHandshakeException e) {
            throw fingerprint != null || !(e.getCause() instanceof CertificateException) ? e
                    : new IOException("its certificate has expired, or is not signed by the"
                    + " authority in " + settings.variable("ca.file"), e);
        }
        // Java omits a certificate whose issuer the server does not list.
        if (keys != null && tls.getSession().getLocalCertificates() == null) {
            throw refusal(settings.variable("cert.file") + " has no key with a certificate of this"
                    + " cluster; export one with 'rehome admin add usercert'");
        }
        return tls;
    }

    static PlatformExceptionImpl refusal(String why) {
        return new PlatformExceptionImpl(CTIERR_USER_NOT_AUTH_FOR_SECURITY, why);
    }

    /** Reads the client's certificate and key, or returns null if none is set. */
    static KeyManager[] keys(Settings settings) {
        String file = settings.variable("cert.file");
        char[] password = settings.variable("cert.password").toCharArray();
        if (file.isEmpty()) {
            return null;
        }
        try {
            byte[] bytes = read(file);
            boolean isPem = IniFile.decode(bytes).contains("-----BEGIN ");
            KeyStore store = KeyStore.getInstance(isPem ? "JKS" : "PKCS12");
            store.load(isPem ? null : new ByteArrayInputStream(bytes), password);
            if (isPem) {
                Certificate[] chain = {certificate(bytes)};
                PrivateKey key = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
                        .generatePrivate(new PKCS8EncodedKeySpec(pem(bytes, "PRIVATE KEY")));
                store.setKeyEntry("user", key, password, chain);
            }
            KeyManagerFactory factory =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, password);
            return factory.getKeyManagers();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw refusal("cannot read the certificate " + file + ": " + e.getMessage()
                    + "; use a PEM file from 'rehome admin add usercert', or a PKCS#12 file with"
                    + " its password as the store passphrase or in REHOME_CERT_PASSWORD");
        }
    }

    private static TrustManager[] authority(String file) {
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setCertificateEntry("ca", certificate(read(file)));
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return factory.getTrustManagers();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw refusal((file.isEmpty() ? "REHOME_CA_FILE is not set" : "cannot read " + file
                    + ": " + e.getMessage()) + "; set REHOME_CA_FILE to a copy of the file that"
                    + " 'rehome env' names, or add ?sha256=HEX to REHOME_RELAY");
        }
    }

    private static byte[] read(String file) throws IOException {
        if (!new File(file).isFile()) {
            throw new FileNotFoundException("no such file");
        }
        return IniFile.bytes(new File(file).toURI().toURL());
    }

    private static Certificate certificate(byte[] bytes) throws IOException, CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem(bytes, "CERTIFICATE")));
    }

    /** Decodes the first block with this label. */
    static byte[] pem(byte[] bytes, String label) throws IOException {
        Matcher block = Pattern.compile("-----BEGIN " + label + "-----([^-]*+)-----END")
                .matcher(IniFile.decode(bytes));
        if (!block.find()) {
            throw new IOException("it has no complete BEGIN " + label + " block");
        }
        return Base64.getMimeDecoder().decode(block.group(1));
    }

    private static final class Pinned implements X509TrustManager {
        private final MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        private final BigInteger fingerprint;

        Pinned(String hex) throws NoSuchAlgorithmException {
            fingerprint = new BigInteger(hex.replace(":", ""), 16);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            if (!fingerprint.equals(new BigInteger(1, sha256.digest(chain[0].getEncoded())))) {
                throw new CertificateException("its certificate has another fingerprint");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            throw new UnsupportedOperationException();
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
