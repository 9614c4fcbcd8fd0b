package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.DeclaredVolumes;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.VolumeOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads from a deployment's state which volumes it has. Pure. */
public final class VolumeDeclarations {

    private VolumeDeclarations() {}

    /** A role without instances declares the volumes of its first one, so that they can be filled ahead. */
    public static DeclaredVolumes of(DeploymentState state) {
        boolean active = state.phase() == DeploymentState.Phase.ACTIVE;
        boolean mayRun = !state.stopped() && (state.versions().number() != 0 || state.update().isPresent());
        List<DeclaredVolumes.Declaration> declarations = new ArrayList<>();
        Map<String, Set<String>> volumeRoles = new HashMap<>();
        for (RoleSpec role : active ? state.rolesOfAllVersions() : List.<RoleSpec>of()) {
            VolumeOptions volumes = role.options().volumes();
            volumeRoles.computeIfAbsent(role.name(), name -> new HashSet<>())
                    .add(volumes.ownerRole().isEmpty() ? role.name() : volumes.ownerRole());
            boolean wanted = mayRun && (role.instances() > 0 || !role.scaleRule().equals(ScaleRule.NONE));
            for (int index = 0; role.kind() != RoleKind.JOB && index < Math.max(1, role.instances()); index++) {
                InstanceKey instance = new InstanceKey(state.name(), role.name(), index);
                volumes.mounts().forEach(mount -> declarations.add(new DeclaredVolumes.Declaration(instance, mount, wanted)));
            }
        }
        return new DeclaredVolumes(state.tenure().project(), state.createdAtMillis(), active, declarations, volumeRoles);
    }
}
