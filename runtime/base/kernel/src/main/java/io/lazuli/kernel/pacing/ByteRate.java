package io.lazuli.kernel.pacing;

import java.util.concurrent.TimeUnit;

/**
 * A token bucket that keeps the bytes of several threads at a rate. Idle time is saved up for at most a second.
 * It only says how long to wait. The caller has the clock and does the waiting.
 */
public final class ByteRate {

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long bytesPerSecond;
    private long paidUntilNanos;

    private ByteRate(long bytesPerSecond, long paidUntilNanos) {
        if (bytesPerSecond < 1) {
            throw new IllegalArgumentException("a rate of " + bytesPerSecond + " bytes a second lets nothing pass");
        }
        this.bytesPerSecond = bytesPerSecond;
        this.paidUntilNanos = paidUntilNanos;
    }

    /** The first byte already costs time. */
    public static ByteRate empty(long bytesPerSecond, long nowNanos) {
        return new ByteRate(bytesPerSecond, nowNanos);
    }

    /** The bytes of one second may pass at once. */
    public static ByteRate full(long bytesPerSecond, long nowNanos) {
        return new ByteRate(bytesPerSecond, nowNanos - SECOND_NANOS);
    }

    /** Counts bytes that were moved since the last {@link #waitNanos}. */
    public synchronized void spend(long bytes) {
        paidUntilNanos += (long) ((double) bytes * SECOND_NANOS / bytesPerSecond);
    }

    /** How long it takes until all that was spent is paid for; 0 if more may be moved now. */
    public synchronized long waitNanos(long nowNanos) {
        if (nowNanos - paidUntilNanos > SECOND_NANOS) {
            paidUntilNanos = nowNanos - SECOND_NANOS;
        }
        return Math.max(0, paidUntilNanos - nowNanos);
    }

    /** Counts bytes that are moved now, and returns how long it takes until they and all before them are paid for. */
    public synchronized long reserveNanos(long bytes, long nowNanos) {
        waitNanos(nowNanos);
        spend(bytes);
        return waitNanos(nowNanos);
    }
}
