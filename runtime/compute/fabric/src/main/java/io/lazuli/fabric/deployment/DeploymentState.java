package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.api.Tenure;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DeploymentEvent.Deployed;
import io.lazuli.fabric.deployment.DeploymentEvent.InstanceEndedNode;
import io.lazuli.fabric.deployment.DeploymentEvent.InstanceRestarted;
import io.lazuli.fabric.deployment.DeploymentEvent.RemovalRequested;
import io.lazuli.fabric.deployment.DeploymentEvent.Removed;
import io.lazuli.fabric.deployment.DeploymentEvent.Scaled;
import io.lazuli.fabric.deployment.DeploymentReply.Refused;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.conf.CommitVariables;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.TrafficState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one deployment shall be, and every decision about it: a pure function of its events.
 *
 * <pre>
 *        Deployed, Restored      RemovalRequested            Removed
 *   ABSENT ──────────▶ ACTIVE ───────────────────▶ REMOVING ─────────▶ ABSENT
 *                       │  ▲ Scaled, InstanceRestarted, InstanceEndedNode, CopyDone, StoppedChanged,
 *                       │  │ {@link UpdateTransitions}, {@link AutoCounts}
 *                       └──┘
 * </pre>
 *
 * The revision counts events and never falls, not even when the name is used again; so it orders the states that
 * reach the controller by different ways, and serves as an instance's generation. Bounded by the package's roles and
 * {@link Scaling}'s limits: one generation is kept for each instance that was ever restarted, and at most
 * {@link DesiredCopy#MAX_ENDED_NODES} nodes for each.
 *
 * <p>An instance whose code has ended so many nodes by calling exit, or has filled the disk of one, is barred: it runs
 * nowhere until a person restarts it.
 *
 * @param revision number of events so far; a change of tenancy that restarts instances counts twice
 * @param requestId of the request that deployed it
 * @param deployedRevision with the package, the roles, {@code restarts} and {@code endedNodes} the {@link #current} version
 * @param disposal of what its roles have stored, while it is being removed
 * @param stopped whether it wants no instances and no scheduled runs
 * @param missingSettings keys of {@link Overrides} that a restore has left out, and that were not set since; only while stopped
 * @param tenure outlives a removal, unless that purges ({@link ProjectAssignment})
 * @param traffic its share ends with the staged version, and so with the start of any update or swap
 * @param addedJobs in the order of their names
 */
public record DeploymentState(
        Phase phase, long revision, String name, String requestId, String packageDigest, long createdAtMillis,
        long deployedRevision, List<RoleSpec> roles, Map<String, Long> restarts, Map<String, List<EndedNode>> endedNodes,
        Versions versions, Disposal disposal, boolean stopped, List<String> missingSettings, Tenure tenure,
        Autoscaling autoscaling, Optional<BuildLedger> builds, TrafficState traffic, List<AddedJob> addedJobs)
        implements WireMessage {

    public enum Phase { ABSENT, ACTIVE, REMOVING }

    /** What to do with a request: persist the event if there is one, then answer with the state or the refusal. */
    public record Decision(Optional<DeploymentEvent> event, Optional<Refused> refusal) {

        static Decision nothing() {
            return new Decision(Optional.empty(), Optional.empty());
        }

        static Decision persist(DeploymentEvent event) {
            return new Decision(Optional.of(event), Optional.empty());
        }

        static Decision refuse(FabricErrorCode code, String message) {
            return new Decision(Optional.empty(), Optional.of(new Refused(code, message)));
        }
    }

    public DeploymentState {
        roles = List.copyOf(roles);
        restarts = Map.copyOf(restarts);
        endedNodes = Map.copyOf(endedNodes);
        // Earlier releases send and store none.
        disposal = disposal == null ? Disposal.KEEP : disposal;
        missingSettings = missingSettings == null ? List.of() : List.copyOf(missingSettings);
        tenure = tenure == null ? Tenure.implied(revision) : tenure;
        autoscaling = autoscaling == null ? Autoscaling.NONE : autoscaling;
        builds = Objects.requireNonNullElse(builds, Optional.empty());
        addedJobs = addedJobs == null ? List.of() : List.copyOf(addedJobs);
        if (versions == null) {
            // A removed deployment that is being purged has no package.
            versions = phase == Phase.ABSENT || packageDigest.isEmpty() ? Versions.NONE
                    : Versions.first(requestId, packageDigest, Overrides.UNKNOWN, createdAtMillis);
        }
        traffic = TrafficState.orLive(traffic);
        traffic = versions.staged().isPresent() ? traffic : traffic.withStagedPercent(0);
    }

    public static DeploymentState absent(String name) {
        return absent(name, 0, Tenure.implied(0));
    }

    private static DeploymentState absent(String name, long revision, Tenure tenure) {
        return new DeploymentState(Phase.ABSENT, revision, name, "", "", 0, 0, List.of(), Map.of(), Map.of(), Versions.NONE,
                Disposal.KEEP, false, List.of(), tenure, Autoscaling.NONE, Optional.empty(), TrafficState.LIVE, List.of());
    }

    public Decision decide(DeploymentRequest request, int maxInstancesPerRole, long nowMillis) {
        return switch (request) {
            case DeploymentRequest.Deploy deploy -> deploy(deploy, nowMillis);
            case DeploymentRequest.Restore restore -> phase == Phase.ABSENT
                    ? Decision.persist(new DeploymentEvent.Restored(restore.requestId(), restore.roles(),
                            restore.createdAtMillis(), restore.history(), restore.missingSettings(), restore.maintenance(),
                            restore.addedJobs()))
                    : taken(restore.requestId());
            case DeploymentRequest.SetStopped wanted ->
                    phase == Phase.ACTIVE ? StopRules.decide(this, wanted.stopped(), nowMillis) : notFound();
            case DeploymentRequest.Scale scale -> scale(scale, maxInstancesPerRole, nowMillis);
            case DeploymentRequest.AutoScale wanted -> AutoCounts.decide(this, wanted, nowMillis);
            case DeploymentRequest.FollowRule wanted ->
                    phase == Phase.ACTIVE ? AutoCounts.decide(this, wanted, nowMillis) : notFound();
            case DeploymentRequest.SetHeld wanted -> phase != Phase.ACTIVE ? notFound() : wanted.held() == autoscaling.held()
                    ? Decision.nothing() : Decision.persist(new DeploymentEvent.HoldChanged(wanted.held(), nowMillis));
            case DeploymentRequest.RestartInstance restart -> restart(restart, nowMillis);
            case DeploymentRequest.NoteNodeEnded ended -> note(ended);
            case DeploymentRequest.NoteDone(DoneCopy copy) ->
                    desiredCopies().stream().anyMatch(desired -> !desired.isDone() && copy.is(desired.spec()))
                            ? Decision.persist(new DeploymentEvent.CopyDone(copy)) : Decision.nothing();
            case DeploymentRequest.SetTenancy wanted -> ProjectAssignment.decide(this, wanted, nowMillis);
            case DeploymentRequest.Remove remove when remove.disposal() == Disposal.PURGE && tenure.held() ->
                    disposal == Disposal.PURGE ? Decision.nothing()
                            : Decision.persist(new RemovalRequested(nowMillis, Disposal.PURGE));
            case DeploymentRequest.Remove remove -> switch (phase) {
                case ABSENT -> notFound();
                case REMOVING -> Decision.nothing();
                case ACTIVE -> Decision.persist(new RemovalRequested(nowMillis, remove.disposal()));
            };
            case DeploymentRequest.ConfirmRemoved confirmed -> phase == Phase.REMOVING && confirmed.revision() == revision
                    ? Decision.persist(new Removed(nowMillis)) : Decision.nothing();
            case DeploymentRequest.UpdateRequest update -> phase == Phase.ACTIVE ? new UpdateTransitions(this).decide(update, nowMillis) : notFound();
            case DeploymentRequest.ChangeBuilds wanted -> phase == Phase.ACTIVE ? Decision.nothing() : notFound();
            case DeploymentRequest.TrafficRequest wanted ->
                    phase == Phase.ACTIVE ? TrafficRules.decide(this, wanted, nowMillis) : notFound();
            case DeploymentRequest.AddedJobRequest wanted ->
                    phase == Phase.ACTIVE ? AddedJobRules.decide(this, wanted, nowMillis) : notFound();
            case DeploymentRequest.Get get -> Decision.nothing();
        };
    }

    private Decision deploy(DeploymentRequest.Deploy deploy, long nowMillis) {
        return switch (phase) {
            case ABSENT -> deploy.roles().stream().anyMatch(role -> role.options().beforeUpdate() > 0)
                    ? new UpdateTransitions(this).create(deploy, nowMillis)
                    : Decision.persist(new Deployed(deploy.requestId(), deploy.packageDigest(), deploy.roles(), nowMillis, deploy.overrides()));
            case ACTIVE, REMOVING -> taken(deploy.requestId());
        };
    }

    private Decision taken(String otherRequestId) {
        if (phase == Phase.REMOVING) {
            return Decision.refuse(FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS, textOfRemoving(name));
        }
        return requestId.equals(otherRequestId) ? Decision.nothing()
                : Decision.refuse(FabricErrorCode.DEPLOYMENT_ALREADY_EXISTS, textOfExisting(name));
    }

    /** Why nothing else can be deployed under that name. */
    public static String textOfExisting(String name) {
        return "a deployment named '" + name + "' exists already; choose another --name, or remove that one with 'lazuli rm " + name + "'";
    }

    public static String textOfRemoving(String name) {
        return "deployment '" + name + "' is still being removed; try again in a moment";
    }

    private Decision scale(DeploymentRequest.Scale scale, int maxInstancesPerRole, long nowMillis) {
        if (phase != Phase.ACTIVE) {
            return notFound();
        }
        Optional<Refused> refusal = Scaling.check(name, allRoles(), scale.counts(), maxInstancesPerRole);
        if (refusal.isPresent()) {
            return new Decision(Optional.empty(), refusal);
        }
        // A count that equals the package's is a change, too: from now on it outlives updates.
        Map<String, Integer> changes = new TreeMap<>(scale.counts());
        changes.entrySet().removeIf(count ->
                allVersions().allMatch(version -> version.scaled(Map.of(count.getKey(), count.getValue())).equals(version)));
        return changes.isEmpty() ? Decision.nothing() : Decision.persist(new Scaled(changes, nowMillis));
    }

    private Decision restart(DeploymentRequest.RestartInstance restart, long nowMillis) {
        if (phase != Phase.ACTIVE) {
            return notFound();
        }
        Optional<RoleSpec> role = productionRoles().stream().filter(r -> r.name().equals(restart.role())).findFirst();
        if (role.isEmpty()) {
            return Decision.refuse(
                    FabricErrorCode.ROLE_NOT_FOUND, "deployment '" + name + "' has no role '" + restart.role() + "'");
        }
        if (restart.index() < 0 || restart.index() >= role.get().instances()) {
            return Decision.refuse(FabricErrorCode.INSTANCE_NOT_FOUND, "role '" + restart.role() + "' of deployment '" + name
                    + "' has " + role.get().instances() + " instances, none with index " + restart.index());
        }
        return Decision.persist(new InstanceRestarted(restart.role(), restart.index(), nowMillis));
    }

    /** What the instance did before it was restarted or removed does not matter any more. */
    private Decision note(DeploymentRequest.NoteNodeEnded ended) {
        EndedNode node = new EndedNode(ended.node(), ended.atMillis(), ended.filledDisk());
        boolean news = phase == Phase.ACTIVE && allVersions()
                .filter(version -> version.generation(ended.role(), ended.index()) == ended.generation())
                .map(version -> version.endedNodes(ended.role(), ended.index()))
                .anyMatch(known -> !EndedNode.bar(known) && !known.contains(node));
        long generation = ended.generation() == current().generation(ended.role(), ended.index()) ? 0 : ended.generation();
        return news ? Decision.persist(new InstanceEndedNode(
                        ended.role(), ended.index(), node.node(), node.atMillis(), generation, node.filledDisk()))
                : Decision.nothing();
    }

    private Decision notFound() {
        return phase == Phase.REMOVING
                ? Decision.refuse(FabricErrorCode.DEPLOYMENT_NOT_FOUND, "deployment '" + name + "' is being removed")
                : Decision.refuse(FabricErrorCode.DEPLOYMENT_NOT_FOUND, "there is no deployment named '" + name + "'");
    }

    public DeploymentState apply(DeploymentEvent event) {
        long next = revision + 1;
        return switch (event) {
            case Deployed e -> new DeploymentState(
                    Phase.ACTIVE, next, name, e.requestId(), e.packageDigest(), e.atMillis(), next, e.roles(),
                    Map.of(), Map.of(), Versions.first(e.requestId(), e.packageDigest(), e.overrides(), e.atMillis()), disposal,
                    false, List.of(), tenure.heldBy(tenancy()), Autoscaling.NONE, Optional.empty(), TrafficState.LIVE, List.of());
            case DeploymentEvent.Restored e -> restored(e, next);
            case DeploymentEvent.TrafficChanged e -> withTraffic(e.traffic());
            case DeploymentEvent.AddedJobsChanged e -> withAddedJobs(e.jobs());
            case DeploymentEvent.StoppedChanged e -> AutoCounts.stopped(this, e.stopped());
            case DeploymentEvent.AutoScaled e -> AutoCounts.apply(this, e);
            case DeploymentEvent.RuleResumed e -> AutoCounts.resumed(this, e.role());
            case DeploymentEvent.HoldChanged e -> AutoCounts.held(this, e.held());
            case DeploymentEvent.TenancyChanged e -> heldBy(e.tenancy());
            case DeploymentEvent.BuildsChanged e -> withBuilds(e.ledger(), e.origin());
            case Scaled e -> changeVersions(version -> version.scaled(e.counts()));
            case InstanceRestarted e -> {
                long generation = primaryCopy(new InstanceKey(name, e.role(), e.index())).map(copy -> copy.spec().generation()).orElse(0L);
                yield changeCopy(e.role(), e.index(), generation, version -> version.restarted(e.role(), e.index(), next));
            }
            case InstanceEndedNode e -> changeCopy(e.role(), e.index(), e.generation(),
                    version -> version.withEndedNode(e.role(), e.index(), new EndedNode(e.node(), e.atMillis(), e.filledDisk())));
            case DeploymentEvent.CopyDone e ->
                    next(current(), versions.withDone(Stream.concat(versions.done().stream(), Stream.of(e.copy())).toList()));
            case DeploymentEvent.UpdateStarted e when phase == Phase.ABSENT -> new DeploymentState(
                    Phase.ACTIVE, revision, name, e.requestId(), e.update().target().packageDigest(), e.atMillis(), next, List.of(),
                    Map.of(), Map.of(), Versions.NONE, disposal, false, List.of(), tenure.heldBy(tenancy()),
                    Autoscaling.NONE, Optional.empty(), TrafficState.LIVE, List.of()).apply(e);
            case DeploymentEvent.UpdateEvent e -> new UpdateTransitions(this).apply(e);
            case RemovalRequested e -> new DeploymentState(
                    Phase.REMOVING, next, name, requestId, packageDigest, createdAtMillis, deployedRevision, roles, restarts, endedNodes,
                    versions, e.disposal(), stopped, missingSettings, tenure, autoscaling, builds, traffic, addedJobs);
            case Removed e ->
                    absent(name, next, disposal == Disposal.PURGE ? new Tenure(Tenancy.DEFAULT, revision, false) : tenure);
        };
    }

    /** The last version of the history is current, or unreleased if it has failed. */
    private DeploymentState restored(DeploymentEvent.Restored event, long next) {
        HistoryEntry last = event.history().getLast();
        boolean unreleased = last.outcome() == HistoryEntry.Outcome.FAILED;
        Versions known = !unreleased ? Versions.of(event.history()) : Versions.ofUnreleased(event.history(),
                new Version(last.version(), last.packageDigest(), event.roles(), last.overrides(), next, Map.of(), Map.of()));
        return new DeploymentState(
                Phase.ACTIVE, next, name, event.requestId(), last.packageDigest(), event.createdAtMillis(), next,
                unreleased ? List.of() : event.roles(), Map.of(), Map.of(), known, disposal, true, event.missingSettings(),
                tenure.heldBy(tenancy()), Autoscaling.NONE, Optional.empty(), new TrafficState(event.maintenance(), 0),
                event.addedJobs());
    }

    private DeploymentState withBuilds(BuildLedger ledger, BuildOrigin origin) {
        return new DeploymentState(
                phase, revision + 1, name, requestId, packageDigest, createdAtMillis, deployedRevision, roles, restarts,
                endedNodes, origin.exists() ? versions.withLastEntry(entry -> entry.withOrigin(origin)) : versions, disposal,
                stopped, missingSettings, tenure, autoscaling, Optional.of(ledger), traffic, addedJobs);
    }

    private DeploymentState withTraffic(TrafficState other) {
        return new DeploymentState(
                phase, revision + 1, name, requestId, packageDigest, createdAtMillis, deployedRevision, roles, restarts,
                endedNodes, versions, disposal, stopped, missingSettings, tenure, autoscaling, builds, other, addedJobs);
    }

    private DeploymentState withAddedJobs(List<AddedJob> others) {
        return new DeploymentState(
                phase, revision + 1, name, requestId, packageDigest, createdAtMillis, deployedRevision, roles, restarts,
                endedNodes, versions, disposal, stopped, missingSettings, tenure, autoscaling, builds, traffic, others);
    }

    /** The names of the jobs with a schedule that can run with the current version. */
    public List<String> scheduledJobs() {
        return Stream.concat(roles.stream().filter(role -> !role.options().job().schedule().isEmpty()).map(RoleSpec::name),
                addedJobs.stream().filter(job -> !job.options().schedule().isEmpty() && job.roleIn(roles).isPresent())
                        .map(AddedJob::name)).toList();
    }

    public Optional<AddedJob> addedJob(String job) {
        return addedJobs.stream().filter(any -> any.name().equals(job)).findAny();
    }

    /** All instances start anew. Copies of two versions need two new generations, which the revision must cover. */
    private DeploymentState heldBy(Tenancy other) {
        if (phase == Phase.ABSENT) {
            return absent(name, revision + 1, tenure.heldBy(other));
        }
        DeploymentState restarted = changeVersions(version -> ProjectAssignment.restarted(version, current(), revision + 1));
        return new DeploymentState(
                phase, revision + 2, name, requestId, packageDigest, createdAtMillis, deployedRevision, roles, restarted.restarts,
                restarted.endedNodes, restarted.versions, disposal, stopped, missingSettings, tenure.heldBy(other), autoscaling,
                builds, traffic, addedJobs);
    }

    public Tenancy tenancy() {
        return tenure.tenancy();
    }

    /** The roles of all versions, also of an unreleased one. A name can occur twice. */
    public List<RoleSpec> rolesOfAllVersions() {
        return Stream.concat(allVersions(), versions.unreleased().stream()).flatMap(version -> version.roles().stream()).toList();
    }

    /** Whether a role of any version waits for another. */
    public boolean hasDependencies() {
        return rolesOfAllVersions().stream().anyMatch(role -> role.options().image().hasDependencies());
    }

    /** What any version publishes, in ascending order. */
    public List<Integer> publicPorts() {
        return rolesOfAllVersions().stream().flatMap(role -> role.options().network().published().stream())
                .map(PublicPort::port).distinct().sorted().toList();
    }

    /** Whether a role of any version has {@code isolation = node}. */
    public boolean runsInNode() {
        return rolesOfAllVersions().stream().anyMatch(role -> role.isolation() == Isolation.NODE);
    }

    /** In all versions that share the copy. @param generation 0 for that of the current version */
    private DeploymentState changeCopy(String role, int index, long generation, UnaryOperator<Version> change) {
        long wanted = generation == 0 ? current().generation(role, index) : generation;
        return changeVersions(version -> version.generation(role, index) == wanted ? change.apply(version) : version);
    }

    DeploymentState changeVersions(UnaryOperator<Version> change) {
        return next(change.apply(current()), versions.with(
                versions.update().map(update -> update.withTarget(change.apply(update.target()))), versions.staged().map(change)));
    }

    /** The state after one more event. After a stop no copy is done any more. */
    DeploymentState next(Version current, Versions others) {
        Versions known = others.withCurrent(current).withDone(stopped ? List.of() : others.stillDone(current));
        return new DeploymentState(
                phase, revision + 1, name, requestId, current.packageDigest(), createdAtMillis, deployedRevision, current.roles(),
                current.generations(), current.endedNodes(), known, disposal, stopped,
                StopRules.stillMissing(missingSettings, others.unreleased().orElse(current)), tenure, autoscaling, builds,
                traffic, addedJobs);
    }

    /** At the same revision. */
    DeploymentState with(boolean nowStopped, Autoscaling other) {
        return new DeploymentState(
                phase, revision, name, requestId, packageDigest, createdAtMillis, deployedRevision, roles, restarts, endedNodes,
                versions, disposal, nowStopped, missingSettings, tenure, other, builds, traffic, addedJobs);
    }

    /** Whether nothing has happened since its creation, except that it has got its {@link BuildLedger}. */
    public boolean hasJustBeenCreated() {
        return revision == deployedRevision + (builds.isPresent() ? 1 : 0);
    }

    /**
     * Whether all that has happened since are notes: on copies that are done, and on how the current version has started, one of
     * each kind at most.
     */
    public boolean hasOnlyNotedFirstStartSince(DeploymentState before) {
        DeploymentState earlier = before;
        for (DoneCopy copy : versions.done()) {
            earlier = before.versions.done().contains(copy) ? earlier : earlier.apply(new DeploymentEvent.CopyDone(copy));
        }
        String error = versions.history().stream().filter(entry -> entry.version() == versions.number())
                .map(HistoryEntry::error).findAny().orElse("");
        DeploymentEvent ofError = new DeploymentEvent.FirstStartNoted(error);
        DeploymentEvent ofRoles = new DeploymentEvent.ReadyRolesNoted(versions.firstStart().map(FirstStart::readyRoles)
                .orElseGet(() -> roles.stream().map(RoleSpec::name).toList()));
        return revision != before.revision
                && Stream.of(earlier, earlier.apply(ofError), earlier.apply(ofRoles), earlier.apply(ofError).apply(ofRoles))
                        .anyMatch(this::equals);
    }

    /** The version that runs use and the next update builds on: the unreleased one if there is one, else the current one. */
    public Version latest() {
        return versions.unreleased().orElseGet(this::current);
    }

    /** During an update, the version before it. */
    public Version current() {
        return new Version(versions.number(), packageDigest, roles, versions.overrides(), deployedRevision, restarts, endedNodes);
    }

    /** The update under way; none unless active. */
    public Optional<Update> update() {
        return versions.update().filter(update -> phase == Phase.ACTIVE);
    }

    /** The version that waits for its {@link Version#beforeUpdate} jobs. */
    public Optional<Version> migrating() {
        return update().filter(update -> update.stage() == UpdateStage.MIGRATING).map(Update::target);
    }

    /** The current version, then the target of the update or the staged one. */
    public Stream<Version> allVersions() {
        return Stream.concat(Stream.of(current()), versions.update().map(Update::target).or(versions::staged).stream());
    }

    /** Of what may run, and of what a rollback may return to. */
    public Set<String> packagesNeeded() {
        return phase == Phase.ABSENT ? Set.of() : Stream.concat(
                allVersions().map(Version::packageDigest),
                versions.history().stream().filter(HistoryEntry::wasLive).map(HistoryEntry::packageDigest)).collect(Collectors.toSet());
    }

    /** One of each name. */
    private List<RoleSpec> allRoles() {
        Map<String, RoleSpec> byName = new LinkedHashMap<>();
        allVersions().forEach(version -> version.roles().forEach(role -> byName.putIfAbsent(role.name(), role)));
        return List.copyOf(byName.values());
    }

    /** The current version's and those that an update has added, each with the number of its instances at this moment. */
    List<RoleSpec> productionRoles() {
        Map<String, Long> counts =
                primaryCopies().collect(Collectors.groupingBy(copy -> copy.spec().key().role(), Collectors.counting()));
        return allRoles().stream().filter(role -> roles.contains(role) || counts.containsKey(role.name()))
                .map(role -> role.withInstances(counts.getOrDefault(role.name(), 0L).intValue())).toList();
    }

    /** All that shall run, barred and done copies among them; none unless active and started. */
    public List<DesiredCopy> desiredCopies() {
        if (phase != Phase.ACTIVE || stopped) {
            return List.of();
        }
        Predicate<String> held = AutoCounts.heldRoles(this);
        return copies().stream().filter(copy -> !held.test(copy.spec().key().role()))
                .map(copy -> new DesiredCopy(owned(copy.spec(), copy.version()), copy.version(), copy.use(), copy.watched(),
                        copy.endedNodes(), versions.done().stream().filter(done -> done.is(copy.spec())).findAny()))
                .toList();
    }

    /**
     * The instance or run, with what it has from its deployment. It may call the roles of any version.
     *
     * @param version whose code it runs
     */
    public InstanceSpec owned(InstanceSpec spec, int version) {
        VolumeVersion used = spec.volumeVersion();
        String commit = versions.originOf(version, spec.packageDigest()).commit();
        return (commit.isEmpty() ? spec : spec.withDefault(CommitVariables.COMMIT, commit))
                .withTenancy(tenancy()).withTenure(tenure.number())
                .withVolumeVersion(new VolumeVersion(
                        used.number(), versions.dataOfVersion(used.number()), used.awaitsJobs(), used.awaitsRuns()))
                .ofDeployment(createdAtMillis, allVersions().anyMatch(Version::needsRoleSecret));
    }

    private List<DesiredCopy> copies() {
        return update().map(update -> new Rollout(name, current(), update).copies()).orElseGet(() -> Stream.concat(
                current().copies(name).stream(),
                versions.staged().stream().flatMap(staged -> Rollout.web(staged.copies(name), DesiredCopy.Use.STAGED, false))).toList());
    }

    /** The primary copies that are not done. */
    public List<InstanceSpec> desiredInstances() {
        return primaryCopies().filter(copy -> !copy.isDone()).map(DesiredCopy::spec).toList();
    }

    Optional<DesiredCopy> primaryCopy(InstanceKey instance) {
        return primaryCopies().filter(copy -> copy.spec().key().equals(instance)).findFirst();
    }

    private Stream<DesiredCopy> primaryCopies() {
        return desiredCopies().stream().filter(copy -> copy.use() == DesiredCopy.Use.PRIMARY);
    }
}
