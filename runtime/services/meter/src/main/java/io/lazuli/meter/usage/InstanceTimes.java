package io.lazuli.meter.usage;

import io.lazuli.host.RunListener;
import io.lazuli.kernel.Clock;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.spec.instance.InstanceSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Measures how long code runs on this node, by the monotonic clock. Each second of a run counts when it begins. Any thread. */
final class InstanceTimes implements RunListener {

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final class Run {
        private final UsageKey key;
        private long countedUntilNanos;

        private Run(UsageKey key, long startNanos) {
            this.key = key;
            this.countedUntilNanos = startNanos;
        }
    }

    /** Seconds since the last {@link #drain}, and whether a run has ended since. */
    record Drained(Map<UsageKey, Long> seconds, boolean anyEnded) {}

    private final Clock clock;
    private final Set<Run> running = new HashSet<>();
    private final Map<UsageKey, Long> seconds = new HashMap<>();
    private boolean anyEnded;

    InstanceTimes(Clock clock) {
        this.clock = clock;
    }

    @Override
    public synchronized Runnable started(InstanceSpec spec) {
        UsageKey key = new UsageKey(
                Owner.deployment(spec.key().deployment()), Meter.INSTANCES, spec.key().role(), String.valueOf(spec.memoryMib()));
        Run run = new Run(key, clock.nanos());
        running.add(run);
        return () -> ended(run);
    }

    synchronized Drained drain() {
        running.forEach(this::count);
        Drained drained = new Drained(Map.copyOf(seconds), anyEnded);
        seconds.clear();
        anyEnded = false;
        return drained;
    }

    private synchronized void ended(Run run) {
        if (running.remove(run)) {
            count(run);
            anyEnded = true;
        }
    }

    private void count(Run run) {
        long begun = Math.ceilDiv(clock.nanos() - run.countedUntilNanos, SECOND_NANOS);
        if (begun > 0) {
            run.countedUntilNanos += begun * SECOND_NANOS;
            seconds.merge(run.key, begun, Long::sum);
        }
    }
}
