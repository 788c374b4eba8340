package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCall;

/** The ID of a call. The IDs of two Call objects for the same call are equal. */
public final class CallIDImpl extends ObjectContainer implements CallIDBase {
    private static final int NODE_SHIFT = 24;
    static final int NUMBER_MASK = (1 << NODE_SHIFT) - 1;

    private final CallImpl call;
    /** An ID taken before the call has a number must stay usable as the key of a map. */
    private final Object identity;

    CallIDImpl(CallImpl call) {
        this.call = call;
        identity = call.number != 0 ? (Object) call.number : call;
    }

    /** Converts a handle of the bridge, "[PROVIDER:]NODE|NUMBER", to Cisco's integer form. */
    static int pack(String handle) {
        int bar = handle.indexOf('|');
        int node = bar < 0 ? 0 : Integer.parseInt(handle.substring(handle.indexOf(':') + 1, bar));
        int start = Math.max(bar, handle.indexOf(':')) + 1;
        return node << NODE_SHIFT | Integer.parseUnsignedInt(handle.substring(start)) & NUMBER_MASK;
    }

    static String format(int number) {
        return "GCID=(" + (number >>> NODE_SHIFT) + "," + (number & NUMBER_MASK) + ")";
    }

    @Override
    public int intValue() {
        return call.number;
    }

    @Override
    public int getCallManagerID() {
        return call.number >>> NODE_SHIFT;
    }

    @Override
    public int getGlobalCallID() {
        return call.number & NUMBER_MASK;
    }

    @Override
    public CiscoCall getCall() {
        return call;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CallIDImpl && identity.equals(((CallIDImpl) other).identity);
    }

    @Override
    public int hashCode() {
        return identity.hashCode();
    }

    @Override
    public String toString() {
        return getGlobalCallID() + "/" + getCallManagerID();
    }
}
