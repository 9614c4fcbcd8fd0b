package io.lazuli.storage.store.disk;

import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.StoreSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The free space of the store's disk at the last poll, and what may still be written. The store polls four times a second. The
 * reserve covers what is written between two polls.
 *
 * <pre>
 * free bytes   AMPLE | 2 reserves | LOW: a warning | reserve | FULL: nothing that grows | an entry's own need | nothing
 * | 0
 * </pre>
 *
 * <p>Any thread may use it. Nothing is kept over a restart.
 */
public final class DiskCapacity {

    public enum Level {
        AMPLE,
        /** Writes will be refused before long. */
        LOW,
        /** Only what deletes, cleans or keeps the cloud running is written. */
        FULL
    }

    private static final Logger LOG = LoggerFactory.getLogger(DiskCapacity.class);
    /** The reserve is at most the disk's size divided by this number. */
    private static final int RESERVED_PARTS = 4;
    /** Leaving a level takes more free space than entering it, by the reserve divided by this number. */
    private static final int HYSTERESIS_PARTS = 8;
    /**
     * An entry is written to the log, to a file of it, and the same again as rows, with what else goes on meanwhile.
     */
    private static final int FREE_BYTES_PER_ENTRY_BYTE = 32;
    private static final long MIN_FREE_BYTES = 256L << 10;

    private final DataDisk disk;
    private final long reserveBytes;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile long freeBytes;
    private volatile Level level = Level.AMPLE;

    public DiskCapacity(DataDisk disk, long configuredReserveBytes) throws IOException {
        this.disk = disk;
        this.reserveBytes = disk.reserveBytes(configuredReserveBytes, RESERVED_PARTS);
        poll();
    }

    /** Creates {@code directory}, and measures the disk that holds it. */
    public static DiskCapacity of(Path directory, StoreSettings settings) throws IOException {
        DurableFiles.ensureDirectory(directory);
        return new DiskCapacity(DataDisk.of(directory), settings.reserveBytes());
    }

    /** For a store that does not monitor its disk. */
    public static DiskCapacity unlimited() {
        try {
            return new DiskCapacity(() -> Long.MAX_VALUE, 0);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    public Level level() {
        return level;
    }

    public long freeBytes() {
        return freeBytes;
    }

    /** Below so many free bytes the disk is {@link Level#FULL}; 0 if it never is. */
    public long reserveBytes() {
        return reserveBytes;
    }

    /** Whether any Raft log entry of this size surely fits. A log that runs out of space stops its replica. */
    public boolean hasRoomFor(long entryBytes) {
        return reserveBytes == 0 || freeBytes >= Math.min(MIN_FREE_BYTES, reserveBytes) + FREE_BYTES_PER_ENTRY_BYTE * entryBytes;
    }

    /** Calls {@code listener} after each change of the level, on the polling thread; it must not block. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Reads the free space from the file system. After a failure the last value stays. */
    public void poll() {
        try {
            freeBytes = disk.freeBytes();
        } catch (IOException e) {
            LOG.warn("the free room of the store's disk cannot be told: {}", e.toString());
            return;
        }
        Level now = levelAt(freeBytes, reserveBytes, reserveBytes, level);
        if (now != level) {
            level = now;
            listeners.forEach(Runnable::run);
        }
    }

    /**
     * The level that follows {@code before}, with hysteresis.
     *
     * @param fullBelowBytes the reserve, or more for a writer that must stop before the store does
     */
    public static Level levelAt(long freeBytes, long reserveBytes, long fullBelowBytes, Level before) {
        long margin = reserveBytes / HYSTERESIS_PARTS;
        if (freeBytes < fullBelowBytes + (before == Level.FULL ? margin : 0)) {
            return Level.FULL;
        }
        return freeBytes < 2 * reserveBytes + (before == Level.AMPLE ? 0 : margin) ? Level.LOW : Level.AMPLE;
    }
}
