package io.lazuli.monitor.load;

import io.lazuli.api.monitor.StatusApi.Load;
import io.lazuli.api.monitor.StatusApi.NodeLoad;
import io.lazuli.api.monitor.StatusApi.Traffic;
import java.util.ArrayList;
import java.util.List;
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

        Traffic traffic() {
            return new Traffic(rounded(requestsPerSecond), rounded(errorsPerSecond), percentile(0.5), percentile(0.99));
        }

        private Double percentile(double fraction) {
            return tally.requests() == 0 ? null : rounded(tally.percentileMillis(fraction));
        }
    }

    private LoadFigures() {}

    /**
     * A node without an earlier reading of the same run has no rates. The cloud has none if no node has.
     *
     * @param instances their number by state; null if it is not known
     */
    public static Load between(Map<String, LoadCounters> before, Map<String, LoadCounters> now, Map<String, Integer> instances) {
        List<NodeLoad> nodes = new ArrayList<>();
        Rates allStorage = Rates.NONE;
        Rates allWeb = Rates.NONE;
        for (Map.Entry<String, LoadCounters> entry : new TreeMap<>(now).entrySet()) {
            LoadCounters counters = entry.getValue();
            LoadCounters earlier = before.getOrDefault(entry.getKey(), counters);
            long nanos = counters.nanos() - earlier.nanos();
            if (earlier.run().equals(counters.run()) && nanos > 0 && nanos <= MAX_INTERVAL_NANOS) {
                Rates storage = Rates.of(counters.storage().minus(earlier.storage()), nanos);
                Rates web = Rates.of(counters.web().minus(earlier.web()), nanos);
                double cpu = (double) (counters.cpuNanos() - earlier.cpuNanos()) / nanos / counters.cores();
                nodes.add(node(entry.getKey(), counters, rounded(Math.clamp(cpu, 0, 1)), storage.traffic(), web.traffic()));
                allStorage = allStorage.plus(storage);
                allWeb = allWeb.plus(web);
            } else {
                nodes.add(node(entry.getKey(), counters, null, null, null));
            }
        }
        return nodes.stream().anyMatch(node -> node.cpu() != null)
                ? new Load(nodes, allStorage.traffic(), allWeb.traffic(), instances) : new Load(nodes, null, null, instances);
    }

    private static NodeLoad node(String id, LoadCounters counters, Double cpu, Traffic storage, Traffic web) {
        return new NodeLoad(id, counters.cores(), counters.heapBytes(), counters.maxHeapBytes(), counters.diskFreeBytes(),
                counters.diskTotalBytes(), cpu, storage, web);
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
