package io.lazuli.identity.directory;

import io.lazuli.api.ApiException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Runs work under a lock that is acquired with a timeout. */
public final class TimedLocks {

    private TimedLocks() {}

    /** @throws ApiException 503 if the lock is not acquired within the timeout */
    public static <T> T during(ReentrantLock lock, long maxWaitSeconds, Supplier<T> work) {
        try {
            if (!lock.tryLock(maxWaitSeconds, TimeUnit.SECONDS)) {
                throw ApiException.busy("earlier requests of identities still wait for an answer");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
