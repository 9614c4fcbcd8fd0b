package io.lazuli.storage.chunk.replication;

import java.util.Arrays;

/**
 * Decides how long a write waits for a node before it asks a further one. A node is slow only if it is slower than the others.
 * When the writer's own link or processor is the limit, all answer late, and further copies would add to the load. Any thread.
 */
final class HedgeDelay {

    static final int WINDOW_SAMPLES = 32;

    private static final int FIRST_COPY_FACTOR = 2;
    private static final int MEDIAN_FACTOR = 3;
    /** The median adds at most this fraction of a write's timeout, so that several nodes can be passed over in turn. */
    private static final int TIMEOUT_PARTS = 6;

    private final long minMillis;
    private final long maxByMedianMillis;
    private final long[] latenciesMillis = new long[WINDOW_SAMPLES];
    private int next;

    HedgeDelay(long minMillis, long appendTimeoutMillis) {
        this.minMillis = minMillis;
        this.maxByMedianMillis = appendTimeoutMillis / TIMEOUT_PARTS;
    }

    /** Notes how long another node has taken to store a chunk. */
    synchronized void observe(long latencyMillis) {
        latenciesMillis[next] = latencyMillis;
        next = (next + 1) % WINDOW_SAMPLES;
    }

    /** @param firstCopyMillis how long the write has taken for its first copy, which is often the writer's own */
    synchronized long millis(long firstCopyMillis) {
        long[] sorted = latenciesMillis.clone();
        Arrays.sort(sorted);
        long byMedianMillis = Math.min(maxByMedianMillis, MEDIAN_FACTOR * sorted[(WINDOW_SAMPLES - 1) / 2]);
        return Math.max(minMillis, Math.max(FIRST_COPY_FACTOR * firstCopyMillis, byMedianMillis));
    }
}
