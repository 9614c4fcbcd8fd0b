package io.lazuli.fabric.job;

import io.lazuli.fabric.deployment.Version;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Gives runs the volumes of an instance. Pure. */
final class RunVolumes {

    private RunVolumes() {}

    /** Among how many instances a run of this role can choose. A role at zero may still have the volumes of its first. */
    static int ownerCount(Version version, RoleSpec role) {
        return !role.options().volumes().hasMounts() ? 1
                : Math.max(1, version.role(ownerOf(role)).map(RoleSpec::instances).orElse(0));
    }

    /** A job with volumes occurs once for each instance of their role, unless all are shared. */
    static List<RoleSpec> migrationsOf(Version version) {
        return version.beforeUpdate().stream()
                .flatMap(job -> IntStream.range(0, hasOnlySharedVolumes(job) ? 1 : ownerCount(version, job))
                        .mapToObj(index -> ofInstance(job, index))).toList();
    }

    private static boolean hasOnlySharedVolumes(RoleSpec job) {
        return job.options().volumes().mounts().stream().allMatch(VolumeMount::shared);
    }

    static RoleSpec ofInstance(RoleSpec role, int index) {
        VolumeOptions volumes = role.options().volumes();
        return new RoleSpec(role.name(), role.kind(), role.roleClass(), role.isolation(), role.memoryMib(),
                role.stopTimeoutMillis(), role.settings(), role.instances(),
                role.options().withVolumes(volumes.hasMounts() ? volumes.ownedBy(ownerOf(role), index) : VolumeOptions.NONE),
                role.secrets());
    }

    static Optional<String> objection(Version version, RoleSpec role, int index) {
        if (index >= 0 && index < ownerCount(version, role)) {
            return Optional.empty();
        }
        return Optional.of(role.options().volumes().hasMounts() ? "role '" + ownerOf(role) + "' has no instance " + index
                : "--instance chooses the volumes of a run, and role '" + role.name() + "' has none");
    }

    private static String ownerOf(RoleSpec role) {
        String owner = role.options().volumes().ownerRole();
        return owner.isEmpty() ? role.name() : owner;
    }
}
