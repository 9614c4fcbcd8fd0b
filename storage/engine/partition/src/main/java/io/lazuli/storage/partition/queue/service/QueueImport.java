package io.lazuli.storage.partition.queue.service;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.directory.queues.AccountReply;
import io.lazuli.storage.partition.directory.queues.AccountRequest;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.directory.queues.ImportRow;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.queue.ExportedMessage;
import io.lazuli.storage.partition.queue.MessageImport;
import io.lazuli.storage.partition.queue.QueueClock;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * Brings a queue back from a backup: fills a new partition that no client sees, then gives it the name. Keeps no state, so each
 * call can be repeated on any node. From format level 7 on. All calls but {@link #abortAll} block, and fail as the store and the
 * queue service do.
 */
public final class QueueImport {

    /** Imports that are discarded at one time. */
    private static final int DISCARD_PAGE = 16;

    /** @param pauseMillis from the backup to the beginning of the import */
    public record Handle(String account, String queue, PartitionId partition, long pauseMillis) {}

    private final PartitionedQueueService queues;
    private final RowStore store;
    private final IntPredicate takesGrowth;
    private final Clock clock;
    private final LongSupplier random;

    public QueueImport(PartitionedQueueService queues, RowStore store, IntPredicate takesGrowth,
            Clock clock, LongSupplier random) {
        this.queues = queues;
        this.store = store;
        this.takesGrowth = takesGrowth;
        this.clock = clock;
        this.random = random;
    }

    /** Also wakes the account if it has left something unfinished about the queue. */
    public boolean exists(String account, String queue) {
        return Blocking.await(queues.directory().find(PartitionedQueueService.partitionOf(account), queue))
                .filter(entry -> entry.state() != DirectoryEntry.State.DELETING).isPresent();
    }

    /** Ends an earlier import under this name. */
    public Handle begin(String account, String queue, long backupMillis) {
        long token = random.getAsLong();
        AccountReply reply = Blocking.await(queues.askAccount(account, (id, replyTo) ->
                new AccountRequest.BeginImport(id, queue, token, replyTo)));
        PartitionId partition = PartitionId.parse(((AccountReply.Importing) reply).partition());
        return new Handle(account, queue, partition, Math.max(0, clock.epochMillis() - backupMillis));
    }

    /** False if the import has ended. */
    public boolean write(Handle handle, List<ExportedMessage> messages) {
        if (!takesGrowth.test(handle.partition.group())) {
            throw new StorageException(StorageErrorCode.INSUFFICIENT_STORAGE);
        }
        return isFilling(handle) && new MessageImport(store, handle.partition, handle.pauseMillis).add(messages);
    }

    /**
     * False if the import has ended unfinished. Without {@code replace} it fails with QueueAlreadyExists if the name is taken.
     */
    public boolean finish(Handle handle, Map<String, String> metadata, List<AccessPolicy> policies,
            QueueClock atBackup, boolean replace) {
        if (isFilling(handle)) {
            new MessageImport(store, handle.partition, handle.pauseMillis).complete(atBackup);
        }
        AccountReply reply = Blocking.await(queues.askAccount(handle.account, (id, replyTo) ->
                new AccountRequest.FinishImport(id, handle.queue, handle.partition.toString(),
                        metadata, policies, replace, replyTo)));
        return reply instanceof AccountReply.Done;
    }

    /** Does nothing to an import that is finished. */
    public void abort(Handle handle) {
        Blocking.await(end(handle.account, handle.queue, handle.partition, false));
    }

    /** Ends all imports of an account, and forgets those that are finished. */
    public CompletionStage<Void> abortAll(String account) {
        return store.scan(PartitionedQueueService.partitionOf(account), ImportRow.first(DISCARD_PAGE), ReadPoint.latest())
                .thenCompose(page -> CompletableFuture
                        .allOf(page.rows().stream().map(row -> discard(account, row)).toArray(CompletableFuture<?>[]::new))
                        .thenCompose(done -> page.more() ? abortAll(account) : CompletableFuture.completedStage(null)));
    }

    private CompletableFuture<AccountReply> discard(String account, Row row) {
        return end(account, DirectoryRows.nameOf(row.key()), ImportRow.of(row.value()).partition(), true).toCompletableFuture();
    }

    private CompletionStage<AccountReply> end(String account, String queue, PartitionId partition, boolean forget) {
        return queues.askAccount(account,
                (id, replyTo) -> new AccountRequest.EndImport(id, queue, partition.toString(), forget, replyTo));
    }

    /** Whether the import is finished and its queue was neither deleted nor replaced since. Known for a day. */
    public boolean hasName(Handle handle) {
        return rowOf(handle).filter(ImportRow::finished).isPresent();
    }

    private boolean isFilling(Handle handle) {
        return rowOf(handle).filter(row -> !row.finished()).isPresent();
    }

    private Optional<ImportRow> rowOf(Handle handle) {
        Optional<byte[]> row = Blocking.await(
                store.get(PartitionedQueueService.partitionOf(handle.account), ImportRow.key(handle.queue), ReadPoint.latest()));
        return row.map(ImportRow::of).filter(found -> found.partition().equals(handle.partition));
    }
}
