package io.lazuli.backup.work;

import java.time.Duration;

/** Keeps the bytes of several threads at a rate. Time in which nothing was moved is saved up for at most a second. */
public final class Throttle {

    private static final long SECOND_NANOS = 1_000_000_000;

    private final Ticker ticker;
    private final long bytesPerSecond;
    private long paidUntilNanos;

    /** @param bytesPerSecond 0 for no bound */
    public Throttle(Ticker ticker, long bytesPerSecond) {
        this.ticker = ticker;
        this.bytesPerSecond = bytesPerSecond;
        this.paidUntilNanos = ticker.nanos();
    }

    /** Waits for as long as these bytes, and all before them, take at the rate. */
    public void pay(long bytes) {
        long waitNanos = bytesPerSecond > 0 ? reserve(bytes) : 0;
        if (waitNanos > 0) {
            ticker.sleep(Duration.ofNanos(waitNanos));
        }
    }

    private synchronized long reserve(long bytes) {
        long now = ticker.nanos();
        paidUntilNanos = Math.max(paidUntilNanos, now - SECOND_NANOS) + (long) ((double) bytes * SECOND_NANOS / bytesPerSecond);
        return paidUntilNanos - now;
    }
}
