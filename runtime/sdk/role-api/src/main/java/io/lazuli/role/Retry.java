package io.lazuli.role;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** How often a step is tried. The waits between attempts are timers, which survive a crash. Objects are immutable. */
public final class Retry {

    /** Each attempt adds six events to a history, which has at most 50,000. */
    public static final int MAX_ATTEMPTS = 1_000;

    private static final Duration MAX_DELAY = Duration.ofDays(365);

    private final int maxAttempts;
    private final Duration firstDelay;
    private final Duration maxDelay;
    private final List<Class<? extends Throwable>> permanent;

    private Retry(int maxAttempts, Duration firstDelay, Duration maxDelay, List<Class<? extends Throwable>> permanent) {
        this.maxAttempts = maxAttempts;
        this.firstDelay = firstDelay;
        this.maxDelay = maxDelay;
        this.permanent = permanent;
    }

    /**
     * At most so many attempts, with the first. The wait is 1 s at first, and doubles up to 5 min.
     *
     * @throws IllegalArgumentException unless it is 1 to 1,000
     */
    public static Retry attempts(int maxAttempts) {
        if (maxAttempts < 1 || maxAttempts > MAX_ATTEMPTS) {
            throw new IllegalArgumentException("a step has 1 to " + MAX_ATTEMPTS + " attempts, not " + maxAttempts);
        }
        return new Retry(maxAttempts, Duration.ofSeconds(1), Duration.ofMinutes(5), List.of(PermanentException.class));
    }

    /**
     * The wait doubles from the first value up to the second. Equal values give a fixed wait.
     *
     * @throws IllegalArgumentException unless 0 ≤ first ≤ max ≤ 365 days
     */
    public Retry backoff(Duration first, Duration max) {
        if (first.isNegative() || first.compareTo(max) > 0 || max.compareTo(MAX_DELAY) > 0) {
            throw new IllegalArgumentException("a back-off needs 0 <= first <= max <= 365 days, unlike " + first + " and " + max);
        }
        return new Retry(maxAttempts, first, max, permanent);
    }

    /** An exception of this class or a subclass ends the step at once, as a {@link PermanentException} does. */
    public Retry except(Class<? extends Throwable> type) {
        return new Retry(maxAttempts, firstDelay, maxDelay, Stream.concat(permanent.stream(), Stream.of(type)).toList());
    }

    /** Whether another attempt follows when that of this number, from 1 on, has thrown this. */
    public boolean retries(int attempt, Throwable failure) {
        return attempt < maxAttempts && permanent.stream().noneMatch(type -> type.isInstance(failure));
    }

    /** The wait after the attempt of this number, from 1 on. */
    public Duration delayAfter(int attempt) {
        return Duration.ofMillis((long) Math.min(Math.scalb((double) firstDelay.toMillis(), attempt - 1), maxDelay.toMillis()));
    }
}
