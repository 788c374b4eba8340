package rehome.conformance;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;

/** A text file in UTF-8, UTF-16 or Windows-1252, with any line endings. */
public final class TextFile {
    private static final int SIZE_MAX = 4 << 20;

    final String name;
    final String text;

    public TextFile(String name, byte[] bytes) {
        boolean wide = bytes.length > 1 && (bytes[0] & bytes[1] & 0xfe) == 0xfe;
        String decoded = new String(bytes, wide ? UTF_16 : UTF_8);
        if (decoded.contains("\ufffd")) {
            decoded = new String(bytes, Charset.forName("windows-1252"));
        }
        this.name = name;
        text = decoded.replace("\ufeff", "").replaceAll("\\h", " ");
    }

    public static TextFile read(String path) {
        try (InputStream in = new FileInputStream(path)) {
            return read(path, in);
        } catch (IOException e) {
            throw new KitException("cannot read " + e.getMessage());
        }
    }

    /** Reads a file that is part of the kit. */
    public static TextFile included(String name) {
        try (InputStream in = TextFile.class.getResourceAsStream(name)) {
            return read(name, in);
        } catch (IOException e) {
            throw new KitException("the kit's " + name + " is damaged; copy the jar again");
        }
    }

    private static TextFile read(String name, InputStream in) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        byte[] buffer = new byte[8192];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            bytes.write(buffer, 0, count);
            if (bytes.size() > SIZE_MAX) {
                throw new KitException(name + " is over the limit of 4 MiB; check the file name");
            }
        }
        return new TextFile(name, bytes.toByteArray());
    }

    /** Replaces a file in one step, so that it is whole even if the JVM is killed. */
    static void write(String path, String text) {
        String partial = path + ".partial";
        try {
            try (OutputStream out = new FileOutputStream(partial)) {
                out.write(text.getBytes(UTF_8));
            }
            Files.move(Paths.get(partial), Paths.get(path), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new KitException("cannot write " + path + "; check that its folder exists, is"
                    + " writable and has free space");
        }
    }

    String[] lines() {
        return text.split("\r*\n|\r");
    }
}
