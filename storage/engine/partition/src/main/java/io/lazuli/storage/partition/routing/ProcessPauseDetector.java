package io.lazuli.storage.partition.routing;

import java.util.concurrent.TimeUnit;

/**
 * Detects a pause of this process from a late timer. Answers that arrived during the pause must be read before a missing answer
 * counts as a timeout. Pure and not thread-safe.
 */
final class ProcessPauseDetector {

    /** A longer gap between two ticks counts as a pause. */
    static final long MIN_GAP_MILLIS = 500;
    /** Time to read what has arrived. */
    static final long CATCH_UP_MILLIS = 1_000;

    private long lastTickNanos;
    private long catchingUpUntilNanos;

    ProcessPauseDetector(long nowNanos) {
        this.lastTickNanos = nowNanos;
        this.catchingUpUntilNanos = nowNanos;
    }

    /** Records a tick of the timer. Returns true while answers may still wait to be read. */
    boolean isCatchingUp(long nowNanos) {
        if (nowNanos - lastTickNanos > TimeUnit.MILLISECONDS.toNanos(MIN_GAP_MILLIS)) {
            catchingUpUntilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(CATCH_UP_MILLIS);
        }
        lastTickNanos = nowNanos;
        return nowNanos - catchingUpUntilNanos < 0;
    }
}
