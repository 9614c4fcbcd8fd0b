package io.lazuli.storage.chunk.local;

import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.kernel.files.SystemErrors;
import io.lazuli.storage.model.StorageErrorCode;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How much room a node's disk has, and whether and why it takes no chunks. Asks the file system from time to time and counts what is written
 * in between. Any thread.
 */
public final class DiskSpace {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    /** So much is written at most until the file system is asked again. */
    private static final long ASK_AFTER_BYTES = 32L << 20;

    /** Of a disk that is smaller than so many times the reserve, one part in so many is left free. */
    private static final int RESERVED_PARTS = 3;

    private final DataDisk disk;
    private final long reserveBytes;
    private final AtomicLong writtenBytes = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();
    private volatile BooleanSupplier roomComing = () -> false;
    private volatile long freeBytes;
    private volatile String full = "";
    private volatile String failure = "";

    /** @param minReserveBytes are left free also on a small disk */
    DiskSpace(DataDisk disk, long configuredReserveBytes, long minReserveBytes) throws IOException {
        this.disk = disk;
        this.reserveBytes = Math.max(minReserveBytes, disk.reserveBytes(configuredReserveBytes, RESERVED_PARTS));
        ask();
    }

    /** Empty if chunks are taken. */
    String notWritable() {
        return failure.isEmpty() ? full : failure;
    }

    boolean isFull() {
        return !full.isEmpty();
    }

    /** As {@link #notWritable}, but a disk without room for so many bytes is full although no write has tried. */
    String notWritable(long bytes) {
        String known = notWritable();
        return known.isEmpty() && freeBytes() - bytes < reserveBytes ? "disk full: " + (freeBytes() >> 20) + " MiB free" : known;
    }

    /** @param coming tells without blocking whether compaction is about to give room */
    void expectRoom(BooleanSupplier coming) {
        roomComing = coming;
    }

    /** Returns the answer to a write that the disk has not taken. It is final only if no room has come or is coming. */
    StorageErrorCode refuse() {
        boolean coming = roomComing.getAsBoolean();
        if (!isFull()) {
            return failure.isEmpty() ? StorageErrorCode.SERVER_BUSY : StorageErrorCode.INTERNAL_ERROR;
        }
        refusals.incrementAndGet();
        return coming ? StorageErrorCode.SERVER_BUSY : StorageErrorCode.INSUFFICIENT_STORAGE;
    }

    /** Counts the writes that have found the disk full. */
    long refusals() {
        return refusals.get();
    }

    long reserveBytes() {
        return reserveBytes;
    }

    long freeBytes() {
        return Math.max(0, freeBytes - writtenBytes.get());
    }

    /** Asks now; what had been marked full or failing may be written to again if there is room. */
    synchronized void ask() {
        try {
            freeBytes = disk.freeBytes();
            writtenBytes.set(0);
            failure = "";
            full = freeBytes < reserveBytes ? "disk full: " + (freeBytes >> 20) + " MiB free" : "";
        } catch (IOException e) {
            failure = FileDescriptors.isShortage(e) ? "" : "disk failing: " + e.getMessage();
        }
    }

    /** Before a write of chunks of users: whether there is room. */
    synchronized boolean roomFor(long bytes) {
        if (writtenBytes.get() > ASK_AFTER_BYTES || freeBytes() - bytes < reserveBytes) {
            ask();
            if (freeBytes() - bytes < reserveBytes) {
                full = "disk full: " + (freeBytes() >> 20) + " MiB free";
            }
        }
        return notWritable().isEmpty();
    }

    void written(long bytes) {
        writtenBytes.addAndGet(bytes);
    }

    /** A write has failed; until {@link #ask} finds room no further one is begun. */
    void failed(IOException e) {
        String message = String.valueOf(e.getMessage());
        if (meansFull(e)) {
            full = "disk full: " + message;
        } else if (!FileDescriptors.isShortage(e)) {
            failure = "disk failing: " + message;
        }
    }

    /** Whether a write has failed for lack of room. */
    boolean meansFull(IOException e) {
        return isNoSpaceOrQuota(e) || isBelowReserve();
    }

    public static boolean isNoSpaceOrQuota(IOException e) {
        // Only its English text tells that a user's quota is used up. In other languages that disk counts as failing.
        return SystemErrors.isNoSpace(e) || String.valueOf(e.getMessage()).contains("quota exceeded");
    }

    private boolean isBelowReserve() {
        try {
            return disk.freeBytes() < reserveBytes;
        } catch (IOException e) {
            LOG.debug("cannot ask for the free space: {}", e.toString());
            return false;
        }
    }
}
