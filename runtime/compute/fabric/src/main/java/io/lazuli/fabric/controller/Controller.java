package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.BlobFeeds;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.api.VolumeShare;
import io.lazuli.fabric.controller.ControllerReply.Acknowledged;
import io.lazuli.fabric.controller.ControllerReply.Refused;
import io.lazuli.fabric.deployment.Deployment;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Footprint;
import io.lazuli.fabric.deployment.ProjectAssignment;
import io.lazuli.fabric.job.JobCoordinators;
import io.lazuli.fabric.job.JobReply;
import io.lazuli.fabric.job.JobRequest;
import io.lazuli.fabric.scaler.Scaler;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The fabric controller, one in the cluster: sees to it that what runs is what shall run. It reads every deployment,
 * hears every node agent, and tells each agent the whole list of what to run.
 *
 * <pre>
 *              epoch raised,                   every compute node has reported
 *   LOADING ── every deployment read ──▶ SETTLING ── or settle-timeout has passed ──▶ RUNNING
 * </pre>
 *
 * After settle-timeout, nodes that are still silent are told nothing, and what they may be running is placed nowhere else.
 * Nothing is assigned before RUNNING, so that a fail-over finds out where instances are before it decides where they
 * shall be, and moves none. Survives a crash: the {@link Directory}. Bounded: {@link Names} by {@code max-deployments},
 * reads in flight by {@link DeploymentReader#MAX_READS}, one unanswered assignment for each node.
 */
public final class Controller extends AbstractBehavior<Controller.Command> {

    public sealed interface Command {}

    /**
     * Says that somebody is about to deploy under this name: answered Registered or Refused. Without a digest, the name is about
     * to be purged or given to a project while it has no deployment.
     *
     * @param project as in {@link ClaimRoutes}, so also {@code createdProjects}
     */
    public record Register(String name, String packageDigest, ActorRef<ControllerReply> replyTo, List<WebRoleInfo> webRoles,
            String project, List<String> createdProjects) implements Command, WireMessage {

        public Register {
            // A node of an earlier version sends none.
            project = project == null ? "" : project;
            createdProjects = createdProjects == null ? List.of() : List.copyOf(createdProjects);
        }

        public Register(String name, String packageDigest, ActorRef<ControllerReply> replyTo) {
            this(name, packageDigest, replyTo, List.of(), "", List.of());
        }
    }

    /**
     * Says that an update is about to give a deployment these routes, or a move is about to take those that it has to another
     * project: answered Acknowledged or Refused.
     *
     * @param project that has the deployment afterwards. It is empty for a restore, which may take the reserve of other projects
     * @param createdProjects all projects but {@code default}
     */
    public record ClaimRoutes(String name, List<WebRoleInfo> webRoles, ActorRef<ControllerReply> replyTo, String project,
            List<String> createdProjects) implements Command, WireMessage {

        public ClaimRoutes {
            // A node of an earlier version sends none.
            project = project == null ? "" : project;
            createdProjects = createdProjects == null ? List.of() : List.copyOf(createdProjects);
        }
    }

    /**
     * What a request would make of a deployment.
     *
     * @param claim names the request; empty to ask only whether it would be admitted
     * @param revision to which alone the change will be made
     * @param quotas of the project that it has afterwards
     * @param storedVolumes of that project, by deployment; empty if it has no quota for them
     */
    public record Growth(String name, Optional<String> claim, long revision, Footprint before, Footprint after, Quotas quotas,
            Map<String, List<VolumeShare>> storedVolumes) {

        public Growth {
            // A node of an earlier version sends none.
            storedVolumes = storedVolumes == null ? Map.of() : Map.copyOf(storedVolumes);
        }

        public Growth(String name, Optional<String> claim, long revision, Footprint before, Footprint after, Quotas quotas) {
            this(name, claim, revision, before, after, quotas, Map.of());
        }

        public Growth withStoredVolumes(Map<String, List<VolumeShare>> stored) {
            return new Growth(name, claim, revision, before, after, quotas, stored);
        }
    }

    /** Answered Acknowledged or Refused. This and the next two from the format level {@code TEAMS} on. */
    public record Admit(Growth growth, ActorRef<ControllerReply> replyTo) implements Command, WireMessage {}

    /** The request has failed for good, so its routes and its share of the quotas are free. */
    public record Withdraw(String name, String claim) implements Command, WireMessage {}

    /** @param packageDigest lists only the deployments that need this package */
    public record ListHoldings(Optional<String> packageDigest, ActorRef<ControllerReply> replyTo)
            implements Command, WireMessage {}

    /** Answered CustomHosts or Refused, from the format level {@code GATEWAY} on. */
    public record ListCustomHosts(ActorRef<ControllerReply> replyTo) implements Command, WireMessage {}

    /** Answered Acknowledged when it is durable, or Refused. */
    public record SetDrained(NodeId node, boolean drained, ActorRef<ControllerReply> replyTo) implements Command, WireMessage {}

    /** Answered RebalancingTold or Refused, from the format level {@code SCALING} on. @param begin false only to ask */
    public record AskRebalancer(boolean begin, ActorRef<ControllerReply> replyTo) implements Command, WireMessage {}

    /** The deploy that was registered has failed for good. */
    public record CancelRegistration(String name, long registration) implements Command, WireMessage {}

    /** A deployment has this state now, durably: answered Acknowledged. */
    public record DesiredChanged(DeploymentState state, ActorRef<ControllerReply> replyTo) implements Command, WireMessage {}

    public record ListDeployments(ActorRef<ControllerReply> replyTo) implements Command, WireMessage {}

    public record ListInstances(Optional<String> deployment, ActorRef<ControllerReply> replyTo) implements Command, WireMessage {}

    /** Answered WorkListed or Refused, from the format level {@code APPLICATIONS} on. */
    public record ListWork(ActorRef<ControllerReply> replyTo) implements Command, WireMessage {}

    /** Answered Located or Refused. */
    public record Locate(InstanceKey instance, ActorRef<ControllerReply> replyTo) implements Command, WireMessage {}

    /** @param admittedIn the request is refused if another project has the name */
    public record AskJobs(String deployment, JobRequest request, ActorRef<JobReply> replyTo, Optional<String> admittedIn)
            implements Command, WireMessage {

        public AskJobs(String deployment, JobRequest request, ActorRef<JobReply> replyTo) {
            this(deployment, request, replyTo, Optional.empty());
        }
    }

    private record JobsHeard(JobCoordinators.Notice notice) implements Command {}

    /** All compute nodes there are now. */
    public record MembersChanged(List<ComputeMember> members) implements Command {
        public MembersChanged {
            members = List.copyOf(members);
        }
    }

    private record EpochRaised(DirectoryState state) implements Command {}

    record NameRegistered(DirectoryState state, Register request) implements Command {}

    record RegisteringFailed(Register request) implements Command {}

    /** @param state what the entity answered, empty if it did not */
    record AbsenceChecked(String name, long registration, Optional<DeploymentState> state) implements Command {}

    record NameForgotten(DirectoryState state, String name) implements Command {}

    record ForgettingFailed(String name) implements Command {}

    record DeploymentRead(String name, Optional<DeploymentState> state) implements Command {}

    record UpdateAnswered(String name, Optional<DeploymentState> state) implements Command {}

    record ReadAgain(String name) implements Command {}

    record StateDisposed(String name, long revision, Optional<Throwable> failure) implements Command {}

    record RemovalConfirmed(String name, Optional<DeploymentState> state) implements Command {}

    /** @param state empty if the directory did not answer */
    record DrainStored(long sequence, Optional<DirectoryState> state, ActorRef<ControllerReply> replyTo) implements Command {}

    private record Reported(NodeReport report) implements Command {}

    record AssignmentAnswered(NodeId node, ActorRef<NodeAgentProtocol.Command> agent, Optional<NodeReport> report)
            implements Command {}

    record VolumesChanged(InstanceKey instance) implements Command {}

    record VolumesRead(VolumeDriver.Reading reading) implements Command {}

    record VolumesFailed(Throwable failure) implements Command {}

    enum Tick implements Command { RAISE_EPOCH, SETTLE, SETTLE_TIMEOUT, PLAN, UPDATES, RESYNC, VOLUMES }

    private final FabricSettings settings;
    private final DeploymentReader reader;
    private final Agents agents;
    private final ActorRef<Directory.Command> directory;
    private final ActorRef<PackageCollector.Command> collector;
    private final Names names;
    private final UpdateDriver updates;
    private final JobCoordinators jobs;
    private final ScaledRoles scaledRoles;
    private final Fleet fleet = new Fleet();
    private final NodeDrains drains;
    private final RemovalDriver removals;
    private final VolumeDriver volumes;
    private final PlanDriver plans;
    private final ControllerStartup startup;

    /**
     * @param deployments the entity of a deployment, by its name
     * @param watcher becomes a child that sends {@link MembersChanged}
     * @param scaler is given this controller
     * @param blobFeeds its keeper becomes a child
     */
    public static Behavior<Command> create(
            FabricSettings settings, Clock clock, Function<String, RecipientRef<Deployment.Command>> deployments,
            Function<ActorRef<? super MembersChanged>, Behavior<?>> watcher, PackageSource packages, StoredState storedState,
            Function<ActorRef<Command>, Scaler.Surroundings> scaler, BlobFeeds blobFeeds, VolumeRecords volumeRecords) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new Controller(
                context, timers, settings, clock, deployments, watcher, packages, storedState, scaler, blobFeeds,
                volumeRecords)));
    }

    private Controller(
            ActorContext<Command> context, TimerScheduler<Command> timers, FabricSettings settings, Clock clock,
            Function<String, RecipientRef<Deployment.Command>> deployments,
            Function<ActorRef<? super MembersChanged>, Behavior<?>> watcher, PackageSource packages, StoredState storedState,
            Function<ActorRef<Command>, Scaler.Surroundings> scaler, BlobFeeds blobFeeds, VolumeRecords volumeRecords) {
        super(context);
        ActorRef<BlobFeeds.Wanted> feedKeeper = context.spawn(blobFeeds.keeper(), "blob-feeds");
        this.scaledRoles = new ScaledRoles(context, fleet, scaler.apply(context.getSelf()), clock);
        this.settings = settings;
        this.reader = new DeploymentReader(context, timers, settings, deployments);
        this.jobs = new JobCoordinators(context, settings, clock, context.messageAdapter(JobCoordinators.Notice.class, JobsHeard::new));
        this.updates = new UpdateDriver(
                fleet, reader, clock, context.getSystem().settings().config(), FormatLevels.of(context.getSystem()));
        this.agents = new Agents(context, settings.askTimeout(), fleet, context.messageAdapter(NodeReport.class, Reported::new));
        this.directory = context.spawn(Directory.create(clock), "directory");
        context.watch(directory);
        this.names = new Names(context, settings, clock, fleet, directory, this::checkAbsence);
        this.drains = new NodeDrains(context, settings.askTimeout(), fleet, directory);
        this.removals = new RemovalDriver(context, fleet, names, reader, storedState, this::takeNote);
        this.volumes = new VolumeDriver(context, timers, fleet, volumeRecords);
        this.plans = new PlanDriver(context, timers, settings.planDelay(), clock, fleet, names,
                new PlanDriver.Targets(agents, jobs, scaledRoles, feedKeeper, removals, updates, volumes));
        this.startup = new ControllerStartup(timers, settings, clock, fleet, reader, agents, plans::plan);
        this.collector = context.spawn(PackageCollector.create(settings, clock, deployments, packages), "packages");
        context.watch(context.spawn(watcher.apply(context.getSelf()), "members"));
        raiseEpoch();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> close()).onSignal(PreRestart.class, signal -> close()).build();
    }

    private Behavior<Command> close() {
        volumes.close();
        return this;
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Register register -> onRegister(register);
            case ClaimRoutes claim -> claim.replyTo().tell(startup.isLoading() ? starting() : names.claimRoutes(claim));
            case Admit admit -> admit.replyTo().tell(startup.isLoading() ? starting() : names.admit(admit.growth()));
            case Withdraw withdraw -> names.withdraw(withdraw);
            case ListCustomHosts list -> list.replyTo().tell(startup.isLoading() ? starting() : names.customHosts());
            case ListHoldings list -> list.replyTo().tell(
                    startup.isLoading() ? starting() : new ControllerReply.Holdings(names.holdings(list.packageDigest())));
            case UpdateAnswered answered -> onUpdateAnswered(answered);
            case CancelRegistration cancel -> names.cancel(cancel);
            case DesiredChanged changed -> onDesiredChanged(changed);
            case ListDeployments list -> list.replyTo().tell(
                    startup.isLoading() ? starting() : new ControllerReply.Deployments(fleet.deploymentInfos()));
            case ListInstances list -> list.replyTo().tell(
                    startup.isLoading() ? starting() : new ControllerReply.Instances(fleet.instanceInfos(list.deployment())));
            case ListWork list -> list.replyTo().tell(startup.isLoading() ? starting()
                    : jobs.work(names.all().stream().map(fleet::deployment).toList()).map(scaledRoles::added)
                            .<ControllerReply>map(ControllerReply.WorkListed::new).orElseGet(Controller::starting));
            case Locate locate -> locate.replyTo().tell(startup.isLoading() ? starting() : agents.locate(locate.instance()));
            case AskJobs ask when ProjectAssignment.isForeign(fleet.deployment(ask.deployment()), ask.admittedIn()) -> ask.replyTo()
                    .tell(new JobReply.Refused(FabricErrorCode.OTHER_PROJECT, ProjectAssignment.textOfForeign(ask.deployment())));
            case AskJobs ask -> jobs.ask(fleet.deployment(ask.deployment()), ask.request(), ask.replyTo());
            case JobsHeard(JobCoordinators.Notice notice) -> {
                notice.verdict().ifPresent(verdict -> updates.submitVerdict(notice.deployment(), verdict));
                if (jobs.hear(notice)) {
                    fleet.claimed(notice.deployment(), notice.claims());
                    news();
                }
            }
            case SetDrained request when !startup.isRunning() -> request.replyTo().tell(starting());
            case SetDrained request -> drains.onSetDrained(request);
            case AskRebalancer ask -> onAskRebalancer(ask);
            case DrainStored stored -> onDrainStored(stored);
            case MembersChanged changed -> onMembersChanged(changed);
            case EpochRaised raised -> onEpochRaised(raised);
            case NameRegistered registered -> names.onRegistered(registered);
            case RegisteringFailed failed -> Names.onRegisteringFailed(failed);
            case AbsenceChecked checked -> onAbsenceChecked(checked);
            case NameForgotten forgotten -> names.onForgotten(forgotten);
            case ForgettingFailed failed -> names.onForgettingFailed(failed);
            case DeploymentRead read -> onDeploymentRead(read);
            case ReadAgain again -> reader.read(again.name());
            case StateDisposed disposed -> removals.onStateDisposed(disposed);
            case RemovalConfirmed confirmed -> removals.onRemovalConfirmed(confirmed);
            case Reported reported -> onReport(reported.report());
            case AssignmentAnswered answered -> onAssignmentAnswered(answered);
            case VolumesChanged changed -> volumes.onChanged(changed.instance());
            case VolumesFailed failed -> volumes.onFailed(failed.failure());
            case VolumesRead read -> {
                volumes.onRead(read.reading());
                news();
            }
            case Tick tick -> onTick(tick);
        }
        return this;
    }

    /** Plans at once, or a run that starts right after the answer would still get the drained node. */
    private void onDrainStored(DrainStored stored) {
        drains.onDrainStored(stored);
        volumes.readAll();
        if (startup.isRunning()) {
            plans.plan();
        }
    }

    private void onTick(Tick tick) {
        switch (tick) {
            case RAISE_EPOCH -> raiseEpoch();
            case SETTLE -> {
                volumes.readOutdated();
                startup.onSettleTick();
            }
            case SETTLE_TIMEOUT -> startup.onSettleTimeout();
            case PLAN -> plans.plan();
            case UPDATES -> plans.driveUpdates();
            case RESYNC -> onResync();
            case VOLUMES -> volumes.onPoll();
        }
    }

    private void onRegister(Register register) {
        if (startup.isLoading()) {
            register.replyTo().tell(starting());
        } else if (removals.isFreeing(register.name())) {
            // The end of the removal would forget the new registration.
            register.replyTo().tell(Names.beingFreed());
        } else {
            names.register(register);
        }
    }

    /** The next step begins at once. The timer stays, so that the steps of many updates still share their plans. */
    private void onUpdateAnswered(UpdateAnswered answered) {
        boolean wasDue = plans.isPlanDue();
        updates.onAnswered(answered.name());
        answered.state().ifPresent(this::takeNote);
        if (!wasDue && plans.isPlanDue()) {
            plans.plan();
        }
    }

    private void onDesiredChanged(DesiredChanged changed) {
        takeNote(changed.state());
        changed.replyTo().tell(new Acknowledged());
    }

    private void onAskRebalancer(AskRebalancer ask) {
        ask.replyTo().tell(!startup.isRunning() || plans.isSuperseded() ? starting() : plans.rebalance(ask.begin()));
    }

    private static Refused starting() {
        return new Refused(FabricErrorCode.UNAVAILABLE, "the fabric controller is starting; try again in a moment");
    }

    private void onMembersChanged(MembersChanged changed) {
        agents.onMembers(changed.members());
        startup.onMembersChanged();
        volumes.readAll();
        news();
    }

    private void raiseEpoch() {
        getContext().ask(
                DirectoryState.class, directory, settings.askTimeout(), Directory.RaiseEpoch::new,
                (state, failure) -> state == null ? Tick.RAISE_EPOCH : new EpochRaised(state));
    }

    private void onEpochRaised(EpochRaised raised) {
        names.start(raised.state());
        fleet.drained(raised.state().drainedNodes());
        getContext().getLog().info("fabric controller of epoch {} reads {} deployments", names.epoch(), names.all().size());
        reader.readFirst(names.all());
        startup.settleIfAllRead();
    }

    private void checkAbsence(String name, long registration) {
        reader.ask(name, new DeploymentRequest.Get(), (asked, state) -> new AbsenceChecked(asked, registration, state));
    }

    private void onAbsenceChecked(AbsenceChecked checked) {
        checked.state().ifPresent(this::takeNote);
        names.onAbsenceChecked(checked);
    }

    private void onDeploymentRead(DeploymentRead read) {
        reader.onRead(read);
        read.state().ifPresent(this::takeNote);
        startup.settleIfAllRead();
    }

    private void takeNote(DeploymentState state) {
        if (names.all().contains(state.name()) && fleet.update(state)) {
            names.onChanged(state);
            if (VolumeSites.hasVolumes(state)) {
                volumes.readOutdated();
            }
            news();
        }
    }

    private void onReport(NodeReport report) {
        if (!startup.isLoading()) {
            plans.checkEpoch(report);
        }
        if (fleet.report(report)) {
            news();
            if (startup.isRunning()) {
                // An instance's time of being Ready counts from this call.
                plans.driveUpdates();
            }
        }
    }

    /** Something that matters has changed. */
    private void news() {
        if (startup.isRunning()) {
            plans.planSoon();
        } else if (!startup.isLoading()) {
            startup.runIfSettled();
        }
    }

    private void onAssignmentAnswered(AssignmentAnswered answered) {
        if (agents.onAnswered(answered)) {
            answered.report().ifPresent(this::onReport);
            news();
        }
    }

    private void onResync() {
        names.all().forEach(reader::read);
        names.forgetAbandoned();
        if (!plans.isSuperseded()) {
            jobs.withPackagesOfRuns(fleet.packagesNeeded())
                    .ifPresent(needed -> collector.tell(new PackageCollector.Collect(names.all(), needed)));
        }
        agents.resync();
        agents.warnOfSilentNodes();
        plans.plan();
        volumes.onResync();
    }
}
