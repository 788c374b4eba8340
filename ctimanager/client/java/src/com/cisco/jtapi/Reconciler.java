package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoFeatureReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.telephony.Call;
import javax.telephony.events.Ev;

/**
 * Brings the JTAPI objects of a call up to date with its legs, in Cisco's event order. The state
 * of a party comes from its own legs if it has any, and otherwise from what the others report.
 */
final class Reconciler {
    Runnable beforeInvalid = () -> { };
    private final CallImpl call;
    private final Causes causes;
    /** The context of all events in a transfer or conference; otherwise null. */
    private final EventContext merging;
    /** Who should have a connection, each with the leg that describes it best. */
    private final Map<AddressImpl, Leg> parties = new LinkedHashMap<>(4);
    /** The hunt pilots, by the members that the call has reached through them. */
    private final Map<AddressImpl, AddressImpl> pilots = new HashMap<>();
    private final boolean starting;

    Reconciler(CallImpl call, Causes causes, EventContext merging) {
        this.call = call;
        this.causes = causes;
        this.merging = merging;
        starting = call.state == Call.IDLE;
        for (Leg leg : call.legs) {
            for (AddressImpl party : leg.report.parties) {
                AddressImpl pilot = leg.report.pilotOf(party);
                if (pilot != null
                        && (leg.line.address == party || !call.departed.contains(party))) {
                    pilots.put(party, pilot);
                    parties.putIfAbsent(pilot, leg);
                }
                Leg best = parties.putIfAbsent(party, leg);
                if (best != null && leg.line.address == party && outranks(leg, best)) {
                    parties.put(party, leg);
                }
            }
        }
        call.departed.removeIf(party -> !parties.containsKey(party) || hasLeg(party));
        call.departed.forEach(parties::remove);
    }

    private static boolean outranks(Leg leg, Leg other) {
        return other.line.address != leg.line.address
                || other.report.ownState().before(leg.report.ownState());
    }

    private boolean hasLeg(AddressImpl party) {
        return parties.get(party).line.address == party;
    }

    private EventContext context(int metaCode) {
        return merging != null ? merging : causes.of(metaCode);
    }

    private EventContext progress() {
        return merging != null ? merging : causes.progress();
    }

    void run() {
        call.parties.update(call.legs);
        activate();
        if (merging != null || causes.reason == CiscoFeatureReason.REASON_UNPARK) {
            removeParties();
        }
        if (starting && merging == null && !causes.snapshot) {
            arriveObservedFirst();
        }
        parties.forEach(this::arrive);
        if (Causes.ringsFirst(causes.reason)) {
            parties.keySet().forEach(party -> advance(call.connectionOf(party), progress()));
        }
        removeParties();
        if (merging == null && !call.legs.isEmpty() && !call.endedLegs.isEmpty()) {
            call.observers.release(causes);
        }
        for (ConnectionImpl connection : call.connections) {
            advance(connection, progress());
        }
        if (call.legs.isEmpty()) {
            if (call.state == Call.ACTIVE) {
                beforeInvalid.run();
                call.observers.accept(new CallInvalidEvImpl(call, context(Ev.META_CALL_ENDING)));
            }
            call.model.invalidate(call);
        }
        call.endedLegs.forEach(call.model::shown);
        call.endedLegs.clear();
        call.legs.forEach(call.model::shown);
    }

    void activate() {
        if (call.state != Call.IDLE || call.legs.isEmpty()) {
            return;
        }
        for (AddressImpl party : parties.keySet()) {
            if (hasLeg(party)) {
                attachObservers(party);
                break;
            }
        }
        call.state = Call.ACTIVE;
        call.observers.accept(call.consulting == null
                ? new CallActiveEvImpl(call, causes.newCall())
                : new CiscoConsultCallActiveEvImpl(call, causes.newCall(), call.consulting));
    }

    private void attachObservers(AddressImpl party) {
        for (Leg leg : call.legs) {
            if (leg.changed && leg.line.address == party) {
                call.observers.attach(leg);
            }
        }
    }

    /** A call from an unobserved party begins at the observed line, then comes the hunt pilot. */
    private void arriveObservedFirst() {
        AddressImpl first = parties.keySet().stream().findFirst().orElse(null);
        if (first == null || hasLeg(first)) {
            return;
        }
        AddressImpl observed = call.legs.get(0).line.address;
        arrive(observed, parties.get(observed));
        AddressImpl pilot = pilots.get(observed);
        if (pilot != null && pilot != first) {
            call.add(first, parties.get(first), true)
                    .moveTo(ConnectionState.CREATED, context(Ev.META_CALL_ADDITIONAL_PARTY));
            arrive(pilot, parties.get(pilot));
        }
    }

    /** Gives a party its connection. A new destination gets no further than OFFERED here. */
    private void arrive(AddressImpl party, Leg source) {
        attachObservers(party);
        ConnectionImpl connection = call.connectionOf(party);
        if (connection != null && offeredAgain(connection, source)) {
            connection.remove(context(Ev.META_CALL_REMOVING_PARTY));
            connection = null;
        }
        boolean own = hasLeg(party);
        boolean history = merging == null && !causes.snapshot
                && (!own || source.connection == null && !source.existing);
        if (connection == null) {
            connection = call.add(party, source, starting);
        }
        connection.pilot = pilots.get(party);
        bindLegs(connection);
        if (connection.state != ConnectionState.IDLE) {
            advance(connection, progress());
            return;
        }
        EventContext context = context(starting && call.connections.size() == 1
                ? Ev.META_CALL_STARTING : Ev.META_CALL_ADDITIONAL_PARTY);
        if (history && own && source.report.outgoing) {
            connection.moveTo(ConnectionState.INITIATED, context);
            advanceTerminals(connection, context);
            advance(connection, progress());
        } else if (history && (own || target(party) == ConnectionState.ALERTING)) {
            connection.moveTo(ConnectionState.OFFERED, context);
        } else if (history && source.report.external && source.report.awaitsAnswer()) {
            connection.moveTo(ConnectionState.NETWORK_OFFERED, context);
        } else {
            advance(connection, context);
        }
    }

