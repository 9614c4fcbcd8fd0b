package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.CallableRole;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The entity, actor and workflow roles of a deployment, with the version to which the keys of entities shall move. */
public final class CallableRoles {

    /** All of them have to fit into each assignment. Further ones run, but cannot be reached. */
    public static final int MAX_IN_CLOUD = 5_000;
    private static final Set<RoleKind> KINDS = Set.of(RoleKind.ENTITY, RoleKind.ACTOR, RoleKind.WORKFLOW);

    private CallableRoles() {}

    /** During an update also the roles that only one of its versions has. */
    public static Collection<CallableRole> of(DeploymentState state) {
        List<Version> wantedLast = state.update().filter(update -> update.cause() != HistoryEntry.Cause.STAGE).map(update -> {
            List<Version> both = List.of(state.current(), update.target());
            return switch (update.stage()) {
                case ROLLING, PAUSED -> both;
                case MIGRATING -> update.isReversible() ? List.of(state.current()) : both;
                case REVERTING -> both.reversed();
            };
        }).orElseGet(() -> List.of(state.current()));
        Map<String, CallableRole> byName = new TreeMap<>();
        for (Version version : wantedLast) {
            version.roles().stream().filter(role -> KINDS.contains(role.kind()))
                    .forEach(role -> byName.put(role.name(), new CallableRole(
                            state.name(), role.name(), role.kind(), state.stopped() ? 0 : role.instances(),
                            version.roleGeneration(role.name()),
                            state.revision(), state.packageDigest(), role.options().entity().stateCommand())));
        }
        return byName.values();
    }
}
