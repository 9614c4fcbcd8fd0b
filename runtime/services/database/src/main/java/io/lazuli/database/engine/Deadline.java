package io.lazuli.database.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The limit of a wait, on the monotonic clock. */
final class Deadline {

    private static final long MAX_PAUSE_MILLIS = 50;
    /** A pause is this part of the time waited so far. So a short wait ends promptly, and a long one costs little. */
    private static final int PAUSE_DIVISOR = 8;

    private final long beganNanos = System.nanoTime();
    private final Duration limit;

    Deadline(Duration limit) {
        this.limit = limit;
    }

    boolean hasPassed() {
        return System.nanoTime() - beganNanos >= limit.toNanos();
    }

    /** Sleeps between two looks. */
    void pause() throws InterruptedException {
        long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
        Thread.sleep(Math.clamp(waitedMillis / PAUSE_DIVISOR, 1, MAX_PAUSE_MILLIS));
    }

    void pauseOrFail(String failure) throws IOException, InterruptedException {
        if (hasPassed()) {
            throw new IOException(failure + " within " + limit.toSeconds() + " s");
        }
        pause();
    }
}