    /**
     * Whether a party needs a new connection to ring: the call was redirected to the same address,
     * or a snapshot shows that a conference member has not answered.
     */
    private boolean offeredAgain(ConnectionImpl connection, Leg source) {
        return source.connection != connection && source.line.address == connection.address
                && source.report.ringing()
                && (source.existing && connection.state == ConnectionState.ESTABLISHED
                        || call.endedLegs.stream().anyMatch(leg -> leg.connection == connection))
                && call.legs.stream().noneMatch(leg -> leg.connection == connection);
    }

    private void bindLegs(ConnectionImpl connection) {
        for (Leg leg : call.legs) {
            ConnectionImpl old = leg.connection;
            if (leg.line.address == connection.address && old != connection) {
                if (old != null && old.call != call) {
                    old.call.observers.accept(new CiscoCallChangedEvImpl(old.call,
                            context(Ev.META_UNKNOWN), call, old, leg.terminalConnection()));
                }
                connection.id.bind(leg);
                leg.connection = connection;
            }
        }
    }

    private ConnectionState target(AddressImpl party) {
        Report report = parties.get(party).report;
        if (!hasLeg(party)) {
            return pilots.containsValue(party) ? ConnectionState.ESTABLISHED : report.farState();
        }
        if (report.failed()) {
            // reportFailure() takes the connection from here.
            return ConnectionState.DIALING;
        }
        // The destination can report the call before the caller's line reports its progress.
        return report.dialing() && parties.size() > 1
                ? ConnectionState.ESTABLISHED : report.ownState();
    }

    private void advance(ConnectionImpl connection, EventContext context) {
        ConnectionState target = target(connection.address);
        Leg source = parties.get(connection.address);
        if (connection.state == ConnectionState.INITIATED && connection.state.before(target)) {
            connection.moveTo(ConnectionState.DIALING, context);
        } else if (connection.state == ConnectionState.NETWORK_OFFERED) {
            connection.moveTo(ConnectionState.NETWORK_REACHED, context);
        } else if (connection.state == ConnectionState.OFFERED && source.rang
                && source.connection == connection) {
            connection.moveTo(ConnectionState.ALERTING, context);
            connection.show(source, TerminalState.RINGING, context);
        }
        if (connection.state == ConnectionState.ALERTING && target == ConnectionState.ESTABLISHED
                && source.connection == connection && source.report.external) {
            call.observers.accept(new CiscoCallInfoChangedEvImpl(call, context));
        }
        connection.moveTo(target, context);
        advanceTerminals(connection, context);
    }

    private void advanceTerminals(ConnectionImpl connection, EventContext context) {
        for (Leg leg : call.legs) {
            if (leg.connection == connection && call.legOn(leg.line) == leg) {
                connection.show(leg, leg.terminalState(), context);
            }
        }
    }

    /** Those that hung up leave first, then a failure is reported, then the rest leave. */
    private void removeParties() {
        EventContext context =
                context(call.legs.isEmpty() ? Ev.META_CALL_ENDING : Ev.META_CALL_REMOVING_PARTY);
        if (call.legs.isEmpty() && (merging == null || call.endedLegs.isEmpty())) {
            removeUnobserved(context);
        }
        for (Leg leg : call.endedLegs) {
            if (leg.failure == 0 && leg.connection != null && leg.connection.call == call) {
                prune(leg.connection, context);
            }
        }
        call.endedLegs.forEach(this::reportFailure);
        call.legs.forEach(this::reportFailure);
        for (ConnectionImpl connection : new ArrayList<>(call.connections)) {
            prune(connection, context);
        }
    }

    /**
     * When the last observed line leaves, the parties that it named go first, newest first. A line
     * that fails, is disconnected by the application or abandons a park number goes before them.
     */
    private void removeUnobserved(EventContext context) {
        for (int i = call.connections.size() - 1; i >= 0; i--) {
            ConnectionImpl far = call.connections.get(i);
            if (far.terminals.isEmpty() && far.state != ConnectionState.QUEUED
                    && call.endedLegs.stream().noneMatch(
                            leg -> leg.connection == far || leg.failure != 0 || leg.leaving)) {
                far.remove(context);
            }
        }
    }

    private void prune(ConnectionImpl connection, EventContext context) {
        if (!parties.containsKey(connection.address)) {
            connection.remove(context);
            return;
        }
        for (TerminalConnectionImpl terminal : new ArrayList<>(connection.terminals)) {
            if (terminal.state != TerminalState.UNKNOWN && call.legOn(terminal.leg.line) == null) {
                terminal.moveTo(TerminalState.DROPPED, context);
            }
        }
    }

    private void reportFailure(Leg leg) {
        if (leg.failure != 0 && leg.connection != null) {
            if (leg.failure == CiscoCallEv.CAUSE_USERBUSY) {
                leg.connection.moveTo(ConnectionState.ESTABLISHED, progress());
            }
            leg.connection.moveTo(ConnectionState.FAILED, causes.failure(leg.failure));
        }
    }
}
