package io.lazuli.fabric;

import static io.lazuli.fabric.DeployablePackage.explained;
import static io.lazuli.fabric.FabricActors.answering;
import static io.lazuli.fabric.FabricActors.found;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.BuildInputs;
import io.lazuli.fabric.api.EndingCommand;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.ImageAccess;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.api.UpdateService.Accepted;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.api.UpdateService.CurrentRole;
import io.lazuli.fabric.api.UpdateService.IfExists;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.fabric.deployment.AddedJobRules;
import io.lazuli.fabric.deployment.BuildLedger;
import io.lazuli.fabric.deployment.CallableRoles;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import io.lazuli.fabric.deployment.ReplacedPrograms;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.RoleKeys;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the next version of a deployment, which {@link VersionPreparer} makes, and hands it to the deployment's entity. Keeps no
 * state: until the entity has stored the update nothing has changed, and afterwards the controller carries it out.
 */
final class ClusterUpdateService implements UpdateService {

    private final FabricActors actors;
    private final FabricSettings settings;
    private final PackageSource packages;
    private final DatabaseBinder databases;
    private final JobService jobs;
    private final ImageAccess images;
    private final VolumeChecks volumes;
    private final VolumePathChecks volumePaths;
    private final VersionPreparer preparer;
    private final DeploymentBuilds builds;
    private final PackageWarnings packageWarnings;

    ClusterUpdateService(FabricActors actors, FabricSettings settings, PackageSource packages, SecretValues secrets,
            DatabaseBinder databases, JobService jobs, ImageAccess images) {
        this.images = images;
        this.databases = databases;
        this.jobs = jobs;
        this.volumes = new VolumeChecks(actors);
        this.volumePaths = new VolumePathChecks(actors, packages);
        this.preparer = new VersionPreparer(actors, settings, packages, secrets, volumePaths);
        this.builds = new DeploymentBuilds(actors, secrets);
        this.packageWarnings = new PackageWarnings(packages, PackageWarnings.MAX_WAIT);
        this.actors = actors;
        this.settings = settings;
        this.packages = packages;
    }

    @Override
    public CompletionStage<Accepted> deploy(String name, String packageDigest, IfExists ifExists, Change change) {
        if (ifExists == IfExists.STAGE) {
            return once(name, change, state -> update(state, Cause.STAGE, packageDigest, change));
        }
        return answering(name, () -> actors.askDeployment(actors.deadlineNanos(), name, new DeploymentRequest.Get())
                .thenCompose(found -> {
                    if (found.requestId().equals(change.requestId())) {
                        return CompletableFuture.completedStage(new Accepted(Effect.CREATED, 1));
                    }
                    if (found.phase() == Phase.ACTIVE && ifExists == IfExists.REFUSE) {
                        throw new FabricException(
                                FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS, DeploymentState.textOfExisting(name));
                    }
                    return found.phase() == Phase.ACTIVE
                            ? once(name, change, state -> update(state, Cause.DEPLOY, packageDigest, change))
                            : builds.check(found, change).thenCompose(passed -> create(name, packageDigest, change))
                                    .exceptionallyCompose(failure -> unlessCreatedMeanwhile(name, change, failure));
                }));
    }

    /**
     * An earlier attempt goes on after its client has given up, perhaps on another node. It may succeed while this one is being
     * checked. Only the entity knows whose request has taken the name.
     */
    private CompletionStage<Accepted> unlessCreatedMeanwhile(String name, Change change, Throwable failure) {
        return FabricAsking.isUnavailable(failure) ? CompletableFuture.failedStage(failure)
                : anyState(name).thenCompose(now -> now.phase() == Phase.ACTIVE && now.requestId().equals(change.requestId())
                        ? CompletableFuture.completedStage(new Accepted(Effect.CREATED, 1))
                        : CompletableFuture.failedStage(failure));
    }

