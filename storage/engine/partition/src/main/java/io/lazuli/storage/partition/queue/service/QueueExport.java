package io.lazuli.storage.partition.queue.service;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.directory.queues.AccountRows;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.queue.MessageExport;
import io.lazuli.storage.partition.queue.QueueClock;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lists the queues of an account in a checkpoint, and finds the partition that has each. The directory is of an earlier moment
 * than most partitions. A partition that serves in its own checkpoint has all that was acknowledged before.
 */
public final class QueueExport {

    /** Their partitions are read side by side. */
    private static final int PAGE_QUEUES = 100;

    /** @param copy empty if the queue has moved or was deleted between the moments of two groups */
    public record Queue(String name, Map<String, String> metadata, List<AccessPolicy> policies, Optional<Copy> copy) {}

    /** For {@link MessageExport}. */
    public record Copy(PartitionId partition, QueueClock clock) {}

    /** @param next empty after the last page */
    public record Page(List<Queue> queues, String next) {}

    private final RowStore frozen;
    private final List<Integer> groups;

    public QueueExport(RowStore frozen, List<Integer> groups) {
        this.frozen = frozen;
        this.groups = groups;
    }

    /** Blocks. The cursor of the first page is empty. Leaves out queues that are being created or deleted. */
    public Page page(String account, String cursor) {
        RowRange range = RowRange.ascending(AccountRows.queueKey(cursor), AccountRows.queuesEnd(), PAGE_QUEUES);
        RowPage page = Blocking.await(frozen.scan(PartitionedQueueService.partitionOf(account), range, ReadPoint.latest()));
        List<CompletionStage<Queue>> queues = new ArrayList<>();
        for (Row row : page.rows()) {
            DirectoryEntry entry = AccountRows.entryOf(row.value());
            if (entry.exists()) {
                queues.add(copyOf(entry).thenApply(
                        copy -> new Queue(DirectoryRows.nameOf(row.key()), entry.metadata(), entry.policies(), copy)));
            }
        }
        // A space comes before all characters of names.
        String next = page.more() ? DirectoryRows.nameOf(page.rows().getLast().key()) + " " : "";
        return new Page(queues.stream().map(Blocking::await).toList(), next);
    }

    private CompletionStage<Optional<Copy>> copyOf(DirectoryEntry entry) {
        return copyIn(entry.partition()).thenCompose(copy -> copy.isEmpty() && entry.target().isPresent()
                ? copyIn(entry.target().get())
                : CompletableFuture.completedStage(copy));
    }

    private CompletionStage<Optional<Copy>> copyIn(PartitionId partition) {
        if (!groups.contains(partition.group())) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return new MessageExport(frozen, partition).clockIfServing()
                .thenApply(serving -> serving.map(clock -> new Copy(partition, clock)));
    }
}
