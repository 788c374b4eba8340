package com.cisco.services.alarm;

/**
 * Passes an alarm to its writer as {@code %FACILITY-SUBFACILITY-SEVERITY-MNEMONIC:PARAMETERS}, like
 * a trace. Cisco's jar uses XML, whose format is not published.
 */
public class DefaultAlarm implements Alarm {
    private final String facility;
    private final String subFacility;
    private final int severity;
    private final AlarmWriter writer;

    public DefaultAlarm(String facility, String subFacility, int severity, AlarmWriter writer) {
        this.facility = facility;
        this.subFacility = subFacility;
        this.severity = severity;
        this.writer = writer;
    }

    @Override
    public String getFacility() {
        return facility;
    }

    @Override
    public String getSubFacility() {
        return subFacility;
    }

    @Override
    public int getSeverity() {
        return severity;
    }

    @Override
    public void send(String mnemonic) {
        send(mnemonic, null);
    }

    @Override
    public void send(String mnemonic, String name, String value) {
        send(mnemonic, new ParameterList(name, value));
    }

    @Override
    public void send(String mnemonic, ParameterList parameters) {
        if (writer != null && writer.getEnabled()) {
            writer.send("%" + facility + (subFacility == null ? "" : "-" + subFacility) + "-"
                    + severity + "-"
                    + (mnemonic == null || mnemonic.isEmpty() ? UNKNOWN_MNEMONIC : mnemonic) + ":"
                    + (parameters == null ? "" : parameters));
        }
    }
}
