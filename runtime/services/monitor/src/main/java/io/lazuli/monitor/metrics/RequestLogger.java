package io.lazuli.monitor.metrics;

import io.lazuli.kernel.Clock;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Ends a request's span, and logs the request if it was slow or has failed. Thread-safe. */
final class RequestLogger {

    static final String LOGGER = "io.lazuli.requests";

    /** In an overload all requests are slow, and their lines would push the cause out of the log. */
    static final int MAX_LINES_PER_WINDOW = 10;
    static final long WINDOW_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    private final String kind;
    private final long slowNanos;
    private final boolean logsAll;
    private final Clock clock;
    private long windowNanos;
    private int lines;
    private long skipped;

    RequestLogger(String kind, MonitoringSettings settings, Clock clock) {
        this.kind = kind;
        this.slowNanos = TimeUnit.MILLISECONDS.toNanos(settings.slowMillis());
        this.logsAll = settings.logsAllRequests();
        this.clock = clock;
        this.windowNanos = clock.nanos();
    }

    void finished(Tracing.Span span, int status, long latencyNanos, Supplier<RequestDetails> details) {
        boolean failed = status >= HttpURLConnection.HTTP_INTERNAL_ERROR;
        boolean slow = latencyNanos >= slowNanos;
        span.end(failed, details);
        if (!logsAll && !slow && !failed) {
            return;
        }
        (logsAll ? OptionalLong.of(0) : takeLine()).ifPresent(skippedBefore -> {
            RequestDetails all = details.get().text("trace_id", span.traceId());
            if (skippedBefore > 0) {
                all.count("skipped", skippedBefore);
            }
            LoggingEventBuilder line = LOG.atInfo();
            for (Map.Entry<String, Object> field : all.fields().entrySet()) {
                line = line.addKeyValue(field.getKey(), field.getValue());
            }
            line.log((slow ? "slow " : "") + (failed ? "failed " : "") + kind + " request");
        });
    }

    /** How many lines were skipped before this one; empty if it is skipped too. */
    private synchronized OptionalLong takeLine() {
        if (clock.nanos() - windowNanos >= TimeUnit.MILLISECONDS.toNanos(WINDOW_MILLIS)) {
            windowNanos = clock.nanos();
            lines = 0;
        }
        if (lines == MAX_LINES_PER_WINDOW) {
            skipped++;
            return OptionalLong.empty();
        }
        long before = skipped;
        lines++;
        skipped = 0;
        return OptionalLong.of(before);
    }
}