    private CompletionStage<Accepted> create(String name, String digest, Change change) {
        DeploymentState absent = DeploymentState.absent(name);
        return preparer.prepare(absent, Cause.DEPLOY, digest, Overrides.NONE, change)
                .thenCompose(checked -> admitImages(absent, checked))
                .thenCompose(checked -> withWarnings(packageWarnings.unusedFiles(name, checked.spec()), withinImageQuota(
                        absent, checked, () -> preflight(absent, Cause.DEPLOY, checked, change)
                        .thenCompose(warnings -> databases.bind(absent, Cause.DEPLOY, checked, change.createDatabases())
                                .thenCompose(bound -> actors
                                        .create(name, bound.pinned(), change.requestId(), change.build(), () -> keep(digest))
                                        .thenCompose(state -> noteImages(checked, state))
                                        .thenApply(state -> new Accepted(Effect.CREATED, 1, warnings)
                                                .warning(bound.warnings())))))));
    }

    /** The change does not wait for the warnings, and its failure is answered at once. */
    static CompletionStage<Accepted> withWarnings(CompletionStage<List<String>> warnings, CompletionStage<Accepted> change) {
        return change.thenCompose(accepted -> warnings.thenApply(accepted::warning));
    }

    @Override
    public CompletionStage<String> nameOf(String packageDigest) {
        return FabricAsking.answering(() -> preparer.manifest(packageDigest).thenApply(PackageManifest::name));
    }

    @Override
    public CompletionStage<List<String>> settableKeys() {
        return FabricAsking.answering(() -> actors.reached(FormatLevel.APPLICATIONS, "keys that are set by hand")
                .thenApply(level -> RoleKeys.SETTABLE));
    }

    @Override
    public CompletionStage<Accepted> set(String name, Change change) {
        return once(name, change, state -> update(state, Cause.SET, state.packageDigest(), change)
                .thenApply(accepted -> accepted.warning(IneffectiveSettings.ofBuilds(state, change))));
    }

    @Override
    public CompletionStage<Accepted> followRule(String name, String role, Change change) {
        return once(name, change, state -> {
            RoleSpec found = state.current().role(role).orElseThrow(() -> new FabricException(
                    FabricErrorCode.ROLE_NOT_FOUND, "deployment '" + name + "' has no role '" + role + "'; it has "
                            + state.roles().stream().map(RoleSpec::name).collect(Collectors.joining(", "))));
            if (!found.scaleRule().isSet() && change.overrides().keys().getOrDefault(role, Map.of()).keySet().stream()
                    .noneMatch(key -> key.startsWith("scale."))) {
                throw new FabricException(FabricErrorCode.INVALID_COUNT,
                        "role '" + role + "' has no scale rule; give it one, for example with --min 1 --max 10");
            }
            if (change.keepsOverrides()) {
                return actors.change(name, new DeploymentRequest.FollowRule(role))
                        .thenApply(changed -> new Accepted(Effect.UNCHANGED, changed.versions().number()));
            }
            return start(state, Cause.SET, state.packageDigest(), current -> current.withoutCounts(role::equals), change);
        });
    }

    @Override
    public CompletionStage<Accepted> rollBack(String name, int version, Change change) {
        return once(name, change, state -> switches().rollBack(state, version, change));
    }

    @Override
    public CompletionStage<Accepted> swap(String name, Change change) {
        return once(name, change, state -> switches().swap(state, change));
    }

    private VersionSwitches switches() {
        return new VersionSwitches(this, preparer, actors, volumes, databases, packageWarnings);
    }

    @Override
    public CompletionStage<BuildInputs> openBuild(String name, Change change) {
        return answering(name, () -> anyState(name).thenCompose(state -> builds.open(state, change)));
    }

    @Override
    public CompletionStage<Accepted> resume(String name) {
        return withState(name, state -> {
            int version = state.versions().history().getLast().version();
            return actors.change(name, new DeploymentRequest.ResumeUpdate(version))
                    .thenApply(changed -> new Accepted(Effect.UPDATING, version));
        });
    }

    @Override
    public CompletionStage<Void> discardStaged(String name) {
        return withState(name, state -> actors.change(name, new DeploymentRequest.DiscardStaged()).thenApply(changed -> null));
    }

