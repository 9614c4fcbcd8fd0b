package io.lazuli.fabric;

import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Accepted;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.api.UpdateService.Effect;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.fabric.deployment.AddedJobRules;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.Failures;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Switches to a version that a deployment has or had: by a rollback, by a swap, or by cancelling an update. Keeps no state. */
record VersionSwitches(ClusterUpdateService updates, VersionPreparer preparer, FabricActors actors, VolumeChecks volumes,
        DatabaseBinder databases, PackageWarnings packageWarnings) {

    CompletionStage<Accepted> rollBack(DeploymentState state, int version, Change change) {
        String name = state.name();
        // Whoever repeats an interrupted rollback does not want the bad version back.
        boolean repeated = isRepeated(state, version);
        if (change.withData() && state.update().isPresent() && (version == state.versions().number()
                || state.versions().history().getLast().dataOfVersion() == 0 || (version == 0 && !repeated))) {
            throw EarlierData.refused("an update of '" + name + "' is under way, and cancelling it returns no data");
        }
        if (repeated) {
            return updates.resume(name);
        }
        if (cancels(state, version)) {
            return cancel(state, change);
        }
        HistoryEntry earlier = earlier(state, version);
        return preparer.currentOverrides(state).thenCompose(current -> volumes.readOfGroup(state)
                .thenCompose(stored -> returnTo(state, earlier, basis(state, earlier, current), change, stored)));
    }

    /** The request that {@link #rollBack} would send, as far as it decides which instances end. */
    CompletionStage<DeploymentRequest> previewRollBack(DeploymentState state, int version, Change change) {
        if (cancels(state, version)) {
            return CompletableFuture.completedStage(
                    isRepeated(state, version) ? new DeploymentRequest.Get() : cancellation(state, change));
        }
        HistoryEntry earlier = earlier(state, version);
        return preparer.currentOverrides(state).thenCompose(current -> {
            Overrides basis = basis(state, earlier, current);
            return preparer.prepare(state, Cause.ROLLBACK, earlier.packageDigest(), basis, change)
                    .thenCombine(volumes.readOfGroup(state), (target, stored) ->
                            basis.and(lostSignIns(state, target.roles(), change).keeping())
                                    .and(new KeptVolumes(state.latest().roles(), target.roles(), stored).keeping()))
                    .thenCompose(overrides -> preparer.prepare(state, Cause.ROLLBACK, earlier.packageDigest(), overrides, change))
                    .thenCombine(databases.of(state),
                            (target, own) -> target.withDatabases(DatabasePins.newest(target.databases(), own)))
                    .thenApply(target -> new DeploymentRequest.StartUpdate(change.requestId(), state.revision(), Cause.ROLLBACK,
                            target.spec(), current, change.policy(), change.withData() ? earlier.version() : 0,
                            BuildChange.NONE));
        });
    }

    /** As {@link #previewRollBack}. A swap that keeps a sign-in ends the instances of both versions, as a stop does. */
    static DeploymentRequest previewSwap(DeploymentState state, Change change) {
        if (isSwapping(state)) {
            return cancellation(state, change);
        }
        if (state.update().isEmpty() && state.versions().staged().isEmpty()) {
            throw nothingStaged(state.name());
        }
        Version staged = state.versions().staged().orElse(state.current());
        return lostSignIns(state, staged.roles(), change).opensAny() ? new DeploymentRequest.SetStopped(true)
                : new DeploymentRequest.Swap(change.requestId(), staged.number(), change.policy());
    }

    private static boolean isRepeated(DeploymentState state, int version) {
        return version == 0 && state.update()
                .filter(update -> update.cause() == Cause.ROLLBACK && update.stage() == UpdateStage.ROLLING).isPresent();
    }

    private static boolean cancels(DeploymentState state, int version) {
        return state.update().isPresent() && (version == 0 || version == state.versions().number());
    }

    private static boolean isSwapping(DeploymentState state) {
        return state.update().filter(one -> one.cause() == Cause.SWAP && one.stage() != UpdateStage.REVERTING).isPresent();
    }

    private static DeploymentRequest cancellation(DeploymentState state, Change change) {
        return new DeploymentRequest.CancelUpdate(change.requestId(), state.update().orElseThrow().target().number());
    }

    private static SignInChanges lostSignIns(DeploymentState state, List<RoleSpec> next, Change change) {
        return new SignInChanges(change.weakenSignIn() ? List.of() : state.latest().roles(), next);
    }

    private static FabricException nothingStaged(String name) {
        return new FabricException(FabricErrorCode.VERSION_NOT_FOUND,
                "'" + name + "' has no staged version; 'lazuli deploy FILE --name " + name + " --staged' makes one");
    }

    private static HistoryEntry earlier(DeploymentState state, int version) {
        String name = state.name();
        return state.versions().history().reversed().stream().filter(HistoryEntry::wasLive)
                .filter(entry -> entry.version() == (version == 0 ? state.versions().previous() : version))
                .findFirst().orElseThrow(() -> new FabricException(FabricErrorCode.VERSION_NOT_FOUND, "'" + name + "' has no "
                        + (version == 0 ? "earlier version" : "version " + version) + " that was live; 'lazuli history "
                        + name + "' lists the versions"));
    }

    /** A rollback neither opens nor closes the site, and brings no former password back. */
    private static Overrides basis(DeploymentState state, HistoryEntry earlier, Overrides current) {
        Overrides restored = earlier.overrides()
                .filter((role, property) -> !property.equals(Overrides.INSTANCES) || state.current().role(role).isEmpty());
        return restored.complete() ? restored.and(Overrides.ofCounts(current.counts())).withPassword(current.password())
                : current;
    }

    private CompletionStage<Accepted> returnTo(
            DeploymentState state, HistoryEntry earlier, Overrides basis, Change change, List<Volume> stored) {
        String digest = earlier.packageDigest();
        int version = earlier.version();
        return preparer.prepare(state, Cause.ROLLBACK, digest, basis, change).thenCompose(target -> {
            SignInChanges lost = lostSignIns(state, target.roles(), change);
            KeptVolumes kept = new KeptVolumes(state.latest().roles(), target.roles(), stored);
            Overrides overrides = basis.and(lost.keeping()).and(kept.keeping());
            return volumes.ofRollback(state, version, target.roles(), change.withData()).thenCompose(ofData ->
                    updates.start(state, Cause.ROLLBACK, digest, current -> overrides, withOrigin(change, earlier.origin()),
                            change.withData() ? version : 0).thenApply(accepted ->
                                    accepted.warning(kept(lost, version, "")).warning(kept.warnings()).warning(ofData)));
        });
    }

    private static List<String> kept(SignInChanges lost, int version, String further) {
        return lost.clauses().map(clause -> "in version " + version + " " + clause + "; it keeps its present sign-in by keys"
                + " that 'lazuli config' shows" + further + ". With --weaken-sign-in it would not").toList();
    }

    /** The instances that are staged have started without those keys, so they cannot take over. */
    private CompletionStage<Accepted> replaceKeepingSignIn(
            DeploymentState state, Version staged, SignInChanges lost, Change change) {
        // The way back runs no migration.
        Cause cause = state.versions().history().getLast().cause() == Cause.STAGE ? Cause.SET : Cause.ROLLBACK;
        Overrides overrides = staged.overrides().and(lost.keeping());
        BuildOrigin origin = cause == Cause.SET && staged.packageDigest().equals(state.packageDigest()) ? BuildOrigin.NONE
                : state.versions().originOf(staged.number(), staged.packageDigest());
        return preparer.prepare(state, cause, staged.packageDigest(), overrides, change)
                .thenCompose(checked -> actors.reached(checked.formatLevel(), checked.feature())
                        .thenCompose(level -> updates.preflight(state, cause, checked, change)))
                .thenCompose(passed -> actors.change(state.name(), new DeploymentRequest.DiscardStaged()))
                .thenCompose(now -> updates
                        .start(now, cause, staged.packageDigest(), current -> overrides, withOrigin(change, origin))
                        .exceptionally(failure -> {
                            throw Failures.cause(failure) instanceof FabricException refused
                                    ? new FabricException(refused.code(), refused.getMessage() + ". Version " + staged.number()
                                            + " is no longer staged; deploy it again")
                                    : Failures.unchecked(failure);
                        }))
                .thenApply(accepted -> accepted.warning(kept(
                        lost, staged.number(), ". So the instances are replaced step by step, and no version stays staged")));
    }

    CompletionStage<Accepted> swap(DeploymentState state, Change change) {
        String name = state.name();
        Optional<Update> update = state.update();
        if (isSwapping(state)) {
            return requireStagedReady(state).thenCompose(ready -> cancel(state, change));
        }
        int staged = state.versions().staged().map(Version::number).orElse(0);
        if (staged == 0 && update.isEmpty()) {
            throw nothingStaged(name);
        }
        List<String> lostLogins = databases.checkSwap(state);
        DeploymentRequest swap = new DeploymentRequest.Swap(change.requestId(), staged, change.policy());
        Version target = state.versions().staged().orElse(state.current());
        List<RoleSpec> next = target.roles();
        SignInChanges lost = new SignInChanges(state.roles(), next);
        return requireStagedReady(state).thenCompose(ready -> lost.opensAny() && !change.weakenSignIn()
                ? replaceKeepingSignIn(state, state.versions().staged().orElseThrow(), lost, change)
                : ClusterUpdateService.withWarnings(packageWarnings.storedTypes(name, state.current().spec(), target.spec()),
                        updates.ask(name, swap, change))
                        .thenApply(accepted -> accepted.warning(lost.warnings()).warning(lostLogins)
                        .warning(NetworkChanges.warnings(state.roles(), next)).warning(AddedJobRules.warnings(state, next))
                        .warning(RemovedRoles.warnings(name, state.roles(), state.current().overrides(), next))));
    }

    /** One Ready instance of each role is enough: a dead node must not stand in the way back. */
    private CompletionStage<Void> requireStagedReady(DeploymentState state) {
        return actors.askController(actors.deadlineNanos(), ControllerReply.Instances.class,
                replyTo -> new Controller.ListInstances(Optional.of(state.name()), replyTo)).thenAccept(listed -> {
                    TreeSet<String> lacking = state.desiredCopies().stream().filter(copy -> copy.use() == DesiredCopy.Use.STAGED)
                            .map(copy -> copy.spec().key().role()).collect(Collectors.toCollection(TreeSet::new));
                    listed.instances().stream().filter(info -> info.staged() && info.phase().isReadyOrDone())
                            .forEach(info -> lacking.remove(info.key().role()));
                    if (!lacking.isEmpty()) {
                        throw new FabricException(FabricErrorCode.UPDATE_CONFLICT, "the staged role '" + lacking.first()
                                + "' has no Ready instance; 'lazuli ps " + state.name() + " --staged' shows why");
                    }
                });
    }

    private CompletionStage<Accepted> cancel(DeploymentState state, Change change) {
        Update update = state.update().orElseThrow();
        int version = update.target().number();
        boolean serves = update.cause() != Cause.STAGE && update.stage() != UpdateStage.MIGRATING
                && update.stage() != UpdateStage.REVERTING;
        SignInChanges lost = new SignInChanges(serves ? update.target().roles() : List.of(), state.roles());
        if (lost.opensAny() && !change.weakenSignIn()) {
            throw new FabricException(FabricErrorCode.UPDATE_CONFLICT, "without the update to version " + version + ", "
                    + lost.clauses().collect(Collectors.joining(", and ")) + "; add --weaken-sign-in to cancel it all the same");
        }
        if (update.target().overrides().password().isPresent() && state.current().overrides().password().isEmpty()
                && state.versions().number() > 0 && update.stage() != UpdateStage.REVERTING && !change.weakenSignIn()) {
            throw new FabricException(FabricErrorCode.UPDATE_CONFLICT, "without the update to version " + version
                    + ", the site has no password; add --weaken-sign-in to cancel it all the same");
        }
        return actors.change(state.name(), cancellation(state, change))
                .thenApply(changed -> new Accepted(Effect.CANCELLING, version, lost.warnings())
                        .warning(RemovedRoles.warnings(state.name(), serves ? update.target().roles() : List.of(),
                                update.target().overrides(), state.roles()))
                        .warning(NetworkChanges.warnings(serves ? update.target().roles() : List.of(), state.roles()))
                        .warning(VolumeAdmission.warnings(serves ? update.target().roles() : List.of(), state.roles())))
                .thenCompose(accepted -> volumes.ofUndone(state, version)
                        .thenApply(hint -> accepted.warning(hint.stream().toList())));
    }

    private static Change withOrigin(Change change, BuildOrigin origin) {
        return change.withBuild(new BuildChange(BuildOptions.Edit.NONE, origin, 0));
    }
}
