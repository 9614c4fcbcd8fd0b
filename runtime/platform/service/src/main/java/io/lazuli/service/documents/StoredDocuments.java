package io.lazuli.service.documents;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.journal.JournalExport;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.CommitLoop.Mutation;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Each document is one row in a partition of its own. A change claims the partition, which fences other writers. */
public final class StoredDocuments implements Documents {
    private static final int GROUP = 0;
    /** Of the names of all documents' partitions. */
    public static final String PREFIX = "lazuli-document|";
    private static final byte[] KEY = {'d'};
    private static final int MAX_ATTEMPTS = 10;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(100, 1_000),
            fenced -> new DocumentException(DocumentException.Reason.CONTENDED, "too many changes at once; try again"));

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
        return COMMITS.update(store, partition(name),
                claim -> read(name, claim.at()).thenApply(text -> replacement(name, change.apply(text))))
                .thenApplyAsync(text -> text, executor);
    }

    private static Mutation<String> replacement(String name, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_BYTES) {
            throw new DocumentException(DocumentException.Reason.TOO_LONG,
                    "the " + name + " would take more than " + MAX_BYTES + " bytes");
        }
        return new Mutation<>(List.of(new RowOp.Put(KEY, bytes)), text);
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
