package io.lazuli.fabric;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.packing.ApplicationLayer;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.VolumeConf;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Volumes below {@code /app} of roles without an image. Other platforms have the application there, so a new volume at
 * {@code /app/storage} gets the path {@code storage} by a key. A sandbox shows it at both places. Pure.
 */
final class AppVolumes {

    private static final String PREFIX = ApplicationLayer.DIRECTORY + "/";

    private AppVolumes() {}

    /**
     * The keys for the volumes that are new at their paths.
     *
     * @param stored the records of the deployment's volumes. One that the current roles lack may exist too
     */
    static Overrides keys(List<RoleSpec> current, List<RoleSpec> target, List<Volume> stored) {
        Map<String, Map<String, String>> keys = new TreeMap<>();
        for (RoleSpec role : target) {
            mountsOfPackage(role).filter(mount -> !exists(role.name(), mount, current, stored))
                    .forEach(mount -> freePath(role, mount).ifPresent(path -> keys
                            .computeIfAbsent(role.name(), any -> new TreeMap<>()).put(VolumeConf.pathKey(mount.name()), path)));
        }
        return Overrides.ofKeys(keys);
    }

    /** Without the keys that stand for a path of the previous package which the next one has changed or removed. */
    static Overrides withoutStaleKeys(Overrides earlier, PackageManifest previous, PackageManifest next) {
        List<String> stale = new ArrayList<>();
        previous.roles().forEach(role -> role.options().volumes().mounts().forEach(mount -> {
            String key = Overrides.key(role.name(), Overrides.KEYS + VolumeConf.pathKey(mount.name()));
            boolean stays = next.role(role.name()).stream().flatMap(found -> found.options().volumes().mounts().stream())
                    .anyMatch(other -> other.name().equals(mount.name()) && other.path().equals(mount.path()));
            if (!stays && inPackage(mount).filter(path -> path.equals(earlier.values().get(key))).isPresent()) {
                stale.add(key);
            }
        }));
        return earlier.filter((role, property) -> !stale.contains(Overrides.key(role, property)));
    }

    /** A sentence for each volume that stays outside the package, although its path suggests otherwise. */
    static List<String> warnings(String deployment, List<RoleSpec> target) {
        List<String> warnings = new ArrayList<>();
        target.forEach(role -> mountsOfPackage(role).forEach(mount -> {
            String subject = "volume '" + mount.name() + "' of role '" + role.name() + "' keeps " + mount.path() + ", but not ";
            if (mount.path().equals(ApplicationLayer.DIRECTORY)) {
                warnings.add(subject + "what the program writes to its folder, which lies elsewhere; name a directory in the"
                        + " folder, as in --volume storage");
            }
            freePath(role, mount).ifPresent(path -> warnings.add(
                    subject + "the folder's " + path + ". To keep both, copy what the program has written there into the volume,"
                            + " and run: lazuli set " + deployment + " " + VolumeKeys.flag(role.name(), mount.name(), path)));
        }));
        return warnings;
    }

    /** The directory of the package that the path stands for. */
    static Optional<String> inPackage(VolumeMount mount) {
        return Optional.of(mount.path()).filter(path -> path.startsWith(PREFIX) && !path.startsWith(PREFIX + "~"))
                .map(path -> path.substring(PREFIX.length()));
    }

    private static Stream<VolumeMount> mountsOfPackage(RoleSpec role) {
        return role.options().hasImage() ? Stream.empty() : role.ownVolumes().stream();
    }

    /** In an image the path has been a directory of the application, and it must remain one. */
    private static boolean exists(String role, VolumeMount mount, List<RoleSpec> current, List<Volume> stored) {
        if (current.stream().anyMatch(one -> one.name().equals(role) && one.options().hasImage())) {
            return false;
        }
        return VolumeAdmission.mount(current, role, mount.name()).map(Stream::of)
                .orElseGet(() -> stored.stream().filter(one -> !one.isDeleted() && one.instance().role().equals(role))
                        .map(Volume::mount))
                .anyMatch(old -> old.name().equals(mount.name()) && old.path().equals(mount.path()));
    }

    /** It is empty if the person has given that directory a volume of its own. */
    private static Optional<String> freePath(RoleSpec role, VolumeMount mount) {
        return inPackage(mount).filter(path -> role.ownVolumes().stream()
                .noneMatch(other -> VolumeConf.overlap(new VolumeMount(mount.name(), path, 0), other, role.options())));
    }
}
