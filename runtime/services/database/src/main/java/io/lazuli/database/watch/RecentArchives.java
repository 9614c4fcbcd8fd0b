package io.lazuli.database.watch;

import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.database.model.Archives;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The archives as they were last read, by the ids of their databases. One reading at a time runs in the background, and only
 * when somebody asks. So a slow blob store holds nobody up. Any thread.
 */
final class RecentArchives {

    /** A caller waits for a reading until that has run so long. */
    static final Duration PATIENCE = Duration.ofMillis(500);
    /** An older result tells nothing. */
    static final Duration MAX_AGE = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(RecentArchives.class);

    private final Archives archives;
    private final LongSupplier nanos;
    private final Duration patience;
    private CompletableFuture<Void> endedOrLate = CompletableFuture.completedFuture(null);
    private boolean isReading;
    private Map<String, Archive> known = Map.of();
    private long knownNanos;
    private long triedNanos;

    RecentArchives(Archives archives, LongSupplier nanos, Duration patience) {
        this.archives = archives;
        this.nanos = nanos;
        this.patience = patience;
        this.triedNanos = nanos.getAsLong() - MAX_AGE.toNanos();
    }

    /** Reads again if the last reading has ended so long ago. The result lacks what is not known, and never fails. */
    synchronized CompletionStage<Map<String, Archive>> readEvery(Duration interval) {
        if (!isReading && nanos.getAsLong() - triedNanos >= interval.toNanos()) {
            isReading = true;
            // A task whose own future has timed out before its start would never run.
            endedOrLate = CompletableFuture.runAsync(this::read, Thread::startVirtualThread).copy()
                    .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS);
        }
        return endedOrLate.thenApply(any -> known());
    }

    private synchronized Map<String, Archive> known() {
        return nanos.getAsLong() - knownNanos < MAX_AGE.toNanos() ? known : Map.of();
    }

    private void read() {
        try {
            keep(archives.list().stream().collect(Collectors.toUnmodifiableMap(Archive::id, archive -> archive)));
        } catch (RuntimeException e) {
            LOG.info("the archives of databases cannot be looked at now: {}", e.toString());
        } finally {
            end();
        }
    }

    private synchronized void keep(Map<String, Archive> found) {
        known = found;
        knownNanos = nanos.getAsLong();
    }

    private synchronized void end() {
        isReading = false;
        triedNanos = nanos.getAsLong();
    }
}
