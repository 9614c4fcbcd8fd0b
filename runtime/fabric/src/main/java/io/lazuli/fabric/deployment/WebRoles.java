package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.host.WebRoleInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Which versions of a deployment serve which addresses. */
public final class WebRoles {

    private WebRoles() {}

    /** What gateways route now: production first, then what is staged. */
    public static List<WebRoleInfo> served(DeploymentState state) {
        List<WebRoleInfo> current = state.current().webRoles(state.name());
        List<WebRoleInfo> other = state.allVersions().skip(1).flatMap(next -> next.webRoles(state.name()).stream()).toList();
        if (state.migrating().isPresent()) {
            return current;
        }
        return state.update().map(update -> switch (update.cause()) {
            case DEPLOY, SET, ROLLBACK -> merged(current, other);
            case STAGE -> beside(current, other);
            case SWAP -> update.stage() == UpdateStage.REVERTING ? beside(current, other) : beside(other, current);
        }).orElseGet(() -> beside(current, other));
    }

    /** What no other deployment may take: also the routes that it has after its update or swap. */
    public static List<WebRoleInfo> claimed(DeploymentState state) {
        return Stream.concat(
                served(state).stream().filter(WebRoleInfo::staged),
                state.allVersions().flatMap(version -> version.webRoles(state.name()).stream())).toList();
    }

    public static List<WebRoleInfo> beside(List<WebRoleInfo> production, List<WebRoleInfo> staged) {
        return Stream.concat(production.stream(), staged.stream().map(WebRoleInfo::asStaged)).toList();
    }

    /** A role keeps its old routes until the update ends. */
    private static List<WebRoleInfo> merged(List<WebRoleInfo> current, List<WebRoleInfo> target) {
        Map<String, WebRoleInfo> byName = new LinkedHashMap<>();
        Stream.concat(current.stream(), target.stream()).forEach(role -> byName.merge(role.role(), role, (old, next) ->
                new WebRoleInfo(old.deployment(), old.role(), old.routes(), "", false,
                        List.of(old.roleGenerations().getFirst(), next.roleGenerations().getFirst()))));
        return List.copyOf(byName.values());
    }
}
