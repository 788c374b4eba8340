package com.cisco.jtapi;

import org.junit.jupiter.api.BeforeEach;

/** A CallFixture with the topology of lines.lua. */
abstract class LinesFixture extends CallFixture {
    private static final String PATH = "tests/clients/java/lines.lua";

    @BeforeEach
    @Override
    void start() {
        start(new Cluster(PATH));
    }
}
