package io.lazuli.sync;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.lazuli.sync.Records.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * What the file system of a folder tells about its files.
 *
 * @param changeTime whether it has a ctime that advances with each change, and that no program can set
 * @param birthTime whether it has that, and Java also gives the time at which a file was made
 */
record FolderTraits(boolean executableBit, boolean changeTime, boolean birthTime) {

    private static final System.Logger LOG = System.getLogger(FolderTraits.class.getName());
    /** Forward, because macOS moves a birth time back with the mtime. */
    private static final Duration AHEAD = Duration.ofDays(2);
    private static final int MAX_TOUCHES = 10;
    private static final long TOUCH_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

    /**
     * Sets the mtime of a file in the state's folder, and sees which times follow it. The file stays, so a ctime that counts
     * whole seconds is seen to advance in a later run.
     */
    static FolderTraits probe(Path root, Records records) throws IOException {
        records.unset(Fact.HAS_CHANGE_TIME);
        records.unset(Fact.HAS_BIRTH_TIME);
        if (isUnix(root)) {
            Path file = root.resolve(StateFolder.NAME).resolve("times");
            if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
                Files.createFile(file);
            }
            try {
                touch(file, records);
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "cannot try the times of " + root + ", so they are not relied on", e);
            }
        }
        return remembered(root, records);
    }

    /** As the last run has found them. */
    static FolderTraits remembered(Path root, Records records) {
        return new FolderTraits(isUnix(root) && StateFolder.hasExecutableBit(root),
                records.fact(Fact.HAS_CHANGE_TIME).isPresent(), records.fact(Fact.HAS_BIRTH_TIME).isPresent());
    }

    /** Whether files have an inode, a ctime and a mode at all. */
    static boolean isUnix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    private static void touch(Path file, Records records) throws IOException {
        Instant before = time(file, "ctime");
        Instant changed = before;
        for (int touches = 0; touches < MAX_TOUCHES && changed.equals(before); touches++) {
            LockSupport.parkNanos(touches == 0 ? 0 : TOUCH_PAUSE_NANOS);
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().plus(AHEAD)));
            changed = time(file, "ctime");
        }
        Instant limit = time(file, "lastModifiedTime").minus(AHEAD.dividedBy(2));
        Instant born = time(file, "creationTime");
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        if (changed.isAfter(before) && changed.isBefore(limit)) {
            records.set(Fact.HAS_CHANGE_TIME, "");
            // Where it knows no birth time, Java gives the mtime. The year 1970 is no birth time either.
            if (born.isAfter(Instant.EPOCH) && born.isBefore(limit)) {
                records.set(Fact.HAS_BIRTH_TIME, "");
            }
        }
    }

    private static Instant time(Path file, String attribute) throws IOException {
        return ((FileTime) Files.getAttribute(file, "unix:" + attribute)).toInstant();
    }
}
