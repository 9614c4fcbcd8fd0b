package io.lazuli.monitor.charts;

import io.lazuli.api.monitor.ChartApi;
import io.lazuli.monitor.load.RequestTally;

/**
 * What is known of one series in some time. It has only sums and peaks, so times merge exactly and in any order.
 *
 * @param observedMillis for so long the requests were counted; 0 if they are unknown
 */
record Figures(
        long observedMillis, RequestTally requests, Gauge instances, Gauge cpuMillicores, Gauge memoryKib, Gauge queueLength) {

    static final Figures UNKNOWN = new Figures(0, RequestTally.NONE, Gauge.UNKNOWN, Gauge.UNKNOWN, Gauge.UNKNOWN, Gauge.UNKNOWN);

    static Figures ofRequests(long observedMillis, RequestTally requests) {
        return observedMillis == 0 ? UNKNOWN
                : new Figures(observedMillis, requests, Gauge.UNKNOWN, Gauge.UNKNOWN, Gauge.UNKNOWN, Gauge.UNKNOWN);
    }

    static Figures ofGauges(Gauge instances, Gauge cpuMillicores, Gauge memoryKib, Gauge queueLength) {
        return new Figures(0, RequestTally.NONE, instances, cpuMillicores, memoryKib, queueLength);
    }

    /** Of both times together. */
    Figures merge(Figures other) {
        return new Figures(observedMillis + other.observedMillis, requests.plus(other.requests), instances.merge(other.instances),
                cpuMillicores.merge(other.cpuMillicores), memoryKib.merge(other.memoryKib), queueLength.merge(other.queueLength));
    }

    ChartApi.ChartPoint point(long atMillis) {
        return new ChartApi.ChartPoint(atMillis, perSecond(requests.requests()), perSecond(requests.errors()), percentile(0.5),
                percentile(0.99), mean(instances), peak(instances), mean(cpuMillicores),
                memoryKib.isKnown() ? Math.round(memoryKib.mean() * 1_024) : null, mean(queueLength), peak(queueLength));
    }

    /** With six decimals, so that one error in a day is not rounded away. */
    private Double perSecond(long count) {
        return observedMillis == 0 ? null : Math.round(count * 1e9 / observedMillis) / 1e6;
    }

    private Double percentile(double fraction) {
        return requests.requests() == 0 ? null : rounded(requests.percentileMillis(fraction));
    }

    private static Double mean(Gauge gauge) {
        return gauge.isKnown() ? rounded(gauge.mean()) : null;
    }

    private static Long peak(Gauge gauge) {
        return gauge.isKnown() ? gauge.peak() : null;
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
