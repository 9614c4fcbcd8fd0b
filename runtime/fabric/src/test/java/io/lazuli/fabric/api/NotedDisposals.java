package io.lazuli.fabric.api;

import io.lazuli.fabric.api.StoredState.Disposal;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;

/** Stands for the state of roles, and notes what is done with it. */
public final class NotedDisposals implements StoredState {

    public final BlockingQueue<String> disposed = new LinkedBlockingQueue<>();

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
