package io.lazuli.fabric;

import static io.lazuli.fabric.FabricActors.answering;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.fabric.api.AddedJobService;
import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.CustomHost;
import io.lazuli.fabric.api.DeclaredVolumes;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Rebalancing;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.api.RestoreService;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.api.Tenure;
import io.lazuli.fabric.api.TrafficService;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.fabric.deployment.DeploymentInfos;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.VolumeDeclarations;
import io.lazuli.fabric.job.ClusterJobService;
import io.lazuli.fabric.project.ProjectRegistry;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.host.ExitCall;
import io.lazuli.host.FilledDisk;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.NodeId;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.service.identity.LivingDeployments;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.role.Route;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fabric as one node offers it: asks the deployments' entities, which decide and remember, and the controller, which
 * knows what runs. Keeps no state. {@link FabricAsking} bridges the time in which a shard or the controller moves.
 */
final class ClusterFabricService implements FabricService {

    static final int MAX_LOG_BYTES = 1 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(ClusterFabricService.class);
    /** Instances that take longer go on stopping while their node does. */
    private static final Duration SUSPEND_TIMEOUT = Duration.ofSeconds(7);
    /** A platform thread for each upload, of which the server admits few: it computes for long. */
    private static final Executor READING = task -> Thread.ofPlatform().name("package-check").daemon().start(task);

    private final ActorSystem<?> system;
    private final FabricAsking asking;
    private final FabricSettings settings;
    private final FabricActors actors;
    private final ClusterUpdateService updates;
    private final JobService jobs;
    private final DatabaseBinder databases;
    private final PackageSource packages;
    private final StoredState storedState;
    private final ProjectRegistry projects;
    private final Executor blocking;
    private final Fabric.Needs needs;

    ClusterFabricService(ActorSystem<?> system, Fabric.Needs needs, FabricActors actors) {
        this.needs = needs;
        this.storedState = needs.storedState();
        this.system = system;
        this.settings = needs.settings();
        this.asking = new FabricAsking(system, settings.requestTimeout());
        this.actors = actors;
        this.jobs = new ClusterJobService(asking, settings.askTimeout(), FormatLevels.of(system)::current, actors::askJobs);
        this.packages = needs.packages();
        this.databases = new DatabaseBinder(actors, needs.databases());
        this.updates = new ClusterUpdateService(actors, settings, packages, needs.secrets(), databases, jobs, needs.images());
        this.projects = needs.projects();
        this.blocking = needs.blocking();
    }

    @Override
    public FabricService as(Requester requester) {
        return new ClusterFabricService(system, needs, actors.as(requester));
    }

    @Override
    public CompletionStage<DeclaredVolumes> declaredVolumes(String name) {
        return answering(name, () -> actors.askDeployment(asking.deadlineNanos(), name, new DeploymentRequest.Get())
                .thenApply(VolumeDeclarations::of));
    }

    @Override
    public CompletionStage<Tenure> tenure(String name) {
        return answering(name, () -> actors.askDeployment(asking.deadlineNanos(), name, new DeploymentRequest.Get())
                .thenApply(DeploymentState::tenure));
    }

    @Override
    public CompletionStage<Optional<LivingDeployments.Deployment>> living(String name) {
        return answering(name, () -> actors.askDeployment(asking.deadlineNanos(), name, new DeploymentRequest.Get())
                .thenApply(state -> state.phase() != DeploymentState.Phase.ACTIVE ? Optional.empty()
                        : Optional.of(new LivingDeployments.Deployment(state.tenancy().project(), state.createdAtMillis()))));
    }

    @Override
    public CompletionStage<List<Holding>> holdings() {
        return FormatLevels.of(system).hasReached(FormatLevel.TEAMS) ? holdings(Optional.empty())
                : deployments().thenApply(all -> all.stream().map(info -> new Holding(info.name(),
                        new Tenancy(info.project(), "", false), Holding.ClaimState.DEPLOYED, 0, 0, false)).toList());
    }

