package com.cisco.jtapi;

import javax.telephony.Provider;
import javax.telephony.events.ProvEv;

/** The superclass of provider events. */
public abstract class ProvEvImpl extends EvImpl implements ProvEv {
    private final Provider provider;

    ProvEvImpl(Provider provider, EventContext context) {
        super(context);
        this.provider = provider;
    }

    @Override
    public Provider getProvider() {
        return provider;
    }

    public int getCiscoCause() {
        return context.ciscoCause == 0 ? CAUSE_NORMAL : context.ciscoCause;
    }

    @Override
    public Object getObserved() {
        return provider;
    }
}
