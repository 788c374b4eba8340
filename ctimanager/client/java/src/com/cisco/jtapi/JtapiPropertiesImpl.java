package com.cisco.jtapi;

import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of a peer. Changes apply to providers that are opened later, and are not saved. */
public final class JtapiPropertiesImpl extends InertProperties {
    private final Supplier<Settings> base;
    private final Map<String, String> changes = new ConcurrentHashMap<>();
    /** Replaces the records of jtapi.ini after the first change. */
    private volatile List<SecurityProperty> security;

    JtapiPropertiesImpl(Supplier<Settings> base) {
        this.base = base;
    }

    Settings settings() {
        return base.get().with(changes);
    }

    List<SecurityProperty> security() {
        return security != null ? security : SecurityProperty
                .parse(settings().get("SecurityProperty")).collect(Collectors.toList());
    }

    private synchronized void replace(String user, String instance, SecurityProperty... added) {
        Stream.of(added).forEach(it -> it.explicit = true);
        security = Stream.concat(security().stream().filter(it -> !it.isFor(user, instance)),
                Stream.of(added)).collect(Collectors.toList());
    }

    @Override
    void set(String key, Object value) {
        changes.put(key, Objects.toString(value, ""));
    }

    @Override
    String text(String key, String standard) {
        String value = settings().get(key);
        return value.isEmpty() ? standard : value;
    }

    @Override
    int number(String key, int standard) {
        String value = text(key, "");
        return value.matches("\\d{1,9}") ? Integer.parseInt(value) : standard;
    }

    @Override
    boolean flag(String key) {
        return text(key, "").matches("(?i)1|true");
    }

    @Override
    public String[] getServices() {
        List<String> hosts = settings().ctiManagers();
        return hosts.isEmpty() ? null : hosts.toArray(new String[0]);
    }

    @Override
    public void setServices(String[] hosts) {
        set("CtiManagers", hosts == null ? "" : String.join(";", hosts));
    }

    @Override
    public int getDesiredServerHeartbeatInterval() {
        return settings().get(Settings.Timer.HEARTBEAT);
    }

    @Override
    public void setDesiredServerHeartbeatInterval(int seconds) {
        set(Settings.Timer.HEARTBEAT.key, seconds);
    }

    @Override
    public int getProviderOpenRequestTimeout() {
        return settings().get(Settings.Timer.OPEN);
    }

    @Override
    public void setProviderOpenRequestTimeout(int seconds) {
        set(Settings.Timer.OPEN.key, seconds);
    }

    @Override
    public int getProviderRetryInterval() {
        return settings().get(Settings.Timer.RETRY);
    }

    @Override
    public void setProviderRetryInterval(int seconds) {
        set(Settings.Timer.RETRY.key, seconds);
    }

    @Override
    public int getCtiRequestTimeout() {
        return settings().get(Settings.Timer.REQUEST);
    }

    @Override
    public void setCtiRequestTimeout(int seconds) {
        set(Settings.Timer.REQUEST.key, seconds);
    }

    @Override
    public int getJavaSocketConnectTimeout() {
        return settings().get(Settings.Timer.CONNECT);
    }

    @Override
    public void setJavaSocketConnectTimeout(int seconds) {
        set(Settings.Timer.CONNECT.key, seconds);
    }

    @Override
    public int getRouteSelectTimeout() {
        return settings().get(Settings.Timer.ROUTE_SELECT);
    }

    @Override
    public void setRouteSelectTimeout(int ms) {
        set(Settings.Timer.ROUTE_SELECT.key, ms);
    }

    @Override
    public void setSecurityPropertyForInstance(String user, String instance, String authCode,
            String tftp, String tftpPort, String capf, String capfPort, String certPath,
            boolean secure) {
        setSecurityPropertyForInstance(
                user, instance, authCode, tftp, tftpPort, capf, capfPort, certPath, secure, "");
    }

    @Override
    public void setSecurityPropertyForInstance(String user, String instance, String authCode,
            String tftp, String tftpPort, String capf, String capfPort, String certPath,
            boolean secure, String passphrase) {
        replace(user, instance, new SecurityProperty(secure, passphrase,
                user, instance, authCode, tftp, tftpPort, capf, capfPort, certPath));
    }

    @Override
    public void setSecurityPropertyForInstance(String user, String instance, String authCode,
            String tftp, String tftpPort, String capf, String capfPort, String certPath,
            boolean secure, String passphrase, boolean fipsCompliant) {
        setSecurityPropertyForInstance(user, instance, authCode, tftp, tftpPort, capf, capfPort,
                certPath, secure, passphrase);
    }

    @Override
    public void deleteSecurityPropertyForInstance(
            String user, String instance, String capf, String certPath) {
        replace(user, instance); // support: keeps the certificate file
    }

    @Override
    public Hashtable<String, Object> getSecurityPropertyForInstance() {
        return security().stream().findFirst().map(it -> it.toTable(settings())).orElse(null);
    }

    @Override
    public Hashtable<String, Object> getSecurityPropertyForInstance(String user, String instance) {
        return security().stream().filter(it -> it.isFor(user, instance)).findFirst()
                .map(it -> it.toTable(settings())).orElse(null);
    }

    @Override
    public boolean IsCertificateUpdated(String user, String instance) {
        Hashtable<String, Object> table = getSecurityPropertyForInstance(user, instance);
        return table != null && table.get("certificateStatus").equals(true);
    }

    @Override
    public void updateCertificate(String user, String instance, String authCode, String tftp,
            String tftpPort, String capf, String capfPort, String certPath) throws Exception {
        updateCertificate(user, instance, authCode, tftp, tftpPort, capf, capfPort, certPath, "");
    }

    @Override
    public void updateCertificate(String user, String instance, String authCode, String tftp,
            String tftpPort, String capf, String capfPort, String certPath, String passphrase)
            throws Exception {
        SecurityProperty property = new SecurityProperty( // support: only checks the file
                security().stream().anyMatch(it -> it.isFor(user, instance) && it.secure),
                passphrase, user, instance, authCode, tftp, tftpPort, capf, capfPort, certPath);
        if (settings().isRemote()) {
            RelayTls.keys(property.require(settings()));
        }
        replace(user, instance, property);
    }

    @Override
    public void updateCertificate(String user, String instance, String authCode, String tftp,
            String tftpPort, String capf, String capfPort, String certPath, String passphrase,
            boolean fipsCompliant) throws Exception {
        updateCertificate(
                user, instance, authCode, tftp, tftpPort, capf, capfPort, certPath, passphrase);
    }

    @Override
    public void setHuntListFeatureEnabled(boolean value) {
        set("HuntListEnabled", value);
    }
}
