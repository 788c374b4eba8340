package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoAddress;
import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoCallID;
import com.cisco.jtapi.extensions.CiscoConnection;
import com.cisco.jtapi.extensions.CiscoRTPParams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import javax.telephony.Address;
import javax.telephony.Call;
import javax.telephony.CallObserver;
import javax.telephony.Connection;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidPartyException;
import javax.telephony.InvalidStateException;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.Provider;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.Terminal;
import javax.telephony.TerminalConnection;

/** A call. Any call can become a consult call, so all implement CiscoConsultCall. */
public final class CallImpl extends CallInformation implements CallBase {
    final CallModel model;
    final CallObservers observers;
    final List<ConnectionImpl> connections = new ArrayList<>(2);
    /** Legs whose end the application has not seen yet. */
    final List<Leg> endedLegs = new ArrayList<>(1);
    /** Parties that have left, although other lines still name them. */
    final List<AddressImpl> departed = new ArrayList<>(1);
    volatile int state = IDLE;
    volatile int number;
    volatile boolean endedByFailover;
    volatile TerminalConnectionImpl consulting;
    String globalCall;
    Update update;
    CallSetup setup;

    private final Controller transferController = new Controller(this, "Transfer");
    private final Controller conferenceController = new Controller(this, "Conference");
    private volatile boolean transferEnable = true;
    private volatile boolean conferenceEnable;
    private CallIDImpl id;

    CallImpl(CallModel model) {
        super(model.provider);
        this.model = model;
        observers = new CallObservers(this);
    }

    @Override
    CallImpl owner() {
        return this;
    }

    ConnectionImpl connectionOf(AddressImpl address) {
        for (ConnectionImpl connection : connections) {
            if (connection.address == address) {
                return connection;
            }
        }
        return null;
    }

    /** The leg that stands for a line, or null. A line can be in a call more than once. */
    Leg legOn(Line line) {
        Leg best = null;
        for (Leg leg : legs) {
            if (leg.line == line && (best == null || leg.prominence() >= best.prominence())) {
                best = leg;
            }
        }
        return best;
    }

    /** Creates the connection of a party that a leg has named. */
    ConnectionImpl add(AddressImpl party, Leg source, boolean starting) {
        int reason = starting && parties.calling.address == party ? CiscoConnection.REASON_OUTBOUND
                : Causes.connectionReason(source.report.reason);
        String name = source.report.nameOf(party);
        ConnectionImpl connection = party.getType() == CiscoAddress.HUNT_PILOT
                ? new HuntConnectionImpl(this, party, name, reason)
                : new ConnectionImpl(this, party, name, reason);
        connections.add(connection);
        model.added(connection);
        if (setup != null) {
            setup.created(connection);
        }
        return connection;
    }

    void requireActive() throws InvalidStateException {
        require(state == ACTIVE, "the call is not active");
    }

    void requireIdle() throws InvalidStateException {
        require(state == IDLE && setup == null, "the call is not idle");
    }

    void delete() throws InvalidStateException {
        synchronized (provider.lock) {
            requireIdle();
            provider.change(() -> model.abandon(this, CiscoCallEv.CAUSE_NOERROR));
        }
    }

    /** Sends a leg's other party to a destination, and returns the new connection. Blocks. */
    Connection redirect(CallObject asker, Leg leg, Request request, String destination)
            throws InvalidStateException, InvalidPartyException, PrivilegeViolationException,
                    ResourceUnavailableException {
        requireNumber(destination);
        List<ConnectionImpl> before;
        synchronized (provider.lock) {
            before = new ArrayList<>(connections);
            leg.redirectedTo = model.destination(destination);
        }
        try {
            asker.perform(request.with("destination", destination), () -> leg.gone).party().check();
        } finally {
            leg.redirectedTo = null;
        }
        synchronized (provider.lock) {
            return connections.stream().filter(each -> !before.contains(each)).findFirst()
                    .orElseGet(() -> ConnectionImpl.outside(this, destination));
        }
    }

    @Override
    public Provider getProvider() {
        return provider;
    }

    @Override
    public int getState() {
        return state;
    }

    @Override
    public CiscoCallID getCallID() {
        synchronized (provider.lock) {
            if (id == null) {
                id = new CallIDImpl(this);
            }
            return id;
        }
    }

    @Override
    public Connection[] getConnections() {
        return provider.array(connections, each -> each, new Connection[0]);
    }

    @Override
    public void addObserver(CallObserver observer)
            throws MethodNotSupportedException, ResourceUnavailableException {
        provider.change(() -> observers.addDirect(observer));
    }

    @Override
    public void removeObserver(CallObserver observer) {
        provider.change(() -> observers.remove(observer, EventContext.NORMAL));
    }

    @Override
    public CallObserver[] getObservers() {
        return observers.toArray();
    }

