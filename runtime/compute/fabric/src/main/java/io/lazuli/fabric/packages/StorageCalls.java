package io.lazuli.fabric.packages;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.kernel.pacing.RetryPolicy;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Calls of the storage from threads that may block. */
final class StorageCalls {

    private static final RetryPolicy RETRIES = new RetryPolicy(4, Backoff.linear(200, 1_000), StorageCalls::isTransient);

    private StorageCalls() {}

    /** As {@link Blocking#await}, but a timeout or an interrupt of the wait is an {@link IOException}. */
    static <T> T await(CompletionStage<T> call) throws IOException {
        try {
            return Blocking.await(call);
        } catch (CompletionException e) {
            if (call.toCompletableFuture().isCompletedExceptionally()) {
                throw e;
            }
            throw e.getCause() instanceof InterruptedException ? new InterruptedIOException("the node is stopping")
                    : new IOException("the storage did not answer within " + Blocking.MAX_WAIT_SECONDS + " s", e.getCause());
        }
    }

    /** Runs idempotent work, and again after a fail-over or a conflict with another writer. */
    static <T> CompletionStage<T> retrying(Executor executor, Callable<T> work) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return RETRIES.call(work::call);
            } catch (Exception e) {
                throw new CompletionException(Failures.cause(e));
            }
        }, executor);
    }

    private static boolean isTransient(RuntimeException failure) {
        if (failure instanceof StorageException refused) {
            return refused.error() == StorageErrorCode.SERVER_BUSY || refused.error() == StorageErrorCode.OPERATION_TIMED_OUT;
        }
        return failure instanceof FencedException || failure instanceof StoreUnavailableException;
    }
}
