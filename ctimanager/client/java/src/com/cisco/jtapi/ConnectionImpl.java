package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoConnectionID;
import com.cisco.jtapi.extensions.CiscoHuntConnection;
import com.cisco.jtapi.extensions.CiscoPartyInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.telephony.Address;
import javax.telephony.Call;
import javax.telephony.Connection;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidPartyException;
import javax.telephony.InvalidStateException;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.Terminal;
import javax.telephony.TerminalConnection;

/** The part that an address has in a call. A shared line has one, whatever its terminals do. */
public class ConnectionImpl extends CallObject implements ConnectionBase {
    final CallImpl call;
    final AddressImpl address;
    final ConnectionIDImpl id = new ConnectionIDImpl(this);
    final List<TerminalConnectionImpl> terminals = new ArrayList<>(1);
    volatile ConnectionState state = ConnectionState.IDLE;
    /** The pilot through which the call reached this party, if it has a connection; or null. */
    volatile AddressImpl pilot;

    private final String displayName;
    private final int reason;
    private volatile TerminalConnectionImpl requestController;

    ConnectionImpl(CallImpl call, AddressImpl address, String displayName, int reason) {
        super(call.provider, InvalidStateException.CONNECTION_OBJECT);
        this.call = call;
        this.address = address;
        this.displayName = displayName;
        this.reason = reason;
    }

    /** What a method returns for a destination that no open line has seen in the call. */
    static ConnectionImpl outside(CallImpl call, String number) {
        synchronized (call.provider.lock) {
            AddressImpl address = call.model.destination(number);
            ConnectionImpl connection = new ConnectionImpl(call, address, "", REASON_DIRECTCALL);
            connection.state = ConnectionState.DISCONNECTED;
            return connection;
        }
    }

    @Override
    CallImpl owner() {
        return call;
    }

    TerminalConnectionImpl on(Line line) {
        for (TerminalConnectionImpl terminal : terminals) {
            if (terminal.leg.line == line) {
                return terminal;
            }
        }
        return null;
    }

    /** Does nothing if the connection has reached or passed that state. */
    void moveTo(ConnectionState next, EventContext context) {
        ConnectionState from = state;
        if (from.before(next)) {
            state = next;
            next.announce(this, from, context, call.observers);
        }
    }

    /** Puts a leg's terminal connection in a state, creating it if necessary. */
    void show(Leg leg, TerminalState next, EventContext context) {
        TerminalConnectionImpl terminal = on(leg.line);
        if (terminal != null && !terminal.state.canBecome(next)) {
            terminal.moveTo(TerminalState.DROPPED, context);
            terminal = null;
        }
        if (next == TerminalState.IDLE) {
            return;
        }
        if (terminal == null) {
            terminal = new TerminalConnectionImpl(this);
            terminals.add(terminal);
        }
        terminal.leg = leg;
        terminal.moveTo(next, context);
    }

    void remove(EventContext context) {
        while (!terminals.isEmpty()) {
            terminals.get(0).moveTo(TerminalState.DROPPED, context);
        }
        call.connections.remove(this);
        call.model.removed(this);
        moveTo(ConnectionState.DISCONNECTED, context);
    }

    /** The digits that the party has dialed so far. */
    String digits() {
        for (Leg leg : call.legs) {
            if (leg.connection == this) {
                return leg.report.digits();
            }
        }
        return "";
    }

    /** Checks that the connection is in one of the states, and returns the legs to act on. */
    private List<Leg> legs(ConnectionState first, ConnectionState last, String otherwise)
            throws InvalidStateException {
        synchronized (provider.lock) {
            require(!state.before(first) && !last.before(state), otherwise);
            TerminalConnectionImpl chosen = requestController;
            requestController = null;
            List<Leg> legs = new ArrayList<>(call.legs);
            legs.removeIf(leg -> leg.connection != this || chosen != null && chosen.leg != leg);
            legs = Leg.inControl(legs);
            require(!legs.isEmpty(), "the address is not observed, or its terminals are passive");
            return legs;
        }
    }

    @Override
    public int getState() {
        return state.core;
    }

    @Override
    public int getCallControlState() {
        return state.callControl;
    }

    @Override
    public Call getCall() {
        return call;
    }

    @Override
    public Address getAddress() {
        return address;
    }

    @Override
    public boolean getAddressPI() {
        return Party.presented(address);
    }

    @Override
    public int getReason() {
        return reason;
    }

    @Override
    public CiscoConnectionID getConnectionID() {
        return id;
    }

    /** Made from the cluster's handles, so it is the same in every provider. */
    @Override
    public String getUniqueID(Terminal terminal)
            throws InvalidStateException, PrivilegeViolationException {
        synchronized (provider.lock) {
            require(state != ConnectionState.DISCONNECTED, "the connection has ended");
            return Stream.concat(call.legs.stream(), call.endedLegs.stream())
                    .filter(leg -> leg.connection == this
                            && (terminal == null || leg.line.terminal == terminal))
                    .max(Comparator.comparing(Leg::prominence))
                    .map(leg -> String.format("%016X%016X", call.number,
                            CallIDImpl.pack(leg.handle)))
                    .orElseThrow(() -> new PrivilegeViolationExceptionImpl(
                            address + " is not observed on the terminal"));
        }
    }

    @Override
    public CiscoHuntConnection getCiscoHuntConnection() {
        ConnectionImpl found = provider.read(() -> call.connectionOf(pilot));
        return found instanceof HuntConnectionImpl ? (CiscoHuntConnection) found : null;
    }

