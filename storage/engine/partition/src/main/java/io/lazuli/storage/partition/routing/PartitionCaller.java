package io.lazuli.storage.partition.routing;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.writer.Calls;
import io.lazuli.storage.partition.writer.PartitionRequest;
import io.lazuli.storage.partition.writer.Refusal;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.UniqueAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks partitions, and asks again while they may be moving ({@link PlacementStability}), until there is an answer or the
 * request's time is over. So whoever waits for a node that is gone gets a late answer, not an error. Changes carry a
 * {@linkplain #newCall name}, by which partitions recognise them ({@link Calls}).
 *
 * <p>Memory is that of the requests under way. At most {@value #MAX_REPEATED} of them are sent again, so that partitions that are
 * away do not take all places of a front end; what is refused beyond that is refused at once. {@link SilentGroups} does the same
 * for those that say nothing. Any thread.
 */
public final class PartitionCaller {

    /** Requests that were sent again or will be, until they are answered: half of what a front end takes. */
    static final int MAX_REPEATED = 1_024;
    /** Between two looks at what has changed. Without requests every second look is left out. */
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(50);

    private static final Logger LOG = LoggerFactory.getLogger(PartitionCaller.class);

    private final ActorSystem<?> system;
    private final FormatLevel level;
    private final PlacementStability stability = new PlacementStability();
    private final AtomicLong nextCall;
    private final Set<Asked<?, ?>> underWay = ConcurrentHashMap.newKeySet();
    private final Semaphore repeatable = new Semaphore(MAX_REPEATED);
    /** Thousands of requests that wait for long must not take the places of the others. */
    private final Semaphore repeatableWaits = new Semaphore(MAX_REPEATED);
    private final SilentGroups silent = new SilentGroups();
    /** Of the timer. */
    private volatile boolean lookFailed;
    private volatile boolean leaving;

    /**
     * @param leaders which member leads each group, as far as known
     * @param firstCall a random number: names of calls are unique in the cloud because each front end counts from another one
     */
    public PartitionCaller(ActorSystem<?> system, Supplier<Map<Integer, UniqueAddress>> leaders,
            Supplier<StorageNodes> storageNodes, long firstCall) {
        this.system = system;
        this.level = FormatLevels.of(system);
        this.nextCall = new AtomicLong(firstCall);
        // The front ends have stopped by then. A request in a region without a successor would delay the node's end by 9 s.
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeClusterShutdown(), "partition-calls", () -> {
            leaving = true;
            underWay.forEach(Asked::giveUp);
            return CompletableFuture.completedFuture(Done.getInstance());
        });
        ProcessPauseDetector pauseDetector = new ProcessPauseDetector(System.nanoTime());
        Runnable look = () -> {
            synchronized (pauseDetector) {
                boolean observed = succeeds(() -> stability.observe(leaders.get(), storageNodes.get(), System.nanoTime()));
                boolean sent = pauseDetector.isCatchingUp(System.nanoTime()) || succeeds(() -> underWay.forEach(Asked::look));
                lookFailed = !observed || !sent;
            }
        };
        system.scheduler().scheduleWithFixedDelay(Duration.ZERO, LOOK_INTERVAL.multipliedBy(2), () -> {
            look.run();
            if (!underWay.isEmpty()) {
                system.scheduler().scheduleOnce(LOOK_INTERVAL, look, system.executionContext());
            }
        }, system.executionContext());
    }

    /** The timer would end with the first exception. Only the first in a row is logged. */
    private boolean succeeds(Runnable part) {
        try {
            part.run();
            return true;
        } catch (RuntimeException e) {
            if (!lookFailed) {
                LOG.warn("cannot look after requests to partitions; tries again", e);
            }
            return false;
        }
    }

    /** The name of a change, for all requests that are to make it. 0 as long as there are nodes that do not recognise it. */
    public long newCall() {
        if (!level.hasReached(Calls.FORMAT_LEVEL)) {
            return 0;
        }
        long call = nextCall.getAndIncrement();
        return call == 0 ? nextCall.getAndIncrement() : call;
    }

    /**
     * The partition's answer, which may be a refusal. Fails with {@link TimeoutException} if none came, or if it is unknown
     * what was done.
     *
     * @param request makes the request; called again for each answer that passes
     */
    public <C extends PartitionRequest, A> CompletableFuture<A> ask(
            ActorRef<? super C> target, Function<ActorRef<A>, C> request, Duration timeout) {
        Asked<C, A> asked = new Asked<>(target.narrow(), request, timeout);
        if (asked.counts && !silent.begins(asked.group, System.nanoTime())) {
            return CompletableFuture.failedFuture(new StorageException(StorageErrorCode.SERVER_BUSY));
        }
        underWay.add(asked);
        asked.result.whenComplete((answer, failure) -> {
            asked.end();
            if (asked.counts) {
                boolean answered = failure == null && !(answer instanceof Refusal refusal && refusal.askAgain());
                silent.ended(asked.group, answered, System.nanoTime());
            }
        });
        asked.ask();
        return asked.result;
    }

    /** What follows a refusal. */
    private enum Next { ANSWER, PAUSE, UNKNOWN }

    /** One request, until it is answered. */
    private final class Asked<C extends PartitionRequest, A> {

        private final ActorRef<C> target;
        private final Function<ActorRef<A>, C> request;
        private final long deadlineNanos;
        private final CompletableFuture<A> result = new CompletableFuture<>();
        /** What was sent last; null while it pauses. */
        private C sent;
        private final int group;
        private final ResendPolicy resendPolicy;
        /** Whether silence means anything. */
        private final boolean counts;
        /** Whether it is one of those that are {@link #repeatable}. */
        private boolean repeated;
        private boolean ended;

        private Asked(ActorRef<C> target, Function<ActorRef<A>, C> request, Duration timeout) {
            this.target = target;
            this.request = request;
            this.deadlineNanos = System.nanoTime() + timeout.toNanos();
            C sample = request.apply(system.deadLetters());
            String entityId = sample.entityId();
            this.group = Integer.parseInt(entityId, 0, entityId.indexOf('.'), 10);
            this.resendPolicy = new ResendPolicy(sample.repeatable(), sample.waits(), sample.changes());
            this.counts = !sample.waits();
        }

        private void giveUp() {
            result.completeExceptionally(new TimeoutException("this node is leaving"));
        }

        private void ask() {
            if (leaving) {
                giveUp();
                return;
            }
            Duration left = Duration.ofNanos(Math.max(1_000_000, deadlineNanos - System.nanoTime()));
            Asking.ask(target, this::sending, left, system).whenComplete(this::answered);
        }

        private synchronized C sending(ActorRef<A> replyTo) {
            sent = request.apply(replyTo);
            long now = System.nanoTime();
            resendPolicy.sent(stability.of(group, now), now);
            return sent;
        }

        private void look() {
            C again;
            synchronized (this) {
                long now = System.nanoTime();
                PlacementStability.Status placement = stability.of(group, now);
                if (sent == null || !resendPolicy.isOverdue(placement, now) || !mayRepeat()) {
                    return;
                }
                resendPolicy.sentAgain(placement, now);
                again = sent;
            }
            target.tell(again);
        }

        private boolean mayRepeat() {
            repeated = !ended && (repeated || (counts ? repeatable : repeatableWaits).tryAcquire());
            return repeated;
        }

        private synchronized void end() {
            underWay.remove(this);
            ended = true;
            if (repeated) {
                (counts ? repeatable : repeatableWaits).release();
            }
        }

        private void answered(A answer, Throwable failure) {
            if (failure != null) {
                result.completeExceptionally(failure);
                return;
            }
            switch (answer instanceof Refusal refusal ? next(refusal) : Next.ANSWER) {
                case ANSWER -> result.complete(answer);
                case PAUSE -> { }
                case UNKNOWN -> result.completeExceptionally(
                        new TimeoutException("a partition may have done it, and does not answer"));
            }
        }

        private synchronized Next next(Refusal refusal) {
            sent = null;
            Duration pause = Duration.ofMillis(resendPolicy.pauseMillis());
            boolean again = resendPolicy.refused(refusal.error(), refusal.askAgain(), System.nanoTime());
            if (again && System.nanoTime() + pause.toNanos() < deadlineNanos && mayRepeat()) {
                system.scheduler().scheduleOnce(pause, this::ask, system.executionContext());
                return Next.PAUSE;
            }
            boolean unknown = refusal.error() == StorageErrorCode.SERVER_BUSY && resendPolicy.maybeDone(refusal.askAgain());
            return unknown ? Next.UNKNOWN : Next.ANSWER;
        }
    }
}