    @Override
    public CompletionStage<Collection<CallableRole>> callableRoles(String name) {
        return answering(name, () -> actors.reached(FormatLevel.ROLE_STATE, "commands to actors")
                .thenCompose(level -> actors.existing(actors.deadlineNanos(), name)).thenApply(CallableRoles::of));
    }

    @Override
    public CompletionStage<Void> noteNewEventType(String name, String packageDigest, String className) {
        return answering(name, () -> actors.change(name, new DeploymentRequest.NoteNewEventType(packageDigest, className))
                .thenApply(changed -> null));
    }

    @Override
    public CompletionStage<History> history(String name) {
        return answering(name, () -> actors.existing(actors.deadlineNanos(), name).thenCompose(volumes::history));
    }

    @Override
    public CompletionStage<Comparison> diff(String name, String packageDigest, Change change) {
        return withState(name, state -> preparer.currentOverrides(state)
                .thenCompose(current -> preparer.prepare(state, Cause.DEPLOY, packageDigest, current, change))
                .thenCompose(checked -> packageWarnings.storedTypes(state, checked.spec()).thenApply(warnings ->
                        new Comparison(RoleValues.differences(state.latest().spec(), checked.spec()), Stream.concat(
                                warnings.stream(), AddedJobRules.warnings(state, checked.roles()).stream()).toList()))));
    }

    @Override
    public CompletionStage<ConfigApi.Losses> losses(String name, Optional<String> packageDigest, Change change) {
        Cause cause = packageDigest.isPresent() ? Cause.DEPLOY : Cause.SET;
        return anyState(name).thenCompose(state -> {
            if (state.desiredCopies().stream().noneMatch(copy -> copy.spec().isolation() == Isolation.PROCESS)) {
                return CompletableFuture.completedStage(ConfigApi.Losses.NONE);
            }
            return preparer.currentOverrides(state).thenCompose(current ->
                    preparer.prepare(state, cause, packageDigest.orElse(state.packageDigest()), current, change)
                            .thenCombine(databases.of(state),
                                    (checked, own) -> checked.withDatabases(DatabasePins.newest(checked.databases(), own)))
                            .thenApply(pinned -> new DeploymentRequest.StartUpdate(
                                    change.requestId(), state.revision(), cause, pinned.spec(), current, change.policy())))
                    .thenCompose(start -> actors.unsavedSurvey().of(ReplacedPrograms.of(state, start), start.target().roles()));
        });
    }

    @Override
    public CompletionStage<ConfigApi.Losses> commandLosses(String name, EndingCommand command, boolean quick) {
        return anyState(name).thenCompose(state -> lossesOfCommands().of(state, command, quick));
    }

    @Override
    public CompletionStage<ConfigApi.Losses> nodeLosses(String node, boolean quick) {
        return FabricAsking.answering(() -> lossesOfCommands().ofNode(node, quick));
    }

    private CommandLosses lossesOfCommands() {
        return new CommandLosses(actors, switches(), settings.maxInstancesPerRole());
    }

    @Override
    public CompletionStage<Config> config(String name) {
        return answering(name, () -> actors.existing(actors.deadlineNanos(), name).thenCompose(state -> {
            Version current = state.latest();
            return preparer.currentOverrides(state).thenCombine(
                    preparer.newest(actors.projectOf(state), current.overrides().secretRefs()),
                    (overrides, newest) -> new Config(
                            current.number(), AppliedSettings.list(current.roles(), overrides), newest, overrides.keys(),
                            current.roles().stream().filter(role -> !role.ownVolumes().isEmpty())
                                    .collect(Collectors.toMap(RoleSpec::name, RoleSpec::ownVolumes)),
                            current.roles().stream().filter(role -> role.options().hasImage())
                                    .collect(Collectors.toMap(RoleSpec::name, role -> role.options().image())),
                            BuildLedger.of(state).options(), overrides.password()));
        }));
    }

