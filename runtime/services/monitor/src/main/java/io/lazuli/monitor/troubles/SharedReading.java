package io.lazuli.monitor.troubles;

import io.lazuli.kernel.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reads on demand, never twice at a time, and reuses a result for a multiple of the time that it took. So a cheap reading is
 * fresh, and a costly one takes a bounded share of the time however many ask. Any thread.
 */
public final class SharedReading<T> implements Supplier<CompletionStage<T>> {

    static final int REUSE_FACTOR = 10;
    static final long MAX_REUSE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Supplier<T> reader;
    private final Executor blocking;
    private final Clock clock;
    /** Null before the first reading. */
    private CompletableFuture<T> last;
    private volatile long staleAtNanos;

    /** The reader may block. */
    public SharedReading(Supplier<T> reader, Executor blocking, Clock clock) {
        this.reader = reader;
        this.blocking = blocking;
        this.clock = clock;
    }

    @Override
    public synchronized CompletionStage<T> get() {
        if (last == null || (last.isDone() && clock.nanos() - staleAtNanos >= 0)) {
            last = CompletableFuture.supplyAsync(this::read, blocking);
        }
        return last.minimalCompletionStage();
    }

    private T read() {
        long startNanos = clock.nanos();
        try {
            return reader.get();
        } finally {
            long endNanos = clock.nanos();
            staleAtNanos = endNanos + Math.min(REUSE_FACTOR * (endNanos - startNanos), MAX_REUSE_NANOS);
        }
    }
}
