package io.lazuli.storage.store.integrity;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftGroup;
import io.lazuli.storage.store.replica.Replica;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the replicas of this node are scrubbed, compared and repaired. {@link ReplicaRepairs} and {@link ReplicaChecks} do
 * that on threads of their own, one job of each kind for a group at a time. It needs no cluster. Nothing survives a crash.
 */
public final class ScrubScheduler extends AbstractBehavior<ScrubScheduler.Command> {

    private static final Logger LOG = LoggerFactory.getLogger(ScrubScheduler.class);
    private static final Duration TICK = Duration.ofMillis(250);
    private static final long FIRST_SCRUB_MILLIS = 10_000;
    private static final long FIRST_DIGEST_MILLIS = 5 * 60_000;
    /** Failed reads make a scrub due, but not more often than this. */
    private static final long SUSPECT_SCRUB_MILLIS = 60_000;
    private static final long REPAIR_RETRY_MILLIS = 2_000;
    private static final long REOPEN_RETRY_MILLIS = 60_000;
    private static final long REQUEST_RETRY_MILLIS = 10_000;
    private static final Executor THREADS = job -> Thread.ofPlatform().daemon().name("lazuli-store-integrity").start(job);

    sealed interface Command {}

    private enum Tick implements Command {
        NOW
    }

    private record Done(Job job, long pauseMillis, Throwable failure) implements Command {}

    private enum Kind {
        REPAIR, REOPEN, SET_ASIDE, HAND_OVER, SCRUB, DIGEST, REQUEST_DIGEST, RELEASE
    }

    private record Job(int group, Kind kind) {}

    private interface Work {

        void run() throws Exception;
    }

    /** When the periodic work for one opening of a replica is due. */
    private static final class Schedule {

        Replica replica;
        long scrubNanos;
        long suspectScrubNanos;
        long digestNanos;
        long digestIndex;
    }

    private final StoreNode node;
    private final StoreSettings settings;
    private final Clock clock;
    private final ReplicaRepairs repairs;
    private final ReplicaChecks checks;
    private final Set<Job> running = new HashSet<>();
    private final Map<Job, Long> notBeforeNanos = new HashMap<>();
    private final Map<Integer, Schedule> schedules = new HashMap<>();

