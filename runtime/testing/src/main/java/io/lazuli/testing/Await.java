package io.lazuli.testing;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for something that a cloud does by itself. */
public final class Await {

    /** Far more than anything takes on a busy machine: only a test that fails waits for so long. */
    public static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private Await() {}

    /** @param what completes the sentence "waited too long until" */
    public static void until(String what, BooleanSupplier condition) {
        until(() -> what, PATIENCE, condition);
    }

    /** @param what is asked only after the patience has ended, so it may describe the state at that time */
    public static void until(Supplier<String> what, Duration patience, BooleanSupplier condition) {
        long beganNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - beganNanos > patience.toNanos() || Thread.currentThread().isInterrupted()) {
                throw new AssertionError("waited too long until " + what.get());
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
