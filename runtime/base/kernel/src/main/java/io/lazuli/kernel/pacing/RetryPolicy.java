package io.lazuli.kernel.pacing;

import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats an idempotent call while its failure is temporary. It sleeps in between, so it is not for actors and event loops. */
public record RetryPolicy(int maxAttempts, Backoff backoff, Predicate<RuntimeException> isTemporary) {

    private static final Logger LOG = LoggerFactory.getLogger(RetryPolicy.class);

    /** A checked exception is never temporary. */
    public interface Attempt<T, E extends Exception> {
        T run() throws E;
    }

    /** Throws what the last attempt has thrown. */
    public <T, E extends Exception> T call(Attempt<T, E> attempt) throws E, InterruptedException {
        for (int failures = 1; ; failures++) {
            try {
                return attempt.run();
            } catch (RuntimeException e) {
                if (failures == maxAttempts || !isTemporary.test(e)) {
                    throw e;
                }
                LOG.debug("a call is repeated", e);
                Thread.sleep(backoff.delay(failures));
            }
        }
    }

    /** As {@link #call}, but an interrupt stays set, and comes as the cause of a {@link CompletionException}. */
    public <T, E extends Exception> T callUnchecked(Attempt<T, E> attempt) throws E {
        try {
            return call(attempt);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }
}
