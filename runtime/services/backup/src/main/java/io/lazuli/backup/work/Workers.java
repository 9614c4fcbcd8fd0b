package io.lazuli.backup.work;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs a bounded number of tasks at a time, each on a virtual thread. The first failure interrupts the other tasks, and all later
 * calls throw it. Any thread may start tasks, until the owner closes this.
 */
public final class Workers implements AutoCloseable {

    private final Semaphore places;
    private final Set<Thread> running = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    public Workers(int max) {
        this(new Semaphore(max, true));
    }

    /** @param places one for each task that runs; may be shared with other workers */
    public Workers(Semaphore places) {
        this.places = places;
    }

    /** Waits for a free place. */
    public <T> Future<T> start(Supplier<T> task) {
        check();
        try {
            places.acquire();
        } catch (InterruptedException e) {
            throw Interrupts.failure();
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = Thread.ofVirtual().name("backup-worker").unstarted(() -> perform(task, result));
        running.add(thread);
        thread.start();
        return result;
    }

    public void run(Runnable task) {
        start(() -> {
            task.run();
            return null;
        });
    }

    private <T> void perform(Supplier<T> task, CompletableFuture<T> result) {
        try {
            check();
            result.complete(task.get());
        } catch (Throwable e) {
            stop(e);
            result.completeExceptionally(e);
        } finally {
            places.release();
            running.remove(Thread.currentThread());
        }
    }

    /** Each task is interrupted once, because a second interrupt would end its cleaning up. */
    private void stop(Throwable cause) {
        if (failure.compareAndSet(null, cause)) {
            running.forEach(Thread::interrupt);
        }
    }

    public <T> T await(Future<T> result) {
        try {
            return result.get();
        } catch (ExecutionException e) {
            check();
            throw new IllegalStateException("a task of other workers failed", e);
        } catch (InterruptedException e) {
            throw Interrupts.failure();
        }
    }

    /** Until all tasks that were started before have ended. */
    public void awaitAll() {
        try {
            for (Thread thread : List.copyOf(running)) {
                thread.join();
            }
        } catch (InterruptedException e) {
            throw Interrupts.failure();
        }
        check();
    }

    /** Throws what a task has failed with. */
    public void check() {
        switch (failure.get()) {
            case null -> { }
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            default -> throw new IllegalStateException(failure.get());
        }
    }

    /** @param maxWaiting how many results may wait for an earlier one */
    public <T> InOrder<T> inOrder(int maxWaiting, Consumer<T> consumer) {
        return new InOrder<>(maxWaiting, consumer);
    }

    /** Interrupts what still runs, and waits for its end. */
    @Override
    public void close() {
        stop(new CancellationException("the workers are closed"));
        running.forEach(Interrupts::join);
    }

    /** Hands results to a consumer in the order of their tasks, on the one thread that adds them. */
    public final class InOrder<T> {

        private final int maxWaiting;
        private final Consumer<T> consumer;
        private final Deque<Future<T>> results = new ArrayDeque<>();

        private InOrder(int maxWaiting, Consumer<T> consumer) {
            this.maxWaiting = maxWaiting;
            this.consumer = consumer;
        }

        public void add(Supplier<T> task) {
            while (!results.isEmpty() && (results.size() >= maxWaiting || results.peek().isDone())) {
                consumer.accept(await(results.remove()));
            }
            results.add(start(task));
        }

        public void finish() {
            while (!results.isEmpty()) {
                consumer.accept(await(results.remove()));
            }
        }
    }
}
