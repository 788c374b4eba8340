package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoJtapiException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import javax.telephony.PlatformException;
import javax.telephony.ProviderUnavailableException;

/** Opens a provider as a provider string and the settings specify. */
final class Login {
    private static final int HOSTS_MAX = 10;

    final Settings settings;
    final List<String> hosts;
    final String user;
    private final Request open = new Request("ProviderOpen");

    Login(String providerString, Settings settings, List<SecurityProperty> security) {
        ProviderString parsed;
        try {
            parsed = new ProviderString(providerString);
        } catch (IllegalArgumentException e) {
            throw malformed(e.getMessage());
        }
        user = parsed.user();
        SecurityProperty property = security(parsed, security, settings.isRemote());
        String key = key(settings, property.secure);
        this.settings = settings.isRemote() && key != null ? property.require(settings) : settings;
        hosts = parsed.hosts.isEmpty() ? settings.ctiManagers() : parsed.hosts;
        if (hosts.isEmpty() || hosts.size() > HOSTS_MAX) {
            throw malformed("list 1 to " + HOSTS_MAX + " CTIManagers at the start of the provider"
                    + " string, or as CtiManagers in jtapi.ini");
        }
        // With a new instance, even a restarted application does not conflict with its old
        // provider, which the CTIManager may still consider alive (MGR-04).
        String instance = parsed.option("InstanceID").isEmpty()
                ? "jtapi-" + Long.toHexString(new Random().nextLong())
                : parsed.option("InstanceID");
        open.with("user", user).with("password", parsed.option("passwd"))
                .with("ctimanagers", hosts).with("instance", instance)
                .with("key", settings.isRemote() ? null : key)
                .with("extended", true).with("brief", true).with("key_material", true);
        for (Settings.Timer timer : Settings.Timer.values()) {
            if (settings.configured(timer) != 0 && timer.field != null) {
                open.with(timer.field, settings.get(timer));
            }
        }
    }

    /** Logs in and reads the user's devices. On failure, the provider is shut down. */
    void open(ProviderImpl provider) {
        try {
            check(provider.request(open, provider::opened, provider::isInService));
            String after = null;
            do {
                Request list = provider.newRequest("ProviderGetDeviceInfo").with("after", after);
                Message page = check(provider.request(list, provider.domain::update, null));
                List<String> names = page.texts("names");
                after = page.flag("more") ? names.get(names.size() - 1) : null;
            } while (after != null);
            provider.change(provider::start);
        } catch (RuntimeException e) {
            provider.shutdown();
            throw e;
        }
    }

    static PlatformException failure(int code, String why) {
        return new PlatformExceptionImpl(code, "Unable to create provider -- " + why);
    }

    /** Returns the name or path of the key, or null for an unencrypted connection. */
    private String key(Settings settings, boolean secure) {
        for (String name : Arrays.asList("rehome.key." + user, "rehome.key")) {
            if (!settings.get(name).isEmpty()) {
                return settings.get(name);
            }
        }
        return secure ? user : null;
    }

    /**
     * Merges the provider string with the property of its instance, or the user's first. Locally
     * only an explicit one applies, so that a jtapi.ini for a secure cluster needs no key here.
     */
    private SecurityProperty security(
            ProviderString parsed, List<SecurityProperty> all, boolean remote) {
        String instance = parsed.option("InstanceID");
        SecurityProperty stored = all.stream().filter(it -> it.isFor(user, instance)
                ? remote || it.explicit
                : remote && instance.isEmpty() && it.secure && it.isFor(user, it.get("instanceID")))
                .findFirst().orElse(new SecurityProperty(false, "", user, instance));
        String path = parsed.option("CertPath");
        String passphrase = parsed.option("CertStorePassphrase");
        return new SecurityProperty(stored.secure || !(parsed.option("CAPF") + path).isEmpty(),
                passphrase.isEmpty() ? stored.passphrase : passphrase, user,
                stored.get("instanceID"), "", "", "", "", "",
                path.isEmpty() ? stored.get("CertPath") : path);
    }

    private Message check(Message response) {
        String result = response.text("result");
        switch (result) {
        case "OK":
            return response;
        case "DIRECTORY_LOGIN_FAILED":
            String text = response.text("text"); // The relay has further reasons.
            throw failure(Codes.error(result), settings.isRemote() && text.contains(";")
                    ? text : "bad login or password.");
        case "CONNECTION_ON_INVALID_PORT":
            throw failure(Codes.error(result), "the user needs a secure connection; "
                    + (settings.isRemote() ? "set REHOME_CERT_FILE to the file from 'rehome admin"
                    + " add usercert " + user + "'" : "run java with -Drehome.key=" + user));
        case "PROVIDER_ALREADY_OPEN":
            throw new ProviderUnavailableExceptionImpl(
                    ProviderUnavailableException.CAUSE_INVALID_ARGUMENT, Codes.error(result),
                    "user " + user + " already has a secure provider with this InstanceID; shut it"
                    + " down, or use another InstanceID");
        default:
            throw failure(Codes.error(result), response.text("text"));
        }
    }

    private static ProviderUnavailableException malformed(String why) {
        return new ProviderUnavailableExceptionImpl(
                ProviderUnavailableException.CAUSE_INVALID_ARGUMENT,
                CiscoJtapiException.CTIERR_INVALID_PARAMETER, why);
    }
}
