package io.lazuli.backup;

import io.lazuli.backup.work.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Counts what a run has done, and passes it on at most once in a second. Any thread. */
final class Reporter {

    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Consumer<Progress> listener;
    private final Ticker ticker;
    private final AtomicLong doneBytes = new AtomicLong();
    private final ReentrantLock reporting = new ReentrantLock();
    private volatile long totalBytes;
    private long lastNanos;

    Reporter(Consumer<Progress> listener, Ticker ticker) {
        this.listener = listener;
        this.ticker = ticker;
        this.lastNanos = ticker.nanos() - PERIOD.toNanos();
    }

    /** Counts from 0 again. */
    void begin(long totalBytes) {
        this.totalBytes = totalBytes;
        doneBytes.set(0);
    }

    void advance(String activity, long bytes) {
        doneBytes.addAndGet(bytes);
        if (reporting.tryLock()) {
            try {
                if (ticker.hasPassed(PERIOD, lastNanos)) {
                    lastNanos = ticker.nanos();
                    long done = doneBytes.get();
                    listener.accept(new Progress(activity, totalBytes > 0 ? Math.min(done, totalBytes) : done, totalBytes));
                }
            } finally {
                reporting.unlock();
            }
        }
    }
}
