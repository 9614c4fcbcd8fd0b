package io.lazuli.builder.control;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.ReservedPool;
import io.lazuli.kernel.wire.WireMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the builds of one compute node equal to the catalog: it takes queued builds, and stops those that have ended there.
 * It reads the catalog when it is woken, and again and again only while a build waits or runs here.
 */
final class BuildRunner extends AbstractBehavior<BuildRunner.Command> {

    static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "build-runner");

    private static final Logger LOG = LoggerFactory.getLogger(BuildRunner.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration FLUSH_INTERVAL = Duration.ofMillis(250);
    /** For so long a queued build is left to its best node, which may have its cache. */
    private static final Duration HEAD_START = Duration.ofSeconds(10);
    private static final int MAX_PROBES = 32;

    sealed interface Command {}

    /** The catalog may have changed. */
    record Wake(ActorRef<Awake> replyTo) implements Command, WireMessage {}

    record Awake(String node) implements WireMessage {}

    record Probe(BuildNeeds needs, ActorRef<BuildOffer> replyTo) implements Command, WireMessage {}

    /** The node stops. The reply comes when the ends of its builds are stored. */
    record Leave(ActorRef<Done> replyTo) implements Command {}

    private enum Signal implements Command { POLL, POLL_FAILED, FLUSH, PROBED }

    private record Polled(List<BuildRecord> unfinished, Optional<BuildRecord> taken) implements Command {}

    private record Ended(String id) implements Command {}

    /** The node, as the runner needs it. */
    interface Machine {
        /** It blocks, as does the next. */
        BuildOffer offer(BuildNeeds needs);

        /** False while the node is drained or its disk is full. */
        boolean acceptsBuilds();

        Execution start(BuildRecord build);
    }

    /** One build on this node. No method blocks. */
    interface Execution {
        /** Completes when its processes are gone, and its end is stored or was given up. */
        CompletionStage<?> ended();

        /** Begins to store its log and its usage so far. */
        void flush();

        void stop();
    }

    /** @param sharing as {@link SharingProjects} */
    record Needs(String node, int slots, Supplier<Set<String>> sharing, BuildCatalog catalog, Machine machine, Clock clock) {}

    private final Needs needs;
    private final TimerScheduler<Command> timers;
    private final Map<String, Execution> running = new HashMap<>();
    /** The projects of those. A build keeps its slot until its processes are gone, also if the catalog says it has ended. */
    private final Map<String, String> projectsById = new HashMap<>();
    private final Map<String, Long> queuedSinceNanos = new HashMap<>();
    private boolean polling;
    private boolean pollAgain;
    private boolean leaving;
    private int probes;

    static Behavior<Command> create(Needs needs) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new BuildRunner(context, timers, needs)));
    }

    private BuildRunner(ActorContext<Command> context, TimerScheduler<Command> timers, Needs needs) {
        super(context);
        this.needs = needs;
        this.timers = timers;
        context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::onCommand)
                .onSignal(PostStop.class, signal -> stopAll()).onSignal(PreRestart.class, signal -> stopAll()).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Wake wake -> {
                wake.replyTo().tell(new Awake(needs.node()));
                poll();
            }
            case Probe probe -> probe(probe);
            case Leave leave -> leave(leave.replyTo());
            case Polled polled -> follow(polled);
            case Ended ended -> {
                running.remove(ended.id());
                projectsById.remove(ended.id());
                poll();
            }
            case Signal.POLL -> poll();
            case Signal.POLL_FAILED -> endPoll(true);
            case Signal.FLUSH -> flush();
            case Signal.PROBED -> probes--;
        }
        return this;
    }

    private void poll() {
        pollAgain = polling;
        if (polling || leaving) {
            return;
        }
        polling = true;
        Map<String, String> own = Map.copyOf(projectsById);
        Set<String> overdue = queuedSinceNanos.keySet().stream()
                .filter(id -> needs.clock().nanos() - queuedSinceNanos.get(id) >= HEAD_START.toNanos())
                .collect(Collectors.toSet());
        getContext().pipeToSelf(CompletableFuture.supplyAsync(() -> read(needs, own, overdue), Thread::startVirtualThread),
                (polled, failure) -> {
                    if (failure != null) {
                        LOG.debug("the builds cannot be read now", failure);
                    }
                    return failure == null ? polled : Signal.POLL_FAILED;
                });
    }

    /** Runs outside the actor. Only a poll starts a build, so one that is not among {@code own} does not run. */
    private static Polled read(Needs needs, Map<String, String> own, Set<String> overdue) {
        List<BuildRecord> unfinished = needs.catalog().unfinished();
        unfinished.stream().filter(build -> build.runsOn(needs.node()) && !own.containsKey(build.id())).forEach(build ->
                needs.catalog().end(build, BuildState.LOST, needs.node() + " was restarted or cut off; deploy again"));
        if (own.size() >= needs.slots() || unfinished.stream().noneMatch(build -> build.candidates().contains(needs.node()))) {
            return new Polled(unfinished, Optional.empty());
        }
        ReservedPool slots = ReservedPool.of(needs.slots(), own.values(), needs.sharing().get());
        boolean takes = BuildQueue.next(needs.node(), slots, unfinished, overdue).isPresent() && needs.machine().acceptsBuilds();
        return new Polled(unfinished, takes ? needs.catalog().take(needs.node(), slots, overdue) : Optional.empty());
    }

    private void follow(Polled polled) {
        Set<String> wanted = ids(polled, build -> build.runsOn(needs.node()));
        running.keySet().stream().filter(id -> !wanted.contains(id)).forEach(id -> running.get(id).stop());
        Set<String> queued = ids(polled, build -> build.candidates().contains(needs.node()));
        queuedSinceNanos.keySet().retainAll(queued);
        queued.forEach(id -> queuedSinceNanos.putIfAbsent(id, needs.clock().nanos()));
        polled.taken().filter(build -> !leaving).ifPresent(this::start);
        endPoll(!running.isEmpty() || !queued.isEmpty());
    }

    private static Set<String> ids(Polled polled, Predicate<BuildRecord> wanted) {
        return polled.unfinished().stream().filter(wanted).map(BuildRecord::id).collect(Collectors.toSet());
    }

    private void endPoll(boolean repeats) {
        polling = false;
        if (pollAgain) {
            poll();
        } else if (repeats) {
            timers.startSingleTimer(Signal.POLL, POLL_INTERVAL);
        }
    }

    private void start(BuildRecord build) {
        Execution execution = needs.machine().start(build);
        running.put(build.id(), execution);
        projectsById.put(build.id(), build.project());
        getContext().pipeToSelf(execution.ended(), (done, failure) -> new Ended(build.id()));
        pollAgain = true;
        flush();
    }

    private void flush() {
        running.values().forEach(Execution::flush);
        if (!running.isEmpty()) {
            timers.startSingleTimer(Signal.FLUSH, FLUSH_INTERVAL);
        }
    }

    /** Whoever gets no answer takes the node for busy. */
    private void probe(Probe probe) {
        if (probes >= MAX_PROBES || leaving) {
            return;
        }
        probes++;
        getContext().pipeToSelf(CompletableFuture.runAsync(() -> probe.replyTo().tell(needs.machine().offer(probe.needs())),
                task -> Thread.ofPlatform().name("build-probe").daemon().start(task)), (done, failure) -> {
                    if (failure != null) {
                        LOG.warn("this node cannot tell what it can build", failure);
                    }
                    return Signal.PROBED;
                });
    }

    private void leave(ActorRef<Done> replyTo) {
        leaving = true;
        stopAll();
        CompletableFuture.allOf(running.values().stream().map(execution -> execution.ended().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)).whenComplete((done, failure) -> replyTo.tell(Done.done()));
    }

    private Behavior<Command> stopAll() {
        running.values().forEach(Execution::stop);
        return this;
    }
}
