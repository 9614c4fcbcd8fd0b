package io.lazuli.builder.work;

import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.kernel.ids.SystemTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Measures a build, and ends it if it exceeds its limit of disk. Measuring is slow and misses deleted files that are still open,
 * so another thread has {@link BuildSpace} poll the free space. Any thread.
 */
final class DiskGuard implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);
    private static final Duration FREE_SPACE_INTERVAL = Duration.ofMillis(100);
    private static final Duration SIZE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SIZE_TIMEOUT = Duration.ofMinutes(10);
    /** The pause after a measurement is at least so many times as long as the measurement. */
    private static final int PAUSE_FACTOR = 10;
    private static final long NO_SHORTAGE = -1;

    private interface Check {
        void run() throws IOException;
    }

    private final Path directory;
    private final DiskNeeds disk;
    private final long maxBytes;
    private final Cancellation cancellation;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final String project;
    /** The peak counts, so that a build cannot hide its use by deleting and writing in turn. */
    private final AtomicLong peakBytes = new AtomicLong();
    private final AtomicLong bytesAtShortage = new AtomicLong(NO_SHORTAGE);
    /** Guarded by this object. */
    private CompletableFuture<Void> measuring = CompletableFuture.completedFuture(null);

    DiskGuard(String project, Path directory, DiskNeeds disk, long maxBytes, Cancellation cancellation) {
        this.project = project;
        this.directory = directory;
        this.disk = disk;
        this.maxBytes = maxBytes;
        this.cancellation = cancellation;
    }

    /** Why no build may write to this disk. Builds end before the reserve is reached, so that storage stays writable. */
    static Optional<String> shortage(DiskNeeds disk) throws IOException {
        return missingBytes(disk) == 0 ? Optional.empty() : Optional.of("the node's disk is nearly full, and builds must leave "
                + Sizes.format(neededBytes(disk)) + " free; free some space there, or add a compute node");
    }

    /** How much must be freed to end a {@link #shortage}. */
    static long missingBytes(DiskNeeds disk) throws IOException {
        return Math.max(0, neededBytes(disk) - disk.disk().freeBytes());
    }

    private static long neededBytes(DiskNeeds disk) {
        return disk.reserveBytes() + disk.reserveBytes() / 2;
    }

    /** How much the caches should give up, so that builds can run. */
    static long lackingBytes(DiskNeeds disk) throws IOException {
        return Math.max(0, 3 * disk.reserveBytes() - disk.disk().freeBytes());
    }

    /** What a tree takes on the disk. The root of the id space also reads what is closed to the node's user. It blocks. */
    static long bytesBelow(Path top) throws IOException {
        String output = SystemTool.run(List.of("/bin/sh", "-c", "du -skx \"$0\" || echo partial", top.toString()), SIZE_TIMEOUT);
        if (output.endsWith("\npartial\n") && IdSpace.get().exists()) {
            return OwnedFiles.bytes(top);
        }
        String kibibytes = output.split("\\s", 2)[0];
        if (!kibibytes.matches("[0-9]{1,15}")) {
            throw new IOException("du cannot measure " + top);
        }
        return Long.parseLong(kibibytes) << 10;
    }

    /** The build counts for the space until its directory is released there. */
    void start(BuildSpace space) throws IOException {
        space.add(this);
        space.relieve(disk);
        Thread.ofPlatform().daemon().name("build-free-space")
                .start(() -> repeat(() -> space.relieve(disk), FREE_SPACE_INTERVAL, 1));
        Thread.ofPlatform().daemon().name("build-size").start(() -> repeat(this::checkSize, SIZE_INTERVAL, PAUSE_FACTOR));
    }

    String project() {
        return project;
    }

    Path directory() {
        return directory;
    }

    DiskHolder<Path> holder() {
        return DiskHolder.ofBuild(directory, project, peakBytes.get());
    }

    boolean isCancelled() {
        return cancellation.reason().isPresent();
    }

    void cancel(String reason) {
        cancellation.cancel(reason);
    }

    /** Completes when a measurement has ended. It starts one unless its last still runs. */
    synchronized CompletableFuture<Void> measureSoon() {
        if (measuring.isDone()) {
            measuring = CompletableFuture.runAsync(() -> {
                try {
                    checkSize();
                } catch (IOException e) {
                    LOG.debug("{} counts with its last size", directory, e);
                }
            }, task -> Thread.ofPlatform().daemon().name("build-size").start(task));
        }
        return measuring;
    }

    /** What it has grown by since the first call after {@link #resetGrowth}. */
    long growthBytes() {
        long bytes = peakBytes.get();
        return bytes - bytesAtShortage.updateAndGet(before -> before == NO_SHORTAGE ? bytes : before);
    }

    void resetGrowth() {
        bytesAtShortage.set(NO_SHORTAGE);
    }

    void checkFreeSpace() throws IOException {
        shortage(disk).ifPresent(cancellation::cancel);
    }

    private void checkSize() throws IOException {
        if (peakBytes.accumulateAndGet(bytesBelow(directory), Math::max) > maxBytes) {
            cancellation.cancel("its files and its cache took more than " + Sizes.format(maxBytes)
                    + "; raise lazuli.builds.max-disk");
        }
    }

    private void repeat(Check check, Duration interval, int pauseFactor) {
        try {
            for (long pauseNanos = interval.toNanos(); !closed.await(pauseNanos, TimeUnit.NANOSECONDS);) {
                long beginNanos = Clock.system().nanos();
                check.run();
                pauseNanos = Math.max(interval.toNanos(), pauseFactor * (Clock.system().nanos() - beginNanos));
            }
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            boolean isNeeded = closed.getCount() > 0;
            LOG.atLevel(isNeeded ? Level.WARN : Level.DEBUG).log("The watch of {} ends", directory, e);
            if (isNeeded) {
                cancellation.cancel("the node cannot watch its use of the disk: " + e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
