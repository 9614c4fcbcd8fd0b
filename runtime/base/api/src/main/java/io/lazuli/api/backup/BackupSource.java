package io.lazuli.api.backup;

/** A cloud as a backup sees it. */
public interface BackupSource {

    /**
     * Freezes all that was acknowledged before this call. Blocks for seconds, and up to 3 minutes more for the snapshots of
     * volumes.
     *
     * @throws BackupException if a part of the cloud does not answer
     */
    Checkpoint checkpoint();

    /** The same for a backup of single accounts. That has no volumes, so no snapshots are taken. */
    default Checkpoint checkpointOfAccounts() {
        return checkpoint();
    }

    /**
     * Whether a volume of the latest checkpoint is known to have no unstored writes. It is asked only if the item has no
     * {@link Item#STALE_CAUSE}. It may block for seconds, and is called from several threads.
     */
    default boolean hasAllWrites(Item volume) {
        return false;
    }
}
