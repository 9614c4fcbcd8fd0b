package io.lazuli.storage.client;

import io.lazuli.kernel.pacing.Backoff;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * When a request is sent again: after no answer or one that is {@code repeated}, until either limit is reached.
 *
 * @param maxTime from the first try on; no try begins later
 */
public record Retries(Predicate<StorageAnswer> repeated, Backoff backoff, int maxTries, Duration maxTime) {

    /** For callers that repeat a request themselves. */
    public static final Retries NONE = new Retries(answer -> false, Backoff.linear(0, 0), 1, Duration.ZERO);

    boolean allowsAnother(int tries, Duration sinceFirst) {
        return tries < maxTries && sinceFirst.plus(backoff.delay(tries)).compareTo(maxTime) < 0;
    }
}
