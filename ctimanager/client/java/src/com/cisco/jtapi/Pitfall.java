package com.cisco.jtapi;

/**
 * A mistake that the jar warns about, because the application might not notice it: the mistake
 * works only by luck on a real cluster, or its effect does not name the cause.
 */
enum Pitfall {
    EARLY_PROVIDER("the provider may still be out of service when getProvider returns; wait for"
            + " ProvInServiceEv"),
    EARLY_REQUEST("a request may fail right after an observer is added; wait for"
            + " CiscoTermInServiceEv or CiscoAddrInServiceEv"),
    UNOBSERVED_REQUEST("a request fails unless its terminal or address is in service; add an"
            + " observer and wait for CiscoTermInServiceEv or CiscoAddrInServiceEv"),
    UNOBSERVED_CALLS("getCalls, getConnections and getTerminalConnections omit calls without a"
            + " call observer; call addCallObserver"),
    DIGITS_IN_RTP("a caller's keys do not arrive as RFC 4733 packets; implement MediaCallObserver"
            + " and handle MediaTermConnDtmfEv"),
    HUNT_MEMBER("observing a member of a hunt list gives inconsistent events unless the feature is"
            + " enabled; call setHuntListFeatureEnabled(true) before getProvider"),
    OLD_OBJECTS("a Call and its connections stay invalid after CallObservationEndedEv; if the call"
            + " survives a failover, use the new objects of its CAUSE_SNAPSHOT events"),
    REGISTER_AGAIN("a terminal stays registered if unregister fails, so register may fail too;"
            + " check isRegisteredByThisApp");

    final String text;

    Pitfall(String rule) {
        text = "with Cisco's JTAPI, " + rule;
    }
}
