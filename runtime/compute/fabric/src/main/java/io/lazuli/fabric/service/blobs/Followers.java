package io.lazuli.fabric.service.blobs;

import io.lazuli.fabric.service.blobs.ContainerSteps.Step;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The containers that one feed follows, for one thread. Each has at most one step under way or answered, which bounds all queues
 * here. They take turns, so a large or failing one holds up no other.
 */
final class Followers {

    /** Of containers whose blobs are being listed. The others mostly wait for a change, which costs little. */
    static final int MAX_LISTING_AT_ONCE = 16;
    /** Shorter failures are usual while a node fails over. */
    static final long PROBLEM_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** A cursor moves on without messages too, and the stored one must not expire. */
    static final long STORE_AFTER_NANOS = TimeUnit.HOURS.toNanos(1);

    /** An empty answer that comes sooner has not waited, and is not asked for again at once. */
    private static final long MIN_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Logger LOG = LoggerFactory.getLogger(Followers.class);

    record Answer(String container, Step step) {}

    private static final class Follower {
        final String container;
        Position position;
        /** Null unless a step is under way or answered. */
        CompletableFuture<Step> step;
        long askedNanos;
        /** Null if the position was not stored since it was loaded. */
        Long storedNanos;
        /** Empty unless the last step has failed. */
        String failure = "";
        long failingSinceNanos;

        Follower(String container, Position position) {
            this.container = container;
            this.position = position;
        }
    }

    private final BiFunction<String, Position, CompletableFuture<Step>> steps;
    private final int maxContainers;
    private final Clock clock;
    private final Map<String, Follower> byName = new TreeMap<>();
    private final Deque<Follower> toList = new ArrayDeque<>();
    private final List<Follower> listing = new ArrayList<>();
    /** Until the next search. */
    private final List<Follower> resting = new ArrayList<>();
    private final BlockingDeque<Follower> answered = new LinkedBlockingDeque<>();
    /** Of the last search. The wait for a container that was replaced might not end soon. */
    private Map<String, Long> numbers = Map.of();
    private int leftOut;

    Followers(BiFunction<String, Position, CompletableFuture<Step>> steps, int maxContainers, Clock clock,
            Map<String, Position> stored) {
        this.steps = steps;
        this.maxContainers = maxContainers;
        this.clock = clock;
        stored.forEach(this::add);
    }

    /**
     * Follows these containers from now on. Over the limit, those that it follows already stay.
     *
     * @return those that are gone or replaced
     */
    List<String> follow(SortedMap<String, Long> containers) {
        List<String> gone = byName.keySet().stream().filter(name -> !containers.containsKey(name)
                || !numbers.getOrDefault(name, containers.get(name)).equals(containers.get(name))).toList();
        numbers = containers;
        gone.stream().map(byName::remove).forEach(this::drop);
        containers.keySet().stream().filter(name -> !byName.containsKey(name))
                .limit(Math.max(0, maxContainers - byName.size())).toList().forEach(name -> add(name, Position.START));
        leftOut = containers.size() - byName.size();
        List<Follower> rested = List.copyOf(resting);
        resting.clear();
        rested.forEach(this::schedule);
        return gone;
    }

    /** The next step that has been answered, which is then passed to {@link #advance} or {@link #postpone}. */
    Optional<Answer> next(long maxWaitNanos) throws InterruptedException {
        while (listing.size() < MAX_LISTING_AT_ONCE && !toList.isEmpty()) {
            listing.add(toList.peek());
            ask(toList.remove());
        }
        Follower follower = answered.poll(maxWaitNanos, TimeUnit.NANOSECONDS);
        if (follower == null || !follower.equals(byName.get(follower.container))) {
            return Optional.empty();
        }
        if (follower.step.isCompletedExceptionally()) {
            failed(follower, follower.step.handle((step, failure) -> Failures.cause(failure)).join());
            return Optional.empty();
        }
        follower.failure = "";
        return Optional.of(new Answer(follower.container, follower.step.join()));
    }

    boolean hasAnswer() {
        return !answered.isEmpty();
    }

    void postpone(Answer answer) {
        answered.addFirst(byName.get(answer.container()));
    }

    /** The messages of the step are durable. Returns the new position if it is worth storing. */
    Optional<Position> advance(Answer answer) {
        Follower follower = byName.get(answer.container());
        Step step = answer.step();
        long nowNanos = clock.nanos();
        boolean worth = !step.next().equals(follower.position) && (!step.messages().isEmpty()
                || follower.position.listing().isPresent() || follower.storedNanos == null
                || nowNanos - follower.storedNanos >= STORE_AFTER_NANOS);
        follower.storedNanos = worth ? Long.valueOf(nowNanos) : follower.storedNanos;
        follower.position = step.next();
        endStep(follower);
        if (step.more() || nowNanos - follower.askedNanos >= MIN_WAIT_NANOS) {
            schedule(follower);
        } else {
            resting.add(follower);
        }
        return worth ? Optional.of(step.next()) : Optional.empty();
    }

    FeedRows.Status status() {
        String problem = leftOut > 0
                ? (byName.size() + leftOut) + " containers match, but only " + byName.size() + " are followed"
                : byName.values().stream()
                        .filter(one -> !one.failure.isEmpty() && clock.nanos() - one.failingSinceNanos >= PROBLEM_AFTER_NANOS)
                        .findFirst().map(one -> "the container " + one.container + " cannot be read: " + one.failure).orElse("");
        return new FeedRows.Status(
                byName.size(), (int) byName.values().stream().filter(one -> one.position.listing().isPresent()).count(), problem);
    }

    /** Ends all waits. */
    void close() {
        byName.values().forEach(this::drop);
    }

    private void add(String container, Position position) {
        Follower follower = new Follower(container, position);
        byName.put(container, follower);
        resting.add(follower);
    }

    private void drop(Follower follower) {
        if (follower.step != null) {
            follower.step.cancel(false);
        }
        endStep(follower);
        toList.remove(follower);
        resting.remove(follower);
        answered.remove(follower);
    }

    private void schedule(Follower follower) {
        if (follower.position.listing().isPresent()) {
            toList.add(follower);
        } else {
            ask(follower);
        }
    }

    private void ask(Follower follower) {
        follower.askedNanos = clock.nanos();
        follower.step = steps.apply(follower.container, follower.position);
        CompletionStage<Step> asked = follower.step;
        asked.whenComplete((step, failure) -> answered.add(follower));
    }

    private void endStep(Follower follower) {
        follower.step = null;
        listing.remove(follower);
    }

    private void failed(Follower follower, Throwable failure) {
        if (follower.failure.isEmpty()) {
            follower.failingSinceNanos = clock.nanos();
            LOG.debug("the changes of the container {} cannot be read now", follower.container, failure);
        }
        follower.failure = failure.toString().lines().findFirst().orElse("?");
        endStep(follower);
        resting.add(follower);
    }
}
