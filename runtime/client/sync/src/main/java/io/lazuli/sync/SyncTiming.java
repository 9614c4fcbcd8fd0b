package io.lazuli.sync;

import io.lazuli.kernel.pacing.Backoff;
import java.time.Clock;
import java.time.Duration;

/**
 * The clock, delays and timeouts of a run, which tests replace.
 *
 * @param settle how long a small file must have been left alone before it is read
 * @param quiet deletions wait until no further one has come for this long
 * @param grace how long a replaced file stays aside, and a run that has met a full disk waits
 * @param connectTimeout how long a single run tries to reach the cloud
 * @param retry after a lost race, or while the cloud is away
 * @param beforeStep is called before each step that changes the folder or commits the state
 */
record SyncTiming(Clock clock, Duration settle, Duration quiet, Duration grace, Duration connectTimeout, Backoff retry,
        Runnable beforeStep) {

    static final SyncTiming USUAL = new SyncTiming(Clock.systemDefaultZone(), Duration.ofMillis(50), Duration.ofMillis(500),
            Duration.ofSeconds(10), Duration.ofSeconds(30), Backoff.exponential(100, 5_000), () -> {});

    private static final long ORIGIN = System.nanoTime();

    /** Returns monotonic milliseconds, which are never 0. */
    static long now() {
        return (System.nanoTime() - ORIGIN) / 1_000_000 + 1;
    }
}
