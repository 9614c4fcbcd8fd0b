package io.lazuli.fabric.scaler;

import io.lazuli.fabric.api.Backlogs;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.deployment.DeploymentRequest.AutoScale;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.agent.NodeUse;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.web.GatewayDemand;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.actor.typed.receptionist.Receptionist;

/**
 * Reads the load of the roles that follow a rule, and asks their deployments for other counts. It is a child of the controller,
 * and is idle while no role has a rule. Nothing survives a crash: the counts are in the deployments, and a new scaler waits a
 * whole {@code shrink-after} before it lowers one. One read of each metric and one change of each deployment are under
 * way at most.
 */
public final class Scaler extends AbstractBehavior<Scaler.Command> {
    /** Also how often the queue or hub of a role at zero is read. */
    private static final Duration TICK = Duration.ofMillis(200);

    private static final long READ_PERIOD_MILLIS = 800;

    public sealed interface Command {}

    /** All roles that follow a rule now. */
    public record Watch(List<Watched> roles) implements Command {}

    /**
     * @param uses what the instances of all nodes use
     * @param change carries a decision out as far as quotas allow. It gives the quota's refusal, or an empty text
     */
    public record Surroundings(
            Backlogs backlogs, Supplier<CompletionStage<List<NodeUse>>> uses,
            BiFunction<String, AutoScale, CompletionStage<String>> change) {}

    private record Id(String deployment, long createdAtMillis, String role) {
        static Id of(Watched watched) {
            return new Id(watched.deployment(), watched.createdAtMillis(), watched.role().name());
        }
    }

    private record Read(Id id, Reading reading, OptionalLong value, Optional<Throwable> failure) implements Command {}

    private record CpuSample(int millicores, long atMillis) {}

    private record UsesRead(List<NodeUse> uses) implements Command {}

    private record GatewaysListed(Receptionist.Listing listing) implements Command {}

    private record Reported(GatewayDemand.Report report) implements Command {}

    private record Changed(Id id, String quotaProblem, Optional<Throwable> failure) implements Command {}

    private enum Tick implements Command { INSTANCE }

    private final TimerScheduler<Command> timers;
    private final Surroundings surroundings;
    private final Clock clock;
    private final Consumer<Map<String, List<Work.Scaling>>> statuses;
    private final ActorRef<GatewayDemand.Report> reportAdapter;
    private final Map<Id, ScaledRole> roles = new LinkedHashMap<>();
    private final Set<String> changing = new HashSet<>();
    private final GatewayReports reports = new GatewayReports();
    private final Reading usesReading = new Reading();
    private final Map<CopyId, CpuSample> cpu = new HashMap<>();
    private Set<ActorRef<GatewayDemand.Ask>> gateways = Set.of();

