package io.lazuli.gateway.policy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The addresses of the cloud's nodes, from which roles on the shared network call each other. */
public final class NodeAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(NodeAddresses.class);
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

    private volatile Set<InetAddress> addresses = Set.of();
    private Set<String> hosts = Set.of();
    private long lookedUpAtNanos;
    private CompletableFuture<Map<String, List<InetAddress>>> lookup = CompletableFuture.completedFuture(Map.of());

    /** For any thread. */
    public boolean contains(InetAddress address) {
        return address.isLoopbackAddress() || addresses.contains(address);
    }

    /** Resolves the hosts in the background, if they have changed or the last lookup is old. One caller at a time. */
    public CompletionStage<?> refresh(Set<String> currentHosts, long nowNanos) {
        if (lookup.isDone() && (!currentHosts.equals(hosts) || nowNanos - lookedUpAtNanos >= REFRESH_NANOS)) {
            hosts = currentHosts;
            lookedUpAtNanos = nowNanos;
            lookup = lookup.thenApplyAsync(known -> resolve(currentHosts, known),
                    task -> Thread.ofPlatform().daemon().name("gateway-node-addresses").start(task));
        }
        return lookup;
    }

    private Map<String, List<InetAddress>> resolve(Set<String> names, Map<String, List<InetAddress>> known) {
        Map<String, List<InetAddress>> resolved = new HashMap<>();
        for (String name : names) {
            try {
                resolved.put(name, List.of(InetAddress.getAllByName(name)));
            } catch (UnknownHostException e) {
                LOG.debug("The node {} keeps its last addresses: {}", name, e.toString());
                resolved.put(name, known.getOrDefault(name, List.of()));
            }
        }
        addresses = resolved.values().stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet());
        return resolved;
    }
}
