package io.lazuli.kernel;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs the work of each key in its order, one at a time. Keeps nothing of a key without work; callers bound the work. */
public final class Turns {

    private final Executor executor;
    private final Map<String, CompletableFuture<?>> lastByKey = new ConcurrentHashMap<>();

    public Turns(Executor executor) {
        this.executor = executor;
    }

    /** Begins when the key's earlier work has ended, however it did. */
    public <T> CompletionStage<T> run(String key, Supplier<CompletionStage<T>> work) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        CompletableFuture<?> before = lastByKey.put(key, ended);
        CompletionStage<T> result = before == null ? CompletableFuture.completedFuture(work).thenCompose(Supplier::get)
                : before.thenComposeAsync(done -> work.get(), executor);
        return result.whenComplete((value, failure) -> {
            lastByKey.remove(key, ended);
            ended.complete(null);
        });
    }
}
