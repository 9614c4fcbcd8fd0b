package io.lazuli.backup.work;

import java.time.Duration;

/** The time that passes in a run. */
public interface Ticker {

    /** Counts the time of a suspended machine, too: leases in a cloud run out meanwhile. */
    static Ticker system() {
        long startNanos = System.nanoTime();
        long startMillis = System.currentTimeMillis();
        return new Ticker() {
            @Override
            public long nanos() {
                return Math.max(System.nanoTime() - startNanos, (System.currentTimeMillis() - startMillis) * 1_000_000);
            }

            @Override
            public void sleep(Duration time) {
                try {
                    Thread.sleep(time);
                } catch (InterruptedException e) {
                    throw Interrupts.failure();
                }
            }
        };
    }

    long nanos();

    void sleep(Duration time);

    default boolean hasPassed(Duration time, long sinceNanos) {
        return nanos() - sinceNanos >= time.toNanos();
    }
}
