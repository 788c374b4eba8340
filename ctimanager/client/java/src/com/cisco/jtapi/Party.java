package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoPartyInfo;

/** A party as a call event names it. */
final class Party {
    static final Party NONE = new Party(null, null, null);

    /** The party's line. */
    final AddressImpl address;
    /** The number shown for it, which a redirect, a mask or a wildcard can make different. */
    final AddressImpl shown;
    final String name;

    Party(AddressImpl address, AddressImpl shown, String name) {
        this.address = address;
        this.shown = shown;
        this.name = name;
    }

    /** The cluster replaces a withheld number or name with these words. */
    static boolean presented(AddressImpl address) {
        return address == null || !address.getName().equals("anonymous");
    }

    boolean namePresented() {
        return !"Anonymous".equals(name);
    }

    CiscoPartyInfo info() {
        return this == NONE ? null
                : new CiscoPartyInfoImpl(address, name, presented(address), namePresented());
    }
}
