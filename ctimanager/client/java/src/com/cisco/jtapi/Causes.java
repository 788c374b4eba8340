package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoConnection;
import com.cisco.jtapi.extensions.CiscoFeatureReason;
import javax.telephony.callcontrol.events.CallCtlEv;
import javax.telephony.events.Ev;

/** Translates the cause and feature reason of a change into what JTAPI events carry. */
final class Causes {
    /** A CiscoCallEv cause. */
    int cause = CiscoCallEv.CAUSE_NOERROR;
    int reason = CiscoFeatureReason.REASON_NORMAL;
    boolean snapshot;
    /** A hunt list has moved on from a member that did not answer. */
    boolean passedOver;

    EventContext of(int metaCode) {
        if (snapshot) {
            return EventContext.SNAPSHOT;
        }
        return new EventContext(Ev.CAUSE_NORMAL, metaCode, callControlCause(), cause, reason);
    }

    EventContext newCall() {
        if (snapshot) {
            return EventContext.SNAPSHOT;
        }
        return new EventContext(
                Ev.CAUSE_NEW_CALL, Ev.META_CALL_STARTING, Ev.CAUSE_NEW_CALL, cause, reason);
    }

    /** For ringing, answering and holding, which no feature causes. */
    EventContext progress() {
        return snapshot ? EventContext.SNAPSHOT
                : new EventContext(Ev.CAUSE_NORMAL, Ev.META_CALL_PROGRESS);
    }

    EventContext failure(int failure) {
        if (snapshot) {
            return EventContext.SNAPSHOT;
        }
        int code = failureCause(failure);
        return new EventContext(code, Ev.META_CALL_PROGRESS, code, failure, reason);
    }

    private static int failureCause(int failure) {
        switch (failure) {
        case CiscoCallEv.CAUSE_USERBUSY:
        case CiscoCallEv.CAUSE_CALLREJECTED:
            return CallCtlEv.CAUSE_BUSY;
        case CiscoCallEv.CAUSE_NOUSERRESPONDING:
        case CiscoCallEv.CAUSE_NOANSWERFROMUSER:
            return CallCtlEv.CAUSE_CALL_NOT_ANSWERED;
        case CiscoCallEv.CAUSE_SWITCHINGEQUIPMENTCONGESTION:
        case CiscoCallEv.CAUSE_RESOURCESNAVAIL:
            return Ev.CAUSE_RESOURCES_NOT_AVAILABLE;
        case CiscoCallEv.CAUSE_TEMPORARYFAILURE:
            return Ev.CAUSE_NETWORK_NOT_OBTAINABLE;
        default:
            return Ev.CAUSE_DEST_NOT_OBTAINABLE;
        }
    }

    private int callControlCause() {
        switch (reason) {
        case CiscoFeatureReason.REASON_TRANSFER:
        case CiscoFeatureReason.REASON_BLINDTRANSFER:
        case CiscoFeatureReason.REASON_REFER:
            return CallCtlEv.CAUSE_TRANSFER;
        case CiscoFeatureReason.REASON_FORWARDALL:
        case CiscoFeatureReason.REASON_FORWARDBUSY:
        case CiscoFeatureReason.REASON_FORWARDNOANSWER:
        case CiscoFeatureReason.REASON_REDIRECT:
            return CallCtlEv.CAUSE_REDIRECTED;
        case CiscoFeatureReason.REASON_CONFERENCE:
            return CallCtlEv.CAUSE_CONFERENCE;
        case CiscoFeatureReason.REASON_PARK:
        case CiscoFeatureReason.REASON_PARKREMINDER:
        case CiscoFeatureReason.REASON_UNPARK:
            return CallCtlEv.CAUSE_PARK;
        case CiscoFeatureReason.REASON_CALLPICKUP:
            return CallCtlEv.CAUSE_CALL_PICKUP;
        default:
            return passedOver ? CallCtlEv.CAUSE_REDIRECTED : Ev.CAUSE_NORMAL;
        }
    }

    /** Whether a feature's destination rings before the party that it replaces leaves. */
    static boolean ringsFirst(int featureReason) {
        return featureReason == CiscoFeatureReason.REASON_REDIRECT
                || featureReason == CiscoFeatureReason.REASON_PARKREMINDER;
    }

    /** The CiscoConnection reason of a destination that a feature has brought into a call. */
    static int connectionReason(int featureReason) {
        switch (featureReason) {
        case CiscoFeatureReason.REASON_TRANSFER:
        case CiscoFeatureReason.REASON_BLINDTRANSFER:
        case CiscoFeatureReason.REASON_REFER:
            return CiscoConnection.REASON_TRANSFERREDCALL;
        case CiscoFeatureReason.REASON_FORWARDALL:
            return CiscoConnection.REASON_FORWARDALL;
        case CiscoFeatureReason.REASON_FORWARDBUSY:
            return CiscoConnection.REASON_FORWARDBUSY;
        case CiscoFeatureReason.REASON_FORWARDNOANSWER:
            return CiscoConnection.REASON_FORWARDNOANSWER;
        case CiscoFeatureReason.REASON_REDIRECT:
            return CiscoConnection.REASON_REDIRECT;
        default:
            return CiscoConnection.REASON_DIRECTCALL;
        }
    }
}
