package io.lazuli.database.engine;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * From where the servers of a node keep WAL for their archives. Each copy does so, because any may be the next primary. A slot
 * would not survive a start or a promotion, so the hold is a value of {@code wal_keep_size}. Any thread.
 */
public final class WalHolds {

    /** The position of a copy that keeps nothing for an archive. */
    public static final long NONE = Long.MAX_VALUE;

    /** A hold changes by such steps, and is at least one step longer than needed. */
    private static final long STEP_BYTES = 64L << 20;

    private final Map<Path, Long> archivedLsns = new ConcurrentHashMap<>();
    private volatile long unknownLsn = NONE;

    /** From now on a copy keeps as much as it may until it is told its position. */
    public void expectArchives() {
        unknownLsn = 0;
    }

    public void set(Path copyDirectory, long archivedLsn) {
        archivedLsns.put(copyDirectory.toAbsolutePath().normalize(), archivedLsn);
    }

    public void forget(Path copyDirectory) {
        archivedLsns.remove(copyDirectory.toAbsolutePath().normalize());
    }

    /** Twice the backlog, so that a burst between two looks loses nothing. A position of 0 is unknown. */
    long keptBytes(Path copyDirectory, long endLsn) {
        long archivedLsn = archivedLsns.getOrDefault(copyDirectory, unknownLsn);
        if (archivedLsn == NONE || archivedLsn == 0 || endLsn == 0) {
            return archivedLsn == NONE ? 0 : Long.MAX_VALUE;
        }
        return (Math.ceilDiv(2 * Math.max(1, endLsn - archivedLsn), STEP_BYTES) + 1) * STEP_BYTES;
    }
}
