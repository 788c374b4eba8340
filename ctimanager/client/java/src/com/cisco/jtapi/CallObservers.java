package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCallInfoChangedEv;
import com.cisco.jtapi.extensions.CiscoConsultCallActiveEv;
import com.cisco.jtapi.extensions.CiscoHuntConnCreatedEv;
import java.util.function.Consumer;
import javax.telephony.Call;
import javax.telephony.CallObserver;
import javax.telephony.events.CallActiveEv;
import javax.telephony.events.CallEv;
import javax.telephony.events.Ev;
import javax.telephony.events.TermConnUnknownEv;
import javax.telephony.media.events.MediaTermConnDtmfEv;

/** The observers of one call: its own, and those of the addresses and terminals that are in it. */
final class CallObservers implements Consumer<CallEv> {
    /** Cisco reserves CAUSE_SNAPSHOT for observers that are added late. */
    private static final EventContext ARRIVAL = new EventContext(Ev.CAUSE_NORMAL, Ev.META_SNAPSHOT);

    private final CallImpl call;
    /** The model remembers this instead of the call, which it would keep from being collected. */
    private final Object token = new Object();
    private final ObserverList<CallObserver> list;
    /** Added with Call.addObserver(). These stay until the call ends. */
    private final ObserverList<CallObserver> direct;
    private int metaCode;

    CallObservers(CallImpl call) {
        this.call = call;
        list = new ObserverList<>(call.provider, Channel.CALL);
        direct = new ObserverList<>(call.provider, Channel.CALL);
    }

    /** Posts an event. An array of events holds one meta event of one call. */
    @Override
    public void accept(CallEv event) {
        boolean boundary = event.getMetaCode() != metaCode || call.model.lastPosted != token;
        metaCode = event.getMetaCode();
        call.model.lastPosted = token;
        for (ObserverQueue queue : list) {
            if (boundary) {
                queue.endBatch();
            }
            post(queue, event);
        }
    }

    private static void post(ObserverQueue queue, CallEv event) {
        if (wants(queue, event)) {
            queue.post(Channel.CALL, event);
        }
    }

    private static boolean wants(ObserverQueue queue, CallEv event) {
        int id = event.getID();
        if (id == MediaTermConnDtmfEv.ID) {
            return queue.wantsDigits;
        }
        boolean core = id >= CallActiveEv.ID && id <= TermConnUnknownEv.ID
                || id == CiscoConsultCallActiveEv.ID || id == CiscoHuntConnCreatedEv.ID
                || id == CiscoCallInfoChangedEv.ID;
        return core || queue.wantsCallControl;
    }

    boolean wantDigits() {
        for (ObserverQueue queue : list) {
            if (queue.wantsDigits) {
                return true;
            }
        }
        return false;
    }

    void addDirect(CallObserver observer) {
        direct.add(observer);
        add(observer, EventContext.SNAPSHOT);
        release(observer, EventContext.NORMAL);
    }

    /** Adds the call observers of a leg's address and terminal. */
    void attach(Leg leg) {
        Line line = leg.line;
        EventContext snapshot =
                leg.existing && leg.connection == null ? EventContext.SNAPSHOT : ARRIVAL;
        for (ObserverQueue queue : line.address.callObservers) {
            add((CallObserver) queue.observer, snapshot);
        }
        for (ObserverQueue queue : line.terminal.callObservers) {
            add((CallObserver) queue.observer, snapshot);
        }
    }

    /** A new observer of an active call is first told its state, with the given causes. */
    void add(CallObserver observer, EventContext snapshot) {
        ObserverQueue queue = list.add(observer);
        if (queue == null || call.state != Call.ACTIVE) {
            return;
        }
        call.legs.forEach(Media::followObservers);
        Consumer<CallEv> out = event -> post(queue, event);
        queue.endBatch();
        out.accept(new CallActiveEvImpl(call, snapshot));
        for (ConnectionImpl connection : call.connections) {
            connection.state.announce(connection, ConnectionState.IDLE, snapshot, out);
            for (TerminalConnectionImpl terminal : connection.terminals) {
                terminal.state.announce(terminal, TerminalState.IDLE, snapshot, out);
            }
        }
        queue.endBatch();
    }

    void remove(CallObserver observer, EventContext context) {
        direct.remove(observer);
        ObserverQueue queue = list.remove(observer);
        if (queue != null) {
            queue.endBatch();
            queue.post(Channel.CALL, new CallObservationEndedEvImpl(call, context));
            queue.endBatch();
            call.legs.forEach(Media::followObservers);
        }
    }

    /** Removes an observer unless it was added to the call or observes one of its parties. */
    void release(CallObserver observer, EventContext context) {
        if (call.state != Call.INVALID && direct.contains(observer)) {
            return;
        }
        for (Leg leg : call.legs) {
            if (leg.line.address.callObservers.contains(observer)
                    || leg.line.terminal.callObservers.contains(observer)) {
                return;
            }
        }
        remove(observer, context);
    }

    /** Removes the observers whose parties have left the call. */
    void release(Causes causes) {
        call.model.lastPosted = null;
        if (!list.isEmpty()) {
            for (CallObserver observer : toArray()) {
                release(observer, causes.of(Ev.META_UNKNOWN));
            }
        }
    }

    CallObserver[] toArray() {
        return list.toArray(new CallObserver[0]);
    }
}
