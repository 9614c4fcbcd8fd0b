package io.lazuli.host.agent;

import io.lazuli.host.InstanceSpec;
import io.lazuli.host.packages.PackageCache;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes from the node's cache the packages that were not used between two sweeps. So an update that is undone, and a node
 * that has just restarted, still find theirs. Part of a {@link NodeAgent}.
 */
final class PackageSweeper {

    private static final Logger LOG = LoggerFactory.getLogger(PackageSweeper.class);

    private final PackageCache cache;
    private final Executor blocking;
    /** By digest, how many sweeps there had been at its last use. Read by the thread that removes packages. */
    private final Map<String, Long> lastUse = new ConcurrentHashMap<>();
    private long sweeps;

    PackageSweeper(PackageCache cache, Executor blocking) {
        this.cache = cache;
        this.blocking = blocking;
    }

    /** To be called before an instance starts, and for all instances after each sweep. */
    void use(Stream<InstanceSpec> instances) {
        instances.forEach(spec -> lastUse.put(spec.packageDigest(), sweeps));
    }

    /** @param withOthers adds the digests that others use; called from another thread */
    void sweep(UnaryOperator<Set<String>> withOthers) {
        lastUse.values().removeIf(then -> then < sweeps);
        sweeps++;
        blocking.execute(() -> {
            try {
                cache.retain(() -> withOthers.apply(lastUse.keySet()));
            } catch (IOException e) {
                LOG.warn("Cannot remove role packages that are not used any more", e);
            }
        });
    }
}
