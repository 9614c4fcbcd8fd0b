package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.volume.Regrouping;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.conf.VolumeConf;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells what becomes of the stored volumes when the roles of the next version share other ones. Pure.
 *
 * @param before the roles of the current version
 * @param overrides of the next version
 * @param stored the records of the deployment's volumes
 */
record SharingAdmission(List<RoleSpec> before, VolumeLayout next, Overrides overrides, List<Volume> stored) {

    /**
     * Gives a sentence for each volume with files that changes hands.
     *
     * @throws FabricException if files would be merged or hidden
     */
    List<String> check(boolean rollback) {
        // A former owner gets its volume back by a rollback. In a new version that would be a guess among its users.
        List<Volume> known = stored.stream().map(volume -> rollback ? volume : withoutFormerOwner(volume))
                .map(volume -> volume.withHome(volume.home().released())).toList();
        Regrouping.Result result = Regrouping.of(next, known);
        result.conflict().ifPresent(conflict -> {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE, conflict);
        });
        List<String> warnings = new ArrayList<>();
        for (int at = 0; at < known.size(); at++) {
            Volume old = known.get(at);
            Volume volume = result.volumes().get(at);
            if (Regrouping.hasFiles(old) && !volume.instance().equals(old.instance())) {
                warnings.add("volume " + old.fullName() + " goes on as " + volume.fullName() + ", with its files and snapshots");
            } else if (Regrouping.hasFiles(old) && !volume.isDeclaredIn(next) && !rollback) {
                requireNoRival(old);
                before.forEach(role -> requireUncovered(role, old));
            }
        }
        return warnings;
    }

    private static Volume withoutFormerOwner(Volume volume) {
        return volume.sharing().map(noted -> new Volume.Sharing(noted.grouped(), noted.users(), "", noted.unused()))
                .map(volume::withSharing).orElse(volume);
    }

    /** A role that goes while a new one shares a volume of the same name may only have been renamed. */
    private void requireNoRival(Volume volume) {
        String name = volume.mount().name();
        if (VolumeAdmission.mount(before, volume).isPresent() && VolumeAdmission.shares(next.roles(), name)
                && next.roles().stream().anyMatch(role -> role.inGroup()
                        && before.stream().noneMatch(old -> old.name().equals(role.name())))) {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE, Regrouping.CONFLICT + volume.fullName() + " has files,"
                    + " and another volume would be shared as '" + name + "'. To go on without them, first run: lazuli set "
                    + next.deployment() + " --no-volume " + volume.flagName());
        }
    }

    /** A shared volume must not take the place of one with files, unless a person has taken that away. */
    private void requireUncovered(RoleSpec role, Volume volume) {
        String name = volume.mount().name();
        Optional<String> path = VolumeAdmission.mount(List.of(role), volume).map(VolumeMount::path);
        String key = overrides.keys().getOrDefault(role.name(), Map.of()).getOrDefault(VolumeConf.switchKey(name), "");
        next.roles().stream().filter(other -> other.name().equals(role.name()) && !VolumeConf.OFF.contains(key))
                .flatMap(other -> other.ownVolumes().stream())
                .filter(mount -> mount.shared() && path.equals(Optional.of(mount.path()))).findAny().ifPresent(mount -> {
                    throw new FabricException(FabricErrorCode.INVALID_PACKAGE, Regrouping.CONFLICT + "role '" + role.name()
                            + "' has the files of " + mount.path() + " in " + volume.fullName() + ", and the shared volume '"
                            + mount.name() + "' would take its place. To keep them, call the shared volume '" + name
                            + "'. To go on without them, first run: lazuli set " + next.deployment() + " --no-volume "
                            + volume.flagName());
                });
    }
}
