package io.lazuli.storage.chunk.local;

import java.util.concurrent.TimeUnit;

/** Decides the pauses of one pass of the {@link Scrubber}, or of its rest after a restart. It reads no clock. */
final class ScrubSchedule {

    private static final long BASE_BYTES_PER_SECOND = 8L << 20;
    /** This leaves two days of a week for downtime and for chunks that arrive during the pass. */
    private static final long PASS_NANOS = TimeUnit.DAYS.toNanos(5);

    private final long bytesPerSecond;
    /** When the chunks that were read so far had to be done. */
    private long dueNanos;
    private long mostHeldBytes;

    /** @param bytesPerSecond a fixed rate, or {@link LocalSettings#AUTO_RATE} */
    ScrubSchedule(long bytesPerSecond, long nowNanos) {
        this.bytesPerSecond = bytesPerSecond;
        dueNanos = nowNanos;
    }

    /** Returns the pause after a chunk. Without a fixed rate each chunk has its share of the pass, for reading and pausing. */
    long pauseNanos(long readBytes, long heldBytes, long nowNanos) {
        if (bytesPerSecond != LocalSettings.AUTO_RATE) {
            return TimeUnit.SECONDS.toNanos(readBytes) / bytesPerSecond;
        }
        mostHeldBytes = Math.max(mostHeldBytes, Math.max(readBytes, heldBytes));
        dueNanos += (long) ((double) PASS_NANOS * readBytes / mostHeldBytes);
        return Math.clamp(dueNanos - nowNanos, 0, TimeUnit.SECONDS.toNanos(readBytes) / BASE_BYTES_PER_SECOND);
    }
}
