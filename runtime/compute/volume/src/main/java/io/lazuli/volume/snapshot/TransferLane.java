package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.ProjectPermits.Permit;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;

/**
 * Bounds the heap of a node's transfers. Each lane has a sixteenth of it, so a transfer waits only for its own kind. A
 * transfer takes one permit, outside any pause, and waits for no other while it has that. Projects take turns.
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

    /** Clients wait in one queue. {@code TransferPlaces} limits each project's part of it. */
    private static final String ANY_PROJECT = "";

    /** Most snapshots take this lane, so it has room for one more transfer of a project that has none in it. */
    private static final TransferLane SHORT = new TransferLane(LANE_MIB, Math.min(LANE_MIB, MAX_TRANSFER_MIB), MAX_KEEPER_WAIT);
    /** Answers wait for these, so they wait for no restore. Only durable volumes use it. */
    private static final TransferLane HEADS = new TransferLane(LANE_MIB, Math.min(LANE_MIB, MAX_TRANSFER_MIB), MAX_KEEPER_WAIT);
    private static final TransferLane LONG_CAPTURES = new TransferLane(LANE_MIB, 0, MAX_KEEPER_WAIT);
    private static final TransferLane LONG_RESTORES = new TransferLane(LANE_MIB, 0, MAX_KEEPER_WAIT);
    private static final TransferLane CLIENTS = new TransferLane(LANE_MIB, 0, MAX_CLIENT_WAIT);

    private final ProjectPermits permits;
    private final Duration maxWait;

    TransferLane(int capacityMib, int overdraftMib, Duration maxWait) {
        this.permits = new ProjectPermits(capacityMib, capacityMib + overdraftMib);
        this.maxWait = maxWait;
    }

    static long bytesOf(long contentBytes, long entries) {
        return contentBytes + entries * ENTRY_BYTES;
    }

    static Permit forCapture(String project, long bytes, int directories) throws IOException {
        return (bytes <= MAX_SHORT_BYTES ? SHORT : LONG_CAPTURES).take(project, heapMibOf(bytes) * directories);
    }

    static Permit forHead(String project, long bytes, int directories) throws IOException {
        return (bytes <= MAX_SHORT_BYTES ? HEADS : LONG_CAPTURES).take(project, heapMibOf(bytes) * directories);
    }

    static Permit forRestore(String project, long bytes) throws IOException {
        return (bytes <= MAX_SHORT_BYTES ? SHORT : LONG_RESTORES).take(project, heapMibOf(bytes));
    }

    /** Two always fit, so that a download can feed an upload. */
    static Permit forClient(long bytes) throws IOException {
        return CLIENTS.take(ANY_PROJECT, Math.min(heapMibOf(bytes), LANE_MIB / 2));
    }

    private static int heapMibOf(long bytes) {
        return (int) Math.min(MIN_TRANSFER_MIB + (bytes >> 20) * COPIES, MAX_TRANSFER_MIB);
    }

    /** A transfer that needs more than the lane has runs alone in it. */
    Permit take(String project, int heapMib) throws IOException {
        try {
            return permits.acquire(project, heapMib, maxWait)
                    .orElseThrow(() -> new IOException("this node has too many transfers of volumes for its heap"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the work on a snapshot was interrupted");
        }
    }
}
