package io.lazuli.fabric.service;

import io.lazuli.fabric.api.Backlogs;
import io.lazuli.kernel.Clock;
import io.lazuli.service.Hooks;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.directory.queues.AccountRows;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.queue.QueueBacklog;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Reads backlogs from the rows of the store. So it wakes no queue, and its reads are not metered.
 *
 * @param homeAccount that of the default project
 */
record StoredBacklogs(RowStore store, String homeAccount, Hooks.OpenWork hubs, Clock clock) implements Backlogs {

    private static final int DIRECTORY_GROUP = 0;

    /** The directory is read each time, because a queue may move or be made again. */
    @Override
    public CompletionStage<QueueLoad> queue(Tenancy tenancy, String queue) {
        PartitionId directory = new PartitionId(DIRECTORY_GROUP, PartitionKind.ACCOUNT, accountOf(tenancy));
        return inTime(store.get(directory, AccountRows.queueKey(queue), ReadPoint.latest()).thenCompose(row -> row
                .map(AccountRows::entryOf).filter(DirectoryEntry::exists)
                .map(entry -> QueueBacklog.countLive(store, entry.partition(), clock.epochMillis())
                        .thenApply(messages -> new QueueLoad(true, messages)))
                .orElseGet(() -> CompletableFuture.completedStage(new QueueLoad(false, 0)))));
    }

    @Override
    public CompletionStage<Long> openWork(Tenancy tenancy, String deployment, String role) {
        return inTime(hubs.of(accountOf(tenancy), deployment, role));
    }

    private String accountOf(Tenancy tenancy) {
        return tenancy.account().isEmpty() ? homeAccount : tenancy.account();
    }

    private static <T> CompletionStage<T> inTime(CompletionStage<T> read) {
        return read.toCompletableFuture().copy().orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
