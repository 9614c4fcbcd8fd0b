package io.lazuli.sync.remote;

import io.lazuli.sync.RemoteException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs the steps of one transfer concurrently. Their number and their bytes in memory are bounded. Not thread-safe. */
final class TransferPipeline implements AutoCloseable {

    private static final int MAX_STEPS = 8;
    /** A step with more runs alone. */
    private static final long MAX_BYTES = 16 << 20;

    interface Step {
        void run() throws RemoteException, IOException;
    }

    private record Begun(Future<?> end, long bytes) {}

    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("sync-block-", 1).factory());
    private final Queue<Begun> begun = new ArrayDeque<>();
    private long bytesUnderWay;

    /** Blocks until the step fits the limits. It throws the failure of an earlier step. */
    void add(int bytes, Step step) throws RemoteException, IOException {
        while (!begun.isEmpty() && (begun.size() == MAX_STEPS || bytesUnderWay + bytes > MAX_BYTES)) {
            awaitOldest();
        }
        bytesUnderWay += bytes;
        TransferBudget budget = TransferBudget.take(bytes);
        begun.add(new Begun(threads.submit(() -> {
            try {
                step.run();
                return null;
            } finally {
                budget.release();
            }
        }), bytes));
    }

    /** Returns when all steps have succeeded. */
    void await() throws RemoteException, IOException {
        while (!begun.isEmpty()) {
            awaitOldest();
        }
    }

    private void awaitOldest() throws RemoteException, IOException {
        Begun oldest = begun.remove();
        bytesUnderWay -= oldest.bytes();
        try {
            oldest.end().get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case RemoteException failure -> throw failure;
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                default -> throw new IllegalStateException(e.getCause());
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            throw Refusals.interrupted();
        }
    }

    /** After a failure it waits for the other steps. To interrupt them would close the caller's file. */
    @Override
    public void close() {
        threads.close();
    }
}
