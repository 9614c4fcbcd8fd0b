package io.lazuli.storage.store.checkpoint;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.store.CheckpointGoneException;
import io.lazuli.storage.store.GroupRow;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowCheckpoint;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.store.access.GroupCheckpoint;
import io.lazuli.storage.store.routing.RoutedRowStore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link RowCheckpoint} as the node that took it has it: a hold on chunks, and where each group's part is. Nothing here
 * survives a crash; the hold and the parts then end with their leases.
 *
 * <pre>
 * hold --> group 0 --> the groups that it names, side by side
 * </pre>
 */
public final class CloudCheckpoint implements RowCheckpoint {

    private static final Logger LOG = LoggerFactory.getLogger(CloudCheckpoint.class);

    private final RoutedRowStore store;
    private final ChunkHolds holds;
    private final long number;
    private final Map<Integer, GroupCheckpoint> parts = new ConcurrentSkipListMap<>();
    private final RowStore rows = new CheckpointRows(this);
    private volatile boolean closed;

    private CloudCheckpoint(RoutedRowStore store, long number) {
        this.store = store;
        this.holds = new ChunkHolds(store);
        this.number = number;
    }

    /**
     * @param number random
     * @param heardOf the groups that this node knows. One may serve before group 0 says that it is open
     */
    public static CompletionStage<RowCheckpoint> take(RoutedRowStore store, long number, Supplier<Set<Integer>> heardOf) {
        CloudCheckpoint checkpoint = new CloudCheckpoint(store, number);
        return checkpoint.holds.add(number)
                .thenCompose(held -> checkpoint.freeze(0))
                .thenCompose(frozen -> checkpoint.rows.scan(
                        GroupRow.PARTITION, RowRange.ascending(new byte[0], null, GroupRow.MAX_ROWS), ReadPoint.latest()))
                .thenCompose(page -> all(page.rows().stream()
                        .map(GroupRow::decode)
                        .filter(row -> row.open() || heardOf.get().contains(row.group()))
                        .map(row -> checkpoint.freeze(row.group()))))
                .handle((frozen, failure) -> {
                    if (failure != null) {
                        checkpoint.close();
                        throw Failures.unchecked(Failures.cause(failure));
                    }
                    return checkpoint;
                });
    }

    private CompletionStage<Void> freeze(int group) {
        return store.tryUntilServed(group, leader -> leader.checkpoint(number)).thenAccept(part -> parts.put(group, part));
    }

    @Override
    public RowStore rows() {
        return rows;
    }

    @Override
    public List<Integer> groups() {
        return List.copyOf(parts.keySet());
    }

    @Override
    public CompletionStage<Void> renew() {
        return all(Stream.concat(
                parts.keySet().stream().map(group -> call(group, GroupCheckpoint::renew)), Stream.of(holds.renew(number))));
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        all(Stream.concat(parts.values().stream().map(GroupCheckpoint::release), Stream.of(holds.remove(number))))
                .whenComplete((released, failure) -> {
                    if (failure != null) {
                        LOG.info("a part of a checkpoint ends only with its lease: {}", Failures.cause(failure).getMessage());
                    }
                });
    }

    /** Tries until the store's time for a request is over. */
    <T> CompletionStage<T> call(int group, Function<GroupCheckpoint, CompletionStage<T>> call) {
        GroupCheckpoint part = parts.get(group);
        if (closed || part == null) {
            return CompletableFuture.failedFuture(new CheckpointGoneException(
                    closed ? "the checkpoint is closed" : "group " + group + " is newer than the checkpoint"));
        }
        return store.repeat(group, () -> call.apply(part)).exceptionally(failure -> {
            Throwable cause = Failures.cause(failure);
            throw cause instanceof StoreUnavailableException && part.isNodeLost()
                    ? GroupCheckpoint.lost(group)
                    : Failures.unchecked(cause);
        });
    }

    /** Completes when all have. Of several failures one that is for good counts. */
    private static CompletionStage<Void> all(Stream<CompletionStage<Void>> stages) {
        return stages.map(stage -> stage.handle((done, failure) -> failure == null ? null : Failures.cause(failure)))
                .reduce(CompletableFuture.completedFuture(null), (one, other) -> one.thenCombine(other,
                        (first, second) -> first == null || second instanceof CheckpointGoneException ? second : first))
                .thenAccept(failure -> {
                    if (failure != null) {
                        throw Failures.unchecked(failure);
                    }
                });
    }

    FormatLevel formatLevel() {
        return store.formatLevel();
    }
}
