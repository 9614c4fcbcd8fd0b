package io.lazuli.storage.store.local;

import io.lazuli.storage.store.disk.Ballast;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.disk.DiskCapacity.Level;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the free space of the store's disk. One thread polls, releases the {@link Ballast}, and bans the node from leading
 * while the disk is full. Another does the slow work: it reclaims the space of deleted rows on a full disk, and reopens stopped
 * replicas once the disk is healthy and has space. Owned by {@link StoreNode}.
 */
final class DiskSpaceMonitor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);
    private static final String BAN_CAUSE = "disk";
    private static final long POLL_MILLIS = 250;
    private static final long MEND_MILLIS = 1_000;
    private static final long REOPEN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** A replica that stops within this time after the disk was low or unhealthy is assumed to have stopped for that. */
    private static final long TROUBLED_LATELY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long STOP_SECONDS = 30;
    /** What an opening writes, roughly, as an entry's bytes. */
    private static final long REOPENING_BYTES = 8 << 10;
    /**
     * The ballast is a fraction of the reserve. It is released when the free space falls below half its size, and created only
     * on disks with less free space than {@link #BALLAST_WANTED_BELOW_RESERVES} reserves.
     */
    private static final int BALLAST_PARTS = 4;
    private static final int BALLAST_WANTED_BELOW_RESERVES = 8;
    private static final int BALLASTS_FREE_TO_MAKE_ONE = 3;

    private final StoreNode node;
    private final DiskCapacity capacity;
    private final Ballast ballast;
    private final CompactionDelay compactionDelay = new CompactionDelay();
    private final Map<Integer, Long> reopenedAtNanos = new HashMap<>();
    private final ScheduledExecutorService polling = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("lazuli-store-room").factory());
    private final ScheduledExecutorService mending = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("lazuli-store-mend").factory());
    private volatile long troubledAtNanos;

    DiskSpaceMonitor(StoreNode node, DiskCapacity capacity, Ballast ballast) {
        this.node = node;
        this.capacity = capacity;
        this.ballast = ballast;
        this.troubledAtNanos = System.nanoTime() - TROUBLED_LATELY_NANOS;
    }

    static long ballastBytes(long reserveBytes) {
        return reserveBytes / BALLAST_PARTS;
    }

    void start() {
        polling.scheduleWithFixedDelay(() -> logged("looking at the disk", this::poll), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
        mending.scheduleWithFixedDelay(
                () -> logged("looking after the disk", this::mend), MEND_MILLIS, MEND_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Starts the compaction of replicas that have just been opened: at once, or later if the disk is low on space. */
    void opened() {
        compactionDelay.opened(System.nanoTime());
        startCompactionIfDue();
    }

    private void startCompactionIfDue() {
        if (compactionDelay.ends(capacity.level(), System.nanoTime()) && !node.startCompaction()) {
            compactionDelay.opened(System.nanoTime());
        }
    }

    private interface Work {

        void run() throws IOException;
    }

    private static void logged(String what, Work work) {
        try {
            work.run();
        } catch (IOException | RuntimeException e) {
            LOG.warn("{} failed; trying again", what, e);
        }
    }

    void poll() throws IOException {
        capacity.poll();
        if (capacity.level() != Level.AMPLE || isSick()) {
            troubledAtNanos = System.nanoTime();
        }
        if (capacity.level() == Level.FULL) {
            node.leadershipBan().impose(BAN_CAUSE, "its disk is full");
        } else {
            node.leadershipBan().lift(BAN_CAUSE);
        }
        makeRoom(capacity, ballast);
    }

    /** Releases the ballast if the last poll found the disk almost full. */
    static void makeRoom(DiskCapacity capacity, Ballast ballast) throws IOException {
        if (capacity.freeBytes() < ballast.bytes() / 2 && ballast.giveUp()) {
            LOG.warn("the disk is all but full: the ballast is given up");
            capacity.poll();
        }
    }

    private void mend() throws IOException {
        if (isSick()) {
            // Whatever is tried would hang or fail.
            return;
        }
        boolean troubledLately = System.nanoTime() - troubledAtNanos < TROUBLED_LATELY_NANOS;
        if (troubledLately && capacity.hasRoomFor(REOPENING_BYTES)) {
            reopenStopped();
        }
        startCompactionIfDue();
        if (capacity.level() == Level.FULL) {
            node.reclaim();
        }
        if (capacity.freeBytes() < BALLAST_WANTED_BELOW_RESERVES * capacity.reserveBytes()
                && capacity.freeBytes() >= BALLASTS_FREE_TO_MAKE_ONE * ballast.bytes() && !ballast.isWhole()) {
            ballast.make();
        }
    }

    private boolean isSick() {
        return node.diskHealth().trouble().isPresent();
    }

    private void reopenStopped() {
        long now = System.nanoTime();
        for (int group : node.stoppedGroups()) {
            Long before = reopenedAtNanos.get(group);
            if (before == null || now - before >= REOPEN_PAUSE_NANOS) {
                reopenedAtNanos.put(group, now);
                logged("opening group " + group + " again", () -> node.reopen(group));
            }
        }
    }

    /** Waits for a running repair. */
    @Override
    public void close() {
        polling.shutdown();
        mending.shutdown();
        try {
            if (!mending.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("the store closes while its disk is being looked after");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
