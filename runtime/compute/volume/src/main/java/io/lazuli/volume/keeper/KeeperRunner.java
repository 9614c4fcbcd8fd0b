package io.lazuli.volume.keeper;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.web.Barrier;
import io.lazuli.volume.keeper.SnapshotEndpoint.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor that runs the passes of one keeper, one at a time and on other threads. Requests during a pass share the next one.
 * This object outlives the actor's restarts, because the keeper, a running pass and the waiting callers must.
 */
final class KeeperRunner {

    /** Of the requests in the mailbox and the callers that wait. */
    static final int MAX_PENDING_REQUESTS = 1_000;
    /** Barriers have their own limit, because each of a hundred gateways can send about 30 during a stall. */
    static final int MAX_PENDING_BARRIERS = 4_000;

    private static final Logger LOG = LoggerFactory.getLogger(KeeperRunner.class);
    /** So often the volumes are measured. */
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(5);
    /** The records are read so often in case a hint was lost. */
    private static final long READ_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** So often a lease is renewed, and a durable volume gets a snapshot of writes that no answer has waited for. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_RENEWALS = 16;

    private sealed interface Command {}

    private enum Event implements Command { WAKE, TICK, RETRY, HEARTBEAT, RENEWAL_ENDED, WATCH_ENDED }

    private record Confirm(Barrier barrier, CompletableFuture<Barrier.Outcome> outcome) implements Command {}

    private record Flush(CompletableFuture<Void> done) implements Command {}

    private record Backup(CompletableFuture<Reply> reply) implements Command {}

    private record PassEnded(boolean unconcerned, boolean hasFailures) implements Command {}

    private record PassFailed(Throwable cause) implements Command {}

    final VolumeUsers users;

    private final KeeperContext context;
    private final InstanceKey instance;
    private final VolumeKeepers keepers;
    private final VolumeKeeper keeper;
    private final Executor threads;
    private final AtomicInteger pendingRequests = new AtomicInteger();
    private final AtomicInteger pendingBarriers = new AtomicInteger();
    /** The actor sets it too, because it may start before the constructor has ended. */
    private volatile ActorRef<Command> self;
    /** A pass takes them as late as it can, so that more answers share its snapshot. */
    private final Queue<Confirm> barriers = new ConcurrentLinkedQueue<>();
    // Only the actor uses the other fields.
    private final List<CompletableFuture<Void>> flushes = new ArrayList<>();
    private final List<CompletableFuture<Reply>> backups = new ArrayList<>();
    private int renewals;
    private boolean running;
    private boolean watching;
    private boolean due;
    private boolean unconcerned;
    private long nextReadNanos;

    KeeperRunner(KeeperContext context, InstanceKey instance, VolumeKeepers keepers, Executor threads) {
        this.context = context;
        this.instance = instance;
        this.keepers = keepers;
        this.users = new VolumeUsers(context, () -> keepers.wake(instance));
        this.keeper = new VolumeKeeper(context, instance, users, keepers::reportObstacleChange);
        this.threads = threads;
        this.nextReadNanos = context.clock().nanos();
        // Pekko's backoff could drop the end of a pass from its stash. So the restart is immediate, and a timer delays the pass.
        this.self = keepers.spawn(Behaviors.supervise(Behaviors.<Command>setup(actor -> {
            self = actor.getSelf();
            return Behaviors.withTimers(this::start);
        })).onFailure(SupervisorStrategy.restart()));
    }

    /** Something has changed. If the keeper is overloaded, a tick finds that later. */
    void wake() {
        if (pendingRequests.get() < MAX_PENDING_REQUESTS) {
            pendingRequests.incrementAndGet();
            self.tell(Event.WAKE);
        }
    }

    /** Completes {@code done} after a pass that has begun later. It is never refused, because the node's end waits for it. */
    void flush(CompletableFuture<Void> done) {
        ask(new Flush(done), done, pendingRequests);
    }

    /** Completes {@code reply} when the writes from before this call are stored, or that has failed. */
    void storeChanges(CompletableFuture<Reply> reply) {
        if (pendingRequests.get() < MAX_PENDING_REQUESTS) {
            ask(new Backup(reply), reply, pendingRequests);
        } else {
            reply.complete(Reply.failed("its node " + context.node() + " is busy with earlier requests; back up again later"));
        }
    }

    /** Completes {@code outcome} after a snapshot or a check that has begun later. */
    void confirm(Barrier barrier, CompletableFuture<Barrier.Outcome> outcome) {
        if (pendingBarriers.get() < MAX_PENDING_BARRIERS) {
            ask(new Confirm(barrier, outcome), outcome, pendingBarriers);
        } else {
            outcome.complete(Barrier.Outcome.FAILED);
        }
    }

    private void ask(Command request, CompletableFuture<?> answer, AtomicInteger pending) {
        pending.incrementAndGet();
        var unused = answer.whenComplete((result, failure) -> pending.decrementAndGet());
        self.tell(request);
    }

    /** Whether no request and no program needs the keeper. */
    boolean isIdle() {
        return pendingRequests.get() == 0 && pendingBarriers.get() == 0 && users.isIdle();
    }

