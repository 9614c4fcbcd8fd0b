package io.lazuli.service;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What {@code lazuli recover} has found of a cloud. No node runs, and no actors.
 *
 * @param lostGroups those of which no replica was found; they are empty
 * @param hasChunk whether a sound copy of a chunk was found
 * @param nowMillis the date of the recovery
 */
public record Salvage(
        RecoveredStore store, Set<Integer> lostGroups, Predicate<ChunkId> hasChunk, long nowMillis, Findings findings) {

    /** The report of the recovery. Each text is one line; control characters in it are replaced. */
    public interface Findings {

        /** Names something that is affected, and says how. */
        void item(String text);

        /** Says more about the last item. */
        void detail(String text);

        /** Names a blob of which so many chunks have no copy. */
        void blob(String name, int missingChunks);
    }
}
