package io.lazuli.storage.workflow.hub;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/** A worker as its hub knows it. {@link Backlog} changes it. */
final class Worker {

    /** Of the items that are out. One more is sent while there are fewer. */
    private static final long WINDOW_BYTES = 16L << 20;
    private static final int MAX_SHOWN_NAMES = 10;

    final long number;
    final ActorRef<SessionNews> session;
    final WorkerProcess process;
    final long sinceMillis;
    final Map<String, Lease> leases = new HashMap<>();
    /** The names of the entities that it has said it lacks. */
    final Set<String> unknownEntities = new HashSet<>();
    /** Only its window may change. */
    WorkerProfile profile;
    /** With its batches. */
    int episodes;
    int batches;
    long bytes;
    long heardTick;
    long syncNanos;
    /** Its session is late, so it gets nothing new. */
    boolean silent;
    /** Whether the hub has taken an answer to one of its items. */
    boolean hasAnswered;
    boolean hasAnsweredBatch;

    Worker(long number, ActorRef<SessionNews> session, WorkerProfile profile, WorkerProcess process, long sinceMillis) {
        this.number = number;
        this.session = session;
        this.process = process;
        this.sinceMillis = sinceMillis;
        this.profile = profile;
    }

    boolean hasRoomFor(Work work) {
        if (silent || process.isIsolated() || !takesMoreBytes()) {
            return false;
        }
        if (work.isBatch()) {
            return batches < (knowsBatches() ? profile.maxBatches() : 1);
        }
        return work.isEpisode() ? episodes - batches < profile.maxEpisodes() : leases.size() - episodes < profile.maxTasks();
    }

    boolean takesMoreBytes() {
        return bytes < WINDOW_BYTES;
    }

    /** False while it may be of an SDK that has no entities, and looks like one that has. */
    boolean knowsBatches() {
        return hasAnsweredBatch || hasFilters();
    }

    boolean hasFilters() {
        return !profile.filters().isEmpty();
    }

    int loadFor(Work work) {
        return work.lastWorker == number ? Integer.MAX_VALUE : leases.size();
    }

    /** False if it is silent or drains. */
    boolean takesWork() {
        return !silent && profile.maxTasks() > 0;
    }

    HubReply.WorkerView view() {
        return new HubReply.WorkerView(profile.label(), profile.code(), sinceMillis, episodes, leases.size() - episodes,
                profile.maxTasks(), silent, process.isIsolated(), profile.filters().size(),
                profile.filters().stream().limit(MAX_SHOWN_NAMES).map(WorkerProfile.Filter::name).toList());
    }
}
