package io.lazuli.spec.web;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.instance.InstanceKey;
import java.util.List;

/**
 * Asks a node whether all that a run has written so far is stored. It names the directories that the run had, so neither a
 * successor nor the same node after a restart can confirm writes that it never saw.
 *
 * @param process is another one after each start of the node
 * @param unit the instance or group whose keeper has the volumes
 * @param tokens of the directories that the run mounts
 */
public record Barrier(String node, String process, InstanceKey unit, List<String> tokens) {

    /** The answer to a barrier. */
    public enum Outcome implements WireMessage {
        /** All writes from before the request are in a committed snapshot. */
        STORED,
        /** A repetition may still succeed. */
        FAILED,
        /** The node no longer has these directories, so no repetition can succeed. */
        REFUSED
    }

    public Barrier {
        tokens = List.copyOf(tokens);
    }
}
