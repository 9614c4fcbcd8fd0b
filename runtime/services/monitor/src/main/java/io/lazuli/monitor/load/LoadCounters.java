package io.lazuli.monitor.load;

import io.lazuli.api.ApiJson;
import java.util.Objects;

/**
 * What a node answers to the topic {@link #TOPIC}. Counters only grow, so any number of nodes may ask and make their own rates.
 *
 * @param run differs after each restart of the counters
 * @param nanos by the node's monotonic clock
 * @param cpuNanos of the node's process, without its role hosts
 * @param diskTotalBytes of the disk of the data directory; 0 if unknown
 */
public record LoadCounters(
        String run, long nanos, long cpuNanos, int cores, long heapBytes, long maxHeapBytes, long diskFreeBytes,
        long diskTotalBytes, RequestTally storage, RequestTally web) {

    public static final String TOPIC = "load";

    public static LoadCounters parse(String text) {
        LoadCounters counters = ApiJson.read(text, LoadCounters.class);
        Objects.requireNonNull(counters.storage, "storage");
        Objects.requireNonNull(counters.web, "web");
        return counters;
    }
}
