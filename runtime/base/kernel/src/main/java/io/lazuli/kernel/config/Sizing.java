package io.lazuli.kernel.config;

import io.lazuli.kernel.MemberFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What to raise so that a node fits a large machine. The calculation is pure. It leaves most of the memory to roles, databases
 * and the page cache.
 *
 * @param settings lines for {@code node.conf}
 */
public record Sizing(List<String> jvmOptions, List<String> settings) {

    /** Below these two the defaults fit. */
    private static final long LARGE_MEMORY_BYTES = 16L << 30;
    private static final int LARGE_CORES = 16;
    /** Memory counts in such steps, so that similar machines get the same round values. */
    private static final long MEMORY_STEP_BYTES = 8L << 30;
    /** Firmware and kernel hide up to this fraction of a machine's memory. */
    private static final int HIDDEN_MEMORY_DIVISOR = 16;
    /** A small container without a limit of CPU sees all cores of its machine. */
    private static final long MIN_BYTES_PER_CORE = 512L << 20;
    private static final int HEAP_DIVISOR = 8;
    /** The archives for fast starts need compressed pointers, which end at 32 GiB. */
    private static final long MAX_HEAP_BYTES = 8L << 30;
    private static final long MAX_COMPUTE_ONLY_HEAP_BYTES = 2L << 30;
    /** A smaller gain is not worth a restart. */
    private static final int MIN_GAIN_FACTOR = 2;

    /**
     * The memory options of a JVM.
     *
     * @param serial whether it has the serial collector
     * @param directLimited whether direct memory has a limit of its own; otherwise that is the size of the heap
     */
    public record Heap(long maxBytes, long youngBytes, boolean serial, boolean directLimited) {

        /** As the launcher sets them. */
        public static final Heap DEFAULT = new Heap(512L << 20, 96L << 20, true, false);
    }

    /**
     * @param memoryBytes the node's share of its machine or container, and so are {@code cores}
     * @param current of {@link SizedSetting#valuesOf}; a key that is missing gets no value
     */
    public static Sizing of(long memoryBytes, int cores, Set<String> duties, Heap heap, Map<String, Long> current) {
        long nominalBytes = (memoryBytes + memoryBytes / HIDDEN_MEMORY_DIVISOR) / MEMORY_STEP_BYTES * MEMORY_STEP_BYTES;
        long budgetBytes = nominalBytes < LARGE_MEMORY_BYTES ? 0
                : duties.contains(MemberFacts.COMPUTE) ? nominalBytes / 2 : nominalBytes;
        long heapBytes = Math.min(budgetBytes / HEAP_DIVISOR,
                duties.equals(Set.of(MemberFacts.COMPUTE)) ? MAX_COMPUTE_ONLY_HEAP_BYTES : MAX_HEAP_BYTES);
        long usableCores = Math.min(cores, nominalBytes / MIN_BYTES_PER_CORE);
        List<String> settings = new ArrayList<>();
        for (SizedSetting setting : SizedSetting.values()) {
            long fitting = setting.fractionOf(switch (setting.basis()) {
                case MEMORY -> budgetBytes;
                case DIRECT_MEMORY -> heap.directLimited() ? 0 : heapBytes;
                case CORES -> usableCores < LARGE_CORES ? 0 : usableCores;
            });
            if (setting.servesAny(duties) && isWorthRaising(current.getOrDefault(setting.key(), 0L), fitting)) {
                settings.add(setting.line(fitting));
            }
        }
        return new Sizing(
                isWorthRaising(heap.maxBytes(), heapBytes) ? jvmOptions(heap, heapBytes) : List.of(), List.copyOf(settings));
    }

    public boolean isEmpty() {
        return jvmOptions.isEmpty() && settings.isEmpty();
    }

    private static boolean isWorthRaising(long current, long fitting) {
        return current > 0 && current <= fitting / MIN_GAIN_FACTOR;
    }

    /**
     * The launcher fixes the young generation, so {@code -Xmx} alone would not enlarge it. The AOT cache needs room between
     * {@code -Xmn} and {@code -Xms}. The serial collector would stop a node with a large heap for longer than Raft waits.
     */
    private static List<String> jvmOptions(Heap heap, long heapBytes) {
        long heapMib = heapBytes >> 20;
        long youngMib = Math.max(heapMib / 4, Math.ceilDiv(heap.youngBytes(), 1L << 20));
        List<String> options =
                new ArrayList<>(List.of("-Xmx" + heapMib + "m", "-Xms" + 2 * youngMib + "m", "-Xmn" + youngMib + "m"));
        if (heap.serial()) {
            options.add("-XX:+UseG1GC");
        }
        return List.copyOf(options);
    }
}
