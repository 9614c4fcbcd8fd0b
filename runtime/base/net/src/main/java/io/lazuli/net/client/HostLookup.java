package io.lazuli.net.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Resolves several host names at once, within a time limit. The system's resolver has none that a caller can set. */
public record HostLookup(Resolver resolver, Duration timeout) {

    private static final Duration SYSTEM_TIMEOUT = Duration.ofSeconds(5);

    public static final HostLookup SYSTEM = new HostLookup(host -> List.of(InetAddress.getAllByName(host)), SYSTEM_TIMEOUT);

    /** It may block. */
    public interface Resolver {
        List<InetAddress> resolve(String host) throws UnknownHostException;
    }

    /** Blocks, and takes a thread for each host. One that is unknown, or not answered in time, has no address. */
    public Map<String, List<InetAddress>> resolve(Collection<String> hosts) {
        Map<String, CompletableFuture<List<InetAddress>>> lookups = new HashMap<>();
        hosts.forEach(host -> lookups.computeIfAbsent(host, this::begin));
        Map<String, List<InetAddress>> found = new HashMap<>();
        lookups.forEach((host, lookup) -> found.put(host, lookup.join()));
        return found;
    }

    /** A lookup that hangs would pin the carrier of a virtual thread. */
    private CompletableFuture<List<InetAddress>> begin(String host) {
        return CompletableFuture.supplyAsync(() -> addressesOf(host), Thread.ofPlatform().daemon().name("host-lookup")::start)
                .completeOnTimeout(List.of(), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private List<InetAddress> addressesOf(String host) {
        try {
            return resolver.resolve(host);
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }
}
