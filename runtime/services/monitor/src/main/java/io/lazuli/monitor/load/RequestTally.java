package io.lazuli.monitor.load;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Finished requests, counted by how long they took. Nodes of all versions must use the same buckets.
 *
 * @param errors answers with a status from 500 on
 * @param buckets {@link #BUCKETS} counts; the upper bound doubles with every second one
 */
public record RequestTally(long errors, List<Long> buckets) {

    public static final int BUCKETS = 40;
    private static final double FIRST_BOUND_MILLIS = 0.125;

    public static final RequestTally NONE =
            new RequestTally(0, IntStream.range(0, BUCKETS).mapToObj(bucket -> 0L).toList());

    public RequestTally {
        buckets = List.copyOf(buckets);
        if (buckets.size() != BUCKETS) {
            throw new IllegalArgumentException(buckets.size() + " buckets");
        }
    }

    /** The last bucket also takes all that is slower than its bound of about 90 s. */
    public static int bucketOf(long durationNanos) {
        double bounds = Math.max(1, durationNanos / 1e6 / FIRST_BOUND_MILLIS);
        return Math.min(BUCKETS - 1, (int) Math.ceil(2 * Math.log(bounds) / Math.log(2)));
    }

    public long requests() {
        return buckets.stream().mapToLong(Long::longValue).sum();
    }

    public RequestTally plus(RequestTally other) {
        return add(other, 1);
    }

    public RequestTally minus(RequestTally earlier) {
        return add(earlier, -1);
    }

    private RequestTally add(RequestTally other, int sign) {
        return new RequestTally(errors + sign * other.errors,
                IntStream.range(0, BUCKETS).mapToObj(bucket -> buckets.get(bucket) + sign * other.buckets.get(bucket)).toList());
    }

    /** Interpolated within its bucket. Needs at least one request. */
    public double percentileMillis(double fraction) {
        double rank = fraction * requests();
        int bucket = 0;
        while (bucket < BUCKETS - 1 && rank > buckets.get(bucket)) {
            rank -= buckets.get(bucket++);
        }
        double lowMillis = bucket == 0 ? 0 : boundMillis(bucket - 1);
        return lowMillis + (boundMillis(bucket) - lowMillis) * rank / buckets.get(bucket);
    }

    private static double boundMillis(int bucket) {
        return FIRST_BOUND_MILLIS * Math.pow(2, bucket / 2.0);
    }
}
