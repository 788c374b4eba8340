package com.cisco.services.alarm;

import com.cisco.services.tracing.ConditionalTrace;
import com.cisco.services.tracing.UnconditionalTrace;
import java.net.UnknownHostException;

/** Discards alarms. It does not even resolve the host, so a test cannot reach a real service. */
public class DefaultAlarmWriter implements AlarmWriter {
    private final String description;
    private volatile boolean enabled = true;

    public DefaultAlarmWriter(int port, String host) throws UnknownHostException {
        description = "discards the alarms for " + host + ":" + port;
    }

    public DefaultAlarmWriter(int port, String host, int queueSize) throws UnknownHostException {
        this(port, host);
    }

    public DefaultAlarmWriter(int port, String host, int queueSize, ConditionalTrace debugTrace,
            UnconditionalTrace errorTrace) throws UnknownHostException {
        this(port, host);
    }

    public static void main(String[] args) {
        System.out.println("Rehome's DefaultAlarmWriter sends nothing.");
    }

    @Override
    public void send(String message) {
        // support: no effect
    }

    @Override
    public void close() {
        enabled = false;
    }

    @Override
    public String getName() {
        return getClass().getSimpleName();
    }

    @Override
    public String getDescription() {
        return description;
    }

    @Override
    public boolean getEnabled() {
        return enabled;
    }

    @Override
    public void setEnabled(boolean enable) {
        enabled = enable;
    }
}