    private CompletionStage<List<Holding>> holdings(Optional<String> packageDigest) {
        return FabricAsking.answering(() -> actors.reached(FormatLevel.TEAMS, "projects")
                .thenCompose(level -> actors.askController(asking.deadlineNanos(), ControllerReply.Holdings.class,
                        replyTo -> new Controller.ListHoldings(packageDigest, replyTo)))
                .thenApply(ControllerReply.Holdings::holdings));
    }

    @Override
    public CompletionStage<List<CustomHost>> customHosts() {
        return FabricAsking.answering(() -> actors.reached(FormatLevel.GATEWAY, "wildcard routes")
                .thenCompose(level -> actors.askController(
                        asking.deadlineNanos(), ControllerReply.CustomHosts.class, Controller.ListCustomHosts::new))
                .thenApply(ControllerReply.CustomHosts::hosts));
    }

    @Override
    public CompletionStage<Void> setTenancy(String name, Tenancy tenancy) {
        return actors.reached(FormatLevel.TEAMS, "projects")
                .thenCompose(level -> change(name, new DeploymentRequest.SetTenancy(tenancy, false)));
    }

    @Override
    public CompletionStage<Void> checkTenancy(String name, Tenancy tenancy) {
        return answering(name, () -> actors.reached(FormatLevel.TEAMS, "projects")
                .thenCompose(level -> actors.check(name, new DeploymentRequest.SetTenancy(tenancy, false)))
                .thenApply(checked -> null));
    }

    @Override
    public CompletionStage<Void> reserve(String name) {
        Requester within = Requester.within(actors.requester().project());
        return !FormatLevels.of(system).hasReached(FormatLevel.TEAMS) && within.project().equals(Resource.DEFAULT_PROJECT)
                ? CompletableFuture.completedStage(null)
                : answering(name, () -> projects.read().thenCompose(table -> actors.as(within)
                        .change(name, new DeploymentRequest.SetTenancy(table.get(within.project()).tenancy(), true)))
                        .thenApply(state -> null));
    }

    @Override
    public CompletionStage<Void> noteUpload(String digest) {
        Caller caller = actors.requester().caller();
        return caller.mayInCloud(Permission.OPERATE) ? CompletableFuture.completedStage(null)
                : projects.noteUpload(caller.principal(), digest).thenApply(noted -> null);
    }

