package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The snapshots that a deployment's volumes have from before an update, and whether a rollback can return to them. Pure. */
record EarlierData(DeploymentState state, List<Volume> volumes) {

    private static final int MAX_NAMED = 8;
    private static final String BY_HAND = "roll back without --with-data, and use 'lazuli volume restore VOLUME --snapshot N'";

    /** For a rollback that leaves the volumes as they are. */
    List<String> ofRollback(int version) {
        return commands(volume -> leftBy(volume, version)).map(commands -> "a rollback returns code, not data. To return to "
                + "what version " + version + " left, run " + commands + ", or 'lazuli rollback " + state.name() + " --to "
                + version + " --with-data'").stream().toList();
    }

    /** For an update that has failed or is cancelled. It is empty if that has started on no volume. */
    Optional<String> ofUndone(int version) {
        if (state.versions().dataOfVersion(version) != 0) {
            return Optional.of("volumes return to what they held before this rollback, and a snapshot keeps what version "
                    + version + " has written; 'lazuli volume show' lists it");
        }
        return commands(volume -> volume.history().snapshots().stream()
                .filter(one -> one.cause() == Snapshot.Cause.UPDATE && one.nextVersion() == version && isOwn(one)).findFirst())
                .map(commands -> "volumes keep what version " + version + " has done to them. To return to the snapshot from "
                        + "before the update, run " + commands)
                .or(() -> volumes.stream().filter(volume -> volume.owner().version() == version
                                && VolumeAdmission.mount(state.roles(), volume).isEmpty()).findFirst()
                        .map(volume -> "volume " + volume.fullName() + (volume.newest().isPresent()
                                ? " keeps its files, but nothing uses them until a version with that volume succeeds"
                                : " has no snapshot yet. Files that it has not taken over wait on the node for a week, and the "
                                        + "next deploy with that volume takes them")));
    }

    /**
     * Says what a rollback with data does to each volume. One that is younger than the version's end stays as it is.
     *
     * @throws FabricException unless all others can return
     */
    List<String> require(int version, List<RoleSpec> target) {
        requireInstances(version, target);
        long endMillis = state.versions().history().stream().filter(entry -> entry.version() > version && entry.wasLive())
                .mapToLong(HistoryEntry::atMillis).findFirst().orElse(Long.MAX_VALUE);
        List<Volume> used = volumes.stream().filter(volume -> VolumeAdmission.mount(target, volume).isPresent()).toList();
        List<Volume> lacking = used.stream().filter(volume -> leftBy(volume, version).isEmpty()).toList();
        Optional<Volume> older = lacking.stream().filter(volume -> volume.createdAtMillis() < endMillis).findFirst();
        if (older.isPresent() || lacking.size() == used.size()) {
            throw refused(older.map(volume -> "volume " + volume.fullName()).orElse("'" + state.name() + "'")
                    + " has no snapshot of what version " + version + " left; 'lazuli volume show' lists the others");
        }
        return used.stream().limit(MAX_NAMED).map(volume -> "volume " + volume.fullName() + leftBy(volume, version)
                .map(one -> " returns to snapshot " + one.number() + "; a new snapshot keeps what it holds now")
                .orElse(" stays as it is, because version " + version + " did not have it")).toList();
    }

    private void requireInstances(int version, List<RoleSpec> target) {
        if (!VolumeAdmission.hasVolumes(target)) {
            throw new FabricException(FabricErrorCode.UPDATE_CONFLICT, "--with-data returns only volumes, and version " + version
                    + " of '" + state.name() + "' has none; roll back without it");
        }
        if (version == state.versions().number()) {
            throw refused("version " + version + " is the current one, so no data would return");
        }
        if (state.stopped()) {
            throw refused("data returns when an instance starts, but '" + state.name() + "' is stopped");
        }
        boolean groupRuns = target.stream().anyMatch(role -> role.inGroup() && role.instances() > 0);
        target.stream().filter(role -> role.ownVolumes().stream().anyMatch(mount -> !mount.shared() || !groupRuns))
                .filter(role -> role.instances() == 0 || (role.scaleRule().isSet() && state.autoscaling().held()))
                .findFirst().ifPresent(role -> {
                    throw refused("data returns when an instance starts, but role '" + role.name() + "' has none");
                });
    }

    static FabricException refused(String cause) {
        return new FabricException(FabricErrorCode.UPDATE_CONFLICT, cause + ". Nothing was changed; " + BY_HAND);
    }

    private Optional<Snapshot> leftBy(Volume volume, int version) {
        return volume.leftBy(version).filter(this::isOwn);
    }

    /** A removed deployment of the same name had versions with the same numbers. */
    private boolean isOwn(Snapshot snapshot) {
        return snapshot.atMillis() >= state.createdAtMillis();
    }

    private Optional<String> commands(Function<Volume, Optional<Snapshot>> wanted) {
        List<String> all = volumes.stream().flatMap(volume -> wanted.apply(volume).stream()
                .map(one -> "'lazuli volume restore " + volume.fullName() + " --snapshot " + one.number() + "'")).toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.stream().limit(MAX_NAMED).collect(Collectors.joining(" and "))
                + (all.size() > MAX_NAMED ? " and the like for " + (all.size() - MAX_NAMED) + " more volumes" : ""));
    }
}
