package io.lazuli.fabric.volume;

import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * The stored record of one volume. The names of all components are stored.
 *
 * @param id 32 hex digits, never used again
 * @param instance that has it, or the group if it is shared
 * @param mount as the last instance had it, without what holds for only one role
 * @param sharing empty unless it belongs to a group, or has been shared
 */
public record Volume(String id, InstanceKey instance, VolumeMount mount, long createdAtMillis, Owner owner, VolumeHome home,
        VolumeHistory history, Usage usage, Optional<VolumeOrder> order, Retention retention, Optional<Sharing> sharing,
        Protection protection) {

    private static final String REPLACED_PREFIX = "replaced-";
    private static final int REPLACED_ID_CHARS = 8;

    public Volume {
        // Earlier releases store none.
        sharing = Objects.requireNonNullElse(sharing, Optional.empty());
        protection = Objects.requireNonNullElse(protection, Protection.NONE);
    }

    /** One that belongs to no group, unless it is the group's own. */
    public Volume(String id, InstanceKey instance, VolumeMount mount, long createdAtMillis, Owner owner, VolumeHome home,
            VolumeHistory history, Usage usage, Optional<VolumeOrder> order, Retention retention) {
        this(id, instance, mount.plain(), createdAtMillis, owner, home, history, usage, order, retention, Optional.empty(),
                Protection.NONE);
    }

    /**
     * What {@link Regrouping} has noted.
     *
     * @param grouped whether its role mounts a shared volume
     * @param users the roles that have mounted it last; empty if it was never shared
     * @param formerOwner the instance that had it before it was shared; empty if none had
     * @param unused whether a version has come to run without it. Then only its users get it again
     */
    public record Sharing(boolean grouped, List<String> users, String formerOwner, boolean unused) {

        public static final Sharing NONE = new Sharing(false, List.of(), "", false);
        public static final Sharing GROUPED = new Sharing(true, List.of(), "", false);

        public Sharing {
            users = List.copyOf(users);
        }
    }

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

    /** A deployment that has moved keeps its volumes. Those of another project that had its name before are not its own. */
    public boolean mayBelongTo(String project, long deploymentCreatedAtMillis) {
        return owner.project().equals(project) || owner.deploymentCreatedAtMillis() == deploymentCreatedAtMillis;
    }

    /** Whether a role has it. */
    public boolean isDeclaredIn(VolumeLayout layout) {
        return layout.declares(instance, mount.name());
    }

    /** As {@code --volume} names it. */
    public String flagName() {
        return (isShared() ? "" : instance.role() + ".") + mount.name();
    }

    public boolean isShared() {
        return instance.isGroup();
    }

    /** Whether it is shared or has been. It then follows its name from role to role. */
    public boolean wasShared() {
        return isShared() || !users().isEmpty();
    }

    /** See {@link Sharing#users}. */
    public List<String> users() {
        return sharing.orElse(Sharing.NONE).users();
    }

    /** The instance or group whose keeper has it. The volumes of one unit lie on one node, and get their snapshots together. */
    public InstanceKey unit() {
        return sharing.orElse(Sharing.NONE).grouped() ? InstanceKey.ofGroup(instance.deployment()) : instance;
    }

    /** With all its snapshots under a name that no role has. */
    public Volume setAside() {
        return withMount(new VolumeMount(REPLACED_PREFIX + id.substring(0, REPLACED_ID_CHARS), mount.path(), mount.sizeBytes()))
                .withSharing(Sharing.NONE);
    }

    public boolean isDeleted() {
        return retention.deleted();
    }

    /** The snapshot from which another node would go on. */
    public Optional<Snapshot> newest() {
        return history.snapshots().reversed().stream().filter(one -> one.cause() != Snapshot.Cause.STRANDED).findFirst();
    }

    /** The newest snapshot that the next one does not replace, so that its packs stay for a slow reader. */
    public Optional<Snapshot> newestKept() {
        return history.snapshots().reversed().stream()
                .filter(one -> one.cause() != Snapshot.Cause.STRANDED && one.cause() != Snapshot.Cause.HEAD).findFirst();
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

    /** Releases it without a last snapshot. It goes to its warm copy, if it has one. */
    public Volume failedOver() {
        return withHome(protection.warm() ? home.abandonedFor(protection.standby()) : home.abandoned())
                .withOrder(Optional.empty())
                .withUsage(new Usage(newest().map(last -> last.root().lengthBytes()).orElse(0L), 0, 0, ""));
    }

    public Volume withProtection(UnaryOperator<Protection> change) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, history, usage, order, retention, sharing,
                change.apply(protection));
    }

    Volume withInstance(InstanceKey other) {
        return new Volume(id, other, mount, createdAtMillis, owner, home, history, usage, order, retention, sharing, protection);
    }

    public Volume withSharing(Sharing other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, history, usage, order, retention,
                Optional.of(other).filter(noted -> !noted.equals(Sharing.NONE)), protection);
    }

    public Volume withMount(VolumeMount other) {
        return new Volume(id, instance, other.plain(), createdAtMillis, owner, home, history, usage, order, retention, sharing,
                protection);
    }

    public Volume withOwner(Owner other) {
        return new Volume(id, instance, mount, createdAtMillis, other, home, history, usage, order, retention, sharing,
                protection);
    }

    public Volume withHome(VolumeHome other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, other, history, usage, order, retention, sharing,
                protection);
    }

    public Volume withHistory(VolumeHistory other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, other, usage, order, retention, sharing, protection);
    }

    public Volume withUsage(Usage other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, history, other, order, retention, sharing,
                protection);
    }

    public Volume withOrder(Optional<VolumeOrder> other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, history, usage, other, retention, sharing,
                protection);
    }

    public Volume withRetention(Retention other) {
        return new Volume(id, instance, mount, createdAtMillis, owner, home, history, usage, order, other, sharing, protection);
    }
}
