package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;

/** Fits the heap of a role's JVM into its {@code resources.memory}. Otherwise the JVM would be killed before it collects. */
final class HeapConf {

    /** For classes, compiled code and threads. An idle role host needs about half of it. */
    private static final int MIN_BESIDE_HEAP_MIB = 64;
    /** A heap that is not given leaves at least this part of the limit. */
    private static final int PARTS = 4;

    private HeapConf() {}

    /**
     * @param heapMib the role's {@code memory} or its default. Only a default is lowered
     * @param limitMib 0 if there is none
     */
    static int fitted(SettingsReader role, int heapMib, int limitMib) {
        if (limitMib == 0) {
            return heapMib;
        }
        int fittedMib = role.has("memory") ? heapMib : Math.max(PackageLimits.MIN_MEMORY_MIB,
                Math.min(heapMib, limitMib - Math.max(MIN_BESIDE_HEAP_MIB, limitMib / PARTS)));
        if (limitMib < fittedMib + MIN_BESIDE_HEAP_MIB) {
            throw role.wrong("resources.memory",
                    "must be at least " + (fittedMib + MIN_BESIDE_HEAP_MIB) + " MiB, because a JVM needs "
                    + MIN_BESIDE_HEAP_MIB + " MiB beside its heap ('memory') of " + fittedMib + " MiB");
        }
        return fittedMib;
    }
}
