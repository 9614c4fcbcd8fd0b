package io.lazuli.backup.work;

import io.lazuli.backup.api.BackupException;
import io.lazuli.backup.api.BackupException.Reason;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Repeats a call that fails with {@link Reason#BUSY}, with growing pauses, until {@code patience} has passed since it first did.
 */
public record Retry(Ticker ticker, Duration patience) {

    /** Outlasts an election, and the restart of a node. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long MAX_PAUSE_MILLIS = 5_000;

    public <T> T get(Supplier<T> call) {
        long firstFailureNanos = 0;
        long pauseMillis = 0;
        while (true) {
            Interrupts.check();
            try {
                return call.get();
            } catch (BackupException e) {
                if (pauseMillis == 0) {
                    firstFailureNanos = ticker.nanos();
                }
                if (e.reason() != Reason.BUSY || ticker.hasPassed(patience, firstFailureNanos)) {
                    throw e;
                }
            }
            pauseMillis = Math.clamp(2 * pauseMillis, FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
            ticker.sleep(Duration.ofMillis(pauseMillis));
        }
    }

    public void run(Runnable call) {
        get(() -> {
            call.run();
            return null;
        });
    }
}
