package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DeploymentEvent.FirstStartNoted;
import io.lazuli.fabric.deployment.DeploymentEvent.NewEventTypeNoted;
import io.lazuli.fabric.deployment.DeploymentEvent.ReadyRolesNoted;
import io.lazuli.fabric.deployment.DeploymentEvent.StagedDiscarded;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateEnded;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateHalted;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateKept;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateMoved;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateReversed;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateStarted;
import io.lazuli.fabric.deployment.DeploymentState.Decision;
import io.lazuli.spec.conf.RoleComparison;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The state machine of a deployment's updates: it decides on requests and applies events. Pure.
 *
 * <pre>
 *  started ─▶ MIGRATING ─▶ ROLLING, step by step ─▶ ended: the target is current, or staged
 *                 │          │  ⇅ PAUSED
 *                 └──────────┴─ failed or cancelled ─▶ REVERTING, step by step ─▶ ended: as before
 * </pre>
 *
 * Once entities have stored an event that the current version lacks, a failure pauses the update. Another deploy may replace it.
 * While no version has come up, the controller may have a failed update kept ({@link FirstStart}).
 */
final class UpdateTransitions {

    private final DeploymentState state;
    private final Versions versions;
    private final String name;

    UpdateTransitions(DeploymentState state) {
        this.state = state;
        this.versions = state.versions();
        this.name = state.name();
    }

    Decision decide(DeploymentRequest.UpdateRequest request, long nowMillis) {
        return switch (request) {
            case DeploymentRequest.StartUpdate start -> once(start.requestId(), () -> start(start, nowMillis));
            case DeploymentRequest.Swap swap -> once(swap.requestId(), () -> swap(swap, nowMillis));
            case DeploymentRequest.AdvanceUpdate advance -> versions.update()
                    .filter(update -> advance.revision() == state.revision() && update.stage() != UpdateStage.PAUSED)
                    .map(this::advance).orElseGet(Decision::nothing);
            case DeploymentRequest.ResumeUpdate resume -> updateTo(resume.version())
                    .filter(update -> update.stage() == UpdateStage.PAUSED).map(this::advance).orElseGet(Decision::nothing);
            case DeploymentRequest.AbortUpdate abort ->
                    updateTo(abort.version()).map(update -> reverse(update, abort.error(), "")).orElseGet(Decision::nothing);
            case DeploymentRequest.CancelUpdate cancel -> once(cancel.requestId(), () -> updateTo(cancel.version())
                    .map(update -> reverse(update, "", cancel.requestId())).orElseGet(this::changedMeanwhile));
            case DeploymentRequest.NoteNewEventType note -> note(note);
            case DeploymentRequest.StartRestart restart -> once(restart.requestId(), () -> restart(restart, nowMillis));
            case DeploymentRequest.NoteFirstStart note -> versions.unjudgedFirst()
                    .filter(first -> note.revision() == state.revision() && !first.error().equals(note.error()))
                    .map(first -> Decision.persist(new FirstStartNoted(note.error()))).orElseGet(Decision::nothing);
            case DeploymentRequest.NoteReadyRoles note ->
                    note.revision() == state.revision() && versions.update().isEmpty() && versions.number() != 0
                            ? Decision.persist(new ReadyRolesNoted(note.readyRoles())) : Decision.nothing();
            case DeploymentRequest.KeepUpdate keep -> versions.update()
                    .filter(update -> keep.revision() == state.revision() && (update.isMigrating() || update.isAtLastStep()))
                    .map(update -> Decision.persist(new UpdateKept(keep.error(), keep.readyRoles())))
                    .orElseGet(Decision::nothing);
            case DeploymentRequest.DiscardStaged discard -> versions.update().map(this::busy)
                    .orElseGet(() -> versions.staged().isEmpty() ? Decision.nothing() : Decision.persist(new StagedDiscarded()));
        };
    }

