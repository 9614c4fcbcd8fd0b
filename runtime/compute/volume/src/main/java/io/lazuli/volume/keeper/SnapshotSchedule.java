package io.lazuli.volume.keeper;

import java.time.Duration;

/** Decides when the volumes of an instance get their periodic snapshot. Times are of a monotonic clock. */
final class SnapshotSchedule {

    /** Pauses take at most one part in so many of the time. */
    private static final int PAUSE_PARTS = 50;
    /** The same while answers wait. */
    private static final int PAUSE_PARTS_FOR_ANSWERS = 2;

    private final long intervalNanos;
    private long nextCheckNanos;
    private long earliestNanos;
    private long earliestForAnswersNanos;

    SnapshotSchedule(Duration interval, long nowNanos) {
        this.intervalNanos = interval.toNanos();
        this.nextCheckNanos = nowNanos + intervalNanos;
        this.earliestNanos = nowNanos;
        this.earliestForAnswersNanos = nowNanos;
    }

    /** Whether it is time to look for changes. */
    boolean isCheckDue(long nowNanos) {
        return nowNanos - nextCheckNanos >= 0;
    }

    boolean allowsPause(long nowNanos) {
        return nowNanos - earliestNanos >= 0;
    }

    /** How long a snapshot that answers wait for has to wait itself. */
    long waitForAnswersNanos(long nowNanos) {
        return Math.max(0, earliestForAnswersNanos - nowNanos);
    }

    void checked(long nowNanos) {
        nextCheckNanos = nowNanos + intervalNanos;
    }

    /** After any attempt at a snapshot. */
    void attempted(long beganNanos, long pauseNanos) {
        nextCheckNanos = beganNanos + intervalNanos;
        earliestNanos = beganNanos + pauseNanos * PAUSE_PARTS;
        earliestForAnswersNanos = beganNanos + pauseNanos * PAUSE_PARTS_FOR_ANSWERS;
    }
}
