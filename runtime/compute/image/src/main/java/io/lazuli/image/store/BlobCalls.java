package io.lazuli.image.store;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.kernel.pacing.RetryPolicy;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.util.function.Supplier;

/** Repeats idempotent calls of the blob service through a failover. Methods block. */
final class BlobCalls {

    private static final RetryPolicy RETRIES = new RetryPolicy(5, Backoff.exponential(250, 2_000),
            failure -> failure instanceof StorageException e
                    && (e.error() == StorageErrorCode.SERVER_BUSY || e.error() == StorageErrorCode.OPERATION_TIMED_OUT));

    private BlobCalls() {}

    static <T> T get(Supplier<T> call) {
        return RETRIES.callUnchecked(call::get);
    }

    static void run(Runnable call) {
        get(() -> {
            call.run();
            return null;
        });
    }
}