    public static Behavior<Command> create(StoreNode node, RowStore store, StoreSettings settings, Clock clock) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.NOW, TICK);
            return new ScrubScheduler(context, node, store, settings, clock);
        }));
    }

    private ScrubScheduler(ActorContext<Command> context, StoreNode node, RowStore store, StoreSettings settings, Clock clock) {
        super(context);
        this.node = node;
        this.settings = settings;
        this.clock = clock;
        this.repairs = new ReplicaRepairs(node);
        this.checks = new ReplicaChecks(node, store, settings.scrubBytesPerSecond());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Tick.class, this::onTick).onMessage(Done.class, this::onDone).build();
    }

    private Behavior<Command> onTick(Tick tick) {
        Set<Integer> groups = node.kept();
        repairs.publish(groups);
        schedules.keySet().retainAll(groups);
        groups.forEach(this::inspect);
        if (!node.setAside().isEmpty()) {
            start(new Job(0, Kind.RELEASE), REPAIR_RETRY_MILLIS, checks::releaseSetAside);
        }
        return this;
    }

    private void inspect(int group) {
        Optional<RaftGroup> raft = node.raft(group);
        if (raft.isEmpty() || raft.get().status().failure() != null) {
            // DiskSpaceMonitor reopens the replicas that an unhealthy or full disk has stopped.
            boolean ofRows = node.replica(group).isPresent() && node.rowDamage(group).isPresent();
            if (node.rowDamage(group).isPresent()
                    || node.diskHealth().trouble().isEmpty() && node.room().level() == DiskCapacity.Level.AMPLE) {
                start(new Job(group, Kind.REOPEN), ofRows ? REPAIR_RETRY_MILLIS : REOPEN_RETRY_MILLIS,
                        () -> repairs.reopen(group));
            }
        } else if (raft.get().integrity().contradiction().filter(found -> found.outvoted()).isPresent()) {
            start(new Job(group, Kind.SET_ASIDE), REPAIR_RETRY_MILLIS, () -> repairs.keepOutvoted(raft.get()));
        } else if (node.rowDamage(group).isPresent()) {
            if (node.replica(group).isEmpty() && raft.get().status().leading()) {
                start(new Job(group, Kind.HAND_OVER), 0, () -> node.transferAway(raft.get()).join());
            }
            start(new Job(group, Kind.REPAIR), REPAIR_RETRY_MILLIS, () -> repairs.rebuildRows(raft.get()));
        } else {
            node.replica(group).ifPresent(replica -> check(group, replica));
        }
    }

    private void check(int group, Replica replica) {
        Schedule schedule = schedules.computeIfAbsent(group, number -> new Schedule());
        if (schedule.replica != replica) {
            schedule.replica = replica;
            schedule.scrubNanos = after(Math.min(FIRST_SCRUB_MILLIS, settings.scrubIntervalMillis()));
            schedule.suspectScrubNanos = after(0);
            schedule.digestNanos = after(Math.min(FIRST_DIGEST_MILLIS, settings.digestIntervalMillis()));
            schedule.digestIndex = 0;
        }
        boolean scrubbing = running.stream().anyMatch(job -> job.kind() == Kind.SCRUB);
        boolean suspect = isPast(schedule.suspectScrubNanos) && replica.machine().database().isSuspect();
        if (!scrubbing && (suspect || isPast(schedule.scrubNanos))
                && start(new Job(group, Kind.SCRUB), 0, () -> checks.scrub(replica))) {
            schedule.scrubNanos = after(settings.scrubIntervalMillis());
            schedule.suspectScrubNanos = after(suspect ? SUSPECT_SCRUB_MILLIS : 0);
        }
        long index = replica.machine().digests().newestIndex();
        if (index != schedule.digestIndex) {
            if (start(new Job(group, Kind.DIGEST), 0, () -> checks.compare(replica, index))) {
                schedule.digestIndex = index;
            }
            schedule.digestNanos = after(settings.digestIntervalMillis());
        } else if (running.contains(new Job(group, Kind.DIGEST))) {
            schedule.digestNanos = after(settings.digestIntervalMillis());
        } else if (isDigestWanted(schedule, replica.raft())) {
            start(new Job(group, Kind.REQUEST_DIGEST), Math.min(REQUEST_RETRY_MILLIS, settings.digestIntervalMillis()),
                    () -> checks.requestDigest(group));
        }
    }

    /** The entry that asks for a digest also lets an idle group replace a damaged snapshot. */
    private boolean isDigestWanted(Schedule schedule, RaftGroup raft) {
        return FormatLevels.of(getContext().getSystem()).hasReached(FormatLevel.INTEGRITY) && raft.isConfirmed()
                && (isPast(schedule.digestNanos) && raft.status().peers().size() > 1
                        || raft.integrity().lacksSnapshot() && node.room().level() != DiskCapacity.Level.FULL);
    }

    /** @return false if such a job is running, or has ended less than its pause ago */
    private boolean start(Job job, long pauseMillis, Work work) {
        if (!isPast(notBeforeNanos.getOrDefault(job, clock.nanos())) || !running.add(job)) {
            return false;
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        THREADS.execute(() -> {
            try {
                work.run();
                done.complete(null);
            } catch (Throwable e) {
                done.completeExceptionally(e);
            }
        });
        getContext().pipeToSelf(done, (nothing, failure) -> new Done(job, pauseMillis, failure));
        return true;
    }

    private Behavior<Command> onDone(Done done) {
        running.remove(done.job());
        notBeforeNanos.put(done.job(), after(done.pauseMillis()));
        if (done.failure() != null && !node.isClosed()) {
            LOG.info("{} has not ended well, and will be repeated: {}", done.job(), Failures.cause(done.failure()).toString());
        }
        return this;
    }

    private long after(long millis) {
        return clock.nanos() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private boolean isPast(long nanos) {
        return clock.nanos() - nanos >= 0;
    }
}
