package io.lazuli.backup.service;

import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.RestoreOptions;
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
 * each restore: {@code KIND/account/name} has a version (1), the date (8), whether it is finished (1) and the handle in UTF-8.
 * Blocks.
 */
public final class RestoreProgress {

    static final String PREFIX = "lazuli-restore|";
    /** After that the same command is a new restore: what it finds may have been used and changed for long. */
    static final Duration MAX_AGE = Duration.ofDays(1);
    private static final byte VERSION = 1;
    private static final int FINISHED_AT = 1 + Long.BYTES;
    private static final int HEAD_BYTES = FINISHED_AT + 1;

    /** Of an item that is complete. Unless it is {@code finished}, it was about to appear. */
    public record Mark(String handle, boolean finished) {}

    private final RowStore store;
    private final Clock clock;
    /** A claim fences the commits of the one before. */
    private final Lock writing = new ReentrantLock();

    public RestoreProgress(RowStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    Optional<Mark> read(Item item, RestoreOptions options) {
        return Blocking.await(store.get(partition(options.id(), options.replace()), key(item), ReadPoint.latest()))
                .filter(row -> row[0] == VERSION && clock.epochMillis() - ByteBuffer.wrap(row).getLong(1) < MAX_AGE.toMillis())
                .map(row -> new Mark(new String(row, HEAD_BYTES, row.length - HEAD_BYTES, StandardCharsets.UTF_8),
                        row[FINISHED_AT] != 0));
    }

    public void write(Item item, RestoreOptions options, Mark mark) {
        byte[] handle = mark.handle().getBytes(StandardCharsets.UTF_8);
        byte[] row = ByteBuffer.allocate(HEAD_BYTES + handle.length).put(VERSION).putLong(clock.epochMillis())
                .put((byte) (mark.finished() ? 1 : 0)).put(handle).array();
        commit(partition(options.id(), options.replace()), new RowOp.Put(key(item), row));
    }

    /** Also what the same command has left with or without {@code --replace}: the next one is a new restore. */
    void forget(RestoreOptions options) {
        RowOp all = new RowOp.DeleteRange(new byte[] {'A'}, new byte[] {'Z' + 1});
        commit(partition(options.id(), !options.replace()), all);
        commit(partition(options.id(), options.replace()), all);
    }

    private void commit(PartitionId partition, RowOp change) {
        writing.lock();
        try {
            Claim claim = Blocking.await(store.claim(partition));
            Blocking.await(store.commit(new RowBatch(partition, claim.epoch(), List.of(change))));
        } finally {
            writing.unlock();
        }
    }

    /** Who adds {@code --replace} to the command wants everything replaced, so that is another restore. */
    private static PartitionId partition(String id, boolean replace) {
        return new PartitionId(0, PartitionKind.JOURNAL, PREFIX + id + (replace ? "|replace" : ""));
    }

    private static byte[] key(Item item) {
        return (item.kind() + "/" + item.account() + "/" + item.name()).getBytes(StandardCharsets.UTF_8);
    }
}
