package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.host.WebRoleInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Which versions of a deployment serve which addresses. */
public final class WebRoles {

    private WebRoles() {}

    /** What gateways route now: production first, then what is staged. */
    public static List<WebRoleInfo> served(DeploymentState state) {
        List<String> onDemand = AutoCounts.following(state).stream().map(RoleSpec::name).toList();
        return byVersions(state).stream()
                .map(role -> !role.staged() && onDemand.contains(role.role()) ? role.withOnDemand(true) : role).toList();
    }

    private static List<WebRoleInfo> byVersions(DeploymentState state) {
        List<WebRoleInfo> current = state.current().webRoles(state.name());
        List<WebRoleInfo> other = state.allVersions().skip(1).flatMap(next -> next.webRoles(state.name()).stream()).toList();
        if (state.migrating().isPresent()) {
            return current;
        }
        return state.update().map(update -> switch (update.cause()) {
            case DEPLOY, SET, ROLLBACK -> merged(current, other);
            case STAGE -> beside(current, other);
            // Entities of both versions run meanwhile, and one may not allow what the other does.
            case SWAP -> (update.stage() == UpdateStage.REVERTING ? beside(current, other) : beside(other, current)).stream()
                    .map(WebRoleInfo::withoutCommands).toList();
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

    /** A role keeps its old routes until the update ends. A new one has only its default names till then. */
    private static List<WebRoleInfo> merged(List<WebRoleInfo> current, List<WebRoleInfo> target) {
        Map<String, WebRoleInfo> byName = new LinkedHashMap<>();
        current.forEach(role -> byName.put(role.role(), role));
        for (WebRoleInfo next : target) {
            Optional<WebRoleInfo> old = Optional.ofNullable(byName.get(next.role()));
            byName.put(next.role(), new WebRoleInfo(
                    next.deployment(), next.role(), old.map(WebRoleInfo::routes).orElse(List.of()), "", false,
                    Stream.concat(old.stream(), Stream.of(next)).flatMap(role -> role.roleGenerations().stream()).toList(),
                    next.entities(), next.commands().stream().filter(old.orElse(next).commands()::contains).toList()));
        }
        return List.copyOf(byName.values());
    }
}
