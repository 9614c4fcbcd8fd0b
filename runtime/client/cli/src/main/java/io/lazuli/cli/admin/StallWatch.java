package io.lazuli.cli.admin;

import java.util.concurrent.Future;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Lets a request take long, but not stand still for long. */
public final class StallWatch {

    private volatile long movedNanos;

    /** Bytes of the request have left. Any thread. */
    public void moved() {
        movedNanos = System.nanoTime();
    }

    /**
     * Waits for the answer to a request that has just been begun, and ends the request if there is none.
     *
     * @param stalled the beginning of the message that tells of too long a silence
     */
    public <T> T await(Future<T> answer, Duration maxSilence, String stalled)
            throws HttpTimeoutException, ExecutionException, InterruptedException {
        moved();
        try {
            while (true) {
                long sinceNanos = movedNanos;
                try {
                    return answer.get(sinceNanos + maxSilence.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (movedNanos == sinceNanos) {
                        throw new HttpTimeoutException(stalled + " for " + maxSilence.toSeconds() + " s");
                    }
                }
            }
        } finally {
            answer.cancel(true);
        }
    }
}
