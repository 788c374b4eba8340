package com.cisco.jtapi;

import com.cisco.jtapi.extensions.CiscoCallEv;
import com.cisco.jtapi.extensions.CiscoFeatureReason;
import javax.telephony.events.Ev;

/** The causes that the events of a batch share. */
final class EventContext {
    static final EventContext NORMAL = new EventContext(Ev.CAUSE_NORMAL, Ev.META_UNKNOWN);
    static final EventContext SNAPSHOT = new EventContext(Ev.CAUSE_SNAPSHOT, Ev.META_SNAPSHOT);

    final int cause;
    final int metaCode;
    final int callControlCause;
    final int ciscoCause;
    final int featureReason;

    EventContext(int cause, int metaCode) {
        this(cause, metaCode, cause, CiscoCallEv.CAUSE_NOERROR, CiscoFeatureReason.REASON_NORMAL);
    }

    EventContext(int cause, int metaCode, int callControlCause, int ciscoCause, int featureReason) {
        this.cause = cause;
        this.metaCode = metaCode;
        this.callControlCause = callControlCause;
        this.ciscoCause = ciscoCause;
        this.featureReason = featureReason;
    }

    static EventContext withCiscoCause(int ciscoCause) {
        return new EventContext(Ev.CAUSE_NORMAL, Ev.META_UNKNOWN, Ev.CAUSE_NORMAL, ciscoCause,
                CiscoFeatureReason.REASON_NORMAL);
    }
}
