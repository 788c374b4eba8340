package com.cisco.jtapi;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.util.Scanner;
import rehome.conformance.Host;

/** Loads the conformance kit as if the jar lacked some names, by misspelling them in the kit. */
final class OlderJar extends ClassLoader {
    private final String[] missing;

    OlderJar(String... missing) {
        super(OlderJar.class.getClassLoader());
        this.missing = missing.clone();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
            throws ClassNotFoundException {
        if (!name.startsWith("rehome.conformance.") || name.startsWith(Host.class.getName())) {
            return super.loadClass(name, resolve);
        } else if (findLoadedClass(name) != null) {
            return findLoadedClass(name);
        }
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            String code = new Scanner(file, ISO_8859_1.name()).useDelimiter("\\A").next();
            for (String word : missing) {
                code = code.replaceAll(word + "(?!\\w)", "_" + word.substring(1));
            }
            return defineClass(name, code.getBytes(ISO_8859_1), 0, code.length());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
