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
}
