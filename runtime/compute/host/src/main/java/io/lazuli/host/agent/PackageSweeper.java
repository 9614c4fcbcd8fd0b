package io.lazuli.host.agent;

import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.packages.PackageCache;
import io.lazuli.spec.instance.InstanceSpec;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes from the node's cache the packages that were not used between two sweeps. So an update that is undone, and a node
 * that has just restarted, still find theirs. The packages of roles at zero stay while the disk has room. Part of a
 * {@link NodeAgent}.
 */
final class PackageSweeper {

    private static final Logger LOG = LoggerFactory.getLogger(PackageSweeper.class);

    /** A package that nothing uses stays only while so many times the disk's reserve is free. */
    private static final int RESERVES_TO_KEEP = 2;

    private final PackageCache cache;
    private final DiskNeeds disk;
    private final Executor blocking;
    /** By digest, how many sweeps there had been at its last use. Read by the thread that removes packages. */
    private final Map<String, Long> lastUse = new ConcurrentHashMap<>();
    private long sweeps;

    PackageSweeper(PackageCache cache, DiskNeeds disk, Executor blocking) {
        this.disk = disk;
        this.cache = cache;
        this.blocking = blocking;
    }

    /** To be called before an instance starts, and for all instances after each sweep. */
    void use(Stream<InstanceSpec> instances) {
        instances.forEach(spec -> lastUse.put(spec.packageDigest(), sweeps));
    }

    /**
     * @param withOthers adds the digests that others use; called from another thread
     * @param kept the digests that stay unless the disk is nearly full
     */
    void sweep(UnaryOperator<Set<String>> withOthers, Set<String> kept) {
        lastUse.values().removeIf(then -> then < sweeps);
        sweeps++;
        blocking.execute(() -> {
            try {
                Set<String> spared = kept.isEmpty() || hasRoom() ? kept : Set.of();
                cache.retain(() -> Stream.concat(withOthers.apply(lastUse.keySet()).stream(), spared.stream())
                        .collect(Collectors.toSet()));
            } catch (IOException e) {
                LOG.warn("Cannot remove role packages that are not used any more", e);
            }
        });
    }

    private boolean hasRoom() throws IOException {
        return disk.disk().freeBytes() / RESERVES_TO_KEEP >= disk.reserveBytes();
    }
}
