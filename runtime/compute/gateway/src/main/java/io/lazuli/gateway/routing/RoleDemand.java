package io.lazuli.gateway.routing;

import java.util.concurrent.TimeUnit;

/** Counts the requests that one role with a scale rule has under way on all event loops. Thread-safe. */
public final class RoleDemand {

    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The mean is taken over so many whole slices and the one that has begun. */
    private static final int WHOLE_SLICES = 10;

    /** A ring. Each has the sum of the nanoseconds that requests were under way in its time. */
    private final long[] slices = new long[WHOLE_SLICES + 1];
    private final long originNanos;
    /** Since the origin. */
    private long countedNanos;
    private int underWay;
    private long arrivedTotal;

    RoleDemand(long nowNanos) {
        originNanos = nowNanos;
    }

    /** Counts a request or connection in {@code to} instead of {@code from}, and returns the former. Either may be null. */
    public static RoleDemand move(RoleDemand from, RoleDemand to, long nowNanos) {
        if (from != null) {
            from.ended(nowNanos);
        }
        if (to != null) {
            to.began(nowNanos);
        }
        return to;
    }

    public synchronized void began(long nowNanos) {
        countUntil(nowNanos);
        underWay++;
        arrivedTotal++;
    }

    public synchronized void ended(long nowNanos) {
        countUntil(nowNanos);
        underWay--;
    }

    /** Weighted by time, over the last 1 to 1.1 s. So it shows short requests, which a sample would miss. */
    public synchronized double meanUnderWay(long nowNanos) {
        countUntil(nowNanos);
        double sumNanos = 0;
        for (long slice : slices) {
            sumNanos += slice;
        }
        return sumNanos / (WHOLE_SLICES * SLICE_NANOS + countedNanos % SLICE_NANOS);
    }

    public synchronized long arrivedTotal() {
        return arrivedTotal;
    }

    /** Threads read the clock before they come here, so a time may be a little older than the one before. */
    private void countUntil(long nowNanos) {
        long untilNanos = nowNanos - originNanos;
        countedNanos = Math.max(countedNanos, (untilNanos / SLICE_NANOS - slices.length) * SLICE_NANOS);
        while (countedNanos < untilNanos) {
            long slice = countedNanos / SLICE_NANOS;
            long nextNanos = (slice + 1) * SLICE_NANOS;
            long reachedNanos = Math.min(untilNanos, nextNanos);
            slices[(int) (slice % slices.length)] += underWay * (reachedNanos - countedNanos);
            if (reachedNanos == nextNanos) {
                slices[(int) ((slice + 1) % slices.length)] = 0;
            }
            countedNanos = reachedNanos;
        }
    }
}
