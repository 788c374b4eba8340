package com.cisco.jtapi;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import rehome.conformance.*;

/** A mutation fuzzer for the jars' parsers, run by tests/fuzz/fuzz_jtapi and by ParserTest. */
final class ParserFuzzer {
    private static final String KIT_LOG = "jar 1\nflow f\ngiven x\nwhen y\nall P A a=b,\n #2 Q, R\n"
            + "state c=d\ntimes P=1s\nflow f\ngiven x\nwhen y\nall R, P A\nthrows E\nfailed\n";
    private static final Log UNCHANGED = sealed(KIT_LOG);
    private static final String[] SEEDS = {
        "{\"event\":\"Response\",\"id\":-12,\"more\":true,\"a\":null,\"b\":false}",
        "{\"devices\":[{\"name\":\"\\u00e9\\n\\\"\\\\\",\"lines\":[{},[]]}], \"c\": [1, 2]}",
        "127.1.0.1:2748, ccm2; login = ivr; passwd=a=b;appinfo=x y;InstanceID=1",
        "\ufeff#comment\r\n[jtapi]\r\nCtiManagers=a;b;;\r\nPath = \"C\\:\\\\users\\u00e9\" # c\n",
        "ivr, 1, 123, tftp, 69, capf, 3804, .\\certs, true, false; desk,2,,,,,,,false;",
        "tls://relay.invalid:2750?sha256=" + new String(new char[64]).replace('\0', 'a'),
        "-----BEGIN CERTIFICATE-----\r\nTUlJ\r\nQg==\r\n-----END CERTIFICATE-----\r\n",
        "ctimanagers = a, b\r\nuser: 'u' # c\nB2 = SEP1 \\+12\npark=yes\nversion=14.0\nPILOT=7",
        KIT_LOG,
    };

    private ParserFuzzer() {
    }

    public static void main(String[] args) throws IOException {
        Map<String, String> options = new HashMap<>();
        for (String arg : args) {
            if (arg.matches("-\\w+=.*")) {
                options.put(arg.split("=")[0], arg.split("=", 2)[1]);
            } else if (Files.isDirectory(Paths.get(arg))) {
                for (File file : new File(arg).listFiles()) {
                    check(Files.readAllBytes(file.toPath()));
                }
            } else {
                check(Files.readAllBytes(Paths.get(arg)));
            }
        }
        long seed = Long.parseLong(options.getOrDefault("-seed", "0"));
        long seconds = Long.parseLong(options.getOrDefault("-max_total_time", "0"));
        Random random = seed == 0 ? new Random() : new Random(seed);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        long count = Long.parseLong(options.getOrDefault("-runs", "0"));
        long runs = 0;
        for (; runs < count || end - System.nanoTime() > 0; runs++) {
            byte[] input = generate(random);
            try {
                check(input);
            } catch (RuntimeException | Error e) {
                String prefix = options.getOrDefault("-artifact_prefix", "");
                Files.write(Paths.get(prefix + "crash-" + runs), input);
                System.out.println("ERROR: " + e);
                throw e;
            }
        }
        System.out.println("stat::number_of_executed_units: " + runs);
    }

    /** Replaces a few ranges of a seed by random bytes or by repeated pieces of a seed. */
    static byte[] generate(Random random) {
        byte[] input = seed(random);
        for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
            int from = random.nextInt(input.length + 1);
            int to = Math.min(input.length, from + random.nextInt(random.nextBoolean() ? 2 : 40));
            byte[] donor = seed(random);
            if (random.nextInt(3) == 0) {
                random.nextBytes(donor);
            }
            int start = random.nextInt(donor.length - 8);
            int length = random.nextInt(9);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            out.write(input, 0, from);
            for (int copies = random.nextInt(200) == 0 ? 3000 : 1; copies > 0; copies--) {
                out.write(donor, start, length);
            }
            out.write(input, to, input.length - to);
            input = out.toByteArray();
        }
        return input;
    }

    /** Each parser must reject the input cleanly or return a consistent result. */
    static void check(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        try {
            checkJson(Json.read(text));
        } catch (IllegalArgumentException e) {
            require(e.getMessage().matches("expected .* at column \\d+"), e.getMessage());
        }
        try {
            ProviderString parsed = new ProviderString(text + ";passwd=CANARY");
            require(parsed.option("passwd").equals("CANARY"), "the password is lost");
            require(ProviderString.hosts(String.join(",", parsed.hosts)).equals(parsed.hosts)
                    && parsed.hosts.stream().noneMatch(h -> h.matches("-.*|.*=.*")), "a bad host");
        } catch (IllegalArgumentException e) {
            require(!e.getMessage().contains("CANARY"), "the message has the password");
        }
        SecurityProperty.parse(text).forEach(property -> require(
                property.secure || text.matches("(?is).*(false|0).*"), "security is lost"));
        require(!RelayConnection.ADDRESS.matcher(text).matches() || !text.matches("(?s).*\\s.*"),
                "white space in the relay's address");
        try {
            require(RelayTls.pem(input, "CERTIFICATE").length < input.length, "PEM has grown");
        } catch (IOException | IllegalArgumentException e) {
            require(e.getMessage() != null, "no reason for rejecting PEM");
        }
        IniFile.parse(input);
        Map<String, String> ini = IniFile.parse(
                ("#\n" + text + "\nLast=1").getBytes(StandardCharsets.UTF_8));
        require("1".equals(ini.get("last")), "a line affects the next one");
        checkKit(input, text);
    }

    private static void checkKit(byte[] input, String text) {
        try {
            new Lab(new TextFile("lab", input));
        } catch (KitException e) {
            require(e.getMessage().matches("lab(:\\d+)?: .+"), e.getMessage());
        }
        try {
            Log log = sealed(text);
            require(new Comparison(log, sealed(text), name -> true)
                    .flows(Comparison.Verdict.DIFFERENT).isEmpty(), "a log differs from its copy");
            Comparison comparison = new Comparison(log, UNCHANGED, name -> true);
            comparison.print(line -> require(line.matches("[ -~\n]*"), "a control code"), true);
            require(new Page(comparison).toString().endsWith("</main>\n"), "the page is cut off");
        } catch (KitException e) {
            require(e.getMessage().startsWith("log"), e.getMessage());
        }
    }

    private static Log sealed(String text) {
        String whole = Log.seal("rehome-conformance-log 1\n" + text);
        return Log.read(new TextFile("log", whole.getBytes(StandardCharsets.UTF_8)), "log");
    }

    static void checkJson(Map<String, Object> object) {
        StringBuilder line = new StringBuilder();
        Json.write(line, object);
        require(line.chars().allMatch(c -> c >= ' '), "an unescaped control character");
        try {
            require(Json.read(line.toString()).equals(object), "JSON changes when it is reread");
        } catch (IllegalArgumentException e) {
            throw new AssertionError(line.toString(), e);
        }
    }

    private static byte[] seed(Random random) {
        return SEEDS[random.nextInt(SEEDS.length)].getBytes(StandardCharsets.UTF_8);
    }

    private static void require(boolean condition, String failure) {
        if (!condition) {
            throw new AssertionError(failure);
        }
    }
}