    @Override
    public CiscoPartyInfo[] getPartyInfo() {
        return new CiscoPartyInfo[] {new Party(address, address, displayName).info()};
    }

    @Override
    public TerminalConnection[] getTerminalConnections() {
        return provider.array(terminals, each -> each, new TerminalConnection[0]);
    }

    @Override
    public void setRequestController(TerminalConnection controller)
            throws InvalidArgumentException, InvalidStateException {
        if (controller == null || controller.getConnection() != this) {
            throw new InvalidArgumentExceptionImpl(controller + " is not part of " + this);
        }
        ((TerminalConnectionImpl) controller).requireActive();
        requestController = (TerminalConnectionImpl) controller;
    }

    @Override
    public TerminalConnection getRequestController() {
        return requestController;
    }

    @Override
    public void accept() throws InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        ConnectionState offered = ConnectionState.OFFERED;
        for (Leg leg : legs(offered, offered, "the call is not being offered")) {
            perform(leg.request("CallAccept"), () -> state != offered || leg.gone).check();
        }
    }

    @Override
    public void reject() throws InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        hangUp(legs(ConnectionState.OFFERED, ConnectionState.OFFERED,
                "the call is not being offered"));
    }

    @Override
    public void disconnect() throws InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        hangUp(legs(ConnectionState.OFFERED, ConnectionState.FAILED, "the connection has ended"));
    }

    @Override
    public void addToAddress(String digits) throws InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        Leg leg = legs(ConnectionState.INITIATED, ConnectionState.DIALING,
                "the connection is not dialing").get(0);
        perform(leg.request("CallDial").with("digits", digits),
                () -> state != ConnectionState.INITIATED).check();
    }

    @Override
    public String park() throws InvalidArgumentException, InvalidStateException,
            PrivilegeViolationException, ResourceUnavailableException {
        return parkAnywhere();
    }

    private String parkAnywhere() throws InvalidStateException, PrivilegeViolationException,
            ResourceUnavailableException {
        Leg leg = legs(ConnectionState.ESTABLISHED, ConnectionState.ESTABLISHED,
                "the connection is not established").get(0);
        return perform(leg.request("CallPark"), () -> leg.gone).check().text("number");
    }

    /** CallManager chooses the park number, so the argument is ignored. */
    @Override
    public Connection park(String number) throws InvalidPartyException, InvalidStateException,
            MethodNotSupportedException, PrivilegeViolationException, ResourceUnavailableException {
        ConnectionImpl slot = outside(call, parkAnywhere());
        ConnectionImpl observed = provider.read(() -> call.connectionOf(slot.address));
        return observed != null ? observed : slot;
    }

    @Override
    public Connection redirect(String destination) throws InvalidPartyException,
            InvalidStateException, MethodNotSupportedException, PrivilegeViolationException,
            ResourceUnavailableException {
        return redirect(destination, REDIRECT_NORMAL);
    }

    @Override
    public Connection redirect(String destination, int mode) throws InvalidPartyException,
            InvalidStateException, MethodNotSupportedException, PrivilegeViolationException,
            ResourceUnavailableException {
        return redirect(destination, mode, DEFAULT_SEARCH_SPACE);
    }

    @Override
    public Connection redirect(String destination, int mode, int searchSpace)
            throws InvalidPartyException, InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        return redirect(destination, mode, searchSpace, CALLED_ADDRESS_DEFAULT);
    }

    @Override
    public Connection redirect(String destination, int mode, int searchSpace, int calledOption)
            throws InvalidPartyException, InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        return redirect(destination, mode, searchSpace, calledOption, null, null, null);
    }

    @Override
    public Connection redirect(String destination, int mode, int searchSpace, String original)
            throws InvalidPartyException, InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        return redirect(destination, mode, searchSpace, CALLED_ADDRESS_DEFAULT, original, null,
                null);
    }

    @Override
    public Connection redirect(String destination, int mode, int searchSpace, int calledOption,
            String original, String facCode, String cmcCode, int priority)
            throws InvalidPartyException, InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        return redirect(destination, mode, searchSpace, calledOption, original, facCode, cmcCode);
    }

    @Override
    public Connection redirect(String destination, int mode, int searchSpace, int calledOption,
            String original, String facCode, String cmcCode, int priority, byte[] data)
            throws InvalidPartyException, InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        return redirect(destination, mode, searchSpace, calledOption, original, facCode, cmcCode);
    }

    @Override
    public Connection redirect(String destination, int mode, int searchSpace, int calledOption,
            String original, String facCode, String cmcCode) throws InvalidPartyException,
            InvalidStateException, MethodNotSupportedException, PrivilegeViolationException,
            ResourceUnavailableException {
        List<Leg> legs = legs(ConnectionState.OFFERED, ConnectionState.ESTABLISHED,
                "the connection has failed or ended");
        Request request = legs.get(0).redirect(searchSpace == ADDRESS_SEARCH_SPACE, original,
                calledOption == CALLED_ADDRESS_SET_TO_REDIRECT_DESTINATION);
        try {
            return call.redirect(this, legs.get(0), request, destination);
        } catch (InvalidPartyException e) {
            if (mode != REDIRECT_DROP_ON_FAILURE) {
                throw e;
            }
            hangUp(legs);
            return outside(call, String.valueOf(destination));
        }
    }

    @Override
    public String toString() {
        return "[" + address.key + ":" + address.getType() + "/" + call + "]->" + state;
    }
}
