package io.lazuli.builder.control;

import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.service.usage.UsageSink;
import java.util.concurrent.TimeUnit;

/** Counts the seconds of one build by the monotonic clock, each when it begins. Any thread. */
final class BuildMeter {

    static final String RESOURCE = "build";

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final UsageKey key;
    private final UsageSink sink;
    private long countedUntilNanos;

    BuildMeter(BuildRecord build, int memoryMib, UsageSink sink, long nowNanos) {
        this.key = new UsageKey(Owner.parse(build.origin().payer()), Meter.INSTANCES, RESOURCE, Integer.toString(memoryMib));
        this.sink = sink;
        this.countedUntilNanos = nowNanos;
    }

    synchronized void count(long nowNanos) {
        long begun = Math.ceilDiv(nowNanos - countedUntilNanos, SECOND_NANOS);
        if (begun > 0) {
            countedUntilNanos += begun * SECOND_NANOS;
            sink.add(key, begun);
        }
    }
}
