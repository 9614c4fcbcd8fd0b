package io.lazuli.monitor.metrics;

import io.lazuli.monitor.load.LoadCounters;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/** The few counters that the console shows of a node. They are read without a scrape. */
final class NodeLoad {

    private record Disk(long freeBytes, long totalBytes) {}

    final RequestCounter storage = new RequestCounter();
    final RequestCounter web = new RequestCounter();
    private final String run = UUID.randomUUID().toString();
    private final AtomicBoolean readingDisk = new AtomicBoolean();
    private volatile Disk disk = new Disk(0, 0);

    /** Blocks. A disk that hangs holds up one caller; the others get its last figures. */
    LoadCounters read(Path data) {
        if (readingDisk.compareAndSet(false, true)) {
            File directory = data.toFile();
            disk = new Disk(directory.getUsableSpace(), directory.getTotalSpace());
            readingDisk.set(false);
        }
        Runtime jvm = Runtime.getRuntime();
        Disk known = disk;
        long cpuNanos = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
        return new LoadCounters(
                run, System.nanoTime(), cpuNanos, jvm.availableProcessors(), jvm.totalMemory() - jvm.freeMemory(),
                        jvm.maxMemory(),
                known.freeBytes(), known.totalBytes(), storage.tally(), web.tally());
    }
}
