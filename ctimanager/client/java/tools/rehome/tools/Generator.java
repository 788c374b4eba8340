package rehome.tools;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates Java sources from .api files, whose format {@link ApiReader} describes. */
public final class Generator {
    private Generator() {}

    public static void main(String[] args) throws IOException {
        if (args.length < 2) {
            System.err.println("usage: Generator DIRECTORY [TABLE.def...] FILE.api...");
            System.exit(2);
        }
        Map<String, String> inputs = read(Arrays.copyOfRange(args, 1, args.length));
        try {
            for (Map.Entry<String, String> source : translate(inputs).entrySet()) {
                Path path = Paths.get(args[0], source.getKey());
                Files.createDirectories(path.getParent());
                Files.write(path, source.getValue().getBytes(StandardCharsets.UTF_8));
            }
        } catch (DeclarationException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    /** Takes the contents of the input files by path, and returns those of the Java files. */
    public static Map<String, String> translate(Map<String, String> inputs) {
        Api api = api(inputs);
        Map<String, String> tables = tables(inputs);
        Map<String, String> sources = new TreeMap<>();
        if (!tables.isEmpty()) {
            JavaFile codes = CodeTables.generate(api, tables);
            sources.put(codes.path(), codes.text(api));
        }
        generate(api).forEach(file -> sources.put(file.path(), file.text(api)));
        return sources;
    }

    static Map<String, String> read(String[] paths) throws IOException {
        Map<String, String> inputs = new TreeMap<>();
        for (String name : paths) {
            byte[] bytes = Files.readAllBytes(Paths.get(name));
            inputs.put(name, new String(bytes, StandardCharsets.UTF_8));
        }
        return inputs;
    }

    static Api api(Map<String, String> inputs) {
        List<Declaration> declarations = new ArrayList<>();
        inputs.forEach((name, text) -> {
            if (!name.endsWith(".def")) {
                declarations.addAll(ApiReader.read(name, text));
            }
        });
        return new Api(declarations);
    }

    static Map<String, String> tables(Map<String, String> inputs) {
        Map<String, String> tables = new TreeMap<>(inputs);
        tables.keySet().removeIf(name -> !name.endsWith(".def"));
        return tables;
    }

    private static List<JavaFile> generate(Api api) {
        Implementations implementations = new Implementations(api);
        List<JavaFile> files = new ArrayList<>();
        for (Declaration type : api.types.values()) {
            switch (type.kind) {
            case INTERFACE:
                files.add(PublicTypes.anInterface(type));
                break;
            case EXCEPTION:
                files.add(PublicTypes.exception(type));
                files.add(PublicTypes.exceptionImpl(type));
                break;
            case BASE:
                files.add(implementations.base(type));
                break;
            case EVENT:
                files.add(implementations.event(type));
                break;
            case VALUE:
                files.add(implementations.value(type));
                break;
            case BEAN:
                files.add(implementations.bean(type));
                break;
            case INERT:
                files.add(implementations.inert(type));
                break;
            default:
                break;
            }
        }
        return files;
    }
}
