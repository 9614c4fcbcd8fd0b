package io.lazuli.image.pull;

import io.lazuli.kernel.pacing.Backoff;
import java.io.InterruptedIOException;
import java.time.Duration;

/**
 * How long a pull waits, and how many there may be.
 *
 * @param idleTimeout for the next bytes from a server
 * @param abandonTimeout work ends if nobody has asked for it so long
 */
record PullLimits(Duration idleTimeout, Backoff retries, Duration abandonTimeout) {

    static final PullLimits DEFAULT =
            new PullLimits(Duration.ofSeconds(60), Backoff.exponential(500, 5_000), Duration.ofSeconds(60));

    static final int MAX_ATTEMPTS = 4;
    /** A server that asks for a longer pause is not asked again. */
    static final int MAX_RETRY_AFTER_SECONDS = 30;
    static final int MAX_REDIRECTS = 8;
    /** Of one blob whose download breaks off. */
    static final int MAX_RESUMPTIONS = 20;
    /** While the cloud's store is busy. */
    static final int MAX_STORE_ATTEMPTS = 30;
    /** Of the answer of a token server, or of an error. */
    static final int MAX_ANSWER_BYTES = 64 << 10;
    /** Resolutions on one node, and as many downloads. One project gets half. */
    static final int MAX_TASKS = 8;
    static final Duration MAX_RESOLUTION_TIME = Duration.ofMinutes(5);
    static final Duration MAX_DOWNLOAD_TIME = Duration.ofHours(3);

    static void pause(long millis) throws InterruptedIOException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the pull was cancelled");
        }
    }
}
