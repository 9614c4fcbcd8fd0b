package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.ChangeRows;
import io.lazuli.storage.partition.blob.LogEntry;
import io.lazuli.storage.partition.blob.LogHead;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.store.Row;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Removes the old entries of a container's change logs, as a part of the upkeep. */
final class ChangeTrimming {

    private final BlobReads reads;
    private final BlobChanges changes;
    private final UpkeepSettings settings;
    private final long settledMillis;
    private final long nowMillis;

    ChangeTrimming(BlobReads reads, BlobChanges changes, UpkeepSettings settings, long settledMillis, long nowMillis) {
        this.reads = reads;
        this.changes = changes;
        this.settings = settings;
        this.settledMillis = settledMillis;
        this.nowMillis = nowMillis;
    }

    CompletionStage<Void> trim(ContainerRanges container) {
        return logs(container, new byte[] {ChangeRows.HEADS});
    }

    private CompletionStage<Void> logs(ContainerRanges container, byte[] from) {
        byte[] end = RangeRows.rowEnd(ChangeRows.HEADS, new byte[0]);
        return reads.page(container, from, end, settings.pageRows(), List.of()).thenCompose(page -> {
            CompletionStage<Void> all = CompletableFuture.completedStage(null);
            for (Row row : page.served() ? page.rows() : List.<Row>of()) {
                LogHead head = LogHead.decode(row.key(), row.value());
                all = all.thenCompose(done -> log(container, head, head.trimmed().sequence(), 1));
            }
            return page.next() == null ? all : all.thenCompose(done -> logs(container, page.next()));
        });
    }

    /** The first read takes one entry, because most often that one is young. */
    private CompletionStage<Void> log(ContainerRanges container, LogHead head, long afterSequence, int rows) {
        if (afterSequence >= head.last().sequence()) {
            return CompletableFuture.completedStage(null);
        }
        return reads.page(container, ChangeRows.entryKey(head.anchor(), afterSequence + 1),
                ChangeRows.entryKey(head.anchor(), head.last().sequence() + 1), rows, List.of()).thenCompose(page -> {
                    List<LogEntry> passed = page.rows().stream().map(LogEntry::decode)
                            .takeWhile(entry -> isOld(head, entry) || isOfFuture(entry)).toList();
                    CompletionStage<?> trimmed = passed.reversed().stream().filter(entry -> isOld(head, entry)).findFirst()
                            .map(last -> changes.change(container, new BlobCommand.TrimChanges(
                                    head.anchor(), head.id(), last.behind().sequence(), last.behind().checksum())))
                            .orElse(CompletableFuture.completedStage(null));
                    return trimmed.thenCompose(done -> passed.isEmpty() || passed.size() < page.rows().size()
                            ? CompletableFuture.completedStage(null)
                            : log(container, head, passed.getLast().behind().sequence(), settings.pageRows()));
                });
    }

    private boolean isOld(LogHead head, LogEntry entry) {
        return entry.change().dateMillis() <= settledMillis - settings.changeRetentionMillis()
                || entry.behind().sequence() <= head.last().sequence() - settings.maxChanges();
    }

    /** A wrong clock has dated it. It goes with the next old entry behind it. */
    private boolean isOfFuture(LogEntry entry) {
        return entry.change().dateMillis() > nowMillis + TimeUnit.DAYS.toMillis(1);
    }
}
