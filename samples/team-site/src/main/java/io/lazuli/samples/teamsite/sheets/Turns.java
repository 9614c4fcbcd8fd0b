package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Lets a few requests of this instance do a heavy thing at once. Others wait for a short time, and then hear "busy". */
final class Turns {
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    interface Work<T> {
        T run() throws IOException;
    }

    private final Semaphore free;
    private final String busy;
    private final Map<String, Integer> byPerson = new ConcurrentHashMap<>();

    Turns(int count, String noun) {
        free = new Semaphore(count, true);
        busy = "The site works on " + Formats.count(count, noun) + " at a time. Please try again in a moment.";
    }

    /** One person cannot have, or wait for, more than a share of the turns. */
    <T> T take(String personId, int share, Work<T> work) {
        try {
            if (byPerson.merge(personId, 1, Integer::sum) > share) {
                throw Refusal.busy("You can have " + share + " of these at a time. Please try again when one has ended.");
            }
            return take(work);
        } finally {
            byPerson.computeIfPresent(personId, (id, count) -> count == 1 ? null : count - 1);
        }
    }

    <T> T take(Work<T> work) {
        try {
            if (!free.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw Refusal.busy(busy);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusal.busy(busy);
        }
        try {
            return work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            free.release();
        }
    }
}
