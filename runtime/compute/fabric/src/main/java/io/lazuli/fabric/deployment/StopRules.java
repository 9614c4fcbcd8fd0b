package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.Overrides;
import java.util.List;
import java.util.stream.Collectors;

/** When a deployment may be stopped and started. Pure. */
public final class StopRules {

    private StopRules() {}

    static DeploymentState.Decision decide(DeploymentState state, boolean stopped, long nowMillis) {
        if (state.stopped() == stopped) {
            return DeploymentState.Decision.nothing();
        }
        // Without instances, the remaining steps would pass without a health check.
        if (stopped && state.update().isPresent()) {
            return DeploymentState.Decision.refuse(FabricErrorCode.UPDATE_CONFLICT, "an update of '" + state.name()
                    + "' has not ended; wait for it, or cancel it with 'lazuli rollback " + state.name() + "'");
        }
        return state.missingSettings().isEmpty()
                ? DeploymentState.Decision.persist(new DeploymentEvent.StoppedChanged(stopped, nowMillis))
                : DeploymentState.Decision.refuse(FabricErrorCode.UPDATE_CONFLICT, textOfMissing(state));
    }

    /** Why no code of the deployment may run yet. */
    public static String textOfMissing(DeploymentState state) {
        return "'" + state.name() + "' was restored without its secret settings; set them first: lazuli set " + state.name()
                + state.missingSettings().stream().map(key -> " " + key + "=VALUE").collect(Collectors.joining());
    }

    /** Returns the keys for which the version has no value, except those of roles that it lacks. */
    static List<String> stillMissing(List<String> keys, Version version) {
        return keys.isEmpty() ? keys : keys.stream().filter(version.overrides().gives().negate())
                .filter(key -> key.startsWith(Overrides.ALL_ROLES)
                        || version.roles().stream().anyMatch(role -> key.startsWith(Overrides.key(role.name(), ""))))
                .toList();
    }
}
