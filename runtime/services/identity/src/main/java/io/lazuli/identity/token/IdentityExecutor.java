package io.lazuli.identity.token;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.ServiceRefusal;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.service.keys.KeyringException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs blocking or CPU-heavy work on virtual threads, with a limit on concurrency. Thread-safe. */
public final class IdentityExecutor {

    private static final long TIMEOUT_SECONDS = 10;
    private static final Logger LOG = LoggerFactory.getLogger(IdentityExecutor.class);

    private final String what;
    private final Semaphore permits;

    /** @param what in the plural, such as {@code checks of tokens} */
    public IdentityExecutor(String what, int maxAtOnce) {
        this.what = what;
        this.permits = new Semaphore(maxAtOnce);
    }

    /** Fails with an {@link IdentityException}, after 10 s at the latest. */
    public <T> CompletableFuture<T> run(Supplier<T> work) {
        return start(work).orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).exceptionally(failure -> {
            throw explained(failure);
        });
    }

    /** Fails with what the work throws, or with an {@link IdentityException} if no permit is free. */
    public <T> CompletableFuture<T> start(Supplier<T> work) {
        if (!permits.tryAcquire()) {
            return CompletableFuture.failedFuture(IdentityException.unavailable("this node has too many " + what + " under way"));
        }
        return CompletableFuture.supplyAsync(() -> {
            try {
                return work.get();
            } finally {
                permits.release();
            }
        }, Thread::startVirtualThread);
    }

    /** Maps any failure to the exception that a caller gets. */
    public static IdentityException explained(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof IdentityException known) {
            return known;
        }
        if (cause instanceof ApiException || cause instanceof KeyringException) {
            return IdentityException.unavailable(cause.getMessage());
        }
        if (cause instanceof TimeoutException || cause instanceof InterruptedException
                || cause instanceof StoreUnavailableException || cause instanceof ServiceRefusal) {
            LOG.debug("identities are not served now", cause);
        } else {
            LOG.warn("a request of identities has failed", cause);
        }
        return IdentityException.unavailable("this node cannot read or change the cloud's identities now; try again");
    }
}
