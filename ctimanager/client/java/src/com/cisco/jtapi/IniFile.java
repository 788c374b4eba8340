package com.cisco.jtapi;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses jtapi.ini. Cisco's tool writes it in the format of java.util.Properties, but that class
 * misreads what editors add: byte order marks, UTF-16, quotes and unescaped Windows paths.
 */
final class IniFile {
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern ENTRY =
            Pattern.compile("([\\w.@-]++)(?:\\s*+[=:]|\\s)(.*)", Pattern.DOTALL);
    private static final Pattern COMMENT = Pattern.compile("\\s#");
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:([\\\\:=#! ])|u(\\p{XDigit}{4}))");

    private IniFile() {
    }

    static Map<String, String> read(URL file) throws IOException {
        return parse(bytes(file));
    }

    static byte[] bytes(URL file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (InputStream in = file.openStream()) {
            byte[] buffer = new byte[8192];
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                bytes.write(buffer, 0, n);
                if (bytes.size() > BYTES_MAX) {
                    throw new IOException("the file is larger than 1 MiB");
                }
            }
        }
        return bytes.toByteArray();
    }

    /** Returns the entries. Other lines, such as comments and section headers, are ignored. */
    static Map<String, String> parse(byte[] bytes) {
        Map<String, String> entries = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line : decode(bytes).replaceAll("[\\h\ufeff\u200b]", " ").split("[\r\n]")) {
            Matcher entry = ENTRY.matcher(line.trim());
            if (entry.matches()) {
                entries.put(entry.group(1), value(entry.group(2)));
            }
        }
        return entries;
    }

    static String decode(byte[] bytes) {
        if (bytes.length >= 2 && (bytes[0] == (byte) 0xff || bytes[1] == 0)) {
            return new String(bytes, StandardCharsets.UTF_16LE);
        }
        if (bytes.length >= 2 && (bytes[0] == (byte) 0xfe || bytes[0] == 0)) {
            return new String(bytes, StandardCharsets.UTF_16BE);
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.indexOf('\ufffd') < 0 ? text : new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static String value(String text) {
        String value = COMMENT.split(text, 2)[0].trim().replaceFirst("^([\"'])(.*)\\1$", "$2");
        StringBuffer unescaped = new StringBuffer();
        Matcher escape = ESCAPE.matcher(value);
        while (escape.find()) {
            escape.appendReplacement(unescaped, "");
            unescaped.append(escape.group(1) != null
                    ? escape.group(1).charAt(0) : (char) Integer.parseInt(escape.group(2), 16));
        }
        return escape.appendTail(unescaped).toString();
    }
}
