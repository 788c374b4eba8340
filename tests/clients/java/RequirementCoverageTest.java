package com.cisco.jtapi;

import static org.junit.jupiter.api.Assertions.*;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

class RequirementCoverageTest {
    /** APF-07 is a warning of `rehome admin checklist`; no CTI message carries it. */
    private static final Set<String> UNOBSERVABLE = Collections.singleton("APF-07");
    private static final Class<?>[] SUITES = {CallManagerFailureTest.class, RehomingTest.class,
        CtiManagerFailureTest.class, ApplicationFailureTest.class};

    @Test
    void every_observable_failover_requirement_has_a_jtapi_test() throws IOException {
        Set<String> untested = new TreeSet<>();
        for (String line : Files.readAllLines(Paths.get("docs/internals/clauses.md"))) {
            if (line.matches("- ((CMF|CTF|APF)-\\d\\d|MGR-06) .*")) {
                untested.add(line.split(" ")[1]);
            }
        }
        for (Class<?> suite : SUITES) {
            for (Method method : suite.getDeclaredMethods()) {
                if (AnnotationSupport.isAnnotated(method, Testable.class)) {
                    untested.removeAll(Runner.requirements(method.getName()));
                }
            }
        }
        assertEquals(UNOBSERVABLE, untested, "requirements without a JTAPI test");
    }
}
