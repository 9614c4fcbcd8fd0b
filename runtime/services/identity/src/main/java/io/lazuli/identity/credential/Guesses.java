package io.lazuli.identity.credential;

import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.token.Claims;
import io.lazuli.kernel.pacing.Backoff;
import java.util.concurrent.TimeUnit;

/**
 * The tries at one secret since its last success. After a few, each must wait twice as long as the one before. Pure.
 *
 * @param lastMillis the date of the last try
 */
@StoredName("Guesses")
public record Guesses(int count, long lastMillis, long expiresAtMillis) implements Tickets.Ticket {

    static final int FREE = 5;
    static final Guesses NONE = new Guesses(0, 0, 0);

    private static final Backoff DELAY = Backoff.exponential(2_000, TimeUnit.MINUTES.toMillis(5));
    private static final long MEMORY_MILLIS = TimeUnit.HOURS.toMillis(2);

    /** Until the next try. A clock that was set back makes nobody wait. */
    long waitMillis(long nowMillis) {
        return lastMillis > nowMillis + Claims.MAX_SKEW_MILLIS || count < FREE ? 0
                : Math.max(0, lastMillis + DELAY.delayMillis(count - FREE + 1) - nowMillis);
    }

    /** A try that comes too early is not made, and does not count. */
    Guesses after(long nowMillis) {
        return waitMillis(nowMillis) > 0 ? this : new Guesses(count + 1, nowMillis, nowMillis + MEMORY_MILLIS);
    }
}
