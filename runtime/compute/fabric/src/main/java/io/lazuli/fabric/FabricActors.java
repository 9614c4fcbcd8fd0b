package io.lazuli.fabric;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.fabric.deployment.Deployment;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentPreconditions;
import io.lazuli.fabric.deployment.DeploymentReply;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Footprint;
import io.lazuli.fabric.deployment.ProjectAssignment;
import io.lazuli.fabric.job.JobReply;
import io.lazuli.fabric.job.JobRequest;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectRegistry;
import io.lazuli.fabric.project.WildcardRules;
import io.lazuli.fabric.volume.VolumeLookup;
import io.lazuli.fabric.volume.VolumeShares;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.ReservedHosts;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.RecipientRef;

/**
 * How the services of a node ask the deployments' entities and the controller, on behalf of one requester. Refusals become
 * {@link FabricException}s.
 */
final class FabricActors {

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private final FabricAsking asking;
    private final FormatLevel level;
    private final FabricSettings settings;
    private final ActorRef<Controller.Command> controller;
    private final Function<String, RecipientRef<Deployment.Command>> deployments;
    private final ProjectRegistry projects;
    private final StoredState storedState;
    private final VolumeLookup volumes;
    private final Requester requester;

    FabricActors(
            FabricAsking asking, FormatLevel level, FabricSettings settings, ActorRef<Controller.Command> controller,
            Function<String, RecipientRef<Deployment.Command>> deployments, ProjectRegistry projects, StoredState storedState,
            VolumeLookup volumes, Requester requester) {
        this.asking = asking;
        this.level = level;
        this.settings = settings;
        this.controller = controller;
        this.deployments = deployments;
        this.projects = projects;
        this.storedState = storedState;
        this.volumes = volumes;
        this.requester = requester;
    }

    FabricActors as(Requester other) {
        return new FabricActors(asking, level, settings, controller, deployments, projects, storedState, volumes, other);
    }

    VolumeLookup volumes() {
        return volumes;
    }

    Requester requester() {
        return requester;
    }

    /** The project of an existing deployment, or the one that a new deployment gets if it is admitted. */
    String projectOf(DeploymentState state) {
        return state.phase() == DeploymentState.Phase.ABSENT ? requester.admittedIn().orElse(requester.project())
                : state.tenancy().project();
    }

    /** Whether the code of that project runs in sandboxes. */
    CompletionStage<Boolean> hasSandbox(DeploymentState state) {
        return state.phase() != DeploymentState.Phase.ABSENT ? CompletableFuture.completedStage(state.tenancy().sandbox())
                : projects.read().thenApply(table -> table.find(projectOf(state)).filter(ProjectEntry::sandbox).isPresent());
    }

    CompletionStage<List<String>> networkWarnings(DeploymentState state, List<RoleSpec> roles) {
        if (roles.stream().noneMatch(role -> role.options().hasImage())) {
            return CompletableFuture.completedStage(List.of());
        }
        return projects.read().thenApply(table -> table.find(projectOf(state))
                .map(project -> NetworkAdmission.warnings(roles, project.tenancy())).orElse(List.of()));
    }

    DurabilityWarnings durabilityWarnings() {
        List<MemberFacts> members = new ClusterMembers(asking.system()).facts();
        return new DurabilityWarnings(members.stream().filter(node -> node.nodeRoles().contains(MemberFacts.STORAGE)).count(),
                members.stream().filter(node -> node.nodeRoles().contains(MemberFacts.COMPUTE)).count());
    }

    boolean hasReached(int formatLevel) {
        return level.hasReached(formatLevel);
    }

    UnsavedSurvey unsavedSurvey() {
        return new UnsavedSurvey(asking.system(), level);
    }

    Preflight preflight() {
        return new Preflight(asking.system(), level);
    }

    /** Does the work unless no deployment can have the name. */
    static <T> CompletionStage<T> answering(String name, Supplier<CompletionStage<T>> work) {
        if (!NAME.matcher(name).matches()) {
            return CompletableFuture.failedStage(new FabricException(FabricErrorCode.INVALID_NAME,
                    "the name of a deployment must have 1 to 63 characters: a-z, 0-9 and hyphens, none at its start or end"));
        }
        return FabricAsking.answering(work);
    }

    /** Looks up one key after the other. */
    static <K, V> CompletionStage<Map<K, V>> found(List<K> keys, Function<K, CompletionStage<Optional<V>>> lookUp) {
        CompletionStage<Map<K, V>> all = CompletableFuture.completedStage(new HashMap<>());
        for (K key : keys) {
            all = all.thenCompose(known -> lookUp.apply(key).thenApply(value -> {
                value.ifPresent(present -> known.put(key, present));
                return known;
            }));
        }
        return all;
    }

