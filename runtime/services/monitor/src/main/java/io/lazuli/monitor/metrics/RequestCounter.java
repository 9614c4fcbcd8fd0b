package io.lazuli.monitor.metrics;

import io.lazuli.monitor.load.RequestTally;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts finished requests without labels, so that reading it costs almost nothing. Any thread. */
final class RequestCounter {

    private final LongAdder errors = new LongAdder();
    private final List<LongAdder> buckets = Stream.generate(LongAdder::new).limit(RequestTally.BUCKETS).toList();

    void count(int status, long durationNanos) {
        buckets.get(RequestTally.bucketOf(durationNanos)).increment();
        if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
            errors.increment();
        }
    }

    RequestTally tally() {
        return new RequestTally(errors.sum(), buckets.stream().map(LongAdder::sum).toList());
    }
}
