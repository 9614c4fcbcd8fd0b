package io.lazuli.meter.usage;

import io.lazuli.gateway.TrafficListener;
import io.lazuli.host.RunListener;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.StoredSizes;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.service.usage.UsageSink;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.store.Counters;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.RowStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's part of metering and quotas; see {@code runtime/services/meter/DESIGN.md}. Its tasks block. */
final class Metering {

    private static final Logger LOG = LoggerFactory.getLogger(Metering.class);
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MEASURE_INTERVAL = Duration.ofSeconds(5);
    /** While no account with a rate limit is used here. */
    private static final long QUOTA_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(4);
    /** While instances run and nothing else happens, and while disks are full. */
    private static final long RARE_FLUSH_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** They grow also in an idle cloud. */
    private static final Set<Meter> STEADY_METERS = Set.of(Meter.INSTANCES, Meter.STORAGE);
    /** The last nodes of a cloud that stops have no majority. */
    private static final long LAST_FLUSH_MILLIS = 1_500;

    private final LeaderBoard leaders;
    private final Clock clock;
    private final boolean edge;
    private final FormatLevel level;
    private final RequestCounts requests;
    private final InstanceTimes instances;
    private final QuotaGate gate;
    private final CounterWriter writer;
    private final CounterWriter demandWriter;
    private final NodeId node;
    private final Collector collector;
    private volatile boolean stopped;
    private boolean urgent;
    private long flushedNanos;
    private long quotasDueNanos;

    Metering(RowStore store, LeaderBoard leaders, NodeId node, boolean edge, BooleanSupplier leadsStore,
            List<StoredSizes> sizes, Clock clock) {
        this.leaders = leaders;
        this.clock = clock;
        this.edge = edge;
        this.instances = new InstanceTimes(clock);
        this.level = store.formatLevel();
        this.requests = new RequestCounts(level);
        this.gate = new QuotaGate(store, clock);
        this.writer = new CounterWriter(store, node.value());
        this.demandWriter = new CounterWriter(store, CounterWriter.DEMAND_PREFIX, node.value());
        this.node = node;
        this.flushedNanos = clock.nanos();
        this.quotasDueNanos = flushedNanos;
        this.collector = new Collector(store, sizes, clock, () -> !stopped && leadsStore.getAsBoolean());
    }

    List<Periodic> tasks() {
        return List.of(
                new Periodic.OnEveryNode("usage-flush", TICK_INTERVAL, this::tick),
                new Periodic.OnEveryNode("quota-demand", TICK_INTERVAL, this::exchangeDemand),
                new Periodic.OnLeader(
                        "account-sizes", MEASURE_INTERVAL, Counters.FORMAT_LEVEL, collector::measure, collector::stopMeasuring),
                new Periodic.OnLeader("stored-bytes", TICK_INTERVAL, Counters.FORMAT_LEVEL,
                        () -> collector.accrue(leaders.takesGrowth(0)), collector::stopAccruing));
    }

    UsageSink sink() {
        return requests::add;
    }

    RequestListener storageRequests() {
        return requests;
    }

    RequestListener quotaGate() {
        return gate;
    }

    TrafficListener gatewayTraffic() {
        return requests;
    }

    RunListener runs() {
        return instances;
    }

    /** Stores what is left, after front ends and instances have stopped. Never fails. */
    CompletionStage<Void> stop() {
        stopped = true;
        return CompletableFuture.runAsync(this::flushRest, task -> Thread.ofPlatform().name("usage-last").daemon().start(task))
                .orTimeout(LAST_FLUSH_MILLIS, TimeUnit.MILLISECONDS).exceptionally(failure -> {
                    LOG.info("the node's last usage may not be stored: {}", failure.toString());
                    return null;
                });
    }

    private synchronized void tick() {
        if (stopped) {
            return;
        }
        gather();
        if (!UsageCounter.isCounting(level) || leaders.leaderOf(0).isEmpty()) {
            return;
        }
        // Readers add up all groups. If all nodes wrote to group 0, its leader would commit once a second for each of them.
        int group = leaders.groups().stream().filter(leaders::takesGrowth)
                .filter(one -> leaders.leaderOf(one).filter(leader -> leader.node().equals(node)).isPresent())
                .findFirst().orElse(0);
        if ((urgent && leaders.takesGrowth(group)) || clock.nanos() - flushedNanos >= RARE_FLUSH_NANOS) {
            writer.moveTo(group);
            writer.flush();
            urgent = false;
            flushedNanos = clock.nanos();
        }
    }

    /** A task of its own, so that quotas depend on group 0 alone. */
    private void exchangeDemand() {
        if (stopped || !UsageCounter.isCounting(level) || leaders.leaderOf(0).isEmpty()) {
            return;
        }
        List<Increment> demand = gate.demand();
        if (leaders.takesGrowth(0)) {
            demand.forEach(demandWriter::add);
            demandWriter.flush();
        }
        if (edge && (!demand.isEmpty() || clock.nanos() - quotasDueNanos >= 0)) {
            gate.refresh();
            quotasDueNanos = clock.nanos() + QUOTA_INTERVAL_NANOS;
        }
    }

    private synchronized void flushRest() {
        gather();
        writer.flush();
    }

    private void gather() {
        InstanceTimes.Drained ran = instances.drain();
        Map<UsageKey, Long> used = requests.drain();
        if (UsageCounter.isCounting(level)) {
            urgent |= ran.anyEnded() || !used.keySet().stream().map(UsageKey::meter).allMatch(STEADY_METERS::contains);
            used.putAll(ran.seconds());
            used.forEach((key, amount) -> writer.add(HourlyRows.increment(clock.epochMillis(), key, amount)));
        }
    }
}
