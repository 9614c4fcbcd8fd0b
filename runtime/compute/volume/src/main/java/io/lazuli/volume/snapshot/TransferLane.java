package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the heap of a node's transfers. Four lanes share a quarter of it, so a transfer waits only for its own kind. A transfer
 * takes one permit, outside any pause, and waits for no other while it has that.
 */
final class TransferLane {

    private static final int LANE_MIB = Math.clamp(Runtime.getRuntime().maxMemory() / 16 >> 20, 16, 1 << 20);
    private static final int MIN_TRANSFER_MIB = 2;
    private static final int MAX_TRANSFER_MIB = 48;
    /** Buffers grow by doubling, and the store copies them. */
    private static final int COPIES = 3;
    private static final int ENTRY_BYTES = 64;
    /** A transfer of this size ends within seconds. */
    private static final long MAX_SHORT_BYTES = 256 << 20;
    private static final Duration MAX_KEEPER_WAIT = Duration.ofMinutes(10);
    private static final Duration MAX_CLIENT_WAIT = Duration.ofSeconds(20);

    private static final TransferLane SHORT = new TransferLane(LANE_MIB, MAX_KEEPER_WAIT);
    private static final TransferLane LONG_CAPTURES = new TransferLane(LANE_MIB, MAX_KEEPER_WAIT);
    private static final TransferLane LONG_RESTORES = new TransferLane(LANE_MIB, MAX_KEEPER_WAIT);
    private static final TransferLane CLIENTS = new TransferLane(LANE_MIB, MAX_CLIENT_WAIT);

    interface Permit extends AutoCloseable {

        @Override
        void close();
    }

    private final int capacityMib;
    private final Semaphore freeMib;
    private final Duration maxWait;

    TransferLane(int capacityMib, Duration maxWait) {
        this.capacityMib = capacityMib;
        this.freeMib = new Semaphore(capacityMib, true);
        this.maxWait = maxWait;
    }

    static long bytesOf(long contentBytes, long entries) {
        return contentBytes + entries * ENTRY_BYTES;
    }

    static Permit forCapture(long bytes, int directories) throws IOException {
        return (bytes <= MAX_SHORT_BYTES ? SHORT : LONG_CAPTURES).take(heapMibOf(bytes) * directories);
    }

    static Permit forRestore(long bytes) throws IOException {
        return (bytes <= MAX_SHORT_BYTES ? SHORT : LONG_RESTORES).take(heapMibOf(bytes));
    }

    /** Two always fit, so that a download can feed an upload. */
    static Permit forClient(long bytes) throws IOException {
        return CLIENTS.take(Math.min(heapMibOf(bytes), LANE_MIB / 2));
    }

    private static int heapMibOf(long bytes) {
        return (int) Math.min(MIN_TRANSFER_MIB + (bytes >> 20) * COPIES, MAX_TRANSFER_MIB);
    }

    /** A transfer that needs more than the lane has runs alone in it. */
    Permit take(int heapMib) throws IOException {
        int takenMib = Math.min(heapMib, capacityMib);
        try {
            if (!freeMib.tryAcquire(takenMib, maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("this node has too many transfers of volumes for its heap");
            }
            return () -> freeMib.release(takenMib);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the work on a snapshot was interrupted");
        }
    }
}
