package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the roles of a deployment that take the changes of blobs. Pure. */
public final class BlobRoles {

    private BlobRoles() {}

    /** A role keeps its former source until its update has ended, so an update that is undone changes nothing. */
    public static List<BlobFeed> of(DeploymentState state) {
        if (state.phase() == Phase.ABSENT) {
            return List.of();
        }
        Map<String, BlobFeed> byRole = new LinkedHashMap<>();
        state.allVersions().forEach(version -> version.roles().stream().filter(role -> role.options().queue().takesBlobs())
                .forEach(role -> byRole.putIfAbsent(role.name(), new BlobFeed(
                        state.name(), role.name(), state.tenancy().account(), state.createdAtMillis(),
                        role.options().queue().blobs(), state.phase() == Phase.ACTIVE && !state.stopped()
                                && (state.update().isPresent() || state.roles().contains(role))))));
        return List.copyOf(byRole.values());
    }
}
