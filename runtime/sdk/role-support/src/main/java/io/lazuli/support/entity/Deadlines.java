package io.lazuli.support.entity;

import io.lazuli.support.link.Reply;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Times calls out with one timer for all, which runs only while there are calls. Safe for any thread. */
final class Deadlines {

    private static final long SWEEP_MILLIS = 100;

    private record Open(CompletableFuture<Reply.Result> call, long deadlineNanos) {}

    private final Set<Open> open = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    void add(CompletableFuture<Reply.Result> call, long timeoutMillis) {
        Open added = new Open(call, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        open.add(added);
        call.whenComplete((result, failure) -> open.remove(added));
        schedule();
    }

    private void schedule() {
        if (!open.isEmpty() && scheduled.compareAndSet(false, true)) {
            CompletableFuture.delayedExecutor(SWEEP_MILLIS, TimeUnit.MILLISECONDS, Runnable::run).execute(this::sweep);
        }
    }

    private void sweep() {
        long nowNanos = System.nanoTime();
        open.stream().filter(one -> nowNanos - one.deadlineNanos() >= 0)
                .forEach(late -> late.call().complete(Reply.Result.TIMED_OUT));
        scheduled.set(false);
        schedule();
    }
}
