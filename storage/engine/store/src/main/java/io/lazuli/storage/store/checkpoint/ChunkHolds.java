package io.lazuli.storage.store.checkpoint;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CheckpointGoneException;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.CommitLoop.Mutation;
import io.lazuli.storage.store.MalformedEntryException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreUnavailableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * The rows in group 0 by which checkpoints keep the collector of chunks away, from {@link FormatLevel#BACKUPS} on. They hold no
 * date: the collector ends a hold that it has seen unchanged for long. Any node writes them. Each change claims the partition,
 * reads and commits, so a hold that was ended is never renewed.
 */
public final class ChunkHolds {

    /** More than replicas keep checkpoints. A further one ends the hold that was renewed longest ago. */
    public static final int MAX_HOLDS = 64;
    static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "holds");

    private static final int MAX_ATTEMPTS = 12;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(250, 3_000),
            fenced -> new StoreUnavailableException("too many checkpoints change at once", false));

    /**
     * Key: number(8). Value: version(1)=1 renewal(8), big-endian.
     *
     * @param number of the checkpoint
     * @param renewal the epoch under which it was last written, so it is higher each time
     */
    public record Hold(long number, long renewal) {

        private static final byte VERSION = 1;

        public RowOp.Put put() {
            return new RowOp.Put(key(), ByteBuffer.allocate(1 + Long.BYTES).put(VERSION).putLong(renewal).array());
        }

        private RowOp delete() {
            return new RowOp.Delete(key());
        }

        private byte[] key() {
            return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        }

        public static Hold decode(Row row) {
            ByteBuffer value = ByteBuffer.wrap(row.value());
            byte version = value.get();
            if (version != VERSION) {
                throw new MalformedEntryException("a hold of version " + version);
            }
            return new Hold(ByteBuffer.wrap(row.key()).getLong(), value.getLong());
        }
    }

    private final RowStore store;

    public ChunkHolds(RowStore store) {
        this.store = store;
    }

    /** A checkpoint whose hold is not among these has ended, or is taken after this call began. */
    public CompletionStage<List<Hold>> read() {
        return read(ReadPoint.latest());
    }

    /** Ends those that have not been renewed since they were read. */
    public CompletionStage<Void> end(Set<Hold> lapsed) {
        return change((holds, epoch) -> holds.stream().filter(lapsed::contains).map(Hold::delete).toList());
    }

    public CompletionStage<Void> add(long number) {
        return change((holds, epoch) -> {
            List<RowOp> ops = new ArrayList<>();
            if (holds.size() >= MAX_HOLDS) {
                ops.add(holds.stream().min(Comparator.comparingLong(Hold::renewal)).orElseThrow().delete());
            }
            ops.add(new Hold(number, epoch).put());
            return ops;
        });
    }

    /** Fails with {@link CheckpointGoneException} if the hold was ended. */
    public CompletionStage<Void> renew(long number) {
        return change((holds, epoch) -> {
            if (holds.stream().noneMatch(hold -> hold.number == number)) {
                throw new CheckpointGoneException("the checkpoint has ended, and the bytes of blobs are no longer kept for it");
            }
            return List.of(new Hold(number, epoch).put());
        });
    }

    public CompletionStage<Void> remove(long number) {
        return change((holds, epoch) -> holds.stream().filter(hold -> hold.number == number).map(Hold::delete).toList());
    }

    private CompletionStage<List<Hold>> read(ReadPoint at) {
        return store.scan(PARTITION, RowRange.ascending(new byte[0], null, MAX_HOLDS), at)
                .thenApply(page -> page.rows().stream().map(Hold::decode).toList());
    }

    private CompletionStage<Void> change(BiFunction<List<Hold>, Long, List<RowOp>> decision) {
        return COMMITS.update(store, PARTITION,
                claim -> read(claim.at()).thenApply(holds -> Mutation.of(decision.apply(holds, claim.epoch()))));
    }
}
