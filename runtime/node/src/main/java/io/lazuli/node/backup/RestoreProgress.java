package io.lazuli.node.backup;

import io.lazuli.backup.api.Item;
import io.lazuli.backup.api.RestoreOptions;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Which items of an unfinished restore are finished, so that the same restore can go on. Rows in group 0, in one partition for
 * each restore: {@code KIND/account/name} has a version (1), the date (8) and the handle in UTF-8. Blocks.
 */
final class RestoreProgress {

    /** After that the same command is a new restore: what it finds may have been used and changed for long. */
    static final Duration MAX_AGE = Duration.ofDays(1);
    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = 1 + Long.BYTES;

    /** @param handle of an item that is complete, and was about to appear; empty once it has appeared */
    record Mark(String handle) {

        static final Mark FINISHED = new Mark("");
    }

    private final RowStore store;
    private final Clock clock;
    /** A claim fences the commits of the one before. */
    private final Lock writing = new ReentrantLock();

    RestoreProgress(RowStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    Optional<Mark> read(Item item, RestoreOptions options) {
        return Blocking.await(store.get(partition(options), key(item), ReadPoint.latest()))
                .filter(row -> row[0] == VERSION && clock.epochMillis() - ByteBuffer.wrap(row).getLong(1) < MAX_AGE.toMillis())
                .map(row -> new Mark(new String(row, HEAD_BYTES, row.length - HEAD_BYTES, StandardCharsets.UTF_8)));
    }

    void write(Item item, RestoreOptions options, Mark mark) {
        byte[] handle = mark.handle().getBytes(StandardCharsets.UTF_8);
        byte[] row = ByteBuffer.allocate(HEAD_BYTES + handle.length).put(VERSION).putLong(clock.epochMillis()).put(handle).array();
        commit(options, new RowOp.Put(key(item), row));
    }

    void forget(RestoreOptions options) {
        commit(options, new RowOp.DeleteRange(new byte[] {'A'}, new byte[] {'Z' + 1}));
    }

    private void commit(RestoreOptions options, RowOp change) {
        writing.lock();
        try {
            Claim claim = Blocking.await(store.claim(partition(options)));
            Blocking.await(store.commit(new RowBatch(partition(options), claim.epoch(), List.of(change))));
        } finally {
            writing.unlock();
        }
    }

    /** Who adds {@code --replace} to the command wants everything replaced, so that is another restore. */
    private static PartitionId partition(RestoreOptions options) {
        return new PartitionId(0, PartitionKind.JOURNAL, "lazuli-restore|" + options.id() + (options.replace() ? "|replace" : ""));
    }

    private static byte[] key(Item item) {
        return (item.kind() + "/" + item.account() + "/" + item.name()).getBytes(StandardCharsets.UTF_8);
    }
}