    @Override
    public CompletionStage<Void> checkPackage(String digest) {
        Caller caller = actors.requester().caller();
        if (caller.mayInCloud(Permission.OPERATE)) {
            return CompletableFuture.completedStage(null);
        }
        return projects.hasUploaded(caller.principal(), digest).thenAcceptBoth(holdings(Optional.of(digest)), (sent, users) -> {
            if (!sent && users.stream().noneMatch(
                    user -> caller.may(Permission.OPERATE, Resource.deployment(user.name()), user.project()))) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "no package " + digest + " is stored; send it first");
            }
        });
    }

    @Override
    public CompletionStage<DeploymentInfo> deploy(
            String name, Path jar, Map<String, Integer> counts, Map<String, Map<String, String>> overrides,
            Map<String, List<Route>> routes) {
        return answering(name, () -> CompletableFuture
                .supplyAsync(() -> read(name, jar, Overrides.of(counts, overrides, routes, Map.of())), READING)
                .thenCompose(checked -> new VolumePathChecks(actors, packages)
                        .keysBelowApp(DeploymentState.absent(name), checked.roles())
                        .thenApplyAsync(keys -> keys.values().isEmpty() ? checked
                                : read(name, jar, checked.overrides().and(keys)), READING))
                .thenCompose(checked -> updates.admitImages(DeploymentState.absent(name), checked))
                .thenCompose(checked -> databases.bind(DeploymentState.absent(name), HistoryEntry.Cause.DEPLOY, checked, false))
                .thenApply(DatabaseBinder.Bound::pinned)
                .thenCompose(checked -> updates.withinImageQuota(DeploymentState.absent(name), checked, () -> actors
                        .create(name, checked, UUID.randomUUID().toString(), BuildChange.NONE, () -> store(name, checked, jar))
                        .thenCompose(state -> updates.noteImages(checked, state))))
                .thenApply(DeploymentInfos::withNothingReady));
    }

    @Override
    public CompletionStage<Void> setDrained(NodeId node, boolean drained) {
        return FabricAsking.answering(() -> actors.reached(FormatLevel.WEB_ROLES, "draining")
                .thenCompose(level -> actors.askController(asking.deadlineNanos(), ControllerReply.Acknowledged.class,
                        replyTo -> new Controller.SetDrained(node, drained, replyTo)))
                .thenApply(acknowledged -> null));
    }

    @Override
    public CompletionStage<Rebalancing> rebalance() {
        return askRebalancer(true);
    }

    @Override
    public CompletionStage<Rebalancing> rebalancing() {
        return askRebalancer(false);
    }

    private CompletionStage<Rebalancing> askRebalancer(boolean begin) {
        return FabricAsking.answering(() -> actors.reached(FormatLevel.SCALING, "rebalancing")
                .thenCompose(level -> actors.askController(asking.deadlineNanos(), ControllerReply.RebalancingTold.class,
                        replyTo -> new Controller.AskRebalancer(begin, replyTo)))
                .thenApply(ControllerReply.RebalancingTold::rebalancing));
    }

    @Override
    public CompletionStage<Void> suspendInstances(Duration duration) {
        if (!FormatLevels.of(system).hasReached(FormatLevel.WEB_ROLES)) {
            return CompletableFuture.completedStage(null);
        }
        return FabricAsking.answering(() -> Asking.<NodeAgentProtocol.Command, Done>askAll(
                NodeAgentProtocol.SERVICE_KEY, replyTo -> new NodeAgentProtocol.Suspend(duration, replyTo), SUSPEND_TIMEOUT, system)
                .thenApply(answers -> null));
    }

    private DeployablePackage read(String name, Path jar, Overrides overrides) {
        ListingPool.Account account = ListingPool.SHARED.open(tenant());
        try (account) {
            return DeployablePackage.read(name, jar, overrides, settings);
        } catch (ListingPool.BusyException e) {
            throw DeployablePackage.unreadable(e);
        }
    }

    private String tenant() {
        return actors.requester().caller().tenant().orElse("");
    }

    private CompletionStage<String> store(String name, DeployablePackage checked, Path jar) {
        return packages.store(jar, tenant()).handle((digest, failure) -> {
            if (checked.digest().equals(digest)) {
                return digest;
            }
            if (failure != null) {
                LOG.warn("the package of deployment '{}' could not be stored", name, failure);
                throw new FabricException(FabricErrorCode.UNAVAILABLE, "the package could not be stored: " + FabricAsking.rootMessage(failure), failure);
            }
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the package changed while it was being deployed; deploy it again");
        });
    }

    @Override
    public UpdateService updates() {
        return updates;
    }

    @Override
    public JobService jobs() {
        return jobs;
    }

    @Override
    public AddedJobService addedJobs() {
        return new ClusterAddedJobService(actors, jobs);
    }

    @Override
    public TrafficService traffic() {
        return new ClusterTrafficService(actors);
    }

    @Override
    public RestoreService restores() {
        return new ClusterRestoreService(actors, settings, packages, databases);
    }

    @Override
    public CompletionStage<List<DeploymentInfo>> deployments() {
        return FabricAsking.answering(() -> actors.askController(asking.deadlineNanos(), ControllerReply.Deployments.class, Controller.ListDeployments::new)
                .thenApply(ControllerReply.Deployments::deployments));
    }

    @Override
    public CompletionStage<List<Work>> work() {
        return FabricAsking.answering(() -> actors.reached(FormatLevel.APPLICATIONS, "the review of jobs and queues")
                .thenCompose(level ->
                        actors.askController(asking.deadlineNanos(), ControllerReply.WorkListed.class, Controller.ListWork::new))
                .thenApply(ControllerReply.WorkListed::work));
    }

    @Override
    public CompletionStage<DeploymentInfo> deployment(String name) {
        long deadline = asking.deadlineNanos();
        return answering(name, () -> actors.existing(deadline, name).thenCompose(state -> withReadiness(deadline, state)));
    }

    @Override
    public CompletionStage<DeploymentInfo> scale(String name, Map<String, Integer> counts) {
        long deadline = asking.deadlineNanos();
        return answering(name, () -> actors.change(name, new DeploymentRequest.Scale(counts))
                .thenCompose(state -> withReadiness(deadline, state).exceptionally(failure -> DeploymentInfos.withNothingReady(state))));
    }

    @Override
    public CompletionStage<Void> setHeld(String name, boolean held) {
        return actors.reached(FormatLevel.SCALING, "scale rules")
                .thenCompose(level -> change(name, new DeploymentRequest.SetHeld(held)));
    }

    @Override
    public CompletionStage<Void> setStopped(String name, boolean stopped) {
        return actors.reached(FormatLevel.BACKUPS, "stopped deployments")
                .thenCompose(level -> stopped ? CompletableFuture.completedStage(null) : updates.requireSupplies(name))
                .thenCompose(possible -> change(name, new DeploymentRequest.SetStopped(stopped)));
    }

    @Override
    public CompletionStage<Void> restart(InstanceKey instance) {
        return change(instance.deployment(), new DeploymentRequest.RestartInstance(instance.role(), instance.index()));
    }

    @Override
    public CompletionStage<Integer> restartRoles(String name, String role, String requestId, UpdatePolicy policy) {
        String marked = HistoryEntry.FOR_RESTART + requestId;
        return answering(name, () -> actors.reached(FormatLevel.APPLICATIONS, "rolling restarts")
                .thenCompose(level -> role.isEmpty() ? updates.restartIfBehind(name, marked, policy)
                        : CompletableFuture.completedStage(null))
                // The entity ignores a request id that it knows.
                .thenCompose(checked -> actors.change(name, new DeploymentRequest.StartRestart(marked, role, policy)))
                .thenApply(state -> state.versions().entryOf(marked).orElseThrow().version()));
    }

    @Override
    public CompletionStage<Boolean> hasStoredState(String name) {
        // The entity refuses a name that has gone to another project.
        return tenure(name).thenCompose(tenure -> FabricAsking.answering(() -> storedState.holdings(name)))
                .thenApply(StoredState.Holdings::any);
    }

    @Override
    public CompletionStage<NameState> nameState(String name) {
        return answering(name, () -> actors.askDeployment(asking.deadlineNanos(), name, new DeploymentRequest.Get())
                .thenApply(state -> new NameState(state.revision(), state.tenure().project(),
                        Optional.of(state.createdAtMillis()).filter(any -> state.phase() == DeploymentState.Phase.ACTIVE))));
    }

    @Override
    public CompletionStage<VolumeForecast> volumesAtRemoval(String name, Disposal wanted) {
        return answering(name, () -> actors.askDeployment(asking.deadlineNanos(), name, new DeploymentRequest.Get())
                .thenApplyAsync(state -> new VolumeForecast(volumeNames(name),
                        state.phase() == DeploymentState.Phase.REMOVING && wanted != Disposal.PURGE ? state.disposal() : wanted),
                        blocking));
    }

    private List<String> volumeNames(String name) {
        try {
            return needs.volumes().stream().flatMap(catalog -> catalog.of(name).stream()).filter(volume -> !volume.isDeleted())
                    .map(Volume::fullName).sorted().toList();
        } catch (RuntimeException e) {
            throw new FabricException(FabricErrorCode.UNAVAILABLE, "the store did not answer; try again", e);
        }
    }

    @Override
    public CompletionStage<Void> noteExit(ExitCall call) {
        InstanceKey instance = call.key();
        return change(instance.deployment(), new DeploymentRequest.NoteNodeEnded(
                instance.role(), instance.index(), call.generation(), call.node().value(), call.atMillis()));
    }

    @Override
    public CompletionStage<Boolean> noteFilledDisk(FilledDisk filled) {
        if (!FormatLevels.of(system).hasReached(FormatLevel.INTEGRITY)) {
            // A node of an earlier version would take it for an exit.
            return CompletableFuture.completedStage(false);
        }
        InstanceKey instance = filled.copy().key();
        DeploymentRequest note = new DeploymentRequest.NoteNodeEnded(
                instance.role(), instance.index(), filled.copy().generation(), filled.node().value(), filled.atMillis(), true);
        return answering(instance.deployment(), () -> actors.change(instance.deployment(), note).thenApply(state ->
                state.desiredCopies().stream().anyMatch(copy -> copy.isBarred() && copy.spec().copy().equals(filled.copy()))));
    }

    @Override
    public CompletionStage<StoredState.Fate> remove(String name, Disposal wanted) {
        if (wanted == Disposal.PURGE) {
            return answering(name, () -> actors.purge(name).thenApply(state -> StoredState.Fate.PURGED));
        }
        if (wanted == Disposal.REPLACE && !FormatLevels.of(system).hasReached(FormatLevel.VOLUMES)) {
            return remove(name, Disposal.DELETE_ALL);
        }
        // A node of an earlier version would forget the wish.
        Disposal disposal = FormatLevels.of(system).hasReached(FormatLevel.ROLE_STATE) ? wanted : Disposal.KEEP;
        return answering(name, () -> storedState.holdings(name).thenCompose(
                held -> actors.change(name, new DeploymentRequest.Remove(disposal)).thenApply(state -> held.fate(state.disposal()))));
    }

    private CompletionStage<Void> change(String name, DeploymentRequest request) {
        return answering(name, () -> actors.change(name, request).thenApply(state -> null));
    }

    @Override
    public CompletionStage<List<InstanceInfo>> instances(Optional<String> deployment) {
        long deadline = asking.deadlineNanos();
        return deployment.isEmpty() ? FabricAsking.answering(() -> instancesKnown(deadline, deployment))
                : answering(deployment.get(), () ->
                        actors.existing(deadline, deployment.get()).thenCompose(state -> instancesKnown(deadline, deployment)));
    }

    @Override
    public CompletionStage<LogText> readLog(InstanceKey instance, long offset, int maxBytes) {
        if (maxBytes < 1 || maxBytes > MAX_LOG_BYTES) {
            throw new IllegalArgumentException("1 to " + MAX_LOG_BYTES + " bytes of a log can be read at once, not " + maxBytes);
        }
        long deadline = asking.deadlineNanos();
        return answering(instance.deployment(), () -> actors.existing(deadline, instance.deployment())
                .thenCompose(state -> actors.askController(
                                deadline, ControllerReply.Located.class, replyTo -> new Controller.Locate(instance, replyTo))
                        .thenCompose(located -> actors.ask(located.agent(), (ActorRef<NodeAgentProtocol.LogPage> replyTo) ->
                                new NodeAgentProtocol.ReadLog(instance, offset, maxBytes, replyTo, state.tenure().number()))))
                .thenApply(page -> new LogText(page.key(), page.nextOffset(), page.text())));
    }

    @Override
    public CompletionStage<InstanceLocation> locate(InstanceKey instance) {
        long deadline = asking.deadlineNanos();
        return answering(instance.deployment(), () -> actors.existing(deadline, instance.deployment())
                .thenCompose(state -> actors.askController(
                        deadline, ControllerReply.Located.class, replyTo -> new Controller.Locate(instance, replyTo))
                        .thenApply(located -> new InstanceLocation(located.agent().path().address(), state.tenure(),
                                state.desiredCopies().stream()
                                        .filter(copy -> copy.spec().key().equals(instance))
                                        .filter(copy -> copy.use() != DesiredCopy.Use.STAGED)
                                        .map(copy -> copy.spec().generation()).toList()))));
    }

    private CompletionStage<List<InstanceInfo>> instancesKnown(long deadlineNanos, Optional<String> deployment) {
        return actors.askController(deadlineNanos, ControllerReply.Instances.class, replyTo -> new Controller.ListInstances(deployment, replyTo))
                .thenApply(ControllerReply.Instances::instances);
    }

    private CompletionStage<DeploymentInfo> withReadiness(long deadlineNanos, DeploymentState state) {
        return instancesKnown(deadlineNanos, Optional.of(state.name())).thenApply(instances -> DeploymentInfos.of(state, instances));
    }
}
