package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.deployment.DeploymentState.Decision;
import io.lazuli.spec.web.TrafficState;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Decides on the maintenance and the staged share of an active deployment. Both can always be ended. Pure. */
final class TrafficRules {

    private TrafficRules() {}

    static Decision decide(DeploymentState state, DeploymentRequest.TrafficRequest request, long nowMillis) {
        return switch (request) {
            case DeploymentRequest.SetMaintenance(boolean on) -> change(state, state.traffic().withMaintenance(on),
                    on ? obstacleToMaintenance(state) : Optional.empty(), nowMillis);
            case DeploymentRequest.SetStagedShare(int staged, int percent) -> change(state,
                    state.traffic().withStagedPercent(percent),
                    percent > 0 ? obstacleToShare(state, staged) : Optional.empty(), nowMillis);
        };
    }

    private static Decision change(DeploymentState state, TrafficState wanted, Optional<String> obstacle, long nowMillis) {
        if (obstacle.isPresent()) {
            return Decision.refuse(FabricErrorCode.UPDATE_CONFLICT, obstacle.get());
        }
        return wanted.equals(state.traffic()) ? Decision.nothing()
                : Decision.persist(new DeploymentEvent.TrafficChanged(wanted, nowMillis));
    }

    private static Optional<String> obstacleToMaintenance(DeploymentState state) {
        return WebRoles.claimed(state).stream().anyMatch(role -> role.exposure().isRouted()) ? Optional.empty()
                : Optional.of("'" + state.name() + "' has no public web role, so maintenance would turn nobody away; "
                        + "'lazuli stop " + state.name() + "' stops its roles");
    }

    private static Optional<String> obstacleToShare(DeploymentState state, int version) {
        String name = state.name();
        if (state.update().isPresent()) {
            return Optional.of("an update of '" + name + "' has not ended; 'lazuli history " + name + "' shows it");
        }
        if (state.versions().staged().isEmpty()) {
            return Optional.of("'" + name + "' has no staged version; 'lazuli deploy PACKAGE --name " + name
                    + " --staged' stages one");
        }
        Version staged = state.versions().staged().get();
        if (staged.number() != version) {
            return Optional.of("the staged version of '" + name + "' is " + staged.number() + ", not " + version
                    + "; look at 'lazuli history " + name + "' and try again");
        }
        return !Collections.disjoint(publicWebRoles(state, state.current()), publicWebRoles(state, staged)) ? Optional.empty()
                : Optional.of("the live and the staged version of '" + name + "' have no public web role of the same name, "
                        + "so they cannot share visitors; 'lazuli swap " + name + "' moves all at once");
    }

    private static List<String> publicWebRoles(DeploymentState state, Version version) {
        return version.webRoles(state.name(), state.tenancy()).stream()
                .filter(role -> role.exposure().isRouted() && !role.entities()).map(WebRoleInfo::role).toList();
    }
}
