package io.lazuli.cli.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The result of a demonstration. */
interface Outcome {

    /** Whether the cloud has kept its promises. */
    boolean holds();

    ObjectNode json();
}
