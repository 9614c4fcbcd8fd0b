package io.lazuli.kernel.config;

import static io.lazuli.kernel.MemberFacts.EDGE;
import static io.lazuli.kernel.MemberFacts.STORAGE;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The caches, buffers and thread pools that do not grow with the machine by themselves. {@link Sizing} finds their values. */
public enum SizedSetting {
    BLOCK_CACHE("lazuli.store.block-cache", Basis.MEMORY, 8, 32L << 30, STORAGE),
    /** A replica fills at most 48 MiB, and a node has few replicas. */
    WRITE_BUFFERS("lazuli.store.write-buffers", Basis.MEMORY, 64, 256L << 20, STORAGE),
    /** Each disk has one. */
    INDEX_CACHE("lazuli.chunk.local.index-cache", Basis.MEMORY, 512, 256L << 20, STORAGE),
    CHUNK_BUFFERS("lazuli.chunk.max-buffered-bytes", Basis.DIRECT_MEMORY, 8, 1L << 30, STORAGE, EDGE),
    HTTP_BUFFERS("lazuli.http.max-buffered-bytes", Basis.DIRECT_MEMORY, 16, 512L << 20, EDGE),
    ROW_READERS("lazuli.store.read-threads", Basis.CORES, 2, 32, STORAGE),
    COMPACTORS("lazuli.store.background-threads", Basis.CORES, 4, 8, STORAGE),
    /** Each disk has so many. */
    CHUNK_READERS("lazuli.chunk.local.read-threads", Basis.CORES, 4, 8, STORAGE),
    DIGESTERS("lazuli.partition.blob-service.digest-threads", Basis.CORES, 4, 16, EDGE),
    DISPATCHER("pekko.actor.default-dispatcher.fork-join-executor.parallelism-max", Basis.CORES, 1, 64, STORAGE, EDGE);

    /** What a setting gets a fraction of. */
    enum Basis { MEMORY, DIRECT_MEMORY, CORES }

    private final String key;
    private final Basis basis;
    private final int divisor;
    private final long max;
    private final Set<String> duties;

    SizedSetting(String key, Basis basis, int divisor, long max, String... duties) {
        this.key = key;
        this.basis = basis;
        this.divisor = divisor;
        this.max = max;
        this.duties = Set.of(duties);
    }

    /** Bytes or threads by key. What cannot be read is left out, because a node does not check the keys of other duties. */
    public static Map<String, Long> valuesOf(Config config) {
        Map<String, Long> values = new TreeMap<>();
        for (SizedSetting setting : values()) {
            try {
                values.put(setting.key,
                        setting.basis == Basis.CORES ? config.getLong(setting.key) : config.getBytes(setting.key));
            } catch (ConfigException unreadable) {
                continue;
            }
        }
        return values;
    }

    String key() {
        return key;
    }

    Basis basis() {
        return basis;
    }

    boolean servesAny(Set<String> nodeDuties) {
        return !Collections.disjoint(duties, nodeDuties);
    }

    long fractionOf(long whole) {
        return Math.min(max, whole / divisor);
    }

    String line(long value) {
        return key + " = " + (basis == Basis.CORES ? String.valueOf(value) : (value >> 20) + " MiB");
    }
}
