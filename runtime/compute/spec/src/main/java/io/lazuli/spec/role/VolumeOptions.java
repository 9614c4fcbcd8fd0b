package io.lazuli.spec.role;

import java.util.List;

/**
 * What a package can say of a role from the format level {@code VOLUMES} on.
 *
 * @param mounts sorted by name. A job has shared ones, or those of its owner
 * @param stopFirst whether the role has {@code update = stop-first}
 * @param ownerRole of a job or another run: the role whose volumes it uses. It is empty for instances
 * @param ownerIndex the instance of that role; a run may have another than its job
 * @param automaticFailover whether its instances go on at another node without a person
 */
public record VolumeOptions(List<VolumeMount> mounts, boolean stopFirst, String ownerRole, int ownerIndex,
        Durability durability, boolean automaticFailover) {

    public static final VolumeOptions NONE = new VolumeOptions(List.of(), false, "", 0);

    public VolumeOptions {
        mounts = List.copyOf(mounts);
        // Older nodes send none.
        durability = durability == null ? Durability.OFF : durability;
    }

    /** Of a role that is not durable, and whose failover needs a person. */
    public VolumeOptions(List<VolumeMount> mounts, boolean stopFirst, String ownerRole, int ownerIndex) {
        this(mounts, stopFirst, ownerRole, ownerIndex, Durability.OFF, false);
    }

    public boolean isDurable() {
        return durability != Durability.OFF;
    }

    public boolean hasMounts() {
        return !mounts.isEmpty();
    }

    /** Whether it mounts a shared volume, and so is a member of its deployment's group. */
    public boolean inGroup() {
        return mounts.stream().anyMatch(VolumeMount::shared);
    }

    /** Whether an instance must have ended before its successor starts. */
    public boolean forbidsOverlap() {
        return stopFirst || hasMounts();
    }

    /** For a run that uses the volumes of this instance. */
    public VolumeOptions ownedBy(String role, int index) {
        return new VolumeOptions(mounts, false, role, index);
    }
}
