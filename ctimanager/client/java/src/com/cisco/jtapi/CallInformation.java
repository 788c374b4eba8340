package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoConferenceChain;
import com.cisco.jtapi.extensions.CiscoLocales;
import com.cisco.jtapi.extensions.CiscoMediaSecurityIndicator;
import com.cisco.jtapi.extensions.CiscoPartyInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.telephony.Address;
import javax.telephony.InvalidStateException;
import javax.telephony.Terminal;

/** The methods of a call that describe its parties. */
abstract class CallInformation extends CallObject implements CallBase {
    final CallParties parties = new CallParties();
    final List<Leg> legs = new ArrayList<>(2);

    CallInformation(ProviderImpl provider) {
        super(provider, InvalidStateException.CALL_OBJECT);
    }

    @Override
    public Address getCallingAddress() {
        return parties.calling.address;
    }

    @Override
    public Address getCalledAddress() {
        return parties.called.address;
    }

    @Override
    public Address getLastRedirectedAddress() {
        return parties.lastRedirecting.address;
    }

    @Override
    public Address getCurrentCallingAddress() {
        return parties.currentCalling.address;
    }

    @Override
    public Address getCurrentCalledAddress() {
        return parties.currentCalled.address;
    }

    @Override
    public Address getModifiedCallingAddress() {
        return parties.currentCalling.shown;
    }

    @Override
    public Address getModifiedCalledAddress() {
        return parties.currentCalled.shown;
    }

    @Override
    public Terminal getCallingTerminal() {
        return parties.callingTerminal;
    }

    @Override
    public Terminal getCurrentCallingTerminal() {
        return terminalOf(parties.currentCalling);
    }

    @Override
    public Terminal getCurrentCalledTerminal() {
        return terminalOf(parties.currentCalled);
    }

    private Terminal terminalOf(Party party) {
        synchronized (provider.lock) {
            return legs.stream()
                    .filter(leg -> party != Party.NONE && !leg.report.remote
                            && (leg.line.address == party.address
                                    || leg.report.pilotOf(leg.line.address) == party.address))
                    .map(leg -> leg.line.terminal).findFirst().orElse(null);
        }
    }

    @Override
    public String getCurrentCallingPartyDisplayName() {
        return parties.currentCalling.name;
    }

    @Override
    public String getCurrentCalledPartyDisplayName() {
        return parties.currentCalled.name;
    }

    @Override
    public String getCurrentCallingPartyUnicodeDisplayName() {
        return parties.currentCalling.name;
    }

    @Override
    public String getCurrentCalledPartyUnicodeDisplayName() {
        return parties.currentCalled.name;
    }

    @Override
    public int getCurrentCallingPartyUnicodeDisplayNamelocale() {
        return CiscoLocales.LOCALE_ENGLISH_UNITED_STATES;
    }

    @Override
    public int getCurrentCalledPartyUnicodeDisplayNamelocale() {
        return CiscoLocales.LOCALE_ENGLISH_UNITED_STATES;
    }

    @Override
    public String getGlobalizedCallingParty() {
        return Objects.toString(parties.offeredBy.shown, "");
    }

    @Override
    public CiscoPartyInfo getCalledPartyInfo() {
        return parties.called.info();
    }

    @Override
    public CiscoPartyInfo getCurrentCalledPartyInfo() {
        return parties.currentCalled.info();
    }

    @Override
    public CiscoPartyInfo getCurrentCallingPartyInfo() {
        return parties.currentCalling.info();
    }

    @Override
    public CiscoPartyInfo getLastRedirectedPartyInfo() {
        return parties.lastRedirecting.info();
    }

    @Override
    public CiscoPartyInfo getLastRedirectingPartyInfo() {
        return parties.lastRedirecting.info();
    }

    @Override
    public int getCallSecurityStatus() {
        synchronized (provider.lock) {
            return legs.stream().anyMatch(
                    leg -> leg.security != CiscoMediaSecurityIndicator.MEDIA_NOT_ENCRYPTED)
                    ? CALLSECURITY_ENCRYPTED : CALLSECURITY_NOTAUTHENTICATED;
        }
    }

    // The cluster has no persistent calls, conference chains or calls for the CFwdAll key.

    @Override
    public boolean isPersistentCall() {
        return false;
    }

    @Override
    public CiscoConferenceChain getConferenceChain() {
        return null;
    }

    @Override
    public int getCFwdAllKeyPressIndicator() {
        return CFWD_ALL_NONE;
    }

    @Override
    public boolean getCallingAddressPI() {
        return Party.presented(parties.calling.address);
    }

    @Override
    public boolean getCalledAddressPI() {
        return Party.presented(parties.called.address);
    }

    @Override
    public boolean getCurrentCallingAddressPI() {
        return Party.presented(parties.currentCalling.address);
    }

    @Override
    public boolean getCurrentCalledAddressPI() {
        return Party.presented(parties.currentCalled.address);
    }

    @Override
    public boolean getCurrentCallingDisplayNamePI() {
        return parties.currentCalling.namePresented();
    }

    @Override
    public boolean getCurrentCalledDisplayNamePI() {
        return parties.currentCalled.namePresented();
    }

    @Override
    public boolean getLastRedirectingAddressPI() {
        return Party.presented(parties.lastRedirecting.address);
    }
}
