package io.lazuli.monitor.load;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Makes the event {@code load} from two readings of the nodes' counters. Pure. */
public final class LoadFigures {

    /** A longer time gives no rate of the present. */
    private static final long MAX_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(15);

    private record Rates(double requestsPerSecond, double errorsPerSecond, RequestTally tally) {

        static final Rates NONE = new Rates(0, 0, RequestTally.NONE);

        static Rates of(RequestTally tally, long nanos) {
            return new Rates(tally.requests() * 1e9 / nanos, tally.errors() * 1e9 / nanos, tally);
        }

        Rates plus(Rates other) {
            return new Rates(
                    requestsPerSecond + other.requestsPerSecond, errorsPerSecond + other.errorsPerSecond,
                    tally.plus(other.tally));
        }

        JsonObject json() {
            JsonObject json = new JsonObject()
                    .put("requestsPerSecond", rounded(requestsPerSecond)).put("errorsPerSecond", rounded(errorsPerSecond));
            return tally.requests() == 0 ? json : json
                    .put("p50Millis", rounded(tally.percentileMillis(0.5)))
                    .put("p99Millis", rounded(tally.percentileMillis(0.99)));
        }
    }

    private LoadFigures() {}

    /** A node without an earlier reading of the same run has no rates. The cloud has none if no node has. */
    public static JsonObject between(Map<String, LoadCounters> before, Map<String, LoadCounters> now) {
        JsonArray nodes = new JsonArray();
        JsonObject cloud = new JsonObject().put("nodes", nodes);
        Rates allStorage = Rates.NONE;
        Rates allWeb = Rates.NONE;
        boolean hasRates = false;
        for (Map.Entry<String, LoadCounters> entry : new TreeMap<>(now).entrySet()) {
            LoadCounters counters = entry.getValue();
            JsonObject node = levels(entry.getKey(), counters);
            nodes.add(node);
            LoadCounters earlier = before.getOrDefault(entry.getKey(), counters);
            long nanos = counters.nanos() - earlier.nanos();
            if (earlier.run().equals(counters.run()) && nanos > 0 && nanos <= MAX_INTERVAL_NANOS) {
                Rates storage = Rates.of(counters.storage().minus(earlier.storage()), nanos);
                Rates web = Rates.of(counters.web().minus(earlier.web()), nanos);
                double cpu = (double) (counters.cpuNanos() - earlier.cpuNanos()) / nanos / counters.cores();
                node.put("cpu", rounded(Math.clamp(cpu, 0, 1))).put("storage", storage.json()).put("web", web.json());
                allStorage = allStorage.plus(storage);
                allWeb = allWeb.plus(web);
                hasRates = true;
            }
        }
        return hasRates ? cloud.put("storage", allStorage.json()).put("web", allWeb.json()) : cloud;
    }

    private static JsonObject levels(String node, LoadCounters counters) {
        return new JsonObject().put("id", node).put("cores", counters.cores())
                .put("heapBytes", counters.heapBytes()).put("maxHeapBytes", counters.maxHeapBytes())
                .put("diskFreeBytes", counters.diskFreeBytes()).put("diskTotalBytes", counters.diskTotalBytes());
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
