package io.lazuli.bench.role;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Threads that each make their next call when the last one has returned. Roles and peers are driven alike by them. */
public final class Callers {

    /** Of more calls than this, only the last ones count for the latency. */
    private static final int MAX_SAMPLES = 1 << 18;

    private Callers() {}

    /**
     * Calls until the time is over or so many calls are made. A call that throws ends all.
     *
     * @return the number of calls, and in nanoseconds the whole time, the p50 and the p99
     */
    public static long[] run(Runnable call, int threads, long maxMillis, long maxCalls) {
        long[] latencyNanos = new long[MAX_SAMPLES];
        AtomicLong begun = new AtomicLong();
        long startNanos = System.nanoTime();
        long maxNanos = TimeUnit.MILLISECONDS.toNanos(maxMillis);
        Runnable loop = () -> {
            long number;
            while (System.nanoTime() - startNanos < maxNanos && (number = begun.getAndIncrement()) < maxCalls) {
                long callNanos = System.nanoTime();
                call.run();
                latencyNanos[(int) (number % MAX_SAMPLES)] = System.nanoTime() - callNanos;
            }
        };
        Stream.generate(() -> CompletableFuture.runAsync(loop, Thread::startVirtualThread)).limit(threads).toList()
                .forEach(CompletableFuture::join);
        long calls = Math.min(begun.get(), maxCalls);
        long[] sorted = Arrays.copyOf(latencyNanos, Math.clamp(calls, 1, MAX_SAMPLES));
        Arrays.sort(sorted);
        return new long[] {calls, System.nanoTime() - startNanos, sorted[sorted.length / 2], sorted[sorted.length * 99 / 100]};
    }
}
