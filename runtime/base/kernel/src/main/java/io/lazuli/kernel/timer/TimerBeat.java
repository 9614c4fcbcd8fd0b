package io.lazuli.kernel.timer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Moves repeated work of this process to common moments, because waking a thread costs more than most of that work. A repeat
 * comes at most a tenth of its interval early for that, and never late.
 */
public final class TimerBeat {

    private static final long BEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int PARTS_OF_INTERVAL = 10;
    /** The time to set a timer, which is then rounded up to the beat. */
    private static final long LEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    /** Nodes on one machine have different beats, so that they do not wait for each other's cores. */
    private static final long ORIGIN_NANOS = System.nanoTime();

    private TimerBeat() {}

    /** The delay for a single timer of a {@link TicklessScheduler} that stands for the next repeat. */
    public static Duration delayOfRepeat(Duration interval) {
        return Duration.ofNanos(delayNanos(nowNanos(), interval.toNanos()));
    }

    /** The whole interval if no beat is near. Such a timer drifts until one is. */
    static long delayNanos(long nowNanos, long intervalNanos) {
        long beatNanos = intervalNanos % BEAT_NANOS == 0 ? BEAT_NANOS : BEAT_NANOS / 2;
        long earlyNanos = Math.floorMod(nowNanos + intervalNanos, beatNanos) + LEAD_NANOS;
        return earlyNanos <= intervalNanos / PARTS_OF_INTERVAL ? intervalNanos - earlyNanos : intervalNanos;
    }

    static long nowNanos() {
        return System.nanoTime() - ORIGIN_NANOS;
    }
}
