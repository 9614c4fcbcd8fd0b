package io.lazuli.gateway.visits;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finished requests, in a form that can be added up across gateways.
 *
 * @param byLatency counts by {@link #bucketOf}. Nodes exchange them, so the buckets never change
 */
public record VisitTally(long errors, Map<Integer, Long> byLatency) {

    public static final VisitTally NONE = new VisitTally(0, Map.of());
    /** The last begins after about four minutes. */
    static final int BUCKETS = 224;
    /** So the middle of a bucket is within 5% of all its times. */
    private static final double BUCKETS_PER_DOUBLING = 8;

    public VisitTally {
        byLatency = Map.copyOf(byLatency);
    }

    static int bucketOf(long micros) {
        return Math.min(BUCKETS - 1, (int) (Math.log((double) Math.max(1, micros)) / Math.log(2) * BUCKETS_PER_DOUBLING));
    }

    public long requests() {
        return byLatency.values().stream().mapToLong(Long::longValue).sum();
    }

    public VisitTally plus(VisitTally other) {
        Map<Integer, Long> sum = new HashMap<>(byLatency);
        other.byLatency.forEach((bucket, count) -> sum.merge(bucket, count, Long::sum));
        return new VisitTally(errors + other.errors, sum);
    }

    /** Empty without requests. */
    public Optional<Long> percentileMicros(int percent) {
        long rank = Math.ceilDiv(requests() * percent, 100);
        for (Map.Entry<Integer, Long> bucket : new TreeMap<>(byLatency).entrySet()) {
            rank -= bucket.getValue();
            if (rank <= 0) {
                return Optional.of(Math.round(Math.pow(2, (bucket.getKey() + 0.5) / BUCKETS_PER_DOUBLING)));
            }
        }
        return Optional.empty();
    }
}
