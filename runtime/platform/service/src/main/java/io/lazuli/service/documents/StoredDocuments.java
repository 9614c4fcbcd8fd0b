package io.lazuli.service.documents;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.journal.JournalExport;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Each document is one row in a partition of its own. A change claims the partition, which fences other writers. */
public final class StoredDocuments implements Documents {
    private static final int GROUP = 0;
    /** Of the names of all documents' partitions. */
    public static final String PREFIX = "lazuli-document|";
    private static final byte[] KEY = {'d'};
    private static final int MAX_ATTEMPTS = 10;
    private static final Backoff BACKOFF = Backoff.linear(100, 1_000);

    private final RowStore store;
    private final Executor executor;

    public StoredDocuments(RowStore store, Executor executor) {
        this.store = store;
        this.executor = executor;
    }

    @Override
    public CompletionStage<Optional<String>> read(String name) {
        return read(name, ReadPoint.latest());
    }

    /** Of the documents whose names begin so, in order. Blocks. */
    public List<String> names(String start) {
        return new JournalExport(store).idsBelow(PREFIX + start).stream().map(rest -> start + rest).toList();
    }

    private CompletionStage<Optional<String>> read(String name, ReadPoint at) {
        return store.get(partition(name), KEY, at)
                .thenApplyAsync(row -> row.map(bytes -> new String(bytes, StandardCharsets.UTF_8)), executor);
    }

    @Override
    public CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        if (!store.formatLevel().hasReached(FormatLevel.ROLE_STATE)) {
            return CompletableFuture.failedFuture(new DocumentException(DocumentException.Reason.NODES_TOO_OLD,
                    "this needs format level " + FormatLevel.ROLE_STATE + "; upgrade all nodes first"));
        }
        return attempt(name, change, 1);
    }

    private CompletionStage<String> attempt(String name, Function<Optional<String>, String> change, int number) {
        return store.claim(partition(name))
                .thenCompose(claim -> read(name, claim.at()).thenCompose(text -> write(name, claim, change.apply(text))))
                .exceptionallyCompose(failure -> {
                    if (!(Failures.cause(failure) instanceof FencedException)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    if (number == MAX_ATTEMPTS) {
                        throw new DocumentException(DocumentException.Reason.CONTENDED, "too many changes at once; try again");
                    }
                    Executor later = CompletableFuture.delayedExecutor(
                            BACKOFF.jitteredMillis(number, ThreadLocalRandom.current()), TimeUnit.MILLISECONDS, executor);
                    return CompletableFuture.supplyAsync(() -> attempt(name, change, number + 1), later)
                            .thenCompose(Function.identity());
                });
    }

    private CompletionStage<String> write(String name, Claim claim, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_BYTES) {
            throw new DocumentException(DocumentException.Reason.TOO_LONG,
                    "the " + name + " would take more than " + MAX_BYTES + " bytes");
        }
        return store.commit(new RowBatch(partition(name), claim.epoch(), List.of(new RowOp.Put(KEY, bytes))))
                .thenApplyAsync(at -> text, executor);
    }

    /** For a recovery. */
    public static Optional<String> read(RecoveredStore recovered, String name) {
        return recovered.get(partition(name), KEY).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** For a recovery. */
    public static void write(RecoveredStore recovered, String name, String text) {
        recovered.write(partition(name), List.of(new RowOp.Put(KEY, text.getBytes(StandardCharsets.UTF_8))));
    }

    private static PartitionId partition(String name) {
        return new PartitionId(GROUP, PartitionKind.JOURNAL, PREFIX + name);
    }
}
