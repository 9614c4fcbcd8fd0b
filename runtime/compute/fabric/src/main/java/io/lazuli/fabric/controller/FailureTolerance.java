package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.FirstStart;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.fabric.deployment.Version;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says which failures do not undo an update, because no version has ever come up. Pure.
 *
 * @param readyRoles have been Ready, so their failure undoes the update
 */
record FailureTolerance(Set<String> readyRoles) {

    /**
     * Empty if any failure undoes the update.
     *
     * @param state with an update
     */
    static Optional<FailureTolerance> of(DeploymentState state, Set<String> readyRoles) {
        Update update = state.update().orElseThrow();
        Version target = update.target();
        // Whoever stages, pauses or returns data has asked for a way back.
        boolean plain = update.cause() != Cause.STAGE && update.cause() != Cause.SWAP && update.isReversible()
                && update.policy().pauseAfterDomains() == 0 && state.versions().dataOfVersion(target.number()) == 0;
        boolean advancing = update.isMigrating() || update.stage() == UpdateStage.ROLLING;
        boolean isUp = state.versions().number() != 0 && FirstStart.coverAllRoles(readyRoles, state.current());
        boolean removesReadyRole =
                readyRoles.stream().anyMatch(role -> state.current().role(role).isPresent() && target.role(role).isEmpty());
        return plain && advancing && !isUp && !removesReadyRole && target.endedNodes().isEmpty()
                ? Optional.of(new FailureTolerance(readyRoles)) : Optional.empty();
    }

    boolean tolerates(String role) {
        return !readyRoles.contains(role);
    }

    DeploymentRequest keep(DeploymentState state, String error) {
        return new DeploymentRequest.KeepUpdate(state.revision(), error, List.copyOf(readyRoles));
    }

    /**
     * Turns the abort of a migration into the request to keep its version unreleased. The current version ends by that, so
     * it must have no Ready role, no schedule and no volume.
     */
    DeploymentRequest applyTo(DeploymentRequest request, DeploymentState state) {
        boolean losesNothing = readyRoles.isEmpty() && state.scheduledJobs().isEmpty() && state.roles().stream()
                .allMatch(role -> role.ownVolumes().isEmpty());
        return request instanceof DeploymentRequest.AbortUpdate abort && losesNothing
                && state.migrating().filter(next -> next.number() == abort.version()).isPresent()
                ? keep(state, abort.error()) : request;
    }
}
