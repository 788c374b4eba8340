package com.cisco.services.alarm;

import java.util.LinkedHashMap;
import java.util.Map;

/** The named values of an alarm, in the order in which they were added. */
public class ParameterList {
    private final Map<String, String> values = new LinkedHashMap<>();

    public ParameterList() {}

    public ParameterList(String name, String value) {
        values.put(name, value);
    }

    public synchronized void addParameter(String name, String value) {
        values.put(name, value);
    }

    public synchronized String[] getParameterNames() {
        return values.keySet().toArray(new String[0]);
    }

    public synchronized String getParameterValue(String name) {
        return values.get(name);
    }

    public synchronized void removeParameter(String name) {
        values.remove(name);
    }

    public synchronized void removeAllParameters() {
        values.clear();
    }

    @Override
    public synchronized String toString() {
        StringBuilder text = new StringBuilder();
        values.forEach((name, value) -> text.append("[" + name + "=" + value + "]"));
        return text.toString();
    }
}
