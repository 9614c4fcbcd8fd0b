package io.lazuli.api.backup;

/** A cloud as a backup sees it. */
public interface BackupSource {

    /**
     * Freezes all that was acknowledged before this call. Blocks for seconds.
     *
     * @throws BackupException if a part of the cloud does not answer
     */
    Checkpoint checkpoint();
}
