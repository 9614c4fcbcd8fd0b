package io.lazuli.storage.chunk.local;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps work in the background to so many bytes per second, by pauses; a pause ends at once when the node closes.
 * Unlike a token bucket it does not count the time of the work itself, so a slow disk gets its pauses too.
 */
final class Pace {

    private final long bytesPerSecond;
    private final CountDownLatch closing;

    Pace(long bytesPerSecond, CountDownLatch closing) {
        this.bytesPerSecond = bytesPerSecond;
        this.closing = closing;
    }

    /** Pauses for as long as so much work may take. @return whether to go on */
    boolean worked(long bytes) {
        return pause(TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond, closing);
    }

    /** @return whether to go on */
    static boolean pause(long nanos, CountDownLatch closing) {
        try {
            return !closing.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
