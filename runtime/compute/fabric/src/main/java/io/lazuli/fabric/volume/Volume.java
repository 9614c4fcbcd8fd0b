package io.lazuli.fabric.volume;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import java.util.Optional;
import java.util.UUID;

/**
 * The stored record of one volume of one instance. The names of all components are stored.
 *
 * @param id 32 hex digits, never used again
 * @param mount as the last instance had it
 */
public record Volume(String id, InstanceKey instance, VolumeMount mount, long createdAtMillis, Owner owner, VolumeHome home,
        VolumeHistory history, Usage usage, Optional<VolumeOrder> order, Retention retention) {

    /**
     * The deployment that has used it last.
     *
     * @param version 0 if that is not known
     * @param highestVersion that has ever used it, so that a rollback returns its data only once
     */
    public record Owner(String project, long deploymentCreatedAtMillis, int version, int highestVersion) {}

    /**
     * What the holder has last said.
     *
     * @param unsavedSinceMillis since when changes have waited for a snapshot that is late; 0 if none is
     * @param pauseMillis all pauses of the last snapshot of a running program
     * @param problem why a node's last work on it has failed; empty if it has not
     */
    public record Usage(long usedBytes, long unsavedSinceMillis, long pauseMillis, String problem) {

        public static final Usage NONE = new Usage(0, 0, 0, "");
    }

    /**
     * A deleted volume is shown nowhere. Its record stays until its directories and packs are gone.
     *
     * @param expiresAtMillis after its deployment was removed; 0 while it is kept for good
     */
    public record Retention(long expiresAtMillis, boolean deleted) {

        public static final Retention KEPT = new Retention(0, false);
        public static final Retention DELETED = new Retention(0, true);
    }

    /** One without a node and without content. */
    public static Volume create(UUID id, InstanceKey instance, VolumeMount mount, Owner owner, long nowMillis) {
        return new Volume(id.toString().replace("-", ""), instance, mount, nowMillis, owner, VolumeHome.NONE, VolumeHistory.NONE,
                Usage.NONE, Optional.empty(), Retention.KEPT);
    }

    /** As commands name it: {@code deployment/role/index/name}. */
    public String fullName() {
        return instance + "/" + mount.name();
    }

    public boolean isDeleted() {
        return retention.deleted();
    }

    /** The snapshot from which another node would go on. */
    public Optional<Snapshot> newest() {
        return history.snapshots().reversed().stream().filter(one -> one.cause() != Snapshot.Cause.STRANDED).findFirst();
    }

    /** The state in which that version of the deployment left the volume. */
    public Optional<Snapshot> leftBy(int version) {
        return history.snapshots().reversed().stream().filter(one -> one.cause() == Snapshot.Cause.UPDATE
                && one.version() > 0 && one.version() <= version && version < one.nextVersion()).findFirst();
    }

    /** For a later deployment of the name, whose versions have the same numbers. */
    public Volume withoutVersions() {
        return withOwner(new Owner(owner.project(), owner.deploymentCreatedAtMillis(), 0, 0))
                .withHistory(history.withSnapshots(history.snapshots().stream().map(one -> one.between(0, 0)).toList()));
    }

    public Volume append(Snapshot snapshot) {
        return withHistory(history.append(snapshot));
    }

    /**
     * Carries out an order. The newest snapshot must have all of the volume. After a restore no node holds it, so the next start
     * brings a directory to the new content.
     */
    public Volume fulfil(VolumeOrder wanted, long nowMillis) {
        Snapshot.Cause cause = wanted.content().isPresent() ? Snapshot.Cause.BEFORE_RESTORE : Snapshot.Cause.MANUAL;
        boolean manual = cause == Snapshot.Cause.MANUAL;
        Volume saved = newest().map(last -> append(Snapshot.of(nowMillis, cause, last.root(), manual ? wanted.requestId() : "",
                manual ? wanted.note() : "").between(owner.version(), 0))).orElse(this)
                .withOrder(order.filter(other -> !other.equals(wanted)));
        return wanted.content().map(root -> saved.withHistory(saved.history.withDamage(""))
                .append(Snapshot.of(nowMillis, Snapshot.Cause.RESTORED, root, wanted.requestId(), wanted.note()))
                .withHome(home.released()).withUsage(new Usage(root.lengthBytes(), 0, 0, ""))).orElse(saved);
    }

    public Volume withMount(VolumeMount other) {
        return new Volume(id, instance, other, createdAtMillis, owner, home, history, usage, order, retention);
    }

    public Volume withOwner(Owner other) {
        return new Volume(id, instance, mount, createdAtMillis, other, home, history, usage, order, retention);
    }

    public Volume withHome(VolumeHome other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, other, history, usage, order, retention);
    }

    public Volume withHistory(VolumeHistory other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, other, usage, order, retention);
    }

    public Volume withUsage(Usage other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, history, other, order, retention);
    }

    public Volume withOrder(Optional<VolumeOrder> other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, history, usage, other, retention);
    }

    public Volume withRetention(Retention other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, history, usage, order, other);
    }
}
