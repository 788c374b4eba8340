package com.cisco.jtapi;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A response or event from the bridge. As there, an absent field is empty, zero or false. */
final class Message {
    private final Map<?, ?> fields;

    private Message(Map<?, ?> fields) {
        this.fields = fields;
    }

    static Message parse(String line) {
        return new Message(Json.read(line));
    }

    /** The response to a request that the bridge cannot answer. */
    static Message failure(String result, String text) {
        return of("result", result, "text", text);
    }

    /** Takes keys and values in turn. A number must be a Long. */
    static Message of(Object... pairs) {
        Map<Object, Object> fields = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            fields.put(pairs[i], pairs[i + 1]);
        }
        return new Message(fields);
    }

    String event() {
        return text("event");
    }

    boolean ok() {
        return "OK".equals(fields.get("result"));
    }

    boolean has(String key) {
        return fields.containsKey(key);
    }

    String text(String key) {
        Object value = fields.get(key);
        return value == null ? "" : value.toString();
    }

    int number(String key) {
        Object value = fields.get(key);
        return value instanceof Long ? ((Long) value).intValue() : 0;
    }

    boolean flag(String key) {
        return Boolean.TRUE.equals(fields.get(key));
    }

    byte[] bytes(String key) {
        String hex = text(key);
        byte[] bytes = new byte[hex.length() / 2];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) Integer.parseInt(hex.substring(2 * i, 2 * i + 2), 16);
        }
        return bytes;
    }

    List<String> texts(String key) {
        return list(key, String::valueOf);
    }

    List<Message> messages(String key) {
        return list(key, item -> new Message((Map<?, ?>) item));
    }

    private <T> List<T> list(String key, Function<Object, T> convert) {
        List<?> items = (List<?>) fields.get(key);
        return items == null
                ? Collections.emptyList()
                : items.stream().map(convert).collect(Collectors.toList());
    }

    @Override
    public String toString() {
        return fields.toString();
    }
}
