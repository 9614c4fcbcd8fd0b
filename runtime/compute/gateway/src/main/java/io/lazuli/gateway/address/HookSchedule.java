package io.lazuli.gateway.address;

import io.lazuli.kernel.pacing.Backoff;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a node calls the hook that moves the address at a provider. The last call wins there, and a node that is cut off
 * holds the address too. So a holder with the majority calls at once and again and again, and one without calls late and once.
 * It has no clock. For one thread.
 */
final class HookSchedule {

    static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(60);
    static final long MINORITY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Backoff RETRIES = Backoff.exponential(2_000, 60_000);

    private boolean held;
    private boolean called;
    private long gainedAtNanos;
    private long dueAtNanos;
    private int failures;

    /** Whether the node should call, provided that {@link #allows} agrees. */
    boolean isDue(boolean holds, long nowNanos) {
        if (holds && !held) {
            gainedAtNanos = nowNanos;
            dueAtNanos = nowNanos;
            called = false;
            failures = 0;
        }
        held = holds;
        return holds && nowNanos - dueAtNanos >= 0;
    }

    /** @param majority whether the node has just proved that it has one */
    boolean allows(boolean majority, long nowNanos) {
        return majority || (!called && nowNanos - gainedAtNanos >= MINORITY_DELAY_NANOS);
    }

    void ended(boolean succeeded, long nowNanos) {
        called |= succeeded;
        failures = succeeded ? 0 : failures + 1;
        dueAtNanos = nowNanos + (succeeded ? REPEAT_NANOS : RETRIES.delay(failures).toNanos());
    }
}
