package io.lazuli.service;

import org.apache.pekko.actor.CoordinatedShutdown;

/** The steps of a node's orderly end, in their order. The tasks of one step run side by side, within its time limit. */
public enum StopStage {

    /** Nothing has stopped yet. Another node takes the virtual address. */
    YIELD("yield-address"),
    /** The node still serves. It says that it is not ready, and hands its work to other nodes. */
    HAND_OVER(CoordinatedShutdown.PhaseBeforeServiceUnbind()),
    /** The node still serves, while the programs of roles use their stop timeouts. It may take eleven minutes. */
    STOP_PROGRAMS("stop-programs"),
    /** Ports accept no more connections, and requests finish. */
    UNBIND(CoordinatedShutdown.PhaseServiceUnbind()),
    /** What is buffered is written. The store may have no majority any more. */
    FLUSH(CoordinatedShutdown.PhaseServiceStop()),
    /** The node is about to leave the cluster, and its shards move next. */
    LEAVE(CoordinatedShutdown.PhaseBeforeClusterShutdown());

    private final String phase;

    StopStage(String phase) {
        this.phase = phase;
    }

    String phase() {
        return phase;
    }
}