    long deadlineNanos() {
        return asking.deadlineNanos();
    }

    /** Waits a little: a cloud that has just been started or upgraded is about to reach the level. */
    CompletionStage<Void> reached(int formatLevel, String feature) {
        return asking.again(asking.deadlineNanos(), () -> level.hasReached(formatLevel)
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.failedStage(new FabricException(FabricErrorCode.UNAVAILABLE,
                        "not every node of the cloud is known to support " + feature + "; upgrade and start all nodes first")));
    }

    /** @param storePackage is called once the name is registered, which protects the package */
    CompletionStage<DeploymentState> create(String name, DeployablePackage checked, String requestId, BuildChange build,
            Supplier<CompletionStage<?>> storePackage) {
        DeploymentRequest deploy =
                new DeploymentRequest.Deploy(requestId, checked.digest(), checked.roles(), checked.overrides(), build);
        return reached(checked.formatLevel(), checked.feature())
                // A deploy that is refused here leaves no registration behind.
                .thenCompose(level -> asking.again(deadlineNanos(), () -> admit(name, deploy, Optional.empty())))
                .thenCompose(admitted -> createdProjects())
                .thenCompose(created -> askController(deadlineNanos(), ControllerReply.Registered.class,
                        replyTo -> new Controller.Register(
                                name, checked.digest(), replyTo, checked.webRoles(name), requester.project(), created)))
                .thenCompose(registered -> storePackage.get().whenComplete((stored, failure) -> {
                    if (failure != null) {
                        controller.tell(new Controller.CancelRegistration(name, registered.registration()));
                    }
                }))
                .thenCompose(stored -> change(name, deploy));
    }

    /** Fails if another deployment has one of the routes, or if the cloud has no room for them in that project. */
    CompletionStage<?> claimRoutes(String name, List<WebRoleInfo> roles, String project) {
        return createdProjects().thenCompose(created -> askController(deadlineNanos(), ControllerReply.Acknowledged.class,
                replyTo -> new Controller.ClaimRoutes(name, roles, replyTo, project, created)));
    }

    private CompletionStage<List<String>> createdProjects() {
        return asking.again(deadlineNanos(), projects::read).thenApply(table -> table.listed().stream().map(ProjectEntry::name)
                .filter(project -> !project.equals(Resource.DEFAULT_PROJECT)).toList());
    }

    /** Fails if the package does not fit the sandbox and network of the requester's project, or has another's host name. */
    CompletionStage<?> checkFit(String name, DeployablePackage checked) {
        DeploymentState free = DeploymentState.absent(name);
        DeploymentState wanted = free.apply(new DeploymentEvent.TenancyChanged(new Tenancy(requester.project(), "", false), 0))
                .apply(new DeploymentEvent.Deployed("", checked.digest(), checked.roles(), 0));
        Controller.Growth growth = new Controller.Growth(name, Optional.empty(), 0, Footprint.of(free, settings.cloudDomain()),
                Footprint.of(wanted, settings.cloudDomain()), Quotas.NONE);
        return projects.read().thenAccept(table -> table.find(requester.project()).ifPresent(own -> {
            Admission.checkIsolation(checked.roles(), own.name(), own.sandbox(), true);
            VolumeAdmission.requireSandbox(checked.roles(), own.name(), own.sandbox());
            NetworkAdmission.requireNetwork(checked.roles(), own.tenancy());
            NetworkAdmission.checkPublicPorts(checked.roles(), free, table, own.name(), ReservedHosts.of(asking.system()));
        })).thenCompose(possible -> checkWildcards(growth)).thenCompose(allowed -> admit(Optional.of(growth)));
    }

    /** What a new deployment of the requester would get. */
    CompletionStage<Tenancy> tenancyOfRequester() {
        return projects.read().thenApply(table -> table.get(requester.project()).tenancy());
    }

    /** Has the request admitted, if it needs that, and carried out. */
    CompletionStage<DeploymentState> change(String name, DeploymentRequest request) {
        if (!Admission.isNeeded(request)) {
            return askDeployment(deadlineNanos(), name, request).thenCompose(this::tellController);
        }
        String claim = UUID.randomUUID().toString();
        return asking.again(deadlineNanos(), () -> admit(name, request, Optional.of(claim)).thenCompose(
                        admission -> askOnce(name, admission.request(), admission.terms()).thenCompose(this::tellController)
                                .thenCompose(state -> admission.arrivesIn().isEmpty() ? CompletableFuture.completedStage(state)
                                        : projects.arrived(name, isMove(request)).thenCompose(told -> followNetwork(state)))))
                .whenComplete((state, failure) -> {
                    if (failure != null && !FabricAsking.isUnavailable(failure) && level.hasReached(FormatLevel.TEAMS)) {
                        controller.tell(new Controller.Withdraw(name, claim));
                    }
                });
    }

