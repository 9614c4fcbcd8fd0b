package io.lazuli.storage.partition.routing;

import java.util.concurrent.TimeUnit;

/**
 * Notices that this process stood still, because a timer came late. Answers that have arrived meanwhile are to be read before
 * silence means anything. Pure; its owner lets one thread at a time use it.
 */
final class ProcessPauseDetector {

    /** Later than this, a timer was not merely delayed. */
    static final long MIN_GAP_MILLIS = 500;
    /** Time to read what has arrived. */
    static final long CATCH_UP_MILLIS = 1_000;

    private long lookedAtNanos;
    private long catchingUpUntilNanos;

    ProcessPauseDetector(long nowNanos) {
        this.lookedAtNanos = nowNanos;
        this.catchingUpUntilNanos = nowNanos;
    }

    /** The timer has come. True while answers may wait to be read. */
    boolean isCatchingUp(long nowNanos) {
        if (nowNanos - lookedAtNanos > TimeUnit.MILLISECONDS.toNanos(MIN_GAP_MILLIS)) {
            catchingUpUntilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(CATCH_UP_MILLIS);
        }
        lookedAtNanos = nowNanos;
        return nowNanos - catchingUpUntilNanos < 0;
    }
}
