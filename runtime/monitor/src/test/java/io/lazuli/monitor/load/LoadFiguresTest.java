package io.lazuli.monitor.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadFiguresTest {

    private static final long SECOND_NANOS = 1_000_000_000;

    @Test
    void ratesAddUpAndPercentilesAreOfAllRequests() {
        LoadCounters start = counters("a", 0, RequestTally.NONE);
        JsonObject load = LoadFigures.between(Map.of("fast", start, "slow", start),
                Map.of("fast", counters("a", 2, tally(180, 0, 3)), "slow", counters("a", 4, tally(20, 8, 500))));

        JsonObject storage = load.getJsonObject("storage");
        assertEquals(95, storage.getDouble("requestsPerSecond"));
        assertEquals(2, storage.getDouble("errorsPerSecond"));
        assertEquals(3, storage.getDouble("p50Millis"), 1);
        assertEquals(500, storage.getDouble("p99Millis"), 150);
        assertEquals(0.25, load.getJsonArray("nodes").getJsonObject(0).getDouble("cpu"));
        assertFalse(load.getJsonObject("web").containsKey("p50Millis"));
    }

    @Test
    void aRestartedNodeOrAnOldReadingGivesNoRates() {
        Map<String, LoadCounters> before = Map.of("node-1", counters("a", 0, tally(100, 0, 1)));

        assertFalse(LoadFigures.between(before, Map.of("node-1", counters("b", 2, RequestTally.NONE))).containsKey("storage"));
        assertFalse(LoadFigures.between(before, Map.of("node-1", counters("a", 600, tally(200, 0, 1)))).containsKey("storage"));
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
