package io.lazuli.monitor.load;

import io.vertx.core.json.JsonObject;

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
        JsonObject json = new JsonObject(text);
        return new LoadCounters(
                json.getString("run"), json.getLong("nanos"), json.getLong("cpuNanos"), json.getInteger("cores"),
                json.getLong("heapBytes"), json.getLong("maxHeapBytes"), json.getLong("diskFreeBytes"),
                json.getLong("diskTotalBytes"), tally(json.getJsonObject("storage")), tally(json.getJsonObject("web")));
    }

    private static RequestTally tally(JsonObject json) {
        return new RequestTally(json.getLong("errors"),
                json.getJsonArray("buckets").stream().map(count -> ((Number) count).longValue()).toList());
    }
}
