package rehome.tools;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.GregorianCalendar;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs directories into a reproducible jar, which the jar tool of JDK 8 to 16 cannot do. */
public final class Archiver {
    private Archiver() {}

    public static void main(String[] args) throws IOException {
        if (args.length < 2) {
            System.err.println("usage: Archiver JAR DIRECTORY...");
            System.exit(2);
        }
        // Sorting also puts META-INF/MANIFEST.MF first, where readers expect it.
        Map<String, Path> entries = new TreeMap<>();
        for (int i = 1; i < args.length; i++) {
            Path root = Paths.get(args[i]);
            try (Stream<Path> paths = Files.walk(root)) {
                paths.skip(1).forEach(path -> entries.put(
                        root.relativize(path) + (Files.isDirectory(path) ? "/" : ""), path));
            }
        }
        long localTime = new GregorianCalendar(2000, 0, 1, 12, 0).getTimeInMillis();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, Path> file : entries.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTime(localTime);
                byte[] data =
                        entry.isDirectory() ? new byte[0] : Files.readAllBytes(file.getValue());
                // Inflating classes would slow the start of every application.
                if (file.getKey().endsWith(".class")) {
                    CRC32 crc = new CRC32();
                    crc.update(data);
                    entry.setCrc(crc.getValue());
                    entry.setSize(data.length);
                    entry.setMethod(ZipEntry.STORED);
                }
                jar.putNextEntry(entry);
                jar.write(data);
            }
        }
        // A running JVM keeps reading the old file.
        Files.deleteIfExists(Paths.get(args[0]));
        Files.write(Paths.get(args[0]), bytes.toByteArray());
    }
}