    /** @param statuses is given what the rules need, by deployment, several times a second */
    public static Behavior<Command> create(
            Surroundings surroundings, Clock clock, Consumer<Map<String, List<Work.Scaling>>> statuses) {
        return Behaviors.<Command>supervise(Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new Scaler(context, timers, surroundings, clock, statuses)))).onFailure(SupervisorStrategy.restart());
    }

    private Scaler(ActorContext<Command> context, TimerScheduler<Command> timers, Surroundings surroundings, Clock clock,
            Consumer<Map<String, List<Work.Scaling>>> statuses) {
        super(context);
        this.timers = timers;
        this.surroundings = surroundings;
        this.clock = clock;
        this.statuses = statuses;
        this.reportAdapter = context.messageAdapter(GatewayDemand.Report.class, Reported::new);
        context.getSystem().receptionist().tell(Receptionist.subscribe(
                GatewayDemand.KEY, context.messageAdapter(Receptionist.Listing.class, GatewaysListed::new)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Watch(List<Watched> watched) -> onWatch(watched);
            case Tick tick -> onTick();
            case Read read -> onRead(read);
            case UsesRead(List<NodeUse> uses) -> {
                usesReading.ended(OptionalLong.empty());
                uses.forEach(node -> node.instances()
                        .forEach(use -> cpu.put(use.copy(), new CpuSample(use.cpuMillicores(), nowMillis()))));
            }
            case GatewaysListed(Receptionist.Listing listing) -> gateways = listing.getAllServiceInstances(GatewayDemand.KEY);
            case Reported(GatewayDemand.Report report) -> {
                reports.hear(report, nowMillis());
                roles.values().stream().filter(role -> role.watched().count() == 0 && role.watched().readsRequests())
                        .forEach(this::decide);
            }
            case Changed changed -> onChanged(changed);
        }
        return this;
    }

    private void onWatch(List<Watched> watched) {
        roles.keySet().retainAll(watched.stream().map(Id::of).collect(Collectors.toSet()));
        watched.forEach(one -> roles.computeIfAbsent(Id.of(one), id -> new ScaledRole(one)).watch(one));
        if (roles.isEmpty()) {
            timers.cancelAll();
            statuses.accept(Map.of());
        } else if (!timers.isTimerActive(Tick.INSTANCE)) {
            timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
            onTick();
        }
    }

    private void onTick() {
        reports.expire(nowMillis());
        cpu.values().removeIf(sample -> nowMillis() - sample.atMillis() > Reading.MAX_AGE_MILLIS);
        if (roles.values().stream().anyMatch(role -> role.watched().readsRequests())) {
            gateways.forEach(gateway -> gateway.tell(new GatewayDemand.Ask(reportAdapter)));
        }
        if (roles.values().stream().anyMatch(role -> role.watched().rule().cpuPercent() > 0 && role.watched().count() > 0)
                && usesReading.begin(READ_PERIOD_MILLIS, nowMillis())) {
            getContext().pipeToSelf(surroundings.uses().get(), (uses, failure) -> new UsesRead(uses == null ? List.of() : uses));
        }
        roles.values().forEach(role -> {
            readBacklogs(role);
            decide(role);
        });
        statuses.accept(roles.values().stream().collect(Collectors.groupingBy(role -> role.watched().deployment(),
                Collectors.flatMapping(role -> role.status().stream(), Collectors.toList()))));
    }

    private void readBacklogs(ScaledRole role) {
        Watched watched = role.watched();
        Backlogs backlogs = surroundings.backlogs();
        if (!watched.queue().isEmpty()) {
            read(watched, role.messages, () -> backlogs.queue(watched.tenancy(), watched.queue()).thenApply(queue ->
                    OptionalLong.of(queue.exists() || !watched.rule().queue().isEmpty() ? queue.messages() : Load.NO_QUEUE)));
        }
        if (watched.readsWork()) {
            read(watched, role.work, () -> backlogs.openWork(watched.tenancy(), watched.deployment(), watched.role().name())
                    .thenApply(OptionalLong::of));
        }
    }

    private void read(Watched watched, Reading reading, Supplier<CompletionStage<OptionalLong>> source) {
        if (reading.begin(watched.count() == 0 ? 0 : READ_PERIOD_MILLIS, nowMillis())) {
            getContext().pipeToSelf(source.get(),
                    (value, failure) -> new Read(Id.of(watched), reading, value, Optional.ofNullable(failure)));
        }
    }

    private void onRead(Read read) {
        if (read.failure().isEmpty()) {
            read.reading().ended(read.value());
            Optional.ofNullable(roles.get(read.id())).ifPresent(this::decide);
        } else if (read.reading().failed()) {
            getContext().getLog().warn("the load of {}/{} cannot be read: {}", read.id().deployment(), read.id().role(),
                    FabricAsking.rootMessage(read.failure().get()));
        }
    }

    private void decide(ScaledRole role) {
        Watched watched = role.watched();
        long nowMillis = nowMillis();
        Load load = new Load(role.messages.at(nowMillis), reports.of(watched, gateways.size()), role.work.at(nowMillis),
                cpu.keySet().containsAll(watched.ready())
                        ? OptionalLong.of(watched.ready().stream().mapToLong(copy -> cpu.get(copy).millicores()).sum())
                        : OptionalLong.empty());
        role.decide(load, nowMillis, clock.epochMillis()).filter(decided -> changing.add(watched.deployment()))
                .ifPresent(decided -> getContext().pipeToSelf(surroundings.change().apply(watched.deployment(), decided),
                        (problem, failure) -> new Changed(Id.of(watched), problem, Optional.ofNullable(failure))));
    }

    private void onChanged(Changed changed) {
        changing.remove(changed.id().deployment());
        if (changed.failure().isPresent()) {
            getContext().getLog().warn("the count of {}/{} cannot be changed now: {}", changed.id().deployment(),
                    changed.id().role(), FabricAsking.rootMessage(changed.failure().get()));
        } else if (roles.containsKey(changed.id())) {
            roles.get(changed.id()).noteQuota(changed.quotaProblem(), nowMillis());
        }
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanos());
    }
}
