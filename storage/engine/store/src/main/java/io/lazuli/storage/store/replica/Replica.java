package io.lazuli.storage.store.replica;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.store.access.GroupAccess;
import io.lazuli.storage.store.access.PointReads;
import io.lazuli.storage.store.format.ItemResult;
import io.lazuli.storage.store.format.PartitionPrefix;
import io.lazuli.storage.store.raft.RaftGroup;
import io.lazuli.storage.store.rows.RowStateMachine;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * One group's replica on this node: the Raft group, its state machine, its committer. Calls of {@link GroupAccess} succeed
 * while it leads, and a {@linkplain #hasApplied sufficiently fresh} read always.
 */
public final class Replica implements GroupAccess, AutoCloseable {

    private static final long SNAPSHOT_SECONDS = 60;

    private final RaftGroup raft;
    private final RowStateMachine machine;
    private final GroupCommitter committer;
    private final ReadPool readPool;
    private final PointReads pointReads = new PointReads(this::readKeys);
    private long reclaimedIndex;

    public Replica(RaftGroup raft, RowStateMachine machine, ReadPool readPool, StoreSettings settings, LongConsumer commitNanos) {
        this.raft = raft;
        this.machine = machine;
        this.readPool = readPool;
        this.committer = new GroupCommitter(entry -> {
            long startNanos = System.nanoTime();
            CompletionStage<RaftGroup.Applied> applied = raft.submit(entry);
            applied.thenRun(() -> commitNanos.accept(System.nanoTime() - startNanos));
            return applied;
        }, settings.maxEntryBytes(), settings.maxPendingBytes());
    }

    public ReplicaFigures figures(long electionsWon, Set<String> databaseProperties) {
        return new ReplicaFigures(
                raft.status(), electionsWon, committer.committedChanges(), machine.properties(databaseProperties));
    }

    public RaftGroup raft() {
        return raft;
    }

    public RowStateMachine machine() {
        return machine;
    }

    /** False as long as its rows may be of another history, or are damaged. */
    public boolean hasApplied(long index) {
        return machine.appliedIndex() >= index && raft.isConfirmed() && !machine.isDamaged();
    }

    @Override
    public CompletionStage<ItemResult> submit(byte[] item) {
        return committer.submit(item);
    }

    /** As {@link #submit} for each, in as few entries as can be. */
    public List<CompletionStage<ItemResult>> submitAll(List<byte[]> items) {
        return committer.submitAll(items);
    }

    @Override
    public CompletionStage<ReadPoint> confirm(PartitionId partition, long epoch) {
        return confirm(barrier(), partition, epoch);
    }

    /** @param barrier of this replica, begun after the confirmation was asked for */
    public CompletionStage<ReadPoint> confirm(CompletionStage<Long> barrier, PartitionId partition, long epoch) {
        PartitionPrefix prefix = PartitionPrefix.of(partition);
        return barrier.thenCompose(index -> {
            long cached = machine.cachedEpoch(prefix);
            if (cached >= 0) {
                return CompletableFuture.completedStage(confirmed(partition, epoch, cached));
            }
            return readPool.read(() -> confirmed(partition, epoch, machine.epoch(prefix)));
        });
    }

    @Override
    public CompletionStage<Optional<byte[]>> get(PartitionId partition, byte[] key, ReadPoint at) {
        PartitionPrefix prefix = PartitionPrefix.of(partition);
        return reached(at).thenCompose(reached -> readPool.read(() -> Optional.ofNullable(machine.get(prefix, key))));
    }

    @Override
    public CompletionStage<RowsRead> read(PartitionId partition, RowsWanted wanted, ReadPoint at) {
        if (at.isLatest() && wanted.isPointRead()) {
            return pointReads.read(partition, wanted.keys());
        }
        PartitionPrefix prefix = PartitionPrefix.of(partition);
        if (wanted.snapshot() <= 0) {
            return readAnew(prefix, wanted, at);
        }
        // No barrier: the read that made the snapshot has passed it.
        return readPool.read(() -> machine.readKept(prefix, wanted))
                .thenCompose(kept -> kept.map(CompletableFuture::completedStage).orElseGet(() -> readAnew(prefix, wanted, at)));
    }

    private CompletionStage<RowsRead> readAnew(PartitionPrefix prefix, RowsWanted wanted, ReadPoint at) {
        return reached(at).thenCompose(reached -> readPool.read(() -> machine.read(prefix, wanted)));
    }

    /**
     * Each by itself, of the latest state; of the first ones only, at least one, where the values of all would be too large
     * for one answer.
     */
    public CompletionStage<List<RowsRead>> readKeys(List<PointReads.Wanted> reads) {
        return reached(ReadPoint.latest()).thenCompose(reached -> readPool.read(() -> machine.readKeys(reads)));
    }

    @Override
    public CompletionStage<RowPage> scan(PartitionId partition, RowRange range, ReadPoint at) {
        PartitionPrefix prefix = PartitionPrefix.of(partition);
        return reached(at).thenCompose(reached -> readPool.read(() -> machine.scan(prefix, range)));
    }

    @Override
    public CompletionStage<List<String>> partitions(PartitionKind kind, String afterName, int max) {
        return reached(ReadPoint.latest()).thenCompose(reached -> readPool.read(() -> machine.partitions(kind, afterName, max)));
    }

    @Override
    public CompletionStage<LocalCheckpoint> checkpoint(long number) {
        return reached(ReadPoint.latest())
                .thenCompose(reached -> readPool.read(() -> machine.database().checkpoint(number)))
                .thenApply(snapshot -> keptCheckpoint(number, snapshot));
    }

    /** One that was taken before. Its calls tell whether it is still there. */
    public LocalCheckpoint keptCheckpoint(long number, long snapshot) {
        return new LocalCheckpoint(raft.group(), machine.database(), readPool, number, snapshot);
    }

    /**
     * Gives back what deletions have freed: rows first, then the files that the last snapshot keeps, then the log up to the
     * new one. Does nothing if nothing was applied since the last time. Blocks; for one thread.
     *
     * @param roomBytes what may be written meanwhile
     */
    public void reclaim(long roomBytes) throws IOException {
        long applied = raft.status().appliedIndex();
        if (applied == reclaimedIndex || machine.isDamaged()) {
            return;
        }
        machine.reclaim(roomBytes);
        // The second cuts the log up to the first, which else happens only behind the one before.
        raft.snapshot().thenCompose(taken -> raft.snapshot()).toCompletableFuture()
                .orTimeout(SNAPSHOT_SECONDS, TimeUnit.SECONDS).join();
        reclaimedIndex = applied;
    }

    /** Switches the automatic compaction of the rows on. A second call does no harm. */
    public void startCompaction() {
        machine.startCompaction();
    }

    @Override
    public void close() {
        raft.close();
        machine.close();
    }

    /**
     * Behind a barrier, what this replica has applied is as fresh as the barrier, whose index may be of an entry without
     * data.
     */
    private ReadPoint confirmed(PartitionId partition, long epoch, long newestEpoch) {
        if (epoch != newestEpoch) {
            throw new FencedException(partition, epoch, newestEpoch);
        }
        return ReadPoint.at(machine.appliedIndex());
    }

    private CompletionStage<Void> reached(ReadPoint at) {
        if (!at.isLatest() && hasApplied(at.index())) {
            return CompletableFuture.completedStage(null);
        }
        return barrier().thenAccept(index -> {
            if (index < at.index()) {
                throw new StoreUnavailableException("index " + at.index() + " is not reached yet", true);
            }
        });
    }

    /** Completes when this replica has applied all that was committed before the call. */
    public CompletionStage<Long> barrier() {
        return raft.readBarrier().thenApply(index -> {
            if (!raft.isConfirmed()) {
                throw new StoreUnavailableException("no leader has confirmed this replica of group " + raft.group(), true);
            }
            return index;
        });
    }
}
