package io.lazuli.support.entity;

import io.lazuli.support.link.Reply;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Times calls out with one timer for all, which runs only while there are calls. Safe for any thread. */
final class Deadlines {

    private static final long SWEEP_MILLIS = 100;

    private final Map<CompletableFuture<Reply.Result>, Long> nanosByCall = new ConcurrentHashMap<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    void add(CompletableFuture<Reply.Result> call, long timeoutMillis) {
        nanosByCall.put(call, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        call.whenComplete((result, failure) -> nanosByCall.remove(call));
        schedule();
    }

    private void schedule() {
        if (!nanosByCall.isEmpty() && scheduled.compareAndSet(false, true)) {
            CompletableFuture.delayedExecutor(SWEEP_MILLIS, TimeUnit.MILLISECONDS, Runnable::run).execute(this::sweep);
        }
    }

    private void sweep() {
        long nowNanos = System.nanoTime();
        nanosByCall.forEach((call, deadlineNanos) -> {
            if (nowNanos - deadlineNanos >= 0) {
                call.complete(Reply.Result.TIMED_OUT);
            }
        });
        scheduled.set(false);
        schedule();
    }
}
