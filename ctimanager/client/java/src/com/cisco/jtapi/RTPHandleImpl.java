package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoRTPHandle;

/** Identifies the media of one leg. */
public final class RTPHandleImpl implements RTPHandleBase {
    private final Leg leg;

    RTPHandleImpl(Leg leg) {
        this.leg = leg;
    }

    /** Returns null if the handle did not come from an event. */
    static Leg legOf(CiscoRTPHandle handle) {
        return handle instanceof RTPHandleImpl ? ((RTPHandleImpl) handle).leg : null;
    }

    @Override
    public int getHandle() {
        return CallIDImpl.pack(leg.id);
    }

    /** A call that survives a CTIManager failure has a new Leg with the same handle. */
    @Override
    public boolean equals(Object other) {
        return other instanceof RTPHandleImpl
                && leg.handle.equals(((RTPHandleImpl) other).leg.handle);
    }

    @Override
    public int hashCode() {
        return leg.handle.hashCode();
    }

    @Override
    public String toString() {
        return Integer.toString(getHandle());
    }
}