    @Override
    public Connection[] connect(Terminal terminal, Address address, String digits)
            throws InvalidArgumentException, InvalidPartyException, InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        return connect(terminal, address, digits, null);
    }

    @Override
    public Connection[] connect(Terminal terminal, Address address, String digits, int priority)
            throws InvalidArgumentException, InvalidPartyException, InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        return connect(terminal, address, digits, null);
    }

    @Override
    public Connection[] connect(Terminal terminal, Address address, String digits,
            CiscoRTPParams media) throws InvalidArgumentException, InvalidPartyException,
            InvalidStateException, MethodNotSupportedException, PrivilegeViolationException,
            ResourceUnavailableException {
        Line line = LineFeatures.line(provider, terminal, address);
        requireNumber(digits);
        CallSetup placing = new CallSetup(this, digits);
        placing.rtpParams = media;
        placing.from(line);
        return placing.connections();
    }

    @Override
    public Connection offHook(Address address, Terminal terminal) throws InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        try {
            return new CallSetup(this, null).from(LineFeatures.line(provider, terminal, address));
        } catch (InvalidArgumentException e) {
            throw new PrivilegeViolationExceptionImpl(e.getMessage());
        }
    }

    @Override
    public Connection consult(TerminalConnection held) throws InvalidArgumentException,
            InvalidStateException, MethodNotSupportedException, PrivilegeViolationException,
            ResourceUnavailableException {
        return new CallSetup(this, null).consulting(held);
    }

    @Override
    public Connection[] consult(TerminalConnection held, String digits)
            throws InvalidArgumentException, InvalidPartyException, InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        requireNumber(digits);
        CallSetup placing = new CallSetup(this, digits);
        placing.consulting(held);
        return placing.connections();
    }

    @Override
    public Connection[] consultWithoutMedia(TerminalConnection held, String digits)
            throws InvalidArgumentException, InvalidPartyException, InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        return consult(held, digits); // support: sets up media like `consult`
    }

    @Override
    public TerminalConnection getConsultingTerminalConnection() {
        return consulting;
    }

    @Override
    public void drop() throws InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        List<Leg> controlled;
        synchronized (provider.lock) {
            requireActive();
            controlled = Leg.inControl(legs);
            controlled.sort(Comparator.comparing(leg -> !leg.report.outgoing));
            require(!controlled.isEmpty(), "all observed terminals are passive");
        }
        hangUp(controlled);
    }

    @Override
    public Connection transfer(String destination) throws InvalidArgumentException,
            InvalidPartyException, InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        Leg leg = transferController.leg();
        return redirect(this, leg, leg.request("CallBlindTransfer"), destination);
    }

    @Override
    public Connection transfer(String destination, String facCode, String cmcCode)
            throws InvalidArgumentException, InvalidPartyException, InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        return transfer(destination);
    }

    @Override
    public void transfer(Call other) throws InvalidArgumentException, InvalidPartyException,
            InvalidStateException, MethodNotSupportedException, PrivilegeViolationException,
            ResourceUnavailableException {
        List<Leg> pair = transferController.legs(other);
        perform(pair.get(0).request("CallDirectTransfer").with("other", pair.get(1).handle),
                () -> pair.stream().allMatch(leg -> leg.gone)).party().argument().check();
    }

    @Override
    public void conference(Call other) throws InvalidArgumentException, InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        conference(new Call[] {other});
    }

    @Override
    public void conference(Call[] others) throws InvalidArgumentException, InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        List<Leg> all = conferenceController.legs(others);
        List<String> handles =
                all.stream().skip(1).map(leg -> leg.handle).collect(Collectors.toList());
        perform(all.get(0).request("CallJoin").with("others", handles),
                () -> all.stream().filter(leg -> !leg.gone).count() <= 1).argument().check();
    }

    @Override
    public boolean isConferenceCall() {
        synchronized (provider.lock) {
            return legs.stream().anyMatch(leg -> leg.report.conference);
        }
    }

    @Override
    public void setTransferController(TerminalConnection controller)
            throws InvalidArgumentException, InvalidStateException, MethodNotSupportedException,
            ResourceUnavailableException {
        transferController.set(controller);
    }

    @Override
    public TerminalConnection getTransferController() {
        return transferController.get();
    }

    @Override
    public void setConferenceController(TerminalConnection controller)
            throws InvalidArgumentException, InvalidStateException, MethodNotSupportedException,
            ResourceUnavailableException {
        conferenceController.set(controller);
    }

    @Override
    public TerminalConnection getConferenceController() {
        return conferenceController.get();
    }

    @Override
    public void setTransferEnable(boolean enable) throws InvalidArgumentException,
            InvalidStateException, MethodNotSupportedException, PrivilegeViolationException {
        require(state != INVALID, "the call has ended");
        transferEnable = enable; // support: no effect
    }

    @Override
    public boolean getTransferEnable() {
        return transferEnable;
    }

    @Override
    public void setConferenceEnable(boolean enable) throws InvalidArgumentException,
            InvalidStateException, MethodNotSupportedException, PrivilegeViolationException {
        require(state != INVALID, "the call has ended");
        conferenceEnable = enable;
    }

    @Override
    public boolean getConferenceEnable() {
        return conferenceEnable;
    }

    @Override
    public String toString() {
        return provider + " " + CallIDImpl.format(number) + "->"
                + (state == IDLE ? "IDLE" : state == ACTIVE ? "ACTIVE" : "INVALID");
    }
}
