package com.cisco.jtapi;

/** A request to the bridge; see docs/reference/app-bridge.md. */
final class Request {
    /** At three bytes per character, this is within the bridge's limit of 64 KiB per line. */
    private static final int LENGTH_MAX = 20000;

    final String name;
    private final StringBuilder fields = new StringBuilder(64);
    private boolean hasNul;

    Request(String name) {
        this.name = name;
    }

    /** Adds a field, unless the value is null. */
    Request with(String key, Object value) {
        if (value != null) {
            Json.write(fields.append(",\"").append(key).append("\":"), value);
            hasNul |= value instanceof String && ((String) value).indexOf(0) >= 0;
        }
        return this;
    }

    /** False if the bridge would reject the line without reading its id. */
    boolean isReadable() {
        return !hasNul && fields.length() <= LENGTH_MAX;
    }

    /** The fields alone, as the relay expects them. */
    String object() {
        return "{" + fields.substring(1) + "}";
    }

    String line(int id) {
        return "{\"request\":\"" + name + "\",\"id\":" + id + fields + "}";
    }
}
