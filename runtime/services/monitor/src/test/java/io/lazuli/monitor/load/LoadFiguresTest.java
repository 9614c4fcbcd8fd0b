package io.lazuli.monitor.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lazuli.api.monitor.StatusApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadFiguresTest {

    private static final long SECOND_NANOS = 1_000_000_000;

    @Test
    void ratesAddUpAndPercentilesAreOfAllRequests() {
        LoadCounters start = counters("a", 0, RequestTally.NONE);
        StatusApi.Load load = LoadFigures.between(Map.of("fast", start, "slow", start),
                Map.of("fast", counters("a", 2, tally(180, 0, 3)), "slow", counters("a", 4, tally(20, 8, 500))), null);

        StatusApi.Traffic storage = load.storage();
        assertEquals(95, storage.requestsPerSecond());
        assertEquals(2, storage.errorsPerSecond());
        assertEquals(3, storage.p50Millis(), 1);
        assertEquals(500, storage.p99Millis(), 150);
        assertEquals(0.25, load.nodes().getFirst().cpu());
        assertNull(load.web().p50Millis());
    }

    @Test
    void aRestartedNodeOrAnOldReadingGivesNoRates() {
        Map<String, LoadCounters> before = Map.of("node-1", counters("a", 0, tally(100, 0, 1)));

        assertNull(LoadFigures.between(before, Map.of("node-1", counters("b", 2, RequestTally.NONE)), null).storage());
        assertNull(LoadFigures.between(before, Map.of("node-1", counters("a", 600, tally(200, 0, 1))), null).storage());
    }

    @Test
    void everyDurationHasABucket() {
        assertEquals(0, RequestTally.bucketOf(-1));
        assertEquals(RequestTally.BUCKETS - 1, RequestTally.bucketOf(Long.MAX_VALUE));
    }

    private static LoadCounters counters(String run, long seconds, RequestTally storage) {
        return new LoadCounters(run, seconds * SECOND_NANOS, seconds * SECOND_NANOS, 4, 1, 2, 3, 4, storage, RequestTally.NONE);
    }

    private static RequestTally tally(long requests, long errors, long millis) {
        List<Long> buckets = new ArrayList<>(RequestTally.NONE.buckets());
        buckets.set(RequestTally.bucketOf(millis * 1_000_000), requests);
        return new RequestTally(errors, buckets);
    }
}