    private Decision note(DeploymentRequest.NoteNewEventType note) {
        if (note.packageDigest().equals(state.packageDigest())) {
            return Decision.nothing();
        }
        return versions.update().filter(update -> update.stage() != UpdateStage.REVERTING)
                .filter(update -> update.target().packageDigest().equals(note.packageDigest()) || !update.isReversible())
                .map(update -> update.isReversible()
                        ? Decision.persist(new NewEventTypeNoted(note.className())) : Decision.nothing())
                .orElseGet(() -> conflict("this code is being replaced by a version that lacks " + note.className()));
    }

    private Decision once(String requestId, Supplier<Decision> decision) {
        return versions.entryOf(requestId).isPresent() ? Decision.nothing() : decision.get();
    }

    private Optional<Update> updateTo(int version) {
        return versions.update().filter(update -> update.target().number() == version);
    }

    /** A first deploy whose package has a migration: an update from a version without roles. */
    Decision create(DeploymentRequest.Deploy deploy, long nowMillis) {
        VersionSpec first = new VersionSpec(deploy.packageDigest(), deploy.roles(), deploy.overrides());
        return start(new DeploymentRequest.StartUpdate(
                deploy.requestId(), state.revision(), Cause.DEPLOY, first, deploy.overrides(), UpdatePolicy.DEFAULT), nowMillis);
    }

    private Decision start(DeploymentRequest.StartUpdate start, long nowMillis) {
        Optional<Update> replaced = versions.update().filter(update -> start.cause() == Cause.DEPLOY && !update.isReversible()
                && update.stage() == UpdateStage.PAUSED && !isSame(update.target(), start)
                && !start.target().packageDigest().equals(state.packageDigest()));
        if (versions.update().isPresent() && replaced.isEmpty()) {
            Update running = versions.update().get();
            // Whoever repeats a command that was interrupted follows its update.
            boolean repeated = running.cause() == start.cause() && isSame(running.target(), start)
                    && versions.dataOfVersion(running.target().number()) == start.dataOfVersion();
            return repeated && running.stage() != UpdateStage.REVERTING ? Decision.nothing() : busy(running);
        }
        if (!state.autoscaling().isAllBetween(start.revision(), state.revision())) {
            return changedMeanwhile();
        }
        Version current = state.current().withOverrides(start.currentOverrides());
        boolean staging = start.cause() == Cause.STAGE;
        boolean same = !staging && isSame(current, start) && start.dataOfVersion() == 0;
        // Whoever repeats a command whose update was kept must not get a success. Its failed roles start again.
        Optional<FirstStart> retried = versions.firstStart()
                .filter(first -> same && !state.stopped() && versions.number() > 1 && versions.unjudgedFirst().isPresent());
        boolean runsDoneCopies = start.cause() == Cause.DEPLOY && underTest().isEmpty()
                && versions.done().stream().anyMatch(done -> done.isIn(current));
        if (same && retried.isEmpty() && !runsDoneCopies) {
            return Decision.nothing();
        }
        Optional<Version> underTest = underTest();
        if (!staging && underTest.isPresent()) {
            return conflict("version " + underTest.get().number() + " of '" + name + "' is staged and would lack this change; "
                    + "run 'lazuli swap " + name + "' or 'lazuli swap " + name + " --discard' first");
        }
        List<RoleSpec> goingOn = mayGoOn(current, start).stream()
                .filter(role -> retried.isEmpty() || retried.get().readyRoles().contains(role.name())).toList();
        Version target = AutoCounts.carried(state, withDoneCopies(current, successor(current, goingOn, start), start));
        Update update = new Update(start.cause(), target, start.policy(), UpdateStage.MIGRATING, 0,
                replaced.map(Update::newEventType).orElse(""), false);
        if (needsMigration(update) && !StopRules.stillMissing(state.missingSettings(), target).isEmpty()) {
            return conflict(StopRules.textOfMissing(state));
        }
        if (needsMigration(update) && state.stopped() && !target.awaitedByJobs(Integer.MAX_VALUE).isEmpty()) {
            return conflict("the jobs before this update depend on roles of '" + name + "', which is stopped; run 'lazuli start "
                    + name + "' first");
        }
        return Decision.persist(new UpdateStarted(start.requestId(), needsMigration(update) ? update : rollout(update).begun(),
                current.overrides(), nowMillis, start.dataOfVersion()));
    }

