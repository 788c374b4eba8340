package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoJtapiProperties;
import com.cisco.services.tracing.TraceManager;
import com.cisco.services.tracing.TraceManagerFactory;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.telephony.Provider;

/** The entry point of the implementation, which JtapiPeerFactory returns. */
public class CiscoJtapiPeerImpl extends ObjectContainer implements CiscoJtapiPeerBase {
    private final Function<Login, ProviderImpl> providers;
    private volatile JtapiPropertiesImpl properties;
    private TraceManager traceManager;

    public CiscoJtapiPeerImpl() {
        providers = Bridges::attach;
        properties = new JtapiPropertiesImpl(Settings::load);
    }

    /** A peer that uses a new transport for each provider, and no settings but these. */
    CiscoJtapiPeerImpl(Supplier<Transport> transports, Properties ini) {
        Settings settings = new Settings("jtapi.ini", ini);
        providers = login -> new ProviderImpl(Bridge.start(transports.get()), login);
        properties = new JtapiPropertiesImpl(() -> settings);
    }

    @Override
    public String getName() {
        return getClass().getName();
    }

    @Override
    public String[] getServices() {
        return properties.getServices();
    }

    @Override
    public Provider getProvider(String providerString) {
        Login login = new Login(providerString, properties.settings(), properties.security());
        ProviderImpl provider = providers.apply(login);
        login.open(provider);
        return provider;
    }

    @Override
    public CiscoJtapiProperties getJtapiProperties() {
        return properties;
    }

    @Override
    public void setJtapiProperties(CiscoJtapiProperties replacement) {
        if (!(replacement instanceof JtapiPropertiesImpl)) {
            throw new PlatformExceptionImpl("the properties must come from getJtapiProperties");
        }
        properties = (JtapiPropertiesImpl) replacement;
    }

    @Override
    public String getTraceModuleName() {
        return "JTAPI";
    }

    @Override
    public synchronized TraceManager getTraceManager() {
        if (traceManager == null) {
            traceManager = TraceManagerFactory.registerModule(this);
        }
        return traceManager;
    }
}
