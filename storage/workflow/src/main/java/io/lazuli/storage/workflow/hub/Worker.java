package io.lazuli.storage.workflow.hub;

import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/** A worker as its hub knows it. {@link Backlog} changes it. */
final class Worker {

    /** Of the items that are out. One more is sent while there are fewer. */
    private static final long WINDOW_BYTES = 16L << 20;

    final long number;
    final ActorRef<SessionNews> session;
    final Map<String, Lease> leases = new HashMap<>();
    /** Only its window may change. */
    WorkerProfile profile;
    int episodes;
    long bytes;
    long heardTick;
    long syncNanos;
    /** Its session is late, so it gets nothing new. */
    boolean silent;

    Worker(long number, ActorRef<SessionNews> session, WorkerProfile profile) {
        this.number = number;
        this.session = session;
        this.profile = profile;
    }

    boolean hasRoomFor(Work work) {
        return !silent && bytes < WINDOW_BYTES
                && (work.isEpisode() ? episodes < profile.maxEpisodes() : leases.size() - episodes < profile.maxTasks());
    }

    int loadFor(Work work) {
        return work.lastWorker == number ? Integer.MAX_VALUE : leases.size();
    }
}
