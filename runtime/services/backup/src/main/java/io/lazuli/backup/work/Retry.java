package io.lazuli.backup.work;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.kernel.pacing.Backoff;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Repeats a call that fails with {@link Reason#BUSY}, with growing pauses, until {@code patience} has passed since it first did.
 * {@link Reason#WORKING} renews the patience: the cloud limits that work.
 */
public record Retry(Ticker ticker, Duration patience) {

    /** Outlasts an election, and the restart of a node. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Backoff BACKOFF = Backoff.exponential(100, 5_000);

    public <T> T get(Supplier<T> call) {
        long firstFailureNanos = 0;
        int attempt = 0;
        while (true) {
            Interrupts.check();
            try {
                return call.get();
            } catch (BackupException e) {
                attempt = e.reason() == Reason.WORKING ? 1 : attempt + 1;
                if (attempt == 1) {
                    firstFailureNanos = ticker.nanos();
                }
                if ((e.reason() != Reason.BUSY && e.reason() != Reason.WORKING)
                        || ticker.hasPassed(patience, firstFailureNanos)) {
                    throw e;
                }
            }
            ticker.sleep(BACKOFF.delay(attempt));
        }
    }

    public void run(Runnable call) {
        get(() -> {
            call.run();
            return null;
        });
    }
}
