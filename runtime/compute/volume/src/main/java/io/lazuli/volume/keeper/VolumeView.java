package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.VolumeMount;
import java.util.Locale;
import java.util.Optional;

/**
 * One volume as the programs of a node find it. It decides whether they may run, without I/O.
 *
 * @param passedLimit the limit that keeps it from being stored; empty if none does
 * @param releasing why the node is about to release it; empty if it is not
 */
record VolumeView(Volume volume, LocalVolume local, DirectoryStatus status, long usedBytes, String passedLimit,
        String releasing) {

    private static final double MIB = 1 << 20;

    boolean isOwn() {
        return status.kind() == DirectoryStatus.Kind.OWN && !volume.isDeleted();
    }

    String token() {
        return volume.home().token();
    }

    VolumeView fenced() {
        return new VolumeView(volume, local, status, usedBytes, passedLimit, "has gone on without this node");
    }

    /** Whether no program may go on with it. */
    boolean isClosed() {
        return !isOwn() || !releasing.isEmpty();
    }

    static boolean mayBelongTo(Volume volume, InstanceSpec spec) {
        return volume.mayBelongTo(spec.tenancy().project(), spec.deploymentCreatedAtMillis());
    }

    static boolean awaitsVersion(Volume volume, InstanceSpec spec) {
        return spec.volumeVersion().number() != 0 && spec.volumeVersion().number() != volume.owner().version();
    }

    Optional<Obstacle> obstacle(InstanceSpec spec, VolumeMount mount) {
        if (!mayBelongTo(volume, spec)) {
            return found(Obstacle.Kind.FAIL, "belongs to a project that had this name before");
        }
        if (status.kind() == DirectoryStatus.Kind.LOST) {
            return found(Obstacle.Kind.FAIL, "is lost: " + status.reason() + "; 'lazuli volume failover " + volume.fullName()
                    + "' goes on from its newest snapshot");
        }
        if (!volume.home().isHeld() && !volume.history().damage().isEmpty()) {
            return found(Obstacle.Kind.FAIL, "has a damaged snapshot; 'lazuli volume restore " + volume.fullName()
                    + " --snapshot N' takes another");
        }
        if (isClosed()) {
            return found(Obstacle.Kind.STOP, whyClosed());
        }
        if (volume.owner().deploymentCreatedAtMillis() != spec.deploymentCreatedAtMillis() || awaitsVersion(volume, spec)) {
            return found(Obstacle.Kind.WAIT, "gets a snapshot before this version starts");
        }
        // A run may still delete files.
        return (usedBytes > mount.sizeBytes() || !passedLimit.isEmpty()) && spec.kind() != RoleKind.JOB
                ? Optional.of(new Obstacle(Obstacle.Kind.FAIL, overSize(mount))) : Optional.empty();
    }

    String whyClosed() {
        if (volume.isDeleted() || status.kind() == DirectoryStatus.Kind.LOST) {
            return volume.isDeleted() ? "was deleted" : "is lost";
        }
        if (status.kind() == DirectoryStatus.Kind.FOREIGN && volume.sharing().isPresent()) {
            return "waits until its former users have ended";
        }
        if (status.kind() == DirectoryStatus.Kind.UNSYNCED) {
            return "returns to its newest snapshot, because its node has crashed";
        }
        return isOwn() ? releasing : volume.home().isHeld() ? "is on " + volume.home().node()
                : volume.newest().isEmpty() ? "is being prepared" : "is being fetched from its snapshot";
    }

    String overSize(VolumeMount mount) {
        if (!passedLimit.isEmpty()) {
            return "volume " + mount.name() + " passes a limit: " + passedLimit + "; delete files with 'lazuli run', or go on"
                    + " from its newest snapshot with 'lazuli volume failover " + volume.fullName() + "'";
        }
        return String.format(Locale.ROOT, "volume %s has %.1f MiB, more than its size of %.1f MiB; raise 'size', or restore a"
                + " snapshot", mount.name(), usedBytes / MIB, mount.sizeBytes() / MIB);
    }

    private Optional<Obstacle> found(Obstacle.Kind kind, String text) {
        String problem = kind == Obstacle.Kind.FAIL ? "" : volume.usage().problem();
        return Optional.of(
                new Obstacle(kind, "volume " + volume.mount().name() + " " + text + (problem.isEmpty() ? "" : ": " + problem)));
    }
}
