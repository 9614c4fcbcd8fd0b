package io.lazuli.monitor.charts;

/** The samples of a figure that is never negative. Without a sample it is unknown, which is not zero. */
record Gauge(long samples, long sum, long peak) {

    static final Gauge UNKNOWN = new Gauge(0, 0, 0);

    static Gauge of(long value) {
        return new Gauge(1, Math.max(0, value), Math.max(0, value));
    }

    boolean isKnown() {
        return samples > 0;
    }

    /** Of both times together. */
    Gauge merge(Gauge other) {
        return new Gauge(samples + other.samples, sum + other.sum, Math.max(peak, other.peak));
    }

    double mean() {
        return (double) sum / samples;
    }
}