    /** If one member of the group changes, none keeps its instances. */
    private Version successor(Version current, List<RoleSpec> goingOn, DeploymentRequest.StartUpdate start) {
        Version next = current.withOnly(goingOn)
                .successor(versions.nextNumber(), start.target(), start.cause() == Cause.STAGE, state.revision() + 1);
        return goingOn.stream().anyMatch(RoleSpec::inGroup) && GroupUpdate.changesMember(current, next)
                ? successor(current, goingOn.stream().filter(role -> !role.inGroup()).toList(), start) : next;
    }

    /**
     * A deploy runs the done copies of unchanged roles again. Other changes leave them done, also in a group that starts anew.
     * Only the generation of the instance changes, so its group goes on.
     */
    private Version withDoneCopies(Version current, Version next, DeploymentRequest.StartUpdate start) {
        boolean deploys = start.cause() == Cause.DEPLOY || start.cause() == Cause.STAGE;
        Version target = next;
        for (DoneCopy copy : versions.done().stream().filter(done -> done.isIn(current)).toList()) {
            RoleSpec old = current.role(copy.role()).orElseThrow();
            if (next.role(copy.role()).filter(role -> RoleComparison.runAlike(role, old)).isPresent()
                    && (start.dataOfVersion() == 0 || old.ownVolumes().isEmpty())) {
                target = target.restarted(copy.role(), copy.index(), deploys ? state.revision() + 1 : copy.generation());
            }
        }
        return target;
    }

    /** The roles that keep their instances if they run the same. Data returns to a volume only before a start. */
    private static List<RoleSpec> mayGoOn(Version current, DeploymentRequest.StartUpdate start) {
        // With the first sign-in or password all roles start anew, because they need the secret that passes it.
        return !current.needsRoleSecret() && Version.needsRoleSecret(start.target()) ? List.of()
                : current.roles().stream().filter(role -> start.dataOfVersion() == 0 || role.ownVolumes().isEmpty()).toList();
    }

    private static boolean isSame(Version version, DeploymentRequest.StartUpdate start) {
        return AutoCounts.without(version.spec()).equals(AutoCounts.without(start.target()));
    }

    private Optional<Version> underTest() {
        return versions.staged().filter(staged -> versions.history().getLast().cause() == Cause.STAGE);
    }

    private Decision restart(DeploymentRequest.StartRestart restart, long nowMillis) {
        Version current = state.current();
        if (versions.update().isPresent()) {
            return busy(versions.update().get());
        }
        if (state.stopped()) {
            return conflict("'" + name + "' is stopped; 'lazuli start " + name + "' starts it");
        }
        if (underTest().isPresent()) {
            return conflict("a restart would stop the staged version of '" + name + "'; run 'lazuli swap " + name
                    + "' or 'lazuli swap " + name + " --discard' first");
        }
        if (!restart.role().isEmpty() && current.role(restart.role()).isEmpty()) {
            return Decision.refuse(
                    FabricErrorCode.ROLE_NOT_FOUND, "deployment '" + name + "' has no role '" + restart.role() + "'");
        }
        List<RoleSpec> untouched = current.roles().stream().filter(role -> role.kind() == RoleKind.JOB || role.instances() == 0
                || !(restart.role().isEmpty() || restart.role().equals(role.name()))).toList();
        if (untouched.size() == current.roles().size()) {
            return Decision.refuse(FabricErrorCode.INSTANCE_NOT_FOUND,
                    "'" + name + (restart.role().isEmpty() ? "" : "/" + restart.role()) + "' has no instances to restart");
        }
        // A role that the predecessor lacks gets a new generation.
        Version target =
                current.withOnly(untouched).successor(versions.nextNumber(), current.spec(), false, state.revision() + 1);
        Update update = new Update(Cause.SET, target, restart.policy(), UpdateStage.ROLLING, 0, "", false);
        return Decision.persist(new UpdateStarted(restart.requestId(), rollout(update).begun(), current.overrides(), nowMillis));
    }

