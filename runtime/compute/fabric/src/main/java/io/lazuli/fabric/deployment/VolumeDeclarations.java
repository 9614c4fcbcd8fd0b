package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.DeclaredVolumes;
import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.VolumeOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads from a deployment's state which volumes it has. Pure. */
public final class VolumeDeclarations {

    private VolumeDeclarations() {}

    /** A role without instances declares the volumes of its first one, so that they can be filled ahead. */
    public static DeclaredVolumes of(DeploymentState state) {
        boolean active = state.phase() == DeploymentState.Phase.ACTIVE;
        boolean mayRun = !state.stopped() && (state.versions().number() != 0 || state.update().isPresent());
        List<DeclaredVolumes.Declaration> declarations = new ArrayList<>();
        Map<String, Set<String>> volumeRoles = new HashMap<>();
        Map<InstanceKey, Boolean> done = state.desiredCopies().stream()
                .collect(Collectors.toMap(copy -> copy.spec().key(), DesiredCopy::isDone, Boolean::logicalAnd));
        for (RoleSpec role : active ? state.rolesOfAllVersions() : List.<RoleSpec>of()) {
            VolumeOptions volumes = role.options().volumes();
            Set<String> owners = volumeRoles.computeIfAbsent(role.name(), name -> new HashSet<>());
            owners.add(volumes.ownerRole().isEmpty() ? role.name() : volumes.ownerRole());
            if (role.inGroup()) {
                owners.add(InstanceKey.GROUP_ROLE);
            }
            boolean wanted = mayRun && (role.instances() > 0 || !role.scaleRule().equals(ScaleRule.NONE)
                    || !role.options().job().schedule().isEmpty());
            for (int index = 0; index < Math.max(1, role.instances()); index++) {
                InstanceKey instance = new InstanceKey(state.name(), role.name(), index);
                role.ownVolumes().forEach(mount -> declarations.add(new DeclaredVolumes.Declaration(
                        mount.shared() ? InstanceKey.ofGroup(state.name()) : instance, mount,
                        wanted && !done.getOrDefault(instance, false))));
            }
        }
        for (AddedJob job : state.addedJobs()) {
            Set<String> owners = volumeRoles.getOrDefault(job.role(), Set.of());
            volumeRoles.computeIfAbsent(job.name(), name -> new HashSet<>()).addAll(owners);
        }
        return new DeclaredVolumes(
                state.tenure().project(), state.createdAtMillis(), active, declarations, volumeRoles, layout(state));
    }

    /** During an update it has the roles of the version with which the group runs, or is about to. */
    public static VolumeLayout layout(DeploymentState state) {
        Version version = state.update().filter(update -> new GroupUpdate(state.current(), update).hasSwitched())
                .map(Update::target).orElseGet(state::latest);
        return new VolumeLayout(state.name(), state.tenancy().project(), state.createdAtMillis(),
                state.phase() == DeploymentState.Phase.ACTIVE ? version.roles() : List.of(), version.number(),
                state.update().isPresent());
    }
}
