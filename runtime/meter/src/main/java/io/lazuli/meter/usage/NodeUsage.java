package io.lazuli.meter.usage;

import io.lazuli.gateway.TrafficListener;
import io.lazuli.host.RunListener;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.RowStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's part of metering and quotas; see {@code runtime/meter/DESIGN.md}. Its tasks block, on threads of their own. */
public final class NodeUsage implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeUsage.class);
    /** One for each task. */
    private static final int THREADS = 3;
    private static final int MEASURE_SECONDS = 5;
    /** While no account with a rate limit is used here. */
    private static final long QUOTA_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(4);
    /** While instances run and nothing else happens, and while disks are full. */
    private static final long RARE_FLUSH_NANOS = TimeUnit.SECONDS.toNanos(30);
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
    private final ScheduledExecutorService tasks =
            Executors.newScheduledThreadPool(THREADS, Thread.ofPlatform().name("usage-", 1).daemon().factory());
    private boolean urgent;
    private long flushedNanos;
    private long quotasDueNanos;

    public NodeUsage(RowStore store, LeaderBoard leaders, NodeId node, boolean edge, BooleanSupplier leadsStore, Clock clock) {
        this.leaders = leaders;
        this.clock = clock;
        this.edge = edge;
        this.instances = new InstanceTimes(clock);
        this.level = store.formatLevel();
        this.requests = new RequestCounts(level);
        this.gate = new QuotaGate(store, clock);
        this.writer = new CounterWriter(store, node.value());
        this.flushedNanos = clock.nanos();
        this.quotasDueNanos = flushedNanos;
        Collector collector =
                new Collector(store, clock,
                        () -> UsageCounter.isCounting(level) && !tasks.isShutdown() && leadsStore.getAsBoolean());
        repeat("store its usage", 1, this::tick);
        repeat("measure accounts", MEASURE_SECONDS, collector::measure);
        repeat("meter stored bytes", 1, () -> collector.accrue(leaders.takesGrowth(0)));
    }

    public RequestListener storageRequests() {
        return requests;
    }

    public RequestListener quotaGate() {
        return gate;
    }

    public TrafficListener gatewayTraffic() {
        return requests;
    }

    public RunListener runs() {
        return instances;
    }

    /** Stores what is left, after front ends and instances have stopped. Never fails. */
    public CompletionStage<Void> stop() {
        close();
        return CompletableFuture.runAsync(this::flushRest, task -> Thread.ofPlatform().name("usage-last").daemon().start(task))
                .orTimeout(LAST_FLUSH_MILLIS, TimeUnit.MILLISECONDS).exceptionally(failure -> {
                    LOG.info("the node's last usage may not be stored: {}", failure.toString());
                    return null;
                });
    }

    @Override
    public void close() {
        tasks.shutdown();
    }

    private synchronized void tick() {
        gather();
        if (!UsageCounter.isCounting(level) || leaders.leaderOf(0).isEmpty()) {
            return;
        }
        boolean hasRoom = leaders.takesGrowth(0);
        List<Increment> demand = gate.demand();
        if (hasRoom && !demand.isEmpty()) {
            demand.forEach(writer::add);
            urgent = true;
        }
        if ((urgent && hasRoom) || clock.nanos() - flushedNanos >= RARE_FLUSH_NANOS) {
            writer.flush();
            urgent = false;
            flushedNanos = clock.nanos();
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
            urgent |= ran.anyEnded() || !used.isEmpty();
            used.putAll(ran.seconds());
            used.forEach((key, amount) -> writer.add(HourlyRows.increment(clock.epochMillis(), key, amount)));
        }
    }

    /** Only the first failure in a row is logged. The store tells by itself that it is away. */
    private void repeat(String what, int seconds, Runnable task) {
        AtomicBoolean failing = new AtomicBoolean();
        tasks.scheduleWithFixedDelay(() -> {
            try {
                task.run();
                failing.set(false);
            } catch (CompletionException | CancellationException e) {
                if (!failing.getAndSet(true)) {
                    LOG.info("the node cannot {} now: {}", what, e.getMessage());
                }
            } catch (RuntimeException e) {
                if (!failing.getAndSet(true)) {
                    LOG.warn("the node cannot {}; it tries again", what, e);
                }
            }
        }, seconds, seconds, TimeUnit.SECONDS);
    }
}
