package io.lazuli.samples.teamsite.documents;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets concurrent callers share one piece of work. A batch has all who came during the one before it, so a lone caller waits
 * for nobody. Callers block, and so their number limits a batch.
 */
final class GroupCommit<T> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);
    /** A larger batch shows that callers are many enough without a pause. */
    private static final int MAX_SMALL_BATCH = 48;

    private record Waiting<T>(T item, CompletableFuture<Boolean> done) {}

    private final BlockingQueue<Waiting<T>> waiting = new LinkedBlockingQueue<>();
    private final Function<List<T>, Set<T>> work;
    private final Duration pause;
    private final ExecutorService thread;

    /**
     * @param pause after a small batch of several callers, so that the next one is larger
     * @param work returns the items that it has done
     */
    GroupCommit(Duration pause, Function<List<T>, Set<T>> work) {
        this.pause = pause;
        this.work = work;
        // A run takes all who wait, so one queued run is enough.
        this.thread = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1),
                Thread.ofPlatform().daemon().name("batch").factory(), new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Returns when the item's batch has ended: with false if that has left the item out, or has failed. */
    boolean submit(T item) throws InterruptedException, ExecutionException {
        Waiting<T> own = new Waiting<>(item, new CompletableFuture<>());
        waiting.add(own);
        thread.execute(this::run);
        return own.done().get();
    }

    private void run() {
        List<Waiting<T>> batch = new ArrayList<>();
        if (waiting.drainTo(batch) == 0) {
            return;
        }
        try {
            Set<T> done = work.apply(batch.stream().map(Waiting::item).toList());
            batch.forEach(one -> one.done().complete(done.contains(one.item())));
            if (batch.size() > 1 && batch.size() + waiting.size() <= MAX_SMALL_BATCH) {
                Thread.sleep(pause);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("A batch of {} has failed: {}", batch.size(), e.toString());
        } finally {
            batch.forEach(one -> one.done().complete(false));
        }
    }

    /** Call it after the last caller has returned. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
