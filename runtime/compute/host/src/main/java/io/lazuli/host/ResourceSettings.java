package io.lazuli.host;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import java.util.List;
import java.util.OptionalInt;

/**
 * {@code lazuli.host.room.*}; ranges and meanings are in this module's {@code reference.conf}.
 *
 * @param memoryMib what the node offers to roles; detected if empty, and so is {@code cpuMillicores}
 * @param storageCacheBytes what RocksDB takes outside of the heap; 0 on a node that stores nothing
 * @param maxSandboxProcesses {@code lazuli.host.sandbox.max-processes}
 */
public record ResourceSettings(
        OptionalInt memoryMib, OptionalInt cpuMillicores, boolean cgroups, long sampleIntervalMillis, long storageCacheBytes,
        int maxSandboxProcesses) {

    private static final String AUTO = "auto";
    private static final String DUTIES = "lazuli.node.roles";
    private static final List<String> STORAGE_CACHES = List.of(
            "lazuli.store.block-cache", "lazuli.store.write-buffers", "lazuli.chunk.local.index-cache",
            "lazuli.chunk.local.index-write-buffer");
    private static final long MAX_MEMORY_BYTES = 64L << 40;
    private static final int MAX_MILLICORES = 4_096_000;
    private static final int MIN_PROCESSES = 32;
    private static final int MAX_PROCESSES = 1_000_000;

    /** @throws io.lazuli.kernel.SettingsException if a value is missing or out of its range */
    public static ResourceSettings of(Config config) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.host.room");
        boolean stores = config.hasPath(DUTIES) && config.getStringList(DUTIES).contains("storage");
        return new ResourceSettings(
                reader.string("memory").equals(AUTO) ? OptionalInt.empty()
                        : OptionalInt.of((int) (reader.bytesIn("memory", 0, MAX_MEMORY_BYTES) >> 20)),
                reader.string("cpu-millicores").equals(AUTO) ? OptionalInt.empty()
                        : OptionalInt.of(reader.intIn("cpu-millicores", 0, MAX_MILLICORES)),
                reader.bool("cgroups"), reader.millisIn("sample-interval", 50, 10_000),
                stores ? STORAGE_CACHES.stream().filter(config::hasPath).mapToLong(config::getBytes).sum() : 0,
                new SettingsReader(config).under("lazuli.host.sandbox").intIn("max-processes", MIN_PROCESSES, MAX_PROCESSES));
    }
}
