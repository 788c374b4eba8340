package com.cisco.services.tracing;

/** Discards traces. It does not even resolve the host, so a test cannot reach a real collector. */
public final class SyslogTraceWriter extends BaseTraceWriter {
    public SyslogTraceWriter(int port, String collector) {
        this(port, collector, Trace.INFORMATIONAL);
    }

    public SyslogTraceWriter(int port, String collector, int maxLevel) {
        super(maxLevel, "SyslogTraceWriter", "discards the traces for " + collector + ":" + port);
    }

    public SyslogTraceWriter(int port, String collector, int[] levels) {
        this(port, collector);
        setTraceLevels(levels);
    }

    public static void main(String[] args) {
        System.out.println("Rehome's SyslogTraceWriter sends nothing.");
    }

    @Override
    public void doClose() {}

    @Override
    protected void doPrintln(String message, int messageNumber) {}
}
