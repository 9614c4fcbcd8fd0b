package io.lazuli.cluster.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the kernel says of the machine's load. In a container these are the figures of the host. */
final class MachineLoad {

    private static final Logger LOG = LoggerFactory.getLogger(MachineLoad.class);

    /** Such as {@code 2.07 4.29 5.71 3/214 8124}: 3 of 214 threads run or wait for a core. Made up when read, without a disk. */
    private static final Path LOAD = Path.of("/proc/loadavg");
    private static final int THREADS = 3;
    /** Such as {@code 0-15,32-47}. The file {@code online} beside it would not do: LXC puts the container's cores there. */
    private static final Path CORES = Path.of("/sys/devices/system/cpu/present");

    private MachineLoad() {}

    /** Threads of the whole machine that run or wait for a core now; 0 where there is no such file. */
    static int runningThreads() {
        try {
            String threads = Files.readString(LOAD, StandardCharsets.US_ASCII).split(" ")[THREADS];
            return Integer.parseInt(threads.substring(0, threads.indexOf('/')));
        } catch (IOException | RuntimeException e) {
            return 0;
        }
    }

    /** The cores that those threads share. The JVM counts only the cores that its container may use. */
    static int cores() {
        return cores(CORES);
    }

    static int cores(Path list) {
        try {
            int cores = 0;
            for (String range : Files.readString(list, StandardCharsets.US_ASCII).strip().split(",")) {
                String[] ends = range.split("-");
                cores += Integer.parseInt(ends[ends.length - 1]) - Integer.parseInt(ends[0]) + 1;
            }
            return cores;
        } catch (IOException | NumberFormatException e) {
            LOG.debug("cannot read the machine's cores from {}, so the JVM's count: {}", list, e.toString());
            return Runtime.getRuntime().availableProcessors();
        }
    }
}