    private boolean needsMigration(Update update) {
        return update.needsMigration(state.current());
    }

    private Decision swap(DeploymentRequest.Swap swap, long nowMillis) {
        if (versions.update().isPresent()) {
            return busy(versions.update().get());
        }
        return versions.staged().filter(staged -> staged.number() == swap.staged())
                .map(staged -> staged.swappedIn(versions.nextNumber()))
                .map(target -> rollout(new Update(Cause.SWAP, target, swap.policy(), UpdateStage.ROLLING, 0, "", false)).begun())
                .map(update -> Decision.persist(new UpdateStarted(swap.requestId(), update, versions.overrides(), nowMillis)))
                .orElseGet(this::changedMeanwhile);
    }

    private Decision advance(Update update) {
        return Decision.persist(rollout(update).advanced()
                .<DeploymentEvent>map(next -> new UpdateMoved(next.stage(), next.step())).orElseGet(UpdateEnded::new));
    }

    /** A late cancellation is stored too, or its repetition would be taken for a rollback of the good version. */
    private Decision reverse(Update update, String error, String requestId) {
        if (!update.isReversible()) {
            if (!requestId.isEmpty()) {
                return conflict(irreversible(update));
            }
            return update.halted() ? Decision.nothing() : Decision.persist(new UpdateHalted(error + "; " + irreversible(update)));
        }
        return update.stage() == UpdateStage.REVERTING && requestId.isEmpty() ? Decision.nothing()
                : Decision.persist(new UpdateReversed(error, requestId, rollout(update).reversed().map(Update::step)));
    }

    private String irreversible(Update update) {
        return "the update cannot be undone, because version " + versions.number() + " cannot read the stored "
                + update.newEventType() + "; deploy a mended package once it has stopped, or go on with 'lazuli resume "
                + name + "'";
    }

    private Rollout rollout(Update update) {
        return new Rollout(name, state.current(), update);
    }

    private Decision busy(Update update) {
        if (!update.isReversible()) {
            return conflict("an update of '" + name + "' is under way; " + irreversible(update));
        }
        String cancel = "cancel it with 'lazuli rollback " + name
                + (update.cause() == Cause.ROLLBACK ? " --to " + versions.number() : "") + "'";
        return conflict("the update of '" + name + "' to version " + update.target().number() + switch (update.stage()) {
            case MIGRATING, ROLLING -> " is under way; wait for it, or " + cancel;
            case PAUSED -> " is paused; go on with 'lazuli resume " + name + "', or " + cancel;
            case REVERTING -> " is being undone; try again in a moment";
        });
    }

    private Decision changedMeanwhile() {
        return conflict("'" + name + "' has changed in this moment; look at 'lazuli history " + name + "' and try again");
    }

    private static Decision conflict(String message) {
        return Decision.refuse(FabricErrorCode.UPDATE_CONFLICT, message);
    }

