package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoConnection;
import java.util.concurrent.atomic.AtomicInteger;

/** The ID of a connection: that of its call leg, or a placeholder while no open line has one. */
public final class ConnectionIDImpl extends ObjectContainer implements ConnectionIDBase {
    private static final AtomicInteger LAST = new AtomicInteger();

    private final ConnectionImpl connection;
    /** It has the node 0, so it differs from the ID of every leg. */
    private final int placeholder =
            Integer.remainderUnsigned(LAST.getAndIncrement(), CallIDImpl.NUMBER_MASK) + 1;
    private volatile String legId;

    ConnectionIDImpl(ConnectionImpl connection) {
        this.connection = connection;
    }

    /** Called before a leg joins the connection. All legs of a shared line get the first's ID. */
    void bind(Leg leg) {
        if (legId == null) {
            legId = leg.id;
        } else if (leg.connection == null) {
            leg.id = legId;
        }
    }

    @Override
    public int intValue() {
        return legId == null ? placeholder : CallIDImpl.pack(legId);
    }

    @Override
    public CiscoConnection getConnection() {
        return connection;
    }

    @Override
    public String toString() {
        return Integer.toString(intValue());
    }
}
