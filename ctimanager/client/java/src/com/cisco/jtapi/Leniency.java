package com.cisco.jtapi;

/** What Cisco's guide rules out, and this jar accepts with a warning unless it is strict. */
enum Leniency {
    EARLY_PROVIDER("the provider may still be out of service when getProvider returns; wait for"
            + " ProvInServiceEv"),
    EARLY_REQUEST("a request may fail right after an observer is added; wait for"
            + " CiscoTermInServiceEv or CiscoAddrInServiceEv"),
    UNOBSERVED_REQUEST("a request fails unless its terminal or address is in service; add an"
            + " observer and wait for CiscoTermInServiceEv or CiscoAddrInServiceEv"),
    UNOBSERVED_CALLS("getCalls, getConnections and getTerminalConnections omit calls without a"
            + " call observer; call addCallObserver"),
    UNOBSERVED_CALLER("a call can be made only from a terminal or address with a call observer;"
            + " call addCallObserver first"),
    BUSY_DESTINATION("connect and consult throw PlatformException if the destination is busy;"
            + " catch it"),
    DIGITS_IN_RTP("a caller's keys do not arrive as RFC 4733 packets; implement MediaCallObserver"
            + " and handle MediaTermConnDtmfEv"),
    HUNT_MEMBER("observing a member of a hunt list gives inconsistent events unless the feature is"
            + " enabled; call setHuntListFeatureEnabled(true) before getProvider"),
    REGISTER_AGAIN("a terminal stays registered if unregister fails, so register may fail too;"
            + " check isRegisteredByThisApp"),
    STANDARD_PICKUP("pickupFromGroup is not supported; use CiscoTerminal.pickup or groupPickup");

    final String text;

    Leniency(String rule) {
        text = "with Cisco's JTAPI, " + rule;
    }

    /** Strict mode only warns about what can work on a real cluster. */
    boolean isEnforced() {
        return this != EARLY_PROVIDER && this != EARLY_REQUEST && this != HUNT_MEMBER
                && this != REGISTER_AGAIN;
    }
}