    @Override
    public CompletionStage<Map<String, List<CurrentRole>>> currentRoles(List<String> names) {
        return found(names, name -> anyState(name).thenApply(state -> Optional
                .of(state.roles().stream().map(role -> new CurrentRole(role.name(), role.kind(), role.options())).toList())
                .filter(roles -> state.phase() == DeploymentState.Phase.ACTIVE)));
    }

    @Override
    public CompletionStage<Set<String>> signInGroups() {
        return actors.askController(actors.deadlineNanos(), ControllerReply.Deployments.class, Controller.ListDeployments::new)
                .thenCompose(listed -> found(listed.deployments().stream().map(FabricService.DeploymentInfo::name).toList(),
                        name -> anyState(name).thenApply(Optional::of)))
                .thenApply(states -> states.values().stream().flatMap(DeploymentState::allVersions)
                        .flatMap(version -> version.roles().stream())
                        .flatMap(role -> role.options().identity().signIn().groups().stream()).collect(Collectors.toSet()));
    }

    @Override
    public CompletionStage<SecretUse> secretUse(String name) {
        return anyState(name).thenApply(SecretPins::use);
    }

    @Override
    public CompletionStage<Roll> followSecrets(String name) {
        return anyState(name).thenCompose(state -> preparer.newest(actors.projectOf(state), SecretPins.use(state).running())
                .thenCompose(newest -> SecretPins.standing(state, newest)
                        .map(CompletableFuture::completedStage).orElseGet(() -> roll(state))));
    }

    @Override
    public CompletionStage<DatabaseUse> databaseUse(String name) {
        return anyState(name).thenCompose(state -> DatabaseBinder.use(state, jobs));
    }

    @Override
    public CompletionStage<Roll> followPasswords(String name) {
        return anyState(name).thenCompose(state -> databases.of(state).thenCompose(own -> DatabasePins.standing(state, own)
                .map(CompletableFuture::completedStage).orElseGet(() -> roll(state,
                        new Change(DatabasePins.requestId(state, own), Overrides.NONE, Set.of(), false, UpdatePolicy.DEFAULT)))));
    }

    /** Begins a restart of all roles as an update to new passwords, if they lack some. Otherwise it does nothing. */
    CompletionStage<Void> restartIfBehind(String name, String requestId, UpdatePolicy policy) {
        return anyState(name).thenCompose(state -> databases.of(state).thenCompose(
                own -> state.stopped() || state.update().isPresent() || !DatabasePins.isBehind(state.current(), own)
                        ? CompletableFuture.completedStage(null)
                        : set(name, new Change(requestId, Overrides.NONE, Set.of(), false, policy)).thenApply(begun -> null)));
    }

    private CompletionStage<DeploymentState> anyState(String name) {
        return answering(name, () -> actors.askDeployment(actors.deadlineNanos(), name, new DeploymentRequest.Get()));
    }

    /** It names all secrets anew. Two nodes that see the same state send the same request. */
    private CompletionStage<Roll> roll(DeploymentState state) {
        Overrides current = state.current().overrides();
        return roll(state, new Change(HistoryEntry.FOR_SECRETS + state.revision(),
                Overrides.ofSecrets(current.secrets()).withPassword(current.password()), Set.of(), false, UpdatePolicy.DEFAULT));
    }

    private CompletionStage<Roll> roll(DeploymentState state, Change change) {
        return FabricAsking.answering(() -> start(state, Cause.SET, state.packageDigest(), current -> current, change))
                .handle((accepted, failure) -> failure == null ? new Roll(Roll.State.UPDATING, accepted.version(), "")
                        : new Roll(Roll.State.WAITING, 0, FabricAsking.rootMessage(failure)));
    }

