package io.lazuli.volume.routes;

import io.lazuli.fabric.api.DeclaredVolumes;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHistory;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.spec.role.VolumeMount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a request knows beside the records of one deployment's volumes, and the states that follow from it. Pure.
 *
 * @param presentNodes the members of the cloud that can be reached
 */
record VolumeContext(DeclaredVolumes deployment, Set<String> presentNodes, long nowMillis) {

    /** A problem counts as lasting when no snapshot has succeeded for so long. */
    static final long LASTING_PROBLEM_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** The first that applies is shown. */
    enum State { NEW, LOST, WAITING, REMOVED, OVER_SIZE, MOVING, IN_USE, UNUSED }

    /** The record of a deployment that has moved may still name its former project. */
    boolean shows(Volume volume) {
        return !volume.isDeleted() && volume.mayBelongTo(projectOf(volume), deployment.createdAtMillis());
    }

    String projectOf(Volume volume) {
        return deployment.project().orElse(volume.owner().project());
    }

    /** The records that it shows, and a volume without an id for each declaration that has no record. */
    List<Volume> withDeclared(List<Volume> records) {
        Map<String, Volume> byName = new HashMap<>();
        Volume.Owner owner = new Volume.Owner(deployment.project().orElse(""), deployment.createdAtMillis(), 0, 0);
        deployment.declarations().stream().map(one -> new Volume("", one.instance(), one.mount(), nowMillis, owner,
                        VolumeHome.NONE, VolumeHistory.NONE, Volume.Usage.NONE, Optional.empty(), Volume.Retention.KEPT))
                .forEach(volume -> byName.put(volume.fullName(), volume));
        records.stream().filter(this::shows).forEach(volume -> byName.put(volume.fullName(), volume));
        return List.copyOf(byName.values());
    }

    State stateOf(Volume volume) {
        VolumeHome home = volume.home();
        if (volume.id().isEmpty()) {
            return State.NEW;
        } else if (!home.lost().isEmpty()) {
            return State.LOST;
        } else if (isHolderAway(volume)) {
            return State.WAITING;
        } else if (!deployment.active()) {
            return State.REMOVED;
        } else if (volume.usage().usedBytes() > mountOf(volume).sizeBytes()) {
            return State.OVER_SIZE;
        } else if (home.move() != VolumeHome.Move.NONE || (!home.moveTarget().isEmpty() && isWanted(volume))) {
            return State.MOVING;
        }
        return isWanted(volume) ? State.IN_USE : State.UNUSED;
    }

    boolean isHolderAway(Volume volume) {
        return volume.home().isHeld() && !presentNodes.contains(volume.home().node());
    }

    boolean canFailOver(Volume volume) {
        long savedAtMillis = volume.newest().map(Snapshot::atMillis).orElse(volume.createdAtMillis());
        boolean failing = !volume.usage().problem().isEmpty() && nowMillis - savedAtMillis >= LASTING_PROBLEM_MILLIS;
        return volume.home().isHeld() && (isHolderAway(volume) || !volume.home().lost().isEmpty() || failing);
    }

    boolean isWanted(Volume volume) {
        return declarationsOf(volume).anyMatch(DeclaredVolumes.Declaration::wanted);
    }

    /** The record learns of a new size only when an instance starts. */
    VolumeMount mountOf(Volume volume) {
        VolumeMount newest = declarationsOf(volume).map(DeclaredVolumes.Declaration::mount)
                .reduce(volume.mount(), (older, newer) -> newer);
        return volume.isShared() ? volume.mount().withSize(newest.sizeBytes()) : newest;
    }

    Stream<DeclaredVolumes.Declaration> declarationsOf(Volume volume) {
        return deployment.declarations().stream()
                .filter(one -> one.instance().equals(volume.instance()) && one.mount().name().equals(volume.mount().name()));
    }

    /** Nothing is known of a role that no version has any more, so its runs count too. */
    boolean mayBeUsedByRunOf(String role, Volume volume) {
        return !deployment.volumeRoles().containsKey(role)
                || deployment.volumeRoles().get(role).contains(volume.instance().role());
    }
}
