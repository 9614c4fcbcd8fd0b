package io.lazuli.storage.chunk.moves;

import io.lazuli.storage.chunk.SlotStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Counts the progress of one kind of moves on this node. Any thread may call. */
final class MoveMeter {

    /** The rate is the average of the last one or two such windows. */
    private static final long RATE_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** A move that has just begun does not stand still. For so long its configured rate is the estimate. */
    private static final long START_SECONDS = 10;

    private record Sample(long nanos, long totalBytes) {}

    private final Map<Integer, Long> pendingByGroup = new HashMap<>();
    private final long configuredBytesPerSecond;
    private long pendingBytes;
    private long doneBytes;
    private long totalChunks;
    private long totalBytes;
    private long failures;
    private Sample older = new Sample(0, 0);
    private Sample newer = older;

    MoveMeter(long configuredBytesPerSecond) {
        this.configuredBytesPerSecond = configuredBytesPerSecond;
    }

    synchronized void surveyed(Backlog backlog, long nowNanos) {
        if (pendingByGroup.isEmpty()) {
            doneBytes = 0;
            older = new Sample(nowNanos, totalBytes);
            newer = older;
        }
        pendingByGroup.clear();
        pendingByGroup.putAll(backlog.chunksByGroup());
        pendingBytes = backlog.bytes();
    }

    /** @param bytes 0 if the move was not needed any more */
    synchronized void done(Move move, long bytes) {
        pendingByGroup.computeIfPresent(move.id().group(), (group, chunks) -> chunks > 1 ? chunks - 1 : null);
        pendingBytes -= move.estimatedBytes();
        doneBytes += bytes;
        totalBytes += bytes;
        totalChunks += bytes > 0 ? 1 : 0;
    }

    synchronized void failed() {
        failures++;
    }

    synchronized SlotStatus.Progress progress(long nowNanos) {
        if (pendingByGroup.isEmpty()) {
            return SlotStatus.Progress.NONE;
        }
        if (nowNanos - newer.nanos() >= RATE_WINDOW_NANOS) {
            older = newer;
            newer = new Sample(nowNanos, totalBytes);
        }
        long seconds = Math.max(1, TimeUnit.NANOSECONDS.toSeconds(nowNanos - older.nanos()));
        boolean starts = doneBytes == 0 && seconds < START_SECONDS;
        return new SlotStatus.Progress(pendingByGroup.values().stream().mapToLong(Long::longValue).sum(), pendingBytes, doneBytes,
                starts ? configuredBytesPerSecond : Math.ceilDiv(totalBytes - older.totalBytes(), seconds));
    }

    synchronized Map<Integer, Long> pendingByGroup() {
        return Map.copyOf(pendingByGroup);
    }

    synchronized long totalChunks() {
        return totalChunks;
    }

    synchronized long totalBytes() {
        return totalBytes;
    }

    synchronized long failures() {
        return failures;
    }
}