    /** The project may have got its network since the admission, while it could not yet see this deployment. */
    private CompletionStage<DeploymentState> followNetwork(DeploymentState state) {
        if (state.tenancy().network() || !level.hasReached(FormatLevel.NETWORKS)) {
            return CompletableFuture.completedStage(state);
        }
        return projects.read().thenCompose(table -> table.find(state.tenancy().project()).filter(ProjectEntry::network)
                .map(own -> as(Requester.within(own.name()))
                        .change(state.name(), new DeploymentRequest.SetTenancy(own.tenancy(), false)))
                .orElseGet(() -> CompletableFuture.completedStage(state)));
    }

    /** One attempt, for a request that needs no admission and is soon outdated. */
    CompletionStage<DeploymentState> changeOnce(String name, DeploymentRequest request) {
        return askOnce(name, request, DeploymentPreconditions.within(requester.admittedIn())).thenCompose(this::tellController);
    }

    private static boolean isMove(DeploymentRequest request) {
        return request instanceof DeploymentRequest.SetTenancy wanted && !wanted.takesFreeName();
    }

    /** Fails as {@link #change} would now, and changes nothing. */
    CompletionStage<?> check(String name, DeploymentRequest request) {
        return asking.again(deadlineNanos(), () -> admit(name, request, Optional.empty()));
    }

    /**
     * One attempt. A project that gets the name is read again behind the claim, and a removal of that project looks for claims
     * after it has closed it. So one of the two sees the other. The same holds for new hosts and the grants of wildcards.
     */
    private CompletionStage<Admission> admit(String name, DeploymentRequest request, Optional<String> claim) {
        return get(name).thenCompose(state -> projects.read()
                .thenApply(table ->
                        Admission.of(state, request, requester, table, settings, claim, ReservedHosts.of(asking.system())))
                .thenCompose(admission -> {
                    Optional<String> team = admission.arrivesIn().filter(project -> !project.equals(Resource.DEFAULT_PROJECT));
                    CompletionStage<?> admitted = admit(admission.growth());
                    if (claim.isPresent() && admission.growth().isPresent()) {
                        admitted = admitted.thenCompose(claimed -> checkWildcards(admission.growth().get()));
                    }
                    if (team.isPresent()) {
                        admitted = admitted.thenCompose(claimed -> refuseOlderState(state))
                                .thenCompose(free -> projects.read()).thenApply(table -> table.getOpen(team.get()));
                    }
                    if (claim.isPresent() && isMove(request) && admission.arrivesIn().isPresent()) {
                        admitted = admitted.thenCompose(claimed -> claimRoutes(name, List.of(), admission.arrivesIn().get()));
                    }
                    if (claim.isPresent() && request instanceof DeploymentRequest.SetTenancy
                            && admission.arrivesIn().isPresent()) {
                        admitted = admitted.thenCompose(claimed -> registerIfAbsent(state));
                    }
                    return admitted.thenApply(done -> admission);
                }));
    }

    private CompletionStage<?> checkWildcards(Controller.Growth growth) {
        List<String> added = growth.after().customHostsAddedTo(growth.before());
        return added.isEmpty() ? CompletableFuture.completedStage(null)
                : projects.read().thenAccept(table -> WildcardRules.requireAllowed(table, growth.after().project(), added));
    }

    private CompletionStage<?> admit(Optional<Controller.Growth> growth) {
        return growth.isEmpty() || !level.hasReached(FormatLevel.TEAMS) ? CompletableFuture.completedStage(null)
                : withStoredVolumes(growth.get()).thenCompose(whole -> askController(
                        deadlineNanos(), ControllerReply.Acknowledged.class, replyTo -> new Controller.Admit(whole, replyTo)));
    }

    /** The controller adds the volumes that deployments and other requests want. */
    private CompletionStage<Controller.Growth> withStoredVolumes(Controller.Growth growth) {
        return growth.quotas().maxVolumesMib() == 0 ? CompletableFuture.completedStage(growth)
                : askController(deadlineNanos(), ControllerReply.Holdings.class,
                        replyTo -> new Controller.ListHoldings(Optional.empty(), replyTo))
                        .thenCombine(volumes.all(), (listed, all) -> growth.withStoredVolumes(VolumeShares.stored(
                                growth.after().project(), all, listed.holdings(), Optional.of(growth.name()))));
    }

