package io.lazuli.cluster.membership;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * How late this process has been lately at what it does at fixed times. On a machine that is busy everybody is late,
 * this node as well as those that it waits for, and nobody is dead. A delay is remembered for {@value
 * #MEMORY_FACTOR} times its length, within limits: a short one of long ago does not explain why a member is silent now.
 */
final class Lateness {

    private static final int MEMORY_FACTOR = 30;
    /** Longer than it takes to notice a silence. */
    private static final long MIN_MEMORY_NANOS = 5_000_000_000L;
    private static final long MAX_MEMORY_NANOS = 30_000_000_000L;
    /** Timers and garbage collection are so late on an idle machine, too. */
    private static final long USUAL_NANOS = 100_000_000L;
    /** On a machine that is late, silence means as many times less. */
    private static final int EXCUSE_FACTOR = 10;

    private record Delay(long nanos, long forgetAtNanos) {}

    private final long intervalNanos;
    /** The oldest and longest first. One for each tick of the longest memory at most. */
    private final Deque<Delay> delays = new ArrayDeque<>();
    private long lastNanos;

    Lateness(long intervalNanos, long nowNanos) {
        this.intervalNanos = intervalNanos;
        this.lastNanos = nowNanos;
    }

    /** To be called each time that the interval is over. */
    void tick(long nowNanos) {
        long lateNanos = Math.max(0, nowNanos - lastNanos - intervalNanos);
        delays.removeIf(delay -> delay.nanos() <= lateNanos || nowNanos - delay.forgetAtNanos() >= 0);
        delays.add(new Delay(lateNanos, nowNanos + Math.clamp(MEMORY_FACTOR * lateNanos, MIN_MEMORY_NANOS, MAX_MEMORY_NANOS)));
        lastNanos = nowNanos;
    }

    long worstNanos() {
        return delays.isEmpty() ? 0 : delays.getFirst().nanos();
    }

    /** So much longer than usual another node may be silent. */
    long excuseNanos() {
        return EXCUSE_FACTOR * Math.max(0, worstNanos() - USUAL_NANOS);
    }
}
