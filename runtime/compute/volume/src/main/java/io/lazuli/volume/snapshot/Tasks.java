package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Calls of the pack store that run side by side. Their results are taken in order, by one thread. */
final class Tasks<T> implements AutoCloseable {

    private final Deque<Future<T>> running = new ArrayDeque<>();

    static void checkInterrupt() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the work on a snapshot was interrupted");
        }
    }

    void start(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        running.add(task);
        Thread.ofVirtual().name("volume-packs").start(task);
    }

    int size() {
        return running.size();
    }

    T takeOldest() throws IOException {
        try {
            T result = running.getFirst().get();
            running.removeFirst();
            return result;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the work on a snapshot was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }

    @Override
    public void close() {
        running.forEach(task -> task.cancel(true));
    }
}
