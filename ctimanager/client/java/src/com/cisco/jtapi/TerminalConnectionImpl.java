package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoMonitorInitiatorInfo;
import com.cisco.jtapi.extensions.CiscoMonitorTargetInfo;
import com.cisco.jtapi.extensions.CiscoRecorderInfo;
import javax.telephony.Connection;
import javax.telephony.InvalidStateException;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.Terminal;

/** The part that a terminal has in a connection. */
public final class TerminalConnectionImpl extends CallObject implements TerminalConnectionBase {
    volatile TerminalState state = TerminalState.IDLE;
    volatile Leg leg;

    private final ConnectionImpl connection;
    private volatile boolean detectDtmf = true;

    TerminalConnectionImpl(ConnectionImpl connection) {
        super(connection.provider, InvalidStateException.TERMINAL_CONNECTION_OBJECT);
        this.connection = connection;
    }

    @Override
    CallImpl owner() {
        return connection.call;
    }

    void moveTo(TerminalState next, EventContext context) {
        TerminalState from = state;
        if (next == TerminalState.DROPPED) {
            connection.terminals.remove(this);
        }
        if (next != from) {
            state = next;
            next.announce(this, from, context, connection.call.observers);
        }
    }

    void received(String digits) {
        for (int i = 0; detectDtmf && i < digits.length(); i++) {
            connection.call.observers.accept(
                    new MediaTermConnDtmfEvImpl(this, EventContext.NORMAL, digits.charAt(i)));
        }
    }

    void requireActive() throws InvalidStateException {
        require(getState() == ACTIVE, "the terminal is not talking or held");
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
    public Terminal getTerminal() {
        return leg.line.terminal;
    }

    @Override
    public Connection getConnection() {
        return connection;
    }

    @Override
    public boolean getPrivacyStatus() {
        return false;
    }

    @Override
    public int getSelectStatus() {
        return CISCO_SELECTEDNONE;
    }

    @Override
    public void answer() throws InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        require(state == TerminalState.RINGING, "the terminal is not ringing");
        perform(leg.request("CallAnswer"), () -> state != TerminalState.RINGING).check();
    }

    @Override
    public void hold() throws InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        require(state == TerminalState.TALKING, "the terminal is not talking");
        outcome(provider.request(leg.request("CallHold"), ok -> heldWhileRinging(true),
                () -> state != TerminalState.TALKING)).check();
    }

    @Override
    public void hold(String contentId) throws InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        hold();
    }

    @Override
    public void unhold() throws InvalidStateException, MethodNotSupportedException,
            PrivilegeViolationException, ResourceUnavailableException {
        require(state == TerminalState.HELD, "the call is not held");
        outcome(provider.request(leg.request("CallRetrieve"), ok -> heldWhileRinging(false),
                () -> state != TerminalState.HELD)).check();
    }

    /** No event reports a hold or retrieve before the other party has answered. */
    private void heldWhileRinging(boolean held) {
        if (!leg.ended && leg.report.awaitsAnswer()) {
            leg.held = held;
            Update.of(leg.call).applyWhenReady();
        }
    }

    @Override
    public void generateDtmf(String digits) throws InvalidStateException,
            MethodNotSupportedException, ResourceUnavailableException {
        require(state == TerminalState.TALKING, "the terminal is not talking");
        Outcome.of(provider.request(leg.request("CallPlayDtmf").with("digits", digits)))
                .state(this, InvalidStateException.TERMINAL_CONNECTION_OBJECT, getState())
                .resource().check();
    }

    @Override
    public void setDtmfDetection(boolean enable) throws InvalidStateException,
            MethodNotSupportedException, ResourceUnavailableException {
        require(state != TerminalState.DROPPED, "the terminal has left the call");
        detectDtmf = enable;
    }

    @Override
    public int getMediaAvailability() {
        return state == TerminalState.TALKING ? AVAILABLE : UNAVAILABLE;
    }

    @Override
    public String toString() {
        return "[" + getTerminal() + "/" + connection + "]->" + state;
    }

    // The cluster does not record or monitor calls.

    @Override
    public CiscoRecorderInfo getCiscoRecorderInfo() {
        return null;
    }

    @Override
    public CiscoMonitorInitiatorInfo getCiscoMonitorInitiatorInfo() {
        return null;
    }

    @Override
    public CiscoMonitorTargetInfo getCiscoMonitorTargetInfo() {
        return null;
    }
}