    DeploymentState apply(DeploymentEvent.UpdateEvent event) {
        return switch (event) {
            case UpdateStarted e -> state.next(
                    state.current().withOverrides(e.currentOverrides()),
                    withoutUpdate().started(e.update(), e.requestId(), e.atMillis())
                            .withLastEntry(entry -> entry.withDataOf(e.dataOfVersion())));
            case NewEventTypeNoted e -> changed(versions, update().withNewEventType(e.className()));
            case UpdateHalted e ->
                    changed(versions.withLastEntry(entry -> entry.ended(Outcome.RUNNING, e.error())), update().halt());
            case UpdateMoved e -> moved(
                    update().halted() ? versions.withLastEntry(entry -> entry.ended(Outcome.RUNNING, "")) : versions,
                    e.stage(), e.step());
            case UpdateReversed e -> {
                Versions noted = versions.withLastEntry(entry ->
                        e.requestId().isEmpty() ? entry.ended(Outcome.FAILED, e.error()) : entry.cancelledBy(e.requestId()));
                yield e.step().map(step -> moved(noted, UpdateStage.REVERTING, step)).orElseGet(() -> undone(noted));
            }
            case UpdateEnded e -> update().stage() == UpdateStage.REVERTING ? undone(versions) : succeeded();
            case FirstStartNoted e -> state.next(state.current(), versions.withFirstError(e.error()));
            case ReadyRolesNoted e -> state.next(state.current(),
                    versions.withFirstStart(FirstStart.of(versions.firstStart(), e.readyRoles(), state.current())));
            case UpdateKept e -> update().isMigrating() ? keptUnreleased(e) : keptLive(e);
            case StagedDiscarded e -> state.next(state.current(), versions.with(Optional.empty(), Optional.empty()));
        };
    }

    private DeploymentState moved(Versions known, UpdateStage stage, int step) {
        Update update = stage == UpdateStage.PAUSED ? update().withoutPause() : update();
        return changed(known, update.at(stage, step));
    }

    private DeploymentState changed(Versions known, Update update) {
        return state.next(state.current(), known.with(Optional.of(update), Optional.empty()));
    }

    /** Ends the entry of an update that is being replaced. */
    private Versions withoutUpdate() {
        return versions.update().map(replaced -> versions.withLastEntry(
                entry -> entry.ended(replaced.halted() ? Outcome.FAILED : Outcome.CANCELLED, entry.error()))).orElse(versions);
    }

    private DeploymentState undone(Versions known) {
        Optional<Version> staged = update().cause() == Cause.SWAP ? Optional.of(update().target()) : Optional.empty();
        return state.next(state.current(), known.with(Optional.empty(), staged));
    }

    /** It is live with an error, as a first version that has not come up is. */
    private DeploymentState keptLive(UpdateKept kept) {
        return state.next(update().target(), versions.withLastEntry(entry -> entry.ended(Outcome.SUCCEEDED, kept.error()))
                .with(Optional.empty(), Optional.empty())
                .withFirstStart(FirstStart.of(versions.firstStart(), kept.readyRoles(), update().target())));
    }

    private DeploymentState keptUnreleased(UpdateKept kept) {
        Version target = update().target();
        Version none = new Version(
                0, target.packageDigest(), List.of(), target.overrides(), target.firstGeneration(), Map.of(), Map.of());
        return state.next(none, versions.withLastEntry(entry -> entry.ended(Outcome.FAILED, kept.error()))
                .with(Optional.empty(), Optional.empty())
                .withFirstStart(Optional.of(new FirstStart(List.of(), Optional.of(target)))));
    }

    /** The roles whose new instances the update has found healthy. */
    private List<String> provenRoles() {
        return state.desiredCopies().stream().filter(DesiredCopy::watched).map(copy -> copy.spec().key().role()).toList();
    }

    private DeploymentState succeeded() {
        Version target = update().target();
        Optional<FirstStart> firstStart = update().cause() == Cause.STAGE ? versions.firstStart()
                : versions.firstStart().flatMap(known -> FirstStart.of(Optional.of(known), provenRoles(), target));
        Versions noted = versions.withLastEntry(entry -> entry.ended(Outcome.SUCCEEDED, "")).withFirstStart(firstStart);
        return switch (update().cause()) {
            case DEPLOY, SET, ROLLBACK -> state.next(target, noted.with(Optional.empty(), Optional.empty()));
            case STAGE -> state.next(state.current(), noted.with(Optional.empty(), Optional.of(target)));
            case SWAP -> state.next(target, noted.with(Optional.empty(), Optional.of(state.current())));
        };
    }

    private Update update() {
        return versions.update().orElseThrow();
    }
}
