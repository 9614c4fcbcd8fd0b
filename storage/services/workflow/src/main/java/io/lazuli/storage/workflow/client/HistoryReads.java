package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.rows.HistoryRows;
import io.lazuli.storage.workflow.rows.HubReader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/** Bounds the memory of the histories that one node reads at a time. Any thread. */
final class HistoryReads {

    private static final int MAX_KIB = 96 << 10;

    private final Semaphore freeKib = new Semaphore(MAX_KIB);

    /** As {@link History#read}. It fails for a moment while others take the room. */
    CompletionStage<Optional<History>> read(HubReader rows, Head head) {
        return readRows(rows, head).thenApply(read -> read.map(HistoryRows::joined));
    }

    CompletionStage<Optional<HistoryRows>> readRows(HubReader rows, Head head) {
        long bytes = head.getHistoryBytes() + head.getInboxList().stream().mapToLong(Math::abs).sum();
        int kib = (int) Math.min(MAX_KIB, bytes >> 10);
        if (!freeKib.tryAcquire(kib)) {
            return CompletableFuture.failedStage(new Retries.Passing("this node reads too many large histories"));
        }
        return Retries.guarded(() -> HistoryRows.read(rows, head)).whenComplete((history, failure) -> freeKib.release(kib));
    }
}
