package io.lazuli.storage.store.routing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Sends requests to another node in batches, because a message costs far more than the bytes in it. While enough batches are in
 * flight, requests wait for the next one. A lone request and a full batch leave at once, so at most one batch waits. One
 * that is in flight for long may be lost, and counts no more. Requests leave in their order. Safe for any thread.
 */
final class Batcher<T, R> {

    static final int FULL_ITEMS = 1_024;
    static final int FULL_BYTES = 256 << 10;

    private record Item<T, R>(T request, int bytes, CompletableFuture<R> result) {}

    private record Batch<T, R>(long number, List<Item<T, R>> items) {}

    private final int maxInFlight;
    private final ToIntFunction<T> sizeBytes;
    private final Function<List<T>, CompletionStage<List<R>>> sender;
    private final Executor afterStall;
    private final Queue<Item<T, R>> waiting = new ArrayDeque<>();
    /** Whoever raises it from 0 sends for all, which keeps the order. */
    private final AtomicInteger prompts = new AtomicInteger();
    private long waitingBytes;
    /** The numbers of the batches that count as in flight. */
    private final Set<Long> inFlight = new HashSet<>();
    private long batches;
    private boolean watching;

    /**
     * @param sender gives one result for each request, in their order
     * @param afterStall runs a task after the time for which the batches in flight may hold up others
     */
    Batcher(int maxInFlight, ToIntFunction<T> sizeBytes, Function<List<T>, CompletionStage<List<R>>> sender,
            Executor afterStall) {
        this.afterStall = afterStall;
        this.maxInFlight = maxInFlight;
        this.sizeBytes = sizeBytes;
        this.sender = sender;
    }

    /** Fails if its batch does. */
    CompletionStage<R> send(T request) {
        Item<T, R> item = new Item<>(request, sizeBytes.applyAsInt(request), new CompletableFuture<>());
        synchronized (this) {
            waiting.add(item);
            waitingBytes += item.bytes();
        }
        flush();
        return item.result();
    }

    private void flush() {
        for (int seen = prompts.getAndIncrement() == 0 ? 1 : 0; seen != 0; seen = prompts.addAndGet(-seen)) {
            for (Batch<T, R> batch = take(); batch != null; batch = take()) {
                dispatch(batch);
            }
        }
    }

    /** Null if none is to leave now. A request that is larger than a full batch goes alone. */
    private synchronized Batch<T, R> take() {
        if (waiting.isEmpty()) {
            return null;
        }
        if (inFlight.size() >= maxInFlight && waiting.size() < FULL_ITEMS && waitingBytes < FULL_BYTES) {
            watch();
            return null;
        }
        List<Item<T, R>> batch = new ArrayList<>();
        long bytes = 0;
        do {
            batch.add(waiting.remove());
            bytes += batch.getLast().bytes();
        } while (!waiting.isEmpty() && batch.size() < FULL_ITEMS && bytes + waiting.peek().bytes() <= FULL_BYTES);
        waitingBytes -= bytes;
        inFlight.add(++batches);
        return new Batch<>(batches, batch);
    }

    private void watch() {
        if (!watching) {
            watching = true;
            long newest = batches;
            afterStall.execute(() -> {
                synchronized (this) {
                    watching = false;
                    inFlight.removeIf(number -> number <= newest);
                }
                flush();
            });
        }
    }

    private void dispatch(Batch<T, R> taken) {
        List<Item<T, R>> batch = taken.items();
        CompletableFuture.completedFuture(batch.stream().map(Item::request).toList()).thenCompose(sender)
                .whenComplete((results, failure) -> {
                    synchronized (this) {
                        inFlight.remove(taken.number());
                    }
                    flush();
                    for (int i = 0; i < batch.size(); i++) {
                        if (failure == null) {
                            batch.get(i).result().complete(results.get(i));
                        } else {
                            batch.get(i).result().completeExceptionally(failure);
                        }
                    }
                });
    }
}
