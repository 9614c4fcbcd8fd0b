package io.lazuli.kernel.pacing;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * How long to wait before the next try: the delay grows with the failures in a row, up to a cap.
 * It keeps no state. The caller counts the failures, waits, and decides when to give up.
 *
 * @param firstMillis the delay after the first failure
 * @param maxMillis the cap, which holds for the first delay too
 */
public record Backoff(Growth growth, long firstMillis, long maxMillis) {

    /** What each further failure does to the delay. */
    public enum Growth { EXPONENTIAL, LINEAR }

    public Backoff {
        if (firstMillis < 0 || maxMillis < 0) {
            throw new IllegalArgumentException("a delay is negative: " + firstMillis + " ms up to " + maxMillis + " ms");
        }
    }

    /** Each failure doubles the delay. */
    public static Backoff exponential(long firstMillis, long maxMillis) {
        return new Backoff(Growth.EXPONENTIAL, firstMillis, maxMillis);
    }

    /** Each failure adds one step to the delay. */
    public static Backoff linear(long stepMillis, long maxMillis) {
        return new Backoff(Growth.LINEAR, stepMillis, maxMillis);
    }

    /** The delay after so many failures in a row. It is 0 before the first failure. */
    public long delayMillis(int failures) {
        if (failures < 1 || firstMillis == 0) {
            return 0;
        }
        long factor = switch (growth) {
            case EXPONENTIAL -> failures < Long.SIZE ? 1L << (failures - 1) : Long.MAX_VALUE;
            case LINEAR -> failures;
        };
        return factor > maxMillis / firstMillis ? maxMillis : firstMillis * factor;
    }

    /** As {@link #delayMillis}. */
    public Duration delay(int failures) {
        return Duration.ofMillis(delayMillis(failures));
    }

    /** A random delay below {@link #delayMillis} ("full jitter"), for callers that fail because they act at the same time. */
    public long jitteredMillis(int failures, RandomGenerator random) {
        long boundMillis = delayMillis(failures);
        return boundMillis == 0 ? 0 : random.nextLong(boundMillis);
    }
}
