package io.lazuli.storage.store.replica;

import io.lazuli.storage.store.raft.RaftGroup.RaftStatus;
import java.util.Map;

/**
 * One replica as monitoring sees it.
 *
 * @param electionsWon since the node started
 * @param committedChanges the batches of partitions that it has committed as the leader since it opened
 * @param database the properties of its rows' RocksDB that were asked for
 */
public record ReplicaFigures(RaftStatus raft, long electionsWon, long committedChanges, Map<String, Long> database) {

    /** Hears of each entry that a leader on this node has committed and applied. Called on a Raft thread. */
    @FunctionalInterface
    public interface CommitListener {
        void committed(int group, long durationNanos);
    }
}
