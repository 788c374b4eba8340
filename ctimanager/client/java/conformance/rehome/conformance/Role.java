package rehome.conformance;

/** What flows and logs have in place of a device or a number. */
public enum Role {
    A(Kind.PHONE, "a phone"),
    B(Kind.PHONE, "a second phone"),
    C(Kind.PHONE, "a third phone"),
    D(Kind.PHONE, "a fourth phone"),
    B2(Kind.PHONE, "phone B with the number of a second line"),
    SHARED(Kind.DERIVED, "phones X and Y with a shared line"),
    X(Kind.PHONE, "a phone that shares a line with Y"),
    Y(Kind.PHONE, "a phone that shares a line with X"),
    P(Kind.VIRTUAL, "a CTI port"),
    R(Kind.VIRTUAL, "a CTI route point"),
    BUSY(Kind.DERIVED, "a Busy Trigger of 1 on phone D"),
    PARK(Kind.DERIVED, "park = yes"),
    UNUSED(Kind.NUMBER, "a number that matches no line or pattern"),
    GROUP(Kind.NUMBER, "the number of a pickup group with only B and C"),
    PILOT(Kind.NUMBER, "a hunt pilot that rings only B, then C"),
    BROADCAST(Kind.NUMBER, "a hunt pilot that rings only B and C, at once"),
    OUT(Kind.SIMULATED, "a party beyond a trunk"),
    U(Kind.SIMULATED, "a third-party SIP phone");

    /** The lab file cannot assign a derived role. Only Rehome's tests use the simulated ones. */
    enum Kind { PHONE, VIRTUAL, NUMBER, DERIVED, SIMULATED }

    final Kind kind;
    final String meaning;

    Role(Kind kind, String meaning) {
        this.kind = kind;
        this.meaning = meaning;
    }

    boolean isDevice() {
        return kind == Kind.PHONE || kind == Kind.VIRTUAL;
    }
}
