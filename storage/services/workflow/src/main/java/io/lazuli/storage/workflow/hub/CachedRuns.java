package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.HeadOrBuilder;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Which role has cached the run of which workflow. The next episode goes there if it can, and leaves out the past. An entry is
 * only a hint: a role that has dropped the run gives the episode back.
 */
final class CachedRuns {

    private static final int MAX_ENTRIES = 4_096;
    /** Two minutes, after which a role drops the run. */
    private static final int MAX_IDLE_TICKS = 1_200;

    /** The run has seen the rows of this execution up to that count. */
    private record Entry(Worker worker, String token, long execution, int episodeRows, long tick) {}

    /** By id, the oldest first. */
    private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();
    private long tick;

    /** The episode of this lease has just been recorded. */
    void add(Lease lease, HeadOrBuilder head) {
        entries.putLast(head.getId(), new Entry(lease.worker, lease.token, head.getExecution(), head.getEpisodeRows(), tick));
        if (entries.size() > MAX_ENTRIES) {
            entries.pollFirstEntry();
        }
    }

    /** Null if none is known. */
    Worker workerOf(String id) {
        return entries.get(id) instanceof Entry entry ? entry.worker : null;
    }

    /** The token of the episode that the lease's worker can continue; empty if it needs the past. It is told only once. */
    String take(Lease lease, Head head) {
        Entry entry = entries.remove(head.getId());
        return entry != null && entry.worker == lease.worker && entry.execution == head.getExecution()
                && entry.episodeRows == head.getEpisodeRows() ? entry.token : "";
    }

    void tick() {
        tick++;
        while (!entries.isEmpty() && tick - entries.firstEntry().getValue().tick > MAX_IDLE_TICKS) {
            entries.pollFirstEntry();
        }
    }
}