    private Behavior<Command> start(TimerScheduler<Command> timers) {
        timers.startTimerWithFixedDelay(Event.TICK, Collections.min(List.of(TICK_INTERVAL, context.snapshotInterval())));
        timers.startTimerWithFixedDelay(Event.HEARTBEAT, HEARTBEAT_INTERVAL);
        if (due || !backups.isEmpty()) {
            timers.startSingleTimer(Event.RETRY, RETRY_DELAY);
        }
        return Behaviors.receiveMessage(command -> {
            if (command == Event.TICK && !running && unconcerned && keepers.retireIfIdle(instance)) {
                // It has no directory, so this does not block.
                keeper.close();
                return Behaviors.stopped();
            }
            onCommand(command, timers);
            if ((due || !barriers.isEmpty()) && !running && (command != Event.HEARTBEAT || users.isDurable())) {
                startPass();
            }
            return Behaviors.same();
        });
    }

    private void onCommand(Command command, TimerScheduler<Command> timers) {
        switch (command) {
            case Event.WAKE -> {
                pendingRequests.decrementAndGet();
                nextReadNanos = context.clock().nanos();
                due = true;
            }
            case Event.TICK -> {
                due = true;
                if (running && isReadDue() && !watching) {
                    threads.execute(this::watch);
                    watching = true;
                }
            }
            case Event.RETRY -> due = true;
            case Event.HEARTBEAT -> onHeartbeat();
            case Event.RENEWAL_ENDED -> renewals--;
            case Confirm confirm -> barriers.add(confirm);
            case Event.WATCH_ENDED -> watching = false;
            case Flush flush -> flushes.add(flush.done());
            case Backup backup -> backups.add(backup.reply());
            case PassEnded ended -> {
                running = false;
                unconcerned = ended.unconcerned();
                if (ended.hasFailures() && !timers.isTimerActive(Event.RETRY)) {
                    timers.startSingleTimer(Event.RETRY, RETRY_DELAY);
                }
            }
            case PassFailed failed -> {
                running = false;
                unconcerned = false;
                nextReadNanos = context.clock().nanos();
                throw new IllegalStateException("A pass over the volumes of " + instance + " has failed", failed.cause());
            }
        }
        // A backup stays in its list while the node has no permit for a snapshot. The keeper does its other work meanwhile.
        backups.removeIf(CompletableFuture::isDone);
        due |= !flushes.isEmpty() || (!running && !backups.isEmpty());
    }

    private void onHeartbeat() {
        due |= users.isDurable();
        if (users.lease.isRequired() && !users.isIdle()) {
            if (users.checkLease()) {
                keepers.reportObstacleChange();
            }
            if (renewals < MAX_RENEWALS) {
                renewals++;
                threads.execute(this::renewLease);
            }
        }
    }

    /** It blocks, and runs outside the actor. */
    private void renewLease() {
        try {
            keeper.renewLease();
        } finally {
            self.tell(Event.RENEWAL_ENDED);
        }
    }

    private boolean isReadDue() {
        return context.clock().nanos() - nextReadNanos >= 0;
    }

    private void startPass() {
        boolean whole = due;
        boolean read = whole && isReadDue();
        nextReadNanos = read ? context.clock().nanos() + READ_INTERVAL_NANOS : nextReadNanos;
        List<CompletableFuture<Void>> servedFlushes = List.copyOf(flushes);
        List<CompletableFuture<Reply>> servedBackups = List.copyOf(backups);
        threads.execute(() -> runPass(whole, read, servedFlushes, servedBackups));
        running = true;
        due = false;
        flushes.clear();
    }

    /**
     * It blocks, and runs outside the actor.
     *
     * @param whole false if only barriers wait
     */
    private void runPass(
            boolean whole, boolean read, List<CompletableFuture<Void>> servedFlushes, List<CompletableFuture<Reply>> replies) {
        try {
            confirmBarriers();
            if (!replies.isEmpty()) {
                keeper.storeChanges().ifPresent(stored -> replies.forEach(reply -> reply.complete(stored)));
            }
            if (whole) {
                keeper.pass(read, !servedFlushes.isEmpty());
            }
            self.tell(new PassEnded(keeper.isUnconcerned(), keeper.hasFailures()));
        } catch (InterruptedException | RuntimeException | Error e) {
            replies.forEach(reply -> reply.complete(Reply.failed("its snapshot has failed on " + context.node())));
            self.tell(new PassFailed(e));
        } finally {
            servedFlushes.forEach(flush -> flush.complete(null));
        }
    }

    private void confirmBarriers() throws InterruptedException {
        if (barriers.isEmpty()) {
            return;
        }
        TimeUnit.NANOSECONDS.sleep(keeper.waitForAnswersNanos());
        List<Confirm> served = Stream.generate(barriers::poll).takeWhile(Objects::nonNull).toList();
        try {
            Function<Barrier, Barrier.Outcome> judge = keeper.confirm();
            served.forEach(request -> request.outcome().complete(judge.apply(request.barrier())));
        } finally {
            served.forEach(request -> request.outcome().complete(Barrier.Outcome.FAILED));
        }
    }

    /** It blocks, and runs outside the actor. */
    private void watch() {
        try {
            keeper.watchDuringPass();
        } catch (RuntimeException e) {
            LOG.debug("The records of volumes cannot be read now", e);
        } finally {
            self.tell(Event.WATCH_ENDED);
        }
    }

    /** No pass may run. */
    void close() {
        keeper.close();
    }
}
