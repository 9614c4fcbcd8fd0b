package io.lazuli.sync;

import java.time.Duration;
import java.time.Instant;

/**
 * The metadata that detect a change of a file. An equal fingerprint means equal content, unless it is
 * {@linkplain #isWeak weak}.
 *
 * @param changed the ctime, or the mtime where there is none
 * @param born when the file was made; the year 1970 if that is not known
 */
record FileFingerprint(long length, Instant modified, Instant changed, long inode, boolean executable, Instant born) {

    static final long NO_INODE = 0;

    /** From this length on a file travels in a lane of its own, and its blocks are worth looking for. */
    static final long LARGE = 1 << 20;

    private static final Duration COARSE_TICK = Duration.ofSeconds(2);
    private static final Duration FINE_TICK = Duration.ofMillis(12);

    Remote.Attributes attributes() {
        return new Remote.Attributes(modified, executable);
    }

    /** Two writes within this time may get the same times. FAT counts in steps of 10 ms at best, and others in seconds. */
    Duration tick() {
        return changed.getNano() % 10_000_000 == 0 ? COARSE_TICK : FINE_TICK;
    }

    /** Returns a fingerprint that matches no file, so that the next scan compares the content. */
    FileFingerprint doubted() {
        return new FileFingerprint(length, modified, Instant.EPOCH, -1, executable, Instant.EPOCH);
    }

    /** It has no ctime and no inode to rely on, so an edit that keeps length and mtime does not show. */
    boolean isWeak() {
        return inode == NO_INODE;
    }

    /** An inode is used again at once. Together with the birth time it names one file. */
    boolean hasIdentity() {
        return born.isAfter(Instant.EPOCH);
    }

    boolean isOfSameFile(FileFingerprint other) {
        return hasIdentity() && born.equals(other.born) && inode == other.inode;
    }

    /** The birth time does not count, since a record may lack it. */
    boolean isUnchanged(FileFingerprint other) {
        return isSameButMoved(other) && changed.equals(other.changed) && executable == other.executable;
    }

    /** A move or a link changes only the ctime. */
    boolean isSameButMoved(FileFingerprint other) {
        return length == other.length && inode == other.inode && modified.equals(other.modified);
    }
}
