package io.lazuli.fabric;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.spec.conf.PackageLimits;
import io.lazuli.spec.conf.VolumeConf;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The keys by which a rollback keeps the volumes, the sharing and the larger sizes that its target lacks. Pure. */
final class KeptVolumes {

    private final Map<String, Map<String, String>> keys = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** @param stored the records of the deployment's volumes. A role that has its own there does not begin to share */
    KeptVolumes(List<RoleSpec> current, List<RoleSpec> target, List<Volume> stored) {
        for (RoleSpec role : target) {
            // The paths of an image mean nothing to a folder, nor the other way round.
            named(current, role).filter(now -> now.options().hasImage() == role.options().hasImage())
                    .filter(now -> role.options().volumes().ownerRole().isEmpty())
                    .ifPresent(now -> keep(now.ownVolumes().stream()
                            .filter(mount -> VolumeConf.obstacle(role.kind(), role.options(), mount.shared()).isEmpty()).toList(),
                            role));
        }
        target.forEach(role -> keepSharing(role, current, stored));
        Set<String> owners = target.stream().filter(role -> role.kind() != RoleKind.JOB && hasVolumes(role)).map(RoleSpec::name)
                .collect(Collectors.toCollection(TreeSet::new));
        target.stream().filter(role -> role.kind() == RoleKind.JOB && role.options().isProgram() && !hasVolumes(role))
                .forEach(job -> keepOwner(job, named(current, job), owners));
    }

    private boolean hasVolumes(RoleSpec role) {
        return !role.ownVolumes().isEmpty() || keys.containsKey(role.name());
    }

    /** A role with a volume of its own would not see what the others write. That includes one that has another name now. */
    private void keepSharing(RoleSpec role, List<RoleSpec> current, List<Volume> stored) {
        List<RoleSpec> alike = current.stream().filter(now -> now.options().hasImage() == role.options().hasImage()).toList();
        for (VolumeMount mount : role.ownVolumes()) {
            if (!mount.shared() && VolumeAdmission.shares(alike, mount.name())
                    && VolumeAdmission.mount(current, role.name(), mount.name()).map(VolumeMount::shared).orElse(true)
                    && stored.stream().noneMatch(own -> own.instance().role().equals(role.name())
                            && own.mount().name().equals(mount.name()))) {
                keysOf(role).put(VolumeConf.sharedKey(mount.name()), "on");
                warnings.add("role '" + role.name() + "' goes on sharing the volume '" + mount.name()
                        + "', by a key that 'lazuli config' shows");
            }
        }
    }

    Overrides keeping() {
        return Overrides.ofKeys(keys);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private void keep(List<VolumeMount> present, RoleSpec role) {
        List<VolumeMount> mounts = new ArrayList<>(role.ownVolumes());
        for (VolumeMount mount : present) {
            Optional<VolumeMount> earlier = mounts.stream().filter(one -> one.name().equals(mount.name())).findAny();
            if (earlier.isEmpty() && mounts.size() < PackageLimits.MAX_VOLUMES_PER_ROLE
                    && !role.options().image().files().containsKey(mount.path())
                    && !role.options().image().container().tmpfs().containsKey(mount.path())
                    && mounts.stream().noneMatch(other -> VolumeConf.overlap(mount, other, role.options()))) {
                mounts.add(mount);
                keysOf(role).putAll(VolumeConf.keysOf(mount));
                // Without its own keys, a VOLUME within the kept volume would count as covered, and start without its data.
                role.ownVolumes().stream().filter(inner -> inner.path().startsWith(mount.path() + "/"))
                        .forEach(inner -> VolumeConf.keysOf(inner).forEach(keysOf(role)::putIfAbsent));
                warnings.add("role '" + role.name() + "' keeps its volume '" + mount.name() + "', which that version lacks; "
                        + "'lazuli set' with --no-volume " + role.name() + "." + mount.name() + " takes it away");
            } else if (earlier.filter(old -> old.sizeBytes() < mount.sizeBytes()).isPresent()) {
                keysOf(role).put(VolumeConf.sizeKey(mount.name()), VolumeConf.exactSize(mount.sizeBytes()));
                warnings.add("volume '" + mount.name() + "' of role '" + role.name() + "' keeps its larger size of "
                        + Sizes.format(mount.sizeBytes()) + ", by a key that 'lazuli config' shows");
            }
        }
    }

    /** A rollback takes no keys from a person, so it must never ask whose volumes a job uses. */
    private void keepOwner(RoleSpec job, Optional<RoleSpec> now, Set<String> owners) {
        String earlier = job.options().volumes().ownerRole();
        String owner = !earlier.isEmpty() ? earlier
                : now.map(role -> role.options().volumes().ownerRole()).filter(owners::contains).orElse("");
        if (job.options().beforeUpdate() > 0 ? owners.size() > 1 && !warnings.isEmpty() : !owner.equals(earlier)) {
            keysOf(job).put(VolumeConf.VOLUMES_OF, owner);
        }
    }

    private Map<String, String> keysOf(RoleSpec role) {
        return keys.computeIfAbsent(role.name(), any -> new TreeMap<>());
    }

    private static Optional<RoleSpec> named(List<RoleSpec> roles, RoleSpec like) {
        return roles.stream().filter(role -> role.name().equals(like.name())).findAny();
    }
}
