package io.lazuli.host.program;

import io.lazuli.kernel.Clock;

/** Adds up periods of time. Any thread. */
final class Stopwatch {

    private final Clock clock;
    private final long maxPeriodNanos;
    private long endedNanos;
    private long startedAtNanos;
    private boolean running;

    Stopwatch(Clock clock, long maxPeriodNanos) {
        this.clock = clock;
        this.maxPeriodNanos = maxPeriodNanos;
    }

    synchronized void start() {
        startedAtNanos = clock.nanos();
        running = true;
    }

    synchronized void stop() {
        endedNanos = nanos();
        running = false;
    }

    /** With the period that is under way. */
    synchronized long nanos() {
        return endedNanos + (running ? Math.min(clock.nanos() - startedAtNanos, maxPeriodNanos) : 0);
    }
}
