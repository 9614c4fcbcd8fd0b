package io.lazuli.fabric.controller;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether the history marks a first version as failed. That version is live at once and cannot be rolled back, so a
 * failure is only recorded. The mark is cleared if the version comes up after all, as is that of a kept update. Pure.
 */
record FirstStartEvaluator(long defaultStartTimeoutMillis) {

    /** Equals the default time within which nodes count an exit as early. So a crash loop does not clear the mark. */
    static final long MIN_READY_MILLIS = 30_000;

    /** @param nowMillis epoch milliseconds */
    Optional<DeploymentRequest> judge(
            DeploymentState state, Function<InstanceSpec, CopyObservation> observations, long nowMillis) {
        return state.versions().unjudgedFirst()
                .flatMap(first -> first.error().isEmpty() ? failure(state, observations, nowMillis)
                        : Optional.of("").filter(none -> hasComeUp(state, observations, nowMillis)))
                .map(error -> new DeploymentRequest.NoteFirstStart(state.revision(), error));
    }

    private Optional<String> failure(
            DeploymentState state, Function<InstanceSpec, CopyObservation> observations, long nowMillis) {
        // A later failure is not a failed start.
        long startMillis = UpdateEvaluator.MAX_UNSTARTED_MILLIS + state.roles().stream()
                .mapToLong(role -> role.options().startTimeoutMillis()).reduce(defaultStartTimeoutMillis, Math::max);
        if (nowMillis - state.createdAtMillis() > startMillis) {
            return Optional.empty();
        }
        return state.desiredCopies().stream().filter(copy -> copy.use() == DesiredCopy.Use.PRIMARY)
                .flatMap(copy -> (copy.isBarred() ? Optional.of(copy.endedNodes().getLast().deed())
                        : observations.apply(copy.spec()).status().filter(FirstStartEvaluator::hasNeverRun)
                                .map(status -> "has failed: " + status.lastError()))
                        .map(what -> copy.spec().key().role() + "/" + copy.spec().key().index() + " " + what).stream())
                .findFirst();
    }

    /** A run that lasted has reset the failures. Runs that the node could not start are none. */
    static boolean hasNeverRun(InstanceStatus status) {
        boolean givenUp = status.state() == InstanceState.FAILED || (status.state() != InstanceState.READY
                && status.lastError().startsWith(DeploymentApi.Instance.START_TIMEOUT_EXCEEDED));
        return givenUp && (status.failures() == 0 || status.failures() >= status.restartCount());
    }

    private static boolean hasComeUp(
            DeploymentState state, Function<InstanceSpec, CopyObservation> observations, long nowMillis) {
        List<InstanceSpec> instances = state.desiredInstances();
        boolean hasAny = !instances.isEmpty() || state.desiredCopies().stream().anyMatch(DesiredCopy::isDone);
        return hasAny && instances.stream().allMatch(spec -> observations.apply(spec).status()
                .filter(status -> status.state() == InstanceState.READY)
                .filter(status -> nowMillis - status.sinceMillis() >= MIN_READY_MILLIS).isPresent());
    }
}
