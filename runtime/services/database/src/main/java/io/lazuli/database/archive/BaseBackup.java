package io.lazuli.database.archive;

import io.lazuli.database.engine.WalLog;
import io.lazuli.database.engine.WalSource;
import io.lazuli.database.model.Definition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** One base backup, which streams into an archive on a thread of its own. Any thread. */
final class BaseBackup {

    /** It sends nothing during its checkpoint. */
    private static final Duration MAX_STANDSTILL = Duration.ofMinutes(30);

    private final ArchiveContext archiveContext;
    private final ArchiveThrottle throttle;
    private final Definition database;
    private final String id;
    private final WalRange before;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile OptionalLong movedNanos = OptionalLong.empty();
    private int parts;
    private long bytes;
    private long rawBytes;

    /** @param before its WAL range, with all WAL up to a moment before this call */
    BaseBackup(ArchiveContext archiveContext, ArchiveThrottle throttle, Definition database, String id, WalRange before) {
        this.archiveContext = archiveContext;
        this.throttle = throttle;
        this.database = database;
        this.id = id;
        this.before = before;
    }

    static String prefix(String id) {
        return "base/" + id + "/";
    }

    static String partName(String id, int number) {
        return prefix(id) + "%08d".formatted(number);
    }

    /** It blocks, and keeps its failure for {@link #failure}. */
    void run(WalSource source) {
        movedNanos = OptionalLong.of(System.nanoTime());
        try {
            Path program = archiveContext.engines().program(database.majorVersion(), "pg_basebackup")
                    .orElseThrow(() -> new IOException("pg_basebackup " + database.majorVersion() + " is not installed"));
            source.backUp(program, process -> ended.whenComplete((done, failure) -> process.toHandle().destroyForcibly()),
                    this::store);
            ended.complete(null);
        } catch (IOException | InterruptedException | RuntimeException e) {
            ended.completeExceptionally(e);
        }
    }

    void cancel() {
        ended.completeExceptionally(new CancellationException("it was given up"));
    }

    void failIfStalled() {
        if (movedNanos.stream().anyMatch(nanos -> System.nanoTime() - nanos > MAX_STANDSTILL.toNanos())) {
            ended.completeExceptionally(
                    new IOException("it has made no progress for " + MAX_STANDSTILL.toMinutes() + " minutes"));
        }
    }

    String id() {
        return id;
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    Optional<String> failure() {
        return ended.isCompletedExceptionally()
                ? Optional.of(ended.handle((done, failure) -> ArchiveContext.words(new CompletionException(failure))).join())
                : Optional.empty();
    }

    /** Of one that has succeeded before the watermark was taken. */
    WalRange.Base endingAt(WalWatermark watermark) {
        long fromLsn = Math.ceilDiv(before.endLsn(), WalLog.SEGMENT_BYTES) * WalLog.SEGMENT_BYTES;
        return new WalRange.Base(
                id, fromLsn, watermark.lsn(), watermark.afterMillis(), parts, bytes, rawBytes, before.walBytes());
    }

    private void store(InputStream tar) throws IOException, InterruptedException {
        byte[] part = tar.readNBytes(ArchiveStore.MAX_PART_BYTES);
        while (part.length > 0) {
            movedNanos = OptionalLong.of(System.nanoTime());
            throttle.require(part.length);
            bytes += archiveContext.store().put(database.id(), partName(id, parts++), part);
            rawBytes += part.length;
            part = tar.readNBytes(ArchiveStore.MAX_PART_BYTES);
        }
    }
}
