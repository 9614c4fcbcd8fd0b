package io.lazuli.sync;

import io.lazuli.kernel.Failures;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Lets other threads do what blocks, and brings the results to the one thread that decides. Each task has one result, so the
 * limits on tasks bound the queue.
 */
final class Mailbox {

    /** Runs on another thread. */
    interface Task<T> {
        T run() throws IOException, RemoteException;
    }

    /** Runs on the thread that decides. */
    interface Completion {
        void read() throws IOException, RemoteException;
    }

    /** Gets a task that gives the result at once, or throws the failure. */
    interface Receiver<T> {
        void receive(Task<T> result) throws IOException, RemoteException;
    }

    private static final long MAX_END_SECONDS = 60;

    private final BlockingQueue<Completion> completions = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> stop;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("sync-", 1).factory());

    Mailbox(CompletableFuture<Void> stop) {
        this.stop = stop;
        stop.thenRun(this::wake);
    }

    ExecutorService threads() {
        return threads;
    }

    void post(Completion completion) {
        completions.add(completion);
    }

    void wake() {
        post(() -> {});
    }

    <T> void start(Task<T> task, Receiver<T> receiver) {
        CompletableFuture<T> result = begin(task);
        result.whenComplete((value, failure) -> post(() -> receiver.receive(() -> get(result))));
    }

    /** Waits for the task, unless the run is stopped. */
    <T> T await(Task<T> task) throws IOException, RemoteException {
        CompletableFuture<T> result = begin(task);
        result.whenComplete((value, failure) -> wake());
        while (!result.isDone()) {
            checkStop();
            read(SyncQueue.NEVER);
        }
        return get(result);
    }

    /** Reads the letters that are there, or waits until that time for one. */
    void read(long until) throws IOException, RemoteException {
        try {
            Completion completion = completions.poll(until - SyncTiming.now(), TimeUnit.MILLISECONDS);
            for (int left = completions.size(); completion != null; completion = left-- > 0 ? completions.poll() : null) {
                completion.read();
            }
        } catch (InterruptedException e) {
            stop.complete(null);
        }
    }

    void checkStop() {
        if (stop.isDone()) {
            throw new Stopped();
        }
    }

    /** Interrupts the tasks and waits for their end. Their letters can still be read. */
    void end() throws IOException {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(MAX_END_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("a transfer does not end");
            }
        } catch (InterruptedException e) {
            throw new IOException("interrupted while transfers end", e);
        }
    }

    private <T> CompletableFuture<T> begin(Task<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                result.complete(task.run());
            } catch (IOException | RemoteException | RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private static <T> T get(CompletableFuture<T> done) throws IOException, RemoteException {
        if (!done.isCompletedExceptionally()) {
            return done.resultNow();
        }
        switch (done.exceptionNow()) {
            case IOException local -> throw local;
            case RemoteException remote -> throw remote;
            case Error error -> throw error;
            case Throwable other -> throw Failures.unchecked(other);
        }
    }
}
