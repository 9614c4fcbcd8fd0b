package io.lazuli.fabric.api;

import io.lazuli.fabric.api.StoredState.Disposal;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands for the state of roles, and notes what is done with it. */
public final class NotedDisposals implements StoredState {

    public final BlockingQueue<String> disposed = new LinkedBlockingQueue<>();
    public final BlockingQueue<String> identitiesEnded = new LinkedBlockingQueue<>();
    /** So many tries to end an identity fail. */
    public final AtomicInteger failures = new AtomicInteger();

    @Override
    public CompletionStage<Void> endIdentity(String deployment, long createdAtMillis) {
        identitiesEnded.add(deployment + " " + createdAtMillis);
        return failures.getAndDecrement() > 0 ? CompletableFuture.failedStage(new IllegalStateException("no majority"))
                : CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Holdings> holdings(String deployment) {
        return CompletableFuture.completedFuture(new Holdings(true, false));
    }

    @Override
    public CompletionStage<Void> dispose(String deployment, long revision, Disposal disposal) {
        disposed.add(deployment + " " + disposal);
        return CompletableFuture.completedFuture(null);
    }
}
