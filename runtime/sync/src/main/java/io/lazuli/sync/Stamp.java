package io.lazuli.sync;

import java.time.Duration;
import java.time.Instant;

/** What the file system tells about a file. While it stays the same, so do the bytes. {@code changed} is the ctime. */
record Stamp(long length, Instant modified, Instant changed, long inode, boolean executable) {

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

    /** Equal to the stamp of no file, so the bytes are compared at the next look. */
    Stamp doubted() {
        return new Stamp(length, modified, Instant.EPOCH, -1, executable);
    }

    /** A move or a link changes only the ctime. */
    boolean isSameButMoved(Stamp other) {
        return length == other.length && inode == other.inode && modified.equals(other.modified);
    }
}
