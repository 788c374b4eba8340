package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoJtapiException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import javax.telephony.InvalidPartyException;
import javax.telephony.InvalidStateException;
import javax.telephony.PrivilegeViolationException;
import javax.telephony.ResourceUnavailableException;

/** What calls, connections and terminal connections share: preconditions and blocking requests. */
abstract class CallObject extends ObjectContainer {
    private static final Pattern NUMBER = Pattern.compile("[0-9*#+A-D]{1,50}");

    final ProviderImpl provider;
    /** One of InvalidStateException's object types. */
    private final int type;

    CallObject(ProviderImpl provider, int type) {
        this.provider = provider;
        this.type = type;
    }

    public abstract int getState();

    /** The call that this object is, or is a part of. */
    abstract CallImpl owner();

    /** Checks that the provider is in service and that a precondition holds. */
    final void require(boolean precondition, String otherwise) throws InvalidStateException {
        Inspection inspection = provider.bridge.inspection;
        try {
            provider.requireInService();
        } catch (InvalidStateException e) {
            throw inspection.refused(e, false);
        }
        if (precondition) {
            return;
        }
        boolean stale = owner().endedByFailover;
        if (stale) {
            provider.warn(Pitfall.OLD_OBJECTS);
        }
        throw inspection.refused(new InvalidStateExceptionImpl(this, type, getState(),
                CiscoJtapiException.CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE,
                otherwise + ": " + this), stale);
    }

    /** Throws the exceptions that all call control methods declare. */
    final Outcome outcome(Message response) throws InvalidStateException,
            PrivilegeViolationException, ResourceUnavailableException {
        return Outcome.of(response).state(this, type, getState()).privilege().resource();
    }

    /** Sends a request and blocks until it fails or its postcondition holds. */
    final Outcome perform(Request request, BooleanSupplier postcondition)
            throws InvalidStateException, PrivilegeViolationException,
            ResourceUnavailableException {
        return outcome(provider.request(request, null, postcondition));
    }

    /** Hangs up legs one by one. Hanging up one can end the others. */
    final void hangUp(List<Leg> legs) throws InvalidStateException, PrivilegeViolationException,
            ResourceUnavailableException {
        for (Leg leg : legs) {
            if (!leg.gone) {
                leg.leaving = true;
                Message response;
                try {
                    response =
                            provider.request(leg.request("CallDisconnect"), null, () -> leg.gone);
                } finally {
                    leg.leaving = false;
                }
                boolean ending = Codes.error(response.text("result"))
                        == CiscoJtapiException.CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL;
                if (!ending || !provider.await(() -> leg.gone)) {
                    outcome(response).check();
                }
            }
        }
    }

    static void requireNumber(String digits) throws InvalidPartyException {
        if (digits == null || !NUMBER.matcher(digits).matches()) {
            throw new InvalidPartyExceptionImpl(InvalidPartyException.DESTINATION_PARTY,
                    CiscoJtapiException.CTIERR_DESTINATION_UNKNOWN,
                    "cannot dial \"" + digits + "\"; use 1 to 50 of 0-9, *, #, + and A-D");
        }
    }
}
