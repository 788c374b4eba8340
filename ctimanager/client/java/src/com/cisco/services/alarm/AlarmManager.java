package com.cisco.services.alarm;

import com.cisco.services.tracing.Trace;
import com.cisco.services.tracing.UnconditionalTrace;

/** Creates the alarms of one facility. It has nothing to trace, because it opens no connection. */
public class AlarmManager {
    private final String facility;
    private volatile AlarmWriter writer;

    public AlarmManager(String facility, AlarmWriter writer, Trace debugTrace,
            UnconditionalTrace errorTrace) {
        this.facility = facility;
        this.writer = writer;
    }

    public Alarm createAlarm(String subFacility, int severity) {
        return new DefaultAlarm(facility, subFacility, severity, writer);
    }

    public AlarmWriter getAlarmWriter() {
        return writer;
    }

    /** Applies to the alarms that are created from now on. */
    public void setAlarmWriter(AlarmWriter writer) {
        this.writer = writer;
    }
}