    @Override
    public CompletionStage<Map<String, SecretRef>> secretsOfRun(String name, String role, Map<String, String> names) {
        Map<String, SecretRef> wanted = new HashMap<>();
        names.forEach((key, secret) -> wanted.put(key, new SecretRef(secret, Overrides.UNPINNED)));
        return withState(name, state -> {
            String owner = state.addedJob(role).flatMap(job -> job.roleIn(state.latest().roles())).map(RoleSpec::name)
                    .orElse(role);
            Change change = new Change("", Overrides.ofSecrets(Map.of(owner, wanted)), Set.of(), false, UpdatePolicy.DEFAULT);
            return preparer.currentOverrides(state)
                    .thenCompose(current -> preparer.prepare(state, Cause.SET, state.packageDigest(), current, change))
                    .thenApply(checked -> names.keySet().stream()
                            .collect(Collectors.toMap(key -> key, checked.overrides().secrets().get(owner)::get)));
        });
    }

    private CompletionStage<Accepted> update(DeploymentState state, Cause cause, String digest, Change change) {
        boolean onlyForBuilds = cause == Cause.SET && change.keepsOverrides() && !change.build().equals(BuildChange.NONE);
        return builds.check(state, change).thenCompose(warnings -> (onlyForBuilds ? builds.remember(state, change.build().edit())
                : start(state, cause, digest, current -> current, change)).thenApply(accepted -> accepted.warning(warnings)));
    }

    /** @param basis from the current overrides to those that the change starts with */
    CompletionStage<Accepted> start(
            DeploymentState state, Cause cause, String digest, UnaryOperator<Overrides> basis, Change change) {
        return start(state, cause, digest, basis, change, 0);
    }

    CompletionStage<Accepted> start(
            DeploymentState state, Cause cause, String digest, UnaryOperator<Overrides> basis, Change change, int dataOfVersion) {
        List<RoleSpec> before = state.latest().roles();
        return preparer.currentOverrides(state).thenCompose(current -> preparer
                .prepare(state, cause, digest, basis.apply(current), change)
                .thenCompose(checked -> checkHiddenSite(state, cause, checked))
                .thenCompose(checked -> admitImages(state, checked))
                .thenCompose(checked -> withWarnings(packageWarnings.ofUpdate(state, cause, checked.spec()), withinImageQuota(
                        state, checked, () -> actors
                        .reached(checked.formatLevel(), checked.feature())
                        .thenCompose(level -> preflight(state, cause, checked, change))
                        .thenCombine(signInWarnings(state, cause, checked),
                                (general, ofSignIn) -> Stream.concat(general.stream(), ofSignIn.stream()).toList())
                        .thenCompose(warnings -> databases.bind(state, cause, checked, change.createDatabases()).thenCompose(
                                bound -> despiteNote(state, known ->
                                        begin(known, cause, bound.pinned(), current, change, dataOfVersion))
                                        .thenApply(accepted -> accepted.warning(cause == Cause.STAGE ? List.of()
                                                : RemovedRoles.warnings(state.name(), before, current, checked.roles())))
                                        .thenApply(accepted -> accepted.warning(warnings).warning(bound.warnings())
                                                .warning(VolumeAdmission.warnings(before, checked.roles()))
                                                .warning(cause == Cause.STAGE ? List.of()
                                                        : NetworkChanges.warnings(state.roles(), checked.roles())))))))));
    }

    private CompletionStage<DeployablePackage> checkHiddenSite(DeploymentState state, Cause cause, DeployablePackage checked) {
        if (cause != Cause.DEPLOY || !HiddenSiteCheck.applies(state.latest().spec(), checked.roles())) {
            return CompletableFuture.completedStage(checked);
        }
        String current = state.packageDigest();
        return preparer.manifest(current).thenCompose(packaged -> explained(packages.roleFiles(current))
                .thenCombine(explained(packages.roleFiles(checked.digest())), (currentFiles, nextFiles) -> {
                    HiddenSiteCheck.check(state.name(), packaged.roles(), currentFiles, checked.roles(), nextFiles);
                    return checked;
                }));
    }

