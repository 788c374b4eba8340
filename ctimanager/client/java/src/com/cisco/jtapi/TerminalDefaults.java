package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoBaseMediaTerminal;
import com.cisco.jtapi.extensions.CiscoLocales;
import java.net.InetAddress;
import javax.telephony.InvalidStateException;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.Terminal;
import javax.telephony.TerminalObserver;

/** The properties of a terminal that cannot be configured in the cluster. */
abstract class TerminalDefaults extends Endpoint<TerminalObserver> implements TerminalBase {
    TerminalDefaults(ProviderImpl provider, String name) {
        super(provider, name, Channel.TERMINAL);
    }

    /** CTI ports and route points have no display. */
    static int encoding(Terminal terminal) {
        return terminal instanceof CiscoBaseMediaTerminal ? NOT_APPLICABLE : UCS2UNICODE_ENCODING;
    }

    @Override
    public int getSupportedEncoding() throws InvalidStateException {
        return encoding(this);
    }

    @Override
    public int getLocale() throws InvalidStateException {
        return CiscoLocales.LOCALE_ENGLISH_UNITED_STATES;
    }

    @Override
    public String getAltScript() {
        return "";
    }

    // A call never moves to another line of the terminal.

    @Override
    public int getRollOverConfig() {
        return NO_ROLLOVER;
    }

    @Override
    public boolean canConsultCallRollOver() {
        return false;
    }

    @Override
    public boolean canOutBoundCallRollOver() {
        return false;
    }

    @Override
    public boolean canJoinOnSameLine() {
        return true;
    }

    @Override
    public boolean canJoinAcrossLines() {
        return true;
    }

    @Override
    public boolean canDirectTransferOnSameLine() {
        return true;
    }

    @Override
    public boolean canDirectTransferAcrossLines() {
        return true;
    }

    // The cluster has no IPv6, Extension Mobility, Do Not Disturb or built-in bridges.

    @Override
    public InetAddress getIPV6Address() throws InvalidStateException, MethodNotSupportedException {
        return null;
    }

    @Override
    public int getIPAddressingMode() {
        return IP_ADDRESSING_MODE_IPV4;
    }

    @Override
    public boolean getDNDStatus() throws InvalidStateException {
        return false;
    }

    @Override
    public int getDNDOption() throws InvalidStateException {
        return DND_OPTION_NONE;
    }

    @Override
    public boolean isBuiltInBridgeEnabled() throws InvalidStateException,
            MethodNotSupportedException {
        return false;
    }
}