    private CompletionStage<?> refuseOlderState(DeploymentState state) {
        return hasOlderState(state).thenAccept(found -> {
            if (found) {
                throw new FabricException(
                        FabricErrorCode.OTHER_PROJECT, ProjectAssignment.textOfKept(state.name(), Resource.DEFAULT_PROJECT));
            }
        });
    }

    /** A restore by an earlier version left state under a name whose entity knows nothing. It is the default project's. */
    private CompletionStage<Boolean> hasOlderState(DeploymentState state) {
        return state.revision() > 0 ? CompletableFuture.completedStage(false)
                : storedState.holdings(state.name()).thenApply(StoredState.Holdings::any);
    }

    /** Removes the deployment if there is one, and frees its name. The controller may have forgotten that name. */
    CompletionStage<DeploymentState> purge(String name) {
        DeploymentRequest purge = new DeploymentRequest.Remove(StoredState.Disposal.PURGE);
        return reached(FormatLevel.TEAMS, "purging").thenCompose(level -> asking.again(deadlineNanos(), () -> get(name)
                        .thenCompose(state -> hasOlderState(state).thenCompose(found -> found && requester.admittedIn().isEmpty()
                                ? change(name, new DeploymentRequest.SetTenancy(Tenancy.DEFAULT, true))
                                : CompletableFuture.completedStage(state)))
                        .thenCompose(state -> state.tenure().held() ? registerIfAbsent(state)
                                : CompletableFuture.completedStage(state))
                        .thenCompose(state -> askOnce(
                                name, purge,
                                DeploymentPreconditions.within(requester.admittedIn()).at(state.revision(), state.tenancy())))))
                .thenCompose(this::tellController);
    }

    private CompletionStage<DeploymentState> registerIfAbsent(DeploymentState state) {
        return state.phase() != DeploymentState.Phase.ABSENT ? CompletableFuture.completedStage(state)
                : askController(deadlineNanos(), ControllerReply.Registered.class,
                        replyTo -> new Controller.Register(state.name(), "", replyTo)).thenApply(registered -> state);
    }

    private CompletionStage<DeploymentState> get(String name) {
        return askOnce(name, new DeploymentRequest.Get(), DeploymentPreconditions.within(requester.admittedIn()));
    }

    CompletionStage<DeploymentState> existing(long deadlineNanos, String name) {
        return askDeployment(deadlineNanos, name, new DeploymentRequest.Get()).thenApply(state -> {
            if (state.phase() == DeploymentState.Phase.ABSENT) {
                throw new FabricException(FabricErrorCode.DEPLOYMENT_NOT_FOUND, "there is no deployment named '" + name + "'");
            }
            return state;
        });
    }

    /** Lets the controller act at once; if it does not answer it finds the change by itself a little later. */
    CompletionStage<DeploymentState> tellController(DeploymentState state) {
        return ask(controller, (ActorRef<ControllerReply> replyTo) -> new Controller.DesiredChanged(state, replyTo))
                .handle((reply, failure) -> state);
    }

    CompletionStage<DeploymentState> askDeployment(long deadlineNanos, String name, DeploymentRequest request) {
        return asking.again(deadlineNanos, () -> askOnce(name, request, DeploymentPreconditions.within(requester.admittedIn())));
    }

    private CompletionStage<DeploymentState> askOnce(
            String name, DeploymentRequest request, DeploymentPreconditions preconditions) {
        Function<ActorRef<DeploymentReply>, Deployment.Command> question = replyTo ->
                new Deployment.Ask(request, replyTo, preconditions);
        return ask(deployments.apply(name), question).thenApply(reply -> switch (reply) {
            case DeploymentReply.Done done -> done.state();
            case DeploymentReply.Refused refused -> throw new FabricException(refused.code(), refused.message());
        });
    }

    CompletionStage<JobReply> askJobs(String name, JobRequest request) {
        return ask(controller, replyTo -> new Controller.AskJobs(name, request, replyTo, requester.admittedIn()));
    }

    <T extends ControllerReply> CompletionStage<T> askController(
            long deadlineNanos, Class<T> wanted, Function<ActorRef<ControllerReply>, Controller.Command> question) {
        return asking.again(deadlineNanos, () -> ask(controller, question).thenApply(reply -> {
            if (reply instanceof ControllerReply.Refused refused) {
                throw new FabricException(refused.code(), refused.message());
            }
            return wanted.cast(reply);
        }));
    }

    <M, R> CompletionStage<R> ask(RecipientRef<M> recipient, Function<ActorRef<R>, M> question) {
        return asking.ask(recipient, question, settings.askTimeout());
    }
}
