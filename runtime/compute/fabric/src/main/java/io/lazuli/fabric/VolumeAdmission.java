package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.spec.conf.RoleComparison;
import io.lazuli.spec.conf.VolumeConf;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the rules of volumes say to a new version. Pure. A refusal is a {@link FabricException}. */
final class VolumeAdmission {

    private VolumeAdmission() {}

    static boolean hasVolumes(List<RoleSpec> roles) {
        return roles.stream().anyMatch(role -> !role.ownVolumes().isEmpty());
    }

    static Optional<VolumeMount> mount(List<RoleSpec> roles, String role, String name) {
        return roles.stream().filter(one -> one.name().equals(role)).flatMap(one -> one.ownVolumes().stream())
                .filter(mount -> mount.name().equals(name)).findAny();
    }

    /** Empty unless an instance of these roles has the volume. */
    static Optional<VolumeMount> mount(List<RoleSpec> roles, Volume volume) {
        if (volume.isShared()) {
            return roles.stream().flatMap(role -> role.ownVolumes().stream().filter(mount -> mount.name()
                            .equals(volume.mount().name()) && (mount.shared() || volume.users().contains(role.name()))))
                    .findFirst();
        }
        return mount(roles.stream().filter(role -> volume.instance().index() < role.instances()).toList(),
                volume.instance().role(), volume.mount().name());
    }

    static void requireSandbox(List<RoleSpec> roles, String project, boolean sandbox) {
        roles.forEach(role -> role.volumeOutsidePackage().filter(any -> !sandbox).ifPresent(mount -> {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "volume '" + mount.name() + "' of role '" + role.name()
                    + "' is at " + mount.path() + ", which needs a sandbox, but project '" + project + "' has none; use a path "
                    + "within the package" + AppVolumes.inPackage(mount)
                            .map(path -> " with " + VolumeKeys.flag(role.name(), mount.name(), path)).orElse("")
                    + ", or let an owner of the cloud run 'lazuli project set " + project + " --sandbox'");
        }));
    }

    /**
     * Every other update drops the staged version, so no swap meets such roles either. It replaces workers one by one.
     * An image worker that both versions share may have volumes.
     */
    static void checkStaging(List<RoleSpec> live, List<RoleSpec> staged) {
        Stream.concat(staged.stream(), live.stream())
                .filter(role -> role.kind() == RoleKind.WEB || !RoleComparison.outlivesPackage(role, live)
                        || !RoleComparison.outlivesPackage(role, staged))
                .filter(role -> !role.ownVolumes().isEmpty() || role.inGroup()
                        || (role.kind() == RoleKind.WEB && role.options().volumes().stopFirst()))
                .findFirst().ifPresent(role -> {
                    throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "a staged version runs beside the live one, but "
                            + "role '" + role.name() + "' has "
                            + (!role.options().volumes().hasMounts() ? "update = stop-first" : "a volume, which takes one writer")
                            + "; deploy without --staged, or try the version under another --name");
                });
    }

    /** A volume that is too full already holds up no update that keeps its size. */
    static void checkSizes(List<RoleSpec> before, List<RoleSpec> after, List<Volume> volumes) {
        for (Volume volume : volumes) {
            long usedBytes = volume.usage().usedBytes();
            long hadBytes = mount(before, volume).orElse(volume.mount()).sizeBytes();
            mount(after, volume).filter(mount -> mount.sizeBytes() < Math.min(hadBytes, usedBytes)).ifPresent(mount -> {
                throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "volume " + volume.fullName() + " holds "
                        + Sizes.format(usedBytes) + ", so its size cannot be " + Sizes.format(mount.sizeBytes())
                        + "; delete files first, or keep its size with --volume " + volume.flagName()
                        + ",size=" + VolumeConf.exactSize(hadBytes));
            });
        }
    }

    /** A sentence for each directory that lasts before the change, and not after it, and for the first volume of an image. */
    static List<String> warnings(List<RoleSpec> before, List<RoleSpec> after) {
        List<String> warnings = new ArrayList<>();
        before.forEach(role -> role.ownVolumes().forEach(old -> {
            Optional<VolumeMount> next = mount(after, role.name(), old.name());
            String subject = "volume '" + old.name() + "' of role '" + role.name() + "' ";
            if (next.isEmpty() && changesHands(old, before, after)) {
                after.stream().filter(staying -> staying.name().equals(role.name())).forEach(staying -> warnings.add(
                        "role '" + role.name() + "' no longer mounts the volume '" + old.name() + "', so nothing keeps what it"
                                + " writes to " + old.path()));
            } else if (next.isEmpty()) {
                warnings.add(subject + "is not used afterwards, so it no longer keeps what is written to " + old.path()
                        + "; its files stay until 'lazuli volume delete'");
            } else if (old.shared() && !next.get().shared() && shares(after, old.name())) {
                warnings.add("role '" + role.name() + "' gets a new volume '" + old.name() + "' of its own, without the files"
                        + " that the other roles share");
            } else if (!next.get().path().equals(old.path())) {
                warnings.add(subject + "moves with its files from " + old.path() + " to " + next.get().path());
            }
        }));
        for (RoleSpec role : after) {
            if (role.options().hasImage() && !role.ownVolumes().isEmpty()
                    && before.stream().anyMatch(old -> old.name().equals(role.name()) && old.options().overlaps(old.kind()))) {
                VolumeMount mount = role.ownVolumes().getFirst();
                warnings.add("role '" + role.name() + "' gets a volume at " + mount.path() + ", so its instances now stop before"
                        + " their successors start; --no-volume " + role.name() + "." + mount.name() + " avoids that");
            }
        }
        return warnings;
    }

    /** Whether other roles go on with a volume that is shared before or after the change. */
    private static boolean changesHands(VolumeMount old, List<RoleSpec> before, List<RoleSpec> after) {
        return old.shared() ? shares(after, old.name()) || after.stream().anyMatch(
                        role -> mount(after, role.name(), old.name()).isPresent()
                                && mount(before, role.name(), old.name()).map(VolumeMount::shared).orElse(true))
                : shares(after, old.name()) && !shares(before, old.name());
    }

    static boolean shares(List<RoleSpec> roles, String volume) {
        return roles.stream().anyMatch(role -> role.ownVolume(volume, true).isPresent());
    }
}
