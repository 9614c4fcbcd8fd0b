package io.lazuli.host;

import io.lazuli.kernel.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Extends one timeout of a run by the time for which the node has paused the run since this object was made. */
public final class PauseCredit {

    /** A long pause extends a timeout in steps of at least this length. */
    private static final Duration MIN_EXTENSION = Duration.ofMillis(100);

    private final LongSupplier pausedNanos;
    private final long beganNanos = Clock.system().nanos();
    private long spentNanos;

    /** @param pausedNanos the sum of the run's pauses so far */
    public PauseCredit(LongSupplier pausedNanos) {
        this.pausedNanos = pausedNanos;
        this.spentNanos = pausedNanos.getAsLong();
    }

    public boolean isLeft() {
        return pausedNanos.getAsLong() > spentNanos;
    }

    /** Whether pauses have taken over two thirds of the time so far. Those of a durable role take half at most. */
    boolean isMostOfTheTime() {
        return 3 * (pausedNanos.getAsLong() - spentNanos) > 2 * (Clock.system().nanos() - beganNanos);
    }

    /** Returns whether a tick of a {@link Countdown} is paid from the credit, and so does not count. */
    public boolean spendTick(long tickMillis) {
        boolean left = isLeft();
        spentNanos += left ? Duration.ofMillis(tickMillis).toNanos() : 0;
        return left;
    }

    /** Returns the extension of a timeout that is due while credit is left. */
    public Duration spendAll() {
        long leftNanos = pausedNanos.getAsLong() - spentNanos;
        spentNanos += leftNanos;
        return Duration.ofNanos(Math.max(leftNanos, MIN_EXTENSION.toNanos()));
    }
}
