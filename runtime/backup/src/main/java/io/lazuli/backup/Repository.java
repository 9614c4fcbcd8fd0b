package io.lazuli.backup;

import io.lazuli.backup.api.BackupException;
import io.lazuli.backup.api.BackupSource;
import io.lazuli.backup.api.RestoreTarget;
import io.lazuli.backup.destination.Destination;
import java.util.function.Consumer;

/**
 * The backups in one destination. Calls block and fail with {@link BackupException}. Several processes may use a destination at a
 * time. An interrupt of the calling thread ends a run: it gives up its lock and its checkpoint, and fails with the flag still set.
 * The caller closes the destination. Jackson can print all results as they are.
 */
public final class Repository {

    public Repository(Destination destination) {}

    /** Adds a generation. What the destination has, also from an interrupted backup, is not sent again. Removes nothing. */
    public BackupResult backup(BackupSource source, BackupRequest request, Consumer<Progress> progress) {
        throw new UnsupportedOperationException();
    }

    public GenerationList list() {
        throw new UnsupportedOperationException();
    }

    /**
     * Reads everything, compares checksums, and checks that all that a generation names is there. Notes what is damaged, so that
     * the next backup sends it again.
     *
     * @param rateBytesPerSecond 0 for no bound
     */
    public VerifyResult verify(long rateBytesPerSecond, Consumer<Progress> progress) {
        throw new UnsupportedOperationException();
    }

    /**
     * Keeps the newest generations of each cloud and selection, and removes what none of them needs. Does not wait for other runs:
     * see {@link PruneResult#deferred()}.
     *
     * @param keep 1 or more
     */
    public PruneResult prune(int keep, Consumer<Progress> progress) {
        throw new UnsupportedOperationException();
    }

    /**
     * The same request after a failure goes on with the items that are not finished.
     *
     * @throws BackupException with {@code EXISTS}, before anything is written, if items exist and may not be replaced
     */
    public RestoreResult restore(RestoreTarget target, RestoreRequest request, Consumer<Progress> progress) {
        throw new UnsupportedOperationException();
    }
}
