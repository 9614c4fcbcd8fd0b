package io.lazuli.kernel.config;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;

/**
 * The JDK of a process and the limits that it runs under. A number that is not known is 0.
 *
 * @param releaseDate of the JDK, such as {@code 2025-10-21}
 * @param memoryBytes of the machine, or the limit of the container
 * @param availableBytes what the machine can give without swapping
 * @param liveHeapPercent how full the largest part of the heap was after its last collection
 */
public record JvmFacts(
        String version, int feature, String releaseDate, long maxFiles, long openFiles, long memoryBytes, long availableBytes,
        long maxHeapBytes, int liveHeapPercent) {

    public static JvmFacts ofThisProcess() {
        Object system = ManagementFactory.getOperatingSystemMXBean();
        long maxFiles = FileDescriptors.limit();
        long openFiles = FileDescriptors.countOpen();
        long memoryBytes = system instanceof OperatingSystemMXBean known ? known.getTotalMemorySize() : 0;
        return new JvmFacts(
                Runtime.version().toString(), Runtime.version().feature(), System.getProperty("java.version.date", ""),
                maxFiles, openFiles, memoryBytes, readAvailableBytes(), Runtime.getRuntime().maxMemory(),
                readLiveHeapPercent());
    }

    /** What a JVM with that heap would find if this process started it. */
    public JvmFacts forNewProcess(long heapBytes) {
        return new JvmFacts(version, feature, releaseDate, maxFiles, 0, memoryBytes, availableBytes, heapBytes, 0);
    }

    /** The memory of the whole machine, also in a container. */
    public static long readMachineBytes() {
        return readMeminfoBytes("MemTotal:");
    }

    /** The JDK tells only free memory, which the page cache keeps near zero. */
    private static long readAvailableBytes() {
        return readMeminfoBytes("MemAvailable:");
    }

    private static long readMeminfoBytes(String label) {
        try {
            return Files.readAllLines(Path.of("/proc/meminfo")).stream().filter(line -> line.startsWith(label))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10).findFirst().orElse(0);
        } catch (IOException notLinux) {
            return 0;
        }
    }

    private static int readLiveHeapPercent() {
        return ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getCollectionUsage).filter(Objects::nonNull).filter(usage -> usage.getMax() > 0)
                .max(Comparator.comparingLong(MemoryUsage::getMax))
                .map(usage -> (int) (100 * usage.getUsed() / usage.getMax())).orElse(0);
    }
}
