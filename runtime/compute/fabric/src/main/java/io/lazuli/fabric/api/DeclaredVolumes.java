package io.lazuli.fabric.api;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the versions of a deployment say of volumes, as its one writer knows it.
 *
 * @param project that has the name, also after a removal; empty if the name is free
 * @param active false if it is removed, or is being removed
 * @param declarations those of the current version first
 * @param volumeRoles for each role, the role whose volumes its runs can use, and the group's name if it is a member
 */
public record DeclaredVolumes(
        Optional<String> project, long createdAtMillis, boolean active, List<Declaration> declarations,
        Map<String, Set<String>> volumeRoles, VolumeLayout layout) {

    /** @param wanted whether the instance shall run, or a scale rule may start it at any time */
    public record Declaration(InstanceKey instance, VolumeMount mount, boolean wanted) {}
}