    /** Also where a key that is set by hand hides the stricter sign-in of a new package. */
    private CompletionStage<List<String>> signInWarnings(DeploymentState state, Cause cause, DeployablePackage checked) {
        List<String> opened = cause == Cause.STAGE ? List.of()
                : new SignInChanges(state.latest().roles(), checked.roles()).warnings();
        if (checked.overrides().keys().isEmpty() || cause == Cause.ROLLBACK || checked.digest().equals(state.packageDigest())) {
            return CompletableFuture.completedStage(opened);
        }
        return preparer.manifest(checked.digest()).thenApply(packaged -> Stream.concat(opened.stream(),
                new SignInChanges(RoleValues.roles(packaged, Overrides.NONE), checked.roles()).clauses().map(clause ->
                        "unlike in the package, " + clause + ", by keys that are set by hand; 'lazuli config' shows them"))
                .toList());
    }

    /** The controller may note a first start or a done copy while the next version is checked. That is no reason to refuse it. */
    private CompletionStage<Accepted> despiteNote(
            DeploymentState state, Function<DeploymentState, CompletionStage<Accepted>> work) {
        return work.apply(state).exceptionallyCompose(failure ->
                (state.versions().unjudgedFirst().isPresent() || state.versions().firstStart().isPresent()
                        || state.roles().stream().anyMatch(RoleSpec::mayFinish))
                && Failures.cause(failure) instanceof FabricException known && known.code() == FabricErrorCode.UPDATE_CONFLICT
                ? anyState(state.name()).thenCompose(now -> now.hasOnlyNotedFirstStartSince(state) ? despiteNote(now, work)
                        : CompletableFuture.failedStage(failure))
                : CompletableFuture.failedStage(failure));
    }

    private CompletionStage<Accepted> begin(
            DeploymentState state, Cause cause, DeployablePackage checked, Overrides current, Change change, int dataOfVersion) {
        return claimRoutes(state, checked, cause == Cause.STAGE)
                // Keeping is a write, which a full disk refuses. The way back must stay open then.
                .thenCompose(claimed -> state.packagesNeeded().contains(checked.digest())
                        ? CompletableFuture.completedStage(null) : keep(checked.digest()))
                .thenCompose(kept -> ask(state.name(), new DeploymentRequest.StartUpdate(change.requestId(), state.revision(),
                        cause, checked.spec(), current, change.policy(), dataOfVersion, change.build()), change))
                .thenCompose(accepted -> cause == Cause.DEPLOY || cause == Cause.STAGE ? noteImages(checked, accepted)
                        : CompletableFuture.completedStage(accepted));
    }

    /** A package that the deployment has was admitted before, and its images have been kept since. */
    CompletionStage<DeployablePackage> admitImages(DeploymentState state, DeployablePackage checked) {
        return state.packagesNeeded().contains(checked.digest()) ? CompletableFuture.completedStage(checked)
                : images.admit(actors.requester(), imagesOf(checked)).thenApply(admitted -> checked);
    }

    /** Runs a request that brings the package to the deployment, unless its images would pass the project's quota. */
    <T> CompletionStage<T> withinImageQuota(
            DeploymentState state, DeployablePackage checked, Supplier<CompletionStage<T>> request) {
        return state.packagesNeeded().contains(checked.digest()) ? request.get()
                : images.claim(actors.projectOf(state), imagesOf(checked)).thenCompose(claim -> claim.during(request));
    }

    <T> CompletionStage<T> noteImages(DeployablePackage deployed, T result) {
        return images.noteDeployed(actors.requester(), imagesOf(deployed)).thenApply(noted -> result);
    }

    private static List<ImageOptions> imagesOf(DeployablePackage checked) {
        return ImageAccess.imagesOf(checked.roles().stream().map(RoleSpec::options));
    }

