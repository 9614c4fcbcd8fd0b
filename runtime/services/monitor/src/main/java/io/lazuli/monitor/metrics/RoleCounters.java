package io.lazuli.monitor.metrics;

import io.lazuli.monitor.load.RequestTally;
import io.lazuli.monitor.load.RoleTally;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the finished requests of each role, for the charts. Any thread. */
final class RoleCounters {

    /** Requests of further roles count only for the cloud. */
    static final int MAX_ROLES = 2_000;
    /** A role without requests is forgotten. That takes much longer than a reader may pause, so it has seen the last count. */
    static final long MAX_IDLE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final class Counter {
        final RequestCounter requests = new RequestCounter();
        final long serial;
        long lastRead = -1;
        long changedNanos;

        Counter(long serial) {
            this.serial = serial;
        }
    }

    private final Map<RoleName, Counter> counters = new ConcurrentHashMap<>();
    private final AtomicLong serials = new AtomicLong();

    void count(RoleName role, int status, long durationNanos) {
        Counter counter = counters.get(role);
        if (counter == null && counters.size() < MAX_ROLES) {
            counter = counters.computeIfAbsent(role, name -> new Counter(serials.incrementAndGet()));
        }
        if (counter != null) {
            counter.requests.count(status, durationNanos);
        }
    }

    synchronized List<RoleTally> read(long nowNanos) {
        List<RoleTally> tallies = new ArrayList<>();
        counters.forEach((role, counter) -> {
            RequestTally tally = counter.requests.tally();
            if (tally.requests() != counter.lastRead) {
                counter.lastRead = tally.requests();
                counter.changedNanos = nowNanos;
            }
            if (nowNanos - counter.changedNanos > MAX_IDLE_NANOS) {
                counters.remove(role);
            } else {
                tallies.add(new RoleTally(role.deployment(), role.role(), counter.serial, tally));
            }
        });
        return tallies;
    }
}
