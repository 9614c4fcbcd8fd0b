package io.lazuli.storage.journal;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Reads a partition beside its writer, and does not fence it. Each read sees all that was acknowledged before it. Safe for any
 * thread; dependents run on the given executor.
 */
public final class UnclaimedRows {

    private final RowStore store;
    private final PartitionId partition;
    private final Executor executor;

    UnclaimedRows(RowStore store, PartitionId partition, Executor executor) {
        this.store = store;
        this.partition = partition;
        this.executor = executor;
    }

    public CompletionStage<RowPage> scan(RowRange range) {
        return store.scan(partition, range, ReadPoint.latest()).thenApplyAsync(page -> page, executor);
    }

    /** The newest events first, of the journal whose rows begin with the prefix. Large events make the page shorter. */
    public CompletionStage<RoleJournal.Page> lastEvents(byte[] prefix, long beforeSequenceNr, int maxEvents) {
        RowRange range = new RowRange(
                eventKey(prefix, 0), eventKey(prefix, beforeSequenceNr), maxEvents, StoreLimits.MAX_PAGE_BYTES, true);
        return scan(range).thenApply(page -> new RoleJournal.Page(page.rows().stream().map(row -> new RoleJournal.Numbered(
                JournalKeys.sequenceNrOf(Arrays.copyOfRange(row.key(), prefix.length, row.key().length)),
                StoredEvent.decode(row.value()))).toList(), page.more()));
    }

    private static byte[] eventKey(byte[] prefix, long sequenceNr) {
        byte[] key = JournalKeys.event(sequenceNr);
        return ByteBuffer.allocate(prefix.length + key.length).put(prefix).put(key).array();
    }
}