    /** A rollback is held up only if it would hide the files of a volume. */
    CompletionStage<List<String>> preflight(
            DeploymentState state, Cause cause, DeployablePackage checked, Change change) {
        if (cause == Cause.STAGE) {
            VolumeAdmission.checkStaging(state.roles(), checked.roles());
        }
        if (cause == Cause.DEPLOY || cause == Cause.STAGE) {
            AddedJobRules.requireFit(state, checked.roles());
        }
        List<String> paused = Stream.concat(RoleValues.pausedRules(state.name(), checked.spec(), change).stream(),
                AddedJobRules.warnings(state, checked.roles()).stream()).toList();
        List<String> idle = cause == Cause.SET && change.unset().isEmpty() && !change.reset() ? List.of()
                : ProcfileCounts.warnings(state.name(), state.latest().spec(), checked.spec());
        List<String> overridden = IneffectiveSettings.overridden(checked.roles(), change);
        Optional<VersionSpec> running = state.phase() == Phase.ACTIVE ? Optional.of(state.current().spec()) : Optional.empty();
        return cause == Cause.ROLLBACK
                ? volumes.check(state, checked, true)
                        .thenApply(warnings -> Stream.concat(warnings.stream(), paused.stream()).toList())
                : actors.preflight().check(checked.spec(), running, () -> actors.hasSandbox(state))
                        .thenCombine(volumes.check(state, checked, false),
                                (warnings, ofVolumes) -> Stream.concat(warnings.stream(), ofVolumes.stream()).toList())
                        .thenCombine(volumePaths.check(state, checked, change),
                                (warnings, ofPaths) -> Stream.concat(warnings.stream(), ofPaths.stream()).toList())
                        .thenCombine(actors.networkWarnings(state, checked.roles()),
                                (warnings, ofNetwork) -> Stream.of(warnings, paused, ofNetwork, idle, overridden)
                                        .flatMap(List::stream).toList());
    }

    private CompletionStage<?> claimRoutes(DeploymentState state, DeployablePackage checked, boolean staging) {
        List<WebRoleInfo> own = checked.webRoles(state.name());
        if (staging && checked.roles().stream().noneMatch(role -> role.kind() == RoleKind.WEB)) {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the package has no web role, so nothing can be staged");
        }
        List<WebRoleInfo> wanted = staging ? WebRoles.beside(own, own) : own;
        DeployablePackage.checkRoutes(wanted, Set.of());
        return actors.claimRoutes(state.name(), wanted, state.tenancy().project());
    }

    CompletionStage<Accepted> ask(String name, DeploymentRequest request, Change change) {
        return actors.change(name, request).thenApply(state -> effectOf(change, state)
                .or(() -> state.update().map(update -> new Accepted(Effect.UPDATING, update.target().number())))
                .orElseGet(() -> new Accepted(Effect.UNCHANGED, state.versions().number())));
    }

    private static Optional<Accepted> effectOf(Change change, DeploymentState state) {
        return state.versions().entryOf(change.requestId()).map(entry -> new Accepted(
                entry.requestIds().getFirst().equals(change.requestId()) ? Effect.UPDATING : Effect.CANCELLING, entry.version()));
    }

    /** Fails if the instances of a stopped deployment could not start, as after a restore without secrets or databases. */
    CompletionStage<Void> requireSupplies(String name) {
        return anyState(name).thenCompose(state -> {
            Set<SecretRef> used = state.stopped() ? state.current().overrides().secretRefs() : Set.of();
            String project = actors.projectOf(state);
            return preparer.stored(project, List.copyOf(used)).thenAcceptBoth(
                    preparer.newest(project, used), (stored, newest) -> SecretPins.requireValues(name, used, stored, newest))
                    .thenCompose(checked -> databases.requireAll(state));
        });
    }

    private CompletionStage<Void> keep(String digest) {
        return explained(packages.keep(digest)).thenAccept(stored -> {
            if (!stored) {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "no package " + digest + " is stored; send it first");
            }
        });
    }

    /** A request that is repeated gets its first answer. */
    private CompletionStage<Accepted> once(
            String name, Change change, Function<DeploymentState, CompletionStage<Accepted>> work) {
        return withState(name, state ->
                effectOf(change, state).map(CompletableFuture::completedStage).orElseGet(() -> work.apply(state)));
    }

    private <T> CompletionStage<T> withState(String name, Function<DeploymentState, CompletionStage<T>> work) {
        return answering(name, () -> actors.reached(FormatLevel.UPDATES, "updates")
                .thenCompose(level -> actors.existing(actors.deadlineNanos(), name)).thenCompose(work));
    }
}
