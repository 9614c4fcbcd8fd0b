package io.lazuli.fabric.job;

import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.JobProtocol.RunReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Coordinates the runs and schedules of one deployment. It persists what {@link JobPlanner} decides before it notifies anybody.
 */
final class JobCoordinator extends EventSourcedBehavior<JobCoordinator.Command, JobEvent, JobCoordinatorState> {

    /** A node's runs are lost when it has been no member for so many ticks. A new controller may not have heard of it yet. */
    private static final int MAX_MISSING_TICKS = 3;
    private static final int EVENTS_PER_SNAPSHOT = 100;
    private static final int SNAPSHOTS_KEPT = 2;
    private static final BackoffSupervisorStrategy RESTART =
            SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.2);

    sealed interface Command {}

    record Ask(JobRequest request, ActorRef<JobReply> replyTo) implements Command {}

    private record Reported(RunReport report) implements Command {}

    enum Wake implements Command { VIEW_CHANGED, TICK }

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Supplier<JobView> views;
    private final Consumer<JobCoordinatorState> stored;
    private final JobCoordinators.Dependencies dependencies;
    private final Map<NodeId, Integer> missingTicks = new HashMap<>();
    /** Nodes that were asked whether they take a run, and have not answered. */
    private final Set<NodeId> candidates = new HashSet<>();

    private JobCoordinator(
            ActorContext<Command> context, TimerScheduler<Command> timers, Supplier<JobView> views,
            Consumer<JobCoordinatorState> stored, JobCoordinators.Dependencies dependencies) {
        super(JobCoordinatorState.persistenceId(views.get().name()), RESTART);
        this.context = context;
        this.timers = timers;
        this.views = views;
        this.stored = stored;
        this.dependencies = dependencies;
    }

    /**
     * The view is read for each decision and not sent, so a coordinator that has waited for the journal acts on the newest.
     *
     * @param stored is given the state after each decision, once it is durable
     */
    static Behavior<Command> create(
            Supplier<JobView> views, Consumer<JobCoordinatorState> stored, JobCoordinators.Dependencies dependencies) {
        Behavior<Command> coordinator = Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new JobCoordinator(context, timers, views, stored, dependencies)));
        return Behaviors.supervise(coordinator).onFailure(RESTART);
    }

    @Override
    public JobCoordinatorState emptyState() {
        return JobCoordinatorState.EMPTY;
    }

    @Override
    public CommandHandler<Command, JobEvent, JobCoordinatorState> commandHandler() {
        return this::onCommand;
    }

    @Override
    public EventHandler<JobCoordinatorState, JobEvent> eventHandler() {
        return JobCoordinatorState::apply;
    }

    @Override
    public SignalHandler<JobCoordinatorState> signalHandler() {
        return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), state -> {
            // An answer that has waited for the journal does not show that its node still lives.
            candidates.clear();
            context.getSelf().tell(Wake.TICK);
        }).build();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, SNAPSHOTS_KEPT).withDeleteEventsOnSnapshot();
    }

    private Effect<JobEvent, JobCoordinatorState> onCommand(JobCoordinatorState before, Command command) {
        JobView view = views.get();
        if (before.epoch() > view.cloud().epoch()) {
            return Effect().none();
        }
        long nowMillis = dependencies.clock().epochMillis();
        JobPlanner planner = new JobPlanner(before, view, nowMillis);
        if (command instanceof Reported reported) {
            planner.hear(reported.report());
        } else if (command == Wake.TICK) {
            missingNodes(before, view).forEach(planner::lose);
        }
        Optional<DeploymentRequest> verdict = planner.plan();
        Runnable reply = serve(command, planner, new JobRequests(planner, view, nowMillis));
        List<JobEvent> events = planner.events();
        return (events.isEmpty() ? Effect().none() : Effect().persist(events)).thenRun((JobCoordinatorState after) -> {
            stored.accept(after);
            reply.run();
            if (command instanceof Wake || !events.isEmpty()) {
                logMissed(before, after, view);
                tellNodes(before, after, view);
                tellController(after, view, verdict);
            }
            boolean busy = view.deployment().migrating().isPresent()
                    || !after.cursors().isEmpty() || after.active().findAny().isPresent();
            if (busy && !timers.isTimerActive(Wake.TICK)) {
                timers.startSingleTimer(Wake.TICK, dependencies.tick());
            }
        });
    }

    /** Returns what is to be done when the events are stored. */
    private Runnable serve(Command command, JobPlanner planner, JobRequests requests) {
        if (command instanceof Ask ask) {
            JobReply reply = requests.answer(ask.request());
            return () -> ask.replyTo().tell(reply);
        }
        if (command instanceof Reported(RunReport report) && candidates.remove(report.node())) {
            planner.place(report);
        }
        return () -> {};
    }

    private List<NodeId> missingNodes(JobCoordinatorState state, JobView view) {
        List<NodeId> missing = state.busyNodes().stream().filter(node -> !view.cloud().members().contains(node)).toList();
        missingTicks.keySet().retainAll(missing);
        missing.forEach(node -> missingTicks.merge(node, 1, Integer::sum));
        return missing.stream().filter(node -> missingTicks.get(node) >= MAX_MISSING_TICKS).toList();
    }

    private void tellNodes(JobCoordinatorState before, JobCoordinatorState after, JobView view) {
        Set<NodeId> nodes = new HashSet<>(before.busyNodes());
        nodes.addAll(after.busyNodes());
        List<NodeId> open = after.active().filter(run -> run.isStartable(dependencies.clock().epochMillis()))
                .flatMap(run -> view.openNodes(run).stream()).distinct().toList();
        if (open.isEmpty()) {
            candidates.clear();
        } else {
            List<NodeId> unasked = open.stream().filter(node -> !candidates.contains(node)).toList();
            List<NodeId> choice = unasked.isEmpty() ? open : unasked;
            NodeId candidate = choice.get(dependencies.random().nextInt(choice.size()));
            candidates.add(candidate);
            nodes.add(candidate);
        }
        nodes.retainAll(view.cloud().agents().keySet());
        for (NodeId node : nodes) {
            List<JobProtocol.Order> orders =
                    after.active().filter(run -> run.isOn(node)).map(run -> run.order(view)).toList();
            view.cloud().agents().get(node).tell(new JobProtocol.Sync(
                    view.name(), after.revision(), orders, context.messageAdapter(RunReport.class, Reported::new)));
        }
    }

    private void tellController(JobCoordinatorState state, JobView view, Optional<DeploymentRequest> verdict) {
        List<JobCoordinators.Claim> claims = state.active().filter(run -> run.resources().isSet())
                .filter(run -> run.start().isPresent() || run.isStartable(dependencies.clock().epochMillis()))
                .filter(run -> run.start().isPresent() || view.awaitedRole(run).isEmpty())
                .map(run -> new JobCoordinators.Claim(run.key(view.name()), run.resources(), run.start().map(JobRun.Start::node),
                        run.volumeOwner(view.name()), run.isMigration(), run.role().options()))
                .toList();
        dependencies.controller().tell(new JobCoordinators.Notice(
                view.name(), view.deployment().revision(), state.active().map(JobRun::packageDigest).collect(Collectors.toSet()),
                verdict, claims));
    }

    private void logMissed(JobCoordinatorState before, JobCoordinatorState after, JobView view) {
        after.active().filter(run -> run.number() > before.lastNumber() && run.attempt() == 1 && run.cause().missed() > 0)
                .forEach(run -> context.getLog().warn("{} catches up on {} scheduled times that were missed, the first at {}",
                        run.name(view.name()), run.cause().missed(), Instant.ofEpochMilli(run.cause().dueMillis())));
    }
}
