package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoMediaCapability;
import com.cisco.jtapi.extensions.CiscoRTPHandle;
import com.cisco.jtapi.extensions.CiscoRTPParams;
import com.cisco.jtapi.extensions.CiscoRegistrationException;
import com.cisco.jtapi.extensions.CiscoUnregistrationException;
import java.net.InetAddress;
import java.util.function.Supplier;
import javax.telephony.InvalidArgumentException;
import javax.telephony.InvalidStateException;
import javax.telephony.PrivilegeViolationException;

/**
 * A terminal that applications register. The SRTP algorithms of a registration are ignored, because
 * the cluster's configuration alone decides which streams are encrypted.
 */
abstract class BaseMediaTerminal extends TerminalImpl {
    BaseMediaTerminal(ProviderImpl provider, Message description) {
        super(provider, description);
    }

    public void register(InetAddress address, int port, CiscoMediaCapability[] capabilities,
            int type, int[] algorithms, InetAddress addressV6, int addressingMode)
            throws CiscoRegistrationException, PrivilegeViolationException {
        register(new Registration(type, address, port, capabilities), addressingMode);
    }

    void register(Registration wanted, int addressingMode) throws CiscoRegistrationException {
        String problem = addressingMode == IP_ADDRESSING_MODE_IPV6
                ? "IPv6 is not supported" : wanted.problem();
        Outcome outcome = problem == null
                ? change(wanted) : Outcome.of(Message.failure("INVALID_PARAMETER", problem));
        if (outcome.code() != 0) {
            throw new CiscoRegistrationExceptionImpl(
                    outcome.code(), "cannot register " + this + ": " + outcome.text());
        }
    }

    @Override
    public void unregister() throws CiscoUnregistrationException {
        Outcome outcome = change(Registration.UNREGISTERED);
        if (outcome.code() != 0) {
            throw new CiscoUnregistrationExceptionImpl(
                    outcome.code(), "cannot unregister " + this + ": " + outcome.text());
        }
    }

    /** Cisco defines these terminals as registered while they are in service. */
    @Override
    <T> T probe(Supplier<T> getter) {
        return provider.read(getter);
    }

    public boolean isRegisteredByThisApp() {
        synchronized (provider.lock) {
            return device.isRegistered();
        }
    }

    public int getRegistrationType() {
        synchronized (provider.lock) {
            return device.registration.type;
        }
    }

    private Outcome change(Registration wanted) {
        return Outcome.of(provider.perform(
                "DeviceRegister", done -> device.register(wanted, done), device::isSettled));
    }

    public void setRTPParams(CiscoRTPHandle handle, CiscoRTPParams params)
            throws InvalidArgumentException, InvalidStateException, PrivilegeViolationException {
        LineFeatures.setRtpParams(this, handle, params);
    }
}
