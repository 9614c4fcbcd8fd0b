package io.lazuli.testing;

import io.lazuli.kernel.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The clock of one node's machine. It runs like the real one, and a test can move it. Heartbeats, elections and the timers of
 * actors do not follow it. Any thread may use it.
 */
public final class TestClock implements Clock {

    private record Offsets(long dateMillis, long nanos) {}

    private final AtomicReference<Offsets> offsets;

    TestClock() {
        this(new Offsets(0, 0));
    }

    private TestClock(Offsets first) {
        offsets = new AtomicReference<>(first);
    }

    /** Another clock that says the same now. */
    TestClock copy() {
        return new TestClock(offsets.get());
    }

    @Override
    public long epochMillis() {
        return System.currentTimeMillis() + offsets.get().dateMillis();
    }

    @Override
    public long nanos() {
        return System.nanoTime() + offsets.get().nanos();
    }

    /** So much time passes at once. A node refuses shared keys whose date is more than 15 minutes from its own. */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time does not run backwards; set the date instead");
        }
        offsets.updateAndGet(old -> new Offsets(old.dateMillis() + time.toMillis(), old.nanos() + time.toNanos()));
    }

    /** The date jumps, as when somebody sets the machine's clock. No time passes. */
    public void set(Instant date) {
        offsets.updateAndGet(old -> new Offsets(date.toEpochMilli() - System.currentTimeMillis(), old.nanos()));
    }
}
