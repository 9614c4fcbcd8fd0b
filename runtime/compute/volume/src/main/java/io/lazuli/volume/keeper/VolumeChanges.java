package io.lazuli.volume.keeper;

import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.volume.Regrouping;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome.Move;
import io.lazuli.fabric.volume.VolumeOrder;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The changes that a keeper makes to records for the programs that need them. They are pure functions. */
final class VolumeChanges {

    private VolumeChanges() {}

    /** Whether the spec's deployment may use the volume, and the spec needs it on its node. A member needs all shared ones. */
    static boolean concerns(InstanceSpec spec, Volume volume) {
        return !volume.isDeleted() && VolumeView.mayBelongTo(volume, spec)
                && (volume.isShared() ? spec.inGroup() : mountOf(spec, volume).isPresent());
    }

    static Optional<VolumeMount> mountOf(InstanceSpec spec, Volume volume) {
        return spec.options().volumes().mounts().stream().filter(mount -> !volume.isDeleted()
                && mount.name().equals(volume.mount().name()) && spec.ownerOf(mount).equals(volume.instance())).findAny();
    }

    /** The volumes of a unit once each mount has a record that names the spec's deployment. The new ones come last. */
    static List<Volume> declared(List<Volume> present, InstanceSpec spec, Supplier<UUID> ids, long nowMillis) {
        int version = spec.volumeVersion().number();
        Volume.Owner owner = new Volume.Owner(spec.tenancy().project(), spec.deploymentCreatedAtMillis(), version, version);
        return Stream.concat(
                present.stream().map(volume -> concerns(spec, volume) ? adopted(volume, spec) : volume),
                spec.options().volumes().mounts().stream()
                        .filter(mount -> present.stream().noneMatch(volume -> mountOf(spec, volume).equals(Optional.of(mount))))
                        .map(mount -> Volume.create(ids.get(), spec.ownerOf(mount), mount, owner, nowMillis)
                                .withSharing(spec.inGroup() ? Volume.Sharing.GROUPED : Volume.Sharing.NONE))).toList();
    }

    /**
     * Whether the new volume's files are not in another record. An assignment may be outdated, so the present roles decide.
     *
     * @param others all records of the deployment
     */
    static boolean isNew(Volume added, List<Volume> others, Supplier<VolumeLayout> roles) {
        if (others.stream().noneMatch(other -> !other.isDeleted() && other.mount().name().equals(added.mount().name())
                && (added.isShared() || other.wasShared() || other.instance().equals(added.instance())))) {
            return true;
        }
        VolumeLayout layout = roles.get();
        Regrouping.Result next = Regrouping.of(layout, others);
        return added.isDeclaredIn(layout) && !next.unsettled().containsKey(added.fullName())
                && others.stream().noneMatch(other -> !other.isDeleted() && other.fullName().equals(added.fullName()));
    }

    private static Volume adopted(Volume volume, InstanceSpec spec) {
        Volume.Owner before = volume.owner();
        long createdAtMillis = spec.deploymentCreatedAtMillis();
        // A run may be of an earlier version than the instance. The controller notes the mount of a shared volume.
        VolumeMount mount = mountOf(spec, volume).filter(own -> spec.kind() != RoleKind.JOB && !own.shared())
                .orElse(volume.mount());
        Volume kept = volume.withMount(mount).withOwner(
                new Volume.Owner(spec.tenancy().project(), createdAtMillis, before.version(), before.highestVersion()))
                .withRetention(Volume.Retention.KEPT);
        return before.deploymentCreatedAtMillis() == createdAtMillis ? kept : kept.withoutVersions();
    }

    /** What {@code rollback --with-data} still has to bring back. If that is undone, so is its restore. */
    static Optional<Snapshot> wantedData(Volume volume, VolumeVersion next) {
        if (next.number() < volume.owner().version()) {
            return volume.leftBy(next.number()).filter(before -> volume.history().snapshots().stream().anyMatch(
                    one -> one.number() > before.number() && one.requestId().equals(rollbackId(volume.owner().version()))));
        }
        return next.dataOfVersion() == 0 || next.number() <= volume.owner().highestVersion() ? Optional.empty()
                : volume.leftBy(next.dataOfVersion());
    }

    private static String rollbackId(int version) {
        return "rollback-" + version;
    }

    /** Labels the newest snapshot, which must have all of the volume, and lets the next version start. */
    static Volume updated(Volume volume, VolumeVersion next, long nowMillis) {
        Volume labelled = volume.newest().map(last -> volume.append(Snapshot.of(nowMillis, Cause.UPDATE, last.root(), "", "")
                .between(volume.owner().version(), next.number()))).orElse(volume);
        Optional<VolumeOrder> restore = wantedData(volume, next).map(data -> new VolumeOrder(
                rollbackId(next.number()), nowMillis, Optional.of(data.root()), "snapshot " + data.number() + ", by a rollback"));
        return usedBy(restore.map(order -> labelled.fulfil(order, nowMillis)).orElse(labelled), next);
    }

    /** The label goes to a snapshot that may lack the last writes, because an earlier label would lack even more. */
    static Volume updatedWithoutSnapshot(Volume volume, VolumeVersion next) {
        return usedBy(volume.newest().map(last -> volume.append(
                Snapshot.of(last.atMillis(), Cause.UPDATE, last.root(), "", "it may lack the last writes before the update")
                        .between(volume.owner().version(), next.number()))).orElse(volume), next);
    }

    private static Volume usedBy(Volume volume, VolumeVersion next) {
        Volume.Owner before = volume.owner();
        return volume.withOwner(new Volume.Owner(before.project(), before.deploymentCreatedAtMillis(), next.number(),
                Math.max(before.highestVersion(), next.number())));
    }

    /** Carries out the order, unless another has taken its place. */
    static Volume ordered(Volume volume, List<Volume> seen, long nowMillis) {
        return volume.order().filter(order -> seen.stream().anyMatch(
                        one -> one.id().equals(volume.id()) && one.order().equals(volume.order())))
                .map(order -> volume.fulfil(order, nowMillis)).orElse(volume);
    }

    /** Releases it, unless the move was called off, or the other node could not go on from here. */
    static Volume moved(Volume volume) {
        return volume.home().move() == Move.RELEASING && volume.order().isEmpty() && volume.history().damage().isEmpty()
                ? volume.withHome(volume.home().released()) : volume;
    }
}
