package io.lazuli.database.agent;

import io.lazuli.database.board.AgentReport;
import io.lazuli.database.board.AgentRequest;
import io.lazuli.database.engine.Engines;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.plan.Planner;
import io.lazuli.database.plan.Report;
import io.lazuli.database.plan.StorageNodes;
import io.lazuli.kernel.BroadcastPace;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.MemberFacts;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Passes orders to the copies of its node, their reports to the supervisors, and what they serve to all nodes. It is silent until
 * the node has a copy or was asked for its engine.
 */
public final class Agent {

    private static final Executor MAY_BLOCK = Thread::startVirtualThread;

    /** @param supervisors takes the id of a database and a report for it */
    public record Dependencies(
            Copies copies, Engines engines, String faultDomain, Clock clock, BiConsumer<String, Report> supervisors) {}

    private sealed interface Command {}

    private record Asked(AgentRequest request) implements Command {}

    private record Changed(String id) implements Command {}

    private record Subscribers(Set<ActorRef<AgentReport>> all) implements Command {}

    private record Searched(EngineOffer offer, ActorRef<AgentRequest.EngineFound> replyTo) implements Command {}

    private enum Tick implements Command { TICK }

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Dependencies dependencies;
    private final Copies copies;
    private final ActorRef<AgentRequest> requests;
    private final BroadcastPace pace = new BroadcastPace();
    private Set<ActorRef<AgentReport>> subscribers = Set.of();
    private Optional<EngineOffer> offer = Optional.empty();
    private Optional<AgentReport> told = Optional.empty();
    private CompletableFuture<EngineOffer> search = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> diskPoll = CompletableFuture.completedFuture(null);
    private boolean nameWasTaken;

    private Agent(ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
        this.context = context;
        this.timers = timers;
        this.dependencies = dependencies;
        this.copies = dependencies.copies();
        this.requests = context.messageAdapter(AgentRequest.class, Asked::new);
        ActorRef<Command> self = context.getSelf();
        copies.onChange(id -> self.tell(new Changed(id)));
        context.getSystem().receptionist().tell(Receptionist.register(AgentRequest.KEY, requests));
        // All adapters of an actor are one reference, and the receptionist fails if a registered one subscribes.
        ActorRef<Receptionist.Listing> subscriber = context.spawn(Behaviors.receiveMessage(listing -> {
            self.tell(new Subscribers(Set.copyOf(listing.getServiceInstances(AgentReport.KEY))));
            return Behaviors.same();
        }), "subscriber");
        context.getSystem().receptionist().tell(Receptionist.subscribe(AgentReport.KEY, subscriber));
    }

    public static Behavior<?> create(Dependencies dependencies) {
        return Behaviors.<Command>setup(context ->
                Behaviors.withTimers(timers -> Behaviors.receiveMessage(new Agent(context, timers, dependencies)::onCommand)));
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Asked asked -> onRequest(asked.request());
            case Changed changed -> {
                announce(false);
                Optional.ofNullable(copies.workers().get(changed.id())).ifPresent(worker -> report(changed.id(), worker));
            }
            case Subscribers listed -> {
                subscribers = listed.all();
                announce(true);
            }
            case Searched searched -> {
                offer = Optional.of(searched.offer());
                announce(false);
                searched.replyTo().tell(new AgentRequest.EngineFound(searched.offer()));
            }
            case Tick tick -> {
                if (diskPoll.isDone()) {
                    diskPoll = CompletableFuture.runAsync(copies::pollDisk, MAY_BLOCK);
                }
                announce(true);
                copies.workers().forEach(this::report);
            }
        }
        return Behaviors.same();
    }

    private void onRequest(AgentRequest request) {
        switch (request) {
            case AgentRequest.ApplyOrder apply -> copies.obey(apply.order());
            case AgentRequest.FindEngine find -> {
                if (search.isDone()) {
                    search = CompletableFuture.supplyAsync(dependencies.engines()::offer, MAY_BLOCK);
                }
                context.pipeToSelf(search, (found, failure) -> new Searched(failure == null ? found
                        : new EngineOffer(copies.host().node(), List.of(), Failures.cause(failure).toString()), find.replyTo()));
            }
            case AgentRequest.AwaitReplicated wait -> Optional.ofNullable(copies.workers().get(wait.id())).ifPresentOrElse(
                    worker -> worker.awaitReplicated(wait), () -> wait.replyTo().tell(new AgentRequest.Answer(false)));
            case AgentRequest.ReadLog read -> Optional.ofNullable(copies.workers().get(read.id())).ifPresentOrElse(
                    worker -> worker.readLog(read),
                    () -> read.replyTo().tell(new AgentRequest.LogRead(List.of(), "it has no copy of that database")));
            case AgentRequest.StopWithCloud stop -> {
                copies.stopWithCloud(stop.withinMillis());
                copies.workers().forEach(this::report);
                stop.replyTo().tell(new AgentRequest.Answer(true));
            }
        }
    }

    private void report(String id, CopyWorker worker) {
        if (ownsItsName()) {
            worker.report().ifPresent(report -> dependencies.supervisors().accept(id, report));
        }
    }

    /** A copied directory can join the original's cluster. It would get the orders that are meant for the original. */
    private boolean ownsItsName() {
        Cluster cluster = Cluster.get(context.getSystem());
        Member self = cluster.selfMember();
        String name = copies.host().node();
        Optional<Member> owner = StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(member -> MemberFacts.ofClusterRoles(member.getRoles()).node().value().equals(name))
                .min(Member.ageOrdering());
        boolean taken = owner.filter(member -> !member.address().equals(self.address())).isPresent();
        if (taken && !nameWasTaken) {
            context.getLog().warn("{} is {} already, so this node runs no databases", owner.get().address(), name);
        }
        nameWasTaken = taken;
        return owner.isPresent() && !taken;
    }

    private void announce(boolean mayRepeat) {
        Collection<CopyWorker> workers = copies.workers().values();
        if (told.isEmpty()) {
            if (workers.isEmpty() && offer.isEmpty()) {
                return;
            }
            timers.startTimerWithFixedDelay(Tick.TICK, Duration.ofMillis(Planner.REPORT_INTERVAL_MILLIS));
        }
        List<AgentReport.Listing> listings = workers.stream().flatMap(worker -> worker.published().stream())
                .map(last -> AgentReport.Listing.of(last.definition(), last.report())).toList();
        AgentReport agentReport = new AgentReport(new StorageNodes.Site(copies.host(), dependencies.faultDomain(),
                offer.map(EngineOffer::majorVersions).orElse(List.of()), workers.size(),
                (int) listings.stream().filter(AgentReport.Listing::writes).count(),
                offer.map(EngineOffer::extensions).orElse(Map.of())), requests, listings);
        if ((mayRepeat || !told.equals(Optional.of(agentReport))) && ownsItsName()
                && pace.isDue(agentReport, subscribers, dependencies.clock().nanos())) {
            subscribers.forEach(reportCache -> reportCache.tell(agentReport));
        }
        told = Optional.of(agentReport);
    }
}
