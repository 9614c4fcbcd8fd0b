package io.lazuli.cluster.membership;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.event.EventStream;

/**
 * What one node has found out about its peers and its machine. {@link Downing} and the node's {@link PeerFailureDetector}s share
 * it. Pekko makes the detectors by itself and gives them nothing of the node but its event stream, so they find it by that.
 */
record Findings(EndedPeers ended, OverduePeers overdue, Crowding crowding) {

    /** An entry goes with its actor system. */
    private static final Map<EventStream, Findings> BY_SYSTEM = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param cores of the whole machine */
    Findings(int cores) {
        this(new EndedPeers(), new OverduePeers(), new Crowding(cores));
    }

    static Findings of(ActorSystem<?> system) {
        return of(system.classicSystem().eventStream());
    }

    static Findings of(EventStream events) {
        return BY_SYSTEM.computeIfAbsent(events, first -> new Findings(MachineLoad.cores()));
    }
}
