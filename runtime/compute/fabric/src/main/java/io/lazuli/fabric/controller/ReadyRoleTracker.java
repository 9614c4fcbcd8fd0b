package io.lazuli.fabric.controller;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.FirstStart;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.RoleKind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks which roles of one deployment have been Ready, until a version has come up. It knows that only from a stored
 * {@link FirstStart}, by having watched the deployment since its creation, or from the history's mark on the first version.
 * Otherwise a version counts as having come up. No actors, no I/O.
 */
final class ReadyRoleTracker {

    /** How long a role that listens has to stay Ready, unless it has failed before. */
    static final long MIN_READY_MILLIS = 2_000;

    private final long deployedRevision;
    private final Set<String> provenRoles = new HashSet<>();
    /** They were Ready or may have been, and have not failed since. */
    private final Set<String> unprovenRoles = new HashSet<>();
    /** Whether only this tracker knows that no version has come up. */
    private boolean watchedSinceCreation;
    /** Whether only the mark on the first version says so. */
    private boolean knownByMark;

    /** @param controllerStartMillis epoch milliseconds */
    ReadyRoleTracker(DeploymentState state, long controllerStartMillis) {
        this.deployedRevision = state.deployedRevision();
        // A restored deployment begins stopped, and has run elsewhere.
        this.watchedSinceCreation = state.createdAtMillis() >= controllerStartMillis && !state.stopped();
    }

    /** False for a later deployment of the same name. */
    boolean tracks(DeploymentState state) {
        return state.deployedRevision() == deployedRevision;
    }

    /**
     * To be called whenever nodes have reported, and now and then.
     *
     * @param nowMillis epoch milliseconds
     */
    void observe(DeploymentState state, Function<InstanceSpec, CopyObservation> observations, long nowMillis) {
        Optional<FirstStart> stored = state.versions().firstStart();
        watchedSinceCreation &= stored.isEmpty() && state.versions().number() == 1;
        boolean onlyMarked = !watchedSinceCreation && stored.isEmpty() && !markOfFirstVersion(state).isEmpty();
        if (onlyMarked && !knownByMark) {
            // The mark begins with one instance that has never run. Each other role counts as Ready until it is seen failing.
            state.roles().stream().filter(role -> role.kind() != RoleKind.JOB && role.instances() > 0)
                    .filter(role -> !markOfFirstVersion(state).startsWith(role.name() + "/"))
                    .forEach(role -> unprovenRoles.add(role.name()));
        }
        knownByMark = onlyMarked;
        if (!isKnown(state)) {
            return;
        }
        stored.ifPresent(first -> provenRoles.addAll(first.readyRoles()));
        state.desiredCopies().stream().filter(copy -> copy.version() == state.versions().number()).map(DesiredCopy::spec)
                .collect(Collectors.groupingBy(spec -> spec.key().role())).forEach((role, specs) -> observe(
                        role, specs.getFirst().kind() == RoleKind.WORKER,
                        specs.stream().map(observations).toList(), nowMillis));
        state.desiredCopies().stream().filter(copy -> copy.version() == state.versions().number() && copy.isDone())
                .forEach(copy -> provenRoles.add(copy.spec().key().role()));
        provenRoles.removeIf(role -> state.current().role(role).isEmpty());
        unprovenRoles.removeIf(role -> state.current().role(role).isEmpty());
        watchedSinceCreation &= !FirstStart.coverAllRoles(provenRoles, state.current());
    }

    /** A worker is Ready before it has done anything, so that says little. */
    private void observe(String role, boolean worker, List<CopyObservation> copies, long nowMillis) {
        List<InstanceStatus> statuses = copies.stream().flatMap(copy -> copy.status().stream()).toList();
        List<InstanceStatus> ready = statuses.stream().filter(status -> status.state() == InstanceState.READY).toList();
        if (ready.stream().anyMatch(status -> nowMillis - status.sinceMillis()
                >= (worker || status.failures() > 0 ? UpdateEvaluator.MIN_READY_AFTER_FAILURE_MILLIS : MIN_READY_MILLIS))) {
            provenRoles.add(role);
        } else if (ready.stream().anyMatch(status -> !worker || status.failures() == 0)) {
            unprovenRoles.add(role);
        } else if (statuses.stream().anyMatch(status -> status.failures() > 0 || FirstStartEvaluator.hasNeverRun(status))
                || copies.stream().allMatch(copy -> copy.whyUnplaced().startsWith(DeploymentApi.Instance.AWAITS_ROLE))) {
            unprovenRoles.remove(role);
        }
    }

    private boolean isKnown(DeploymentState state) {
        return watchedSinceCreation || knownByMark || state.versions().firstStart().isPresent();
    }

    /** The error that {@link FirstStartEvaluator} has noted. Empty if there is none, or another version is current. */
    private static String markOfFirstVersion(DeploymentState state) {
        return state.versions().history().stream().filter(entry -> entry.version() == 1 && state.versions().number() == 1)
                .map(HistoryEntry::error).findAny().orElse("");
    }

    private Set<String> readyRoles() {
        return Stream.concat(provenRoles.stream(), unprovenRoles.stream()).collect(Collectors.toSet());
    }

    /**
     * What the deployment has yet to store. A first version that comes up without a failure stores nothing. A role that is still
     * Ready when another one has been given up needs no further proof.
     */
    Optional<DeploymentRequest> note(DeploymentState state) {
        Optional<FirstStart> stored = state.versions().firstStart();
        Set<String> roles = stored.isPresent() ? provenRoles : readyRoles();
        boolean due = stored.map(first -> !first.readyRoles().containsAll(roles)).orElseGet(() ->
                (watchedSinceCreation || (knownByMark && provenRoles.containsAll(unprovenRoles)))
                && !markOfFirstVersion(state).isEmpty() && !FirstStart.coverAllRoles(roles, state.current()));
        return due && state.update().isEmpty()
                ? Optional.of(new DeploymentRequest.NoteReadyRoles(state.revision(), List.copyOf(roles))) : Optional.empty();
    }

    /** Empty unless an update is under way that some failures do not undo. */
    Optional<FailureTolerance> tolerance(DeploymentState state) {
        if (state.update().isEmpty()) {
            return Optional.empty();
        }
        if (state.versions().number() == 0) {
            return FailureTolerance.of(state, Set.of());
        }
        return isKnown(state) ? FailureTolerance.of(state, readyRoles()) : Optional.empty();
    }
}
