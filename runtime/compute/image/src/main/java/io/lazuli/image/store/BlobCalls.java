package io.lazuli.image.store;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats idempotent calls of the blob service through a failover. Methods block. */
final class BlobCalls {

    private static final Logger LOG = LoggerFactory.getLogger(BlobCalls.class);
    private static final int MAX_ATTEMPTS = 5;
    private static final Backoff BACKOFF = Backoff.exponential(250, 2_000);

    private BlobCalls() {}

    static <T> T get(Supplier<T> call) {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.get();
            } catch (StorageException e) {
                if (attempt == MAX_ATTEMPTS
                        || (e.error() != StorageErrorCode.SERVER_BUSY && e.error() != StorageErrorCode.OPERATION_TIMED_OUT)) {
                    throw e;
                }
                LOG.debug("a call of the blob service is repeated", e);
            }
            pause(BACKOFF.delay(attempt));
        }
    }

    static void run(Runnable call) {
        get(() -> {
            call.run();
            return null;
        });
    }

    static void pause(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }
}
