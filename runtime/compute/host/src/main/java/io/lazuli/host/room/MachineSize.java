package io.lazuli.host.room;

import com.sun.management.OperatingSystemMXBean;
import io.lazuli.host.ResourceSettings;
import io.lazuli.spec.agent.NodeCapacity;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Map;

/** The memory and CPU of a machine, or less where a container or a service manager limits the node. */
public record MachineSize(long memoryBytes, int cpuMillicores) {

    /** Of the node's JVM: classes, compiled code and threads. */
    private static final long JVM_OVERHEAD_BYTES = 128L << 20;
    private static final int NODE_MILLICORES = 250;
    private static final int STORAGE_MILLICORES = 250;
    private static final int CORE = 1_000;

    /** Of the node that runs in this process. Blocks. */
    public static MachineSize ofNode(Path dataDirectory) {
        return of(Kernel.THIS, Cgroups.findOwn(Kernel.THIS, Cgroups.prefix(dataDirectory.toAbsolutePath().normalize())));
    }

    /** The JDK rounds a limit of CPU up to whole cores, and some versions miss the limits of groups above the own. */
    static MachineSize of(Kernel kernel, Map<Controller, OwnCgroup> own) {
        long memoryBytes = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize() : 0;
        return new MachineSize(memoryBytes, Runtime.getRuntime().availableProcessors() * CORE).within(kernel, own);
    }

    public int cores() {
        return Math.ceilDiv(cpuMillicores, CORE);
    }

    MachineSize within(Kernel kernel, Map<Controller, OwnCgroup> own) {
        OwnCgroup memory = own.get(Controller.MEMORY);
        OwnCgroup cpu = own.get(Controller.CPU);
        return new MachineSize(
                memory == null ? memoryBytes : Math.min(memoryBytes, memory.memoryLimitBytes(kernel).orElse(memoryBytes)),
                cpu == null ? cpuMillicores
                        : (int) Math.min(cpuMillicores, cpu.cpuLimitMillicores(kernel).orElse(cpuMillicores)));
    }

    /** What is left for roles. Half as much as the heap is kept for the node's direct buffers. */
    NodeCapacity offer(ResourceSettings settings, long heapBytes) {
        long keptBytes = heapBytes + heapBytes / 2 + JVM_OVERHEAD_BYTES + settings.storageCacheBytes();
        int keptMillicores = NODE_MILLICORES + (settings.storageCacheBytes() > 0 ? STORAGE_MILLICORES : 0);
        return new NodeCapacity(
                settings.memoryMib().orElse((int) (Math.max(0, memoryBytes - keptBytes) >> 20)),
                settings.cpuMillicores().orElse(Math.max(cpuMillicores / 2, cpuMillicores - keptMillicores)));
    }
}
