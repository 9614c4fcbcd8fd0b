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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a build that exceeds its limit of disk, or is about to fill the node's. Measuring is slow and misses deleted files that
 * are still open, so another thread polls the free space. Any thread.
 */
final class DiskGuard implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);
    private static final Duration FREE_SPACE_INTERVAL = Duration.ofMillis(100);
    private static final Duration SIZE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SIZE_TIMEOUT = Duration.ofMinutes(10);
    /** The pause after a check is at least so many times as long as the check. */
    private static final int PAUSE_FACTOR = 10;

    private interface Check {
        void run() throws IOException;
    }

    private final Path directory;
    private final DiskNeeds disk;
    private final long maxBytes;
    private final Cancellation cancellation;
    private final CountDownLatch closed = new CountDownLatch(1);

    DiskGuard(Path directory, DiskNeeds disk, long maxBytes, Cancellation cancellation) {
        this.directory = directory;
        this.disk = disk;
        this.maxBytes = maxBytes;
        this.cancellation = cancellation;
    }

    /** Why no build may write to this disk. Builds end before the reserve is reached, so that storage stays writable. */
    static Optional<String> shortage(DiskNeeds disk) throws IOException {
        long neededBytes = disk.reserveBytes() + disk.reserveBytes() / 2;
        return disk.disk().freeBytes() >= neededBytes ? Optional.empty() : Optional.of("the node's disk is nearly full, and"
                + " builds must leave " + Sizes.format(neededBytes) + " free; free some space there, or add a compute node");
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

    void start() {
        Thread.ofPlatform().daemon().name("build-free-space").start(() -> repeat(this::checkFreeSpace, FREE_SPACE_INTERVAL));
        Thread.ofPlatform().daemon().name("build-size").start(() -> repeat(this::checkSize, SIZE_INTERVAL));
    }

    void checkFreeSpace() throws IOException {
        shortage(disk).ifPresent(cancellation::cancel);
    }

    private void checkSize() throws IOException {
        if (bytesBelow(directory) > maxBytes) {
            cancellation.cancel("its files and its cache took more than " + Sizes.format(maxBytes)
                    + "; raise lazuli.builds.max-disk");
        }
    }

    private void repeat(Check check, Duration interval) {
        try {
            for (long pauseNanos = interval.toNanos(); !closed.await(pauseNanos, TimeUnit.NANOSECONDS);) {
                long beginNanos = Clock.system().nanos();
                check.run();
                pauseNanos = Math.max(interval.toNanos(), PAUSE_FACTOR * (Clock.system().nanos() - beginNanos));
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("The watch of {} ends", directory, e);
            if (closed.getCount() > 0) {
                cancellation.cancel("the node cannot watch its use of the disk: " + e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
