package io.lazuli.gateway.tcp;

import io.lazuli.net.listen.AddressShares;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.service.Samples;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Limits and counts the connections to ports. Public and private ones are counted apart, against floods. Thread-safe. */
public final class PortLimiter {

    private record OfNode(boolean isPublic) {}

    private record OfProject(String project, boolean isPublic) {}

    private record OfClient(PortCounters.Key port, String client) {}

    private final PortLimits limits;
    private final DescriptorBudget descriptors;
    /** By a port's key, or by one of the records above. */
    private final Map<Record, Integer> open = new HashMap<>();
    private final Map<PortCounters.Key, PortCounters> counters = new HashMap<>();

    public PortLimiter(PortLimits limits, DescriptorBudget descriptors) {
        this.limits = limits;
        this.descriptors = descriptors;
    }

    public synchronized PortCounters countersOf(PortCounters.Key port) {
        return counters.computeIfAbsent(port, first -> new PortCounters());
    }

    /**
     * Returns what must be run once when the connection has ended, or nothing if it is refused.
     *
     * @param project that calls a private port, or has the public one
     */
    public synchronized Optional<Runnable> tryAcquire(
            PortCounters.Key port, String project, InetAddress client, boolean isProxy) {
        Map<Record, Integer> maxima = Map.of(new OfNode(port.isPublic()), limits.connections(), port, limits.perPort(),
                new OfProject(project, port.isPublic()), limits.perProject(), new OfClient(port, AddressShares.clientOf(client)),
                port.isPublic() && !isProxy ? limits.perClient() : Integer.MAX_VALUE);
        boolean full = maxima.entrySet().stream().anyMatch(max -> open.getOrDefault(max.getKey(), 0) >= max.getValue());
        Optional<Runnable> taken =
                full ? Optional.empty() : descriptors.tryAcquire(client, DescriptorBudget.Use.PROXIED, any -> isProxy);
        if (taken.isEmpty()) {
            countersOf(port).refused(PortRefusal.LIMIT);
            return taken;
        }
        countersOf(port).accepted();
        maxima.keySet().forEach(scope -> open.merge(scope, 1, Integer::sum));
        return Optional.of(() -> {
            taken.get().run();
            release(maxima.keySet());
        });
    }

    private synchronized void release(Set<Record> scopes) {
        scopes.forEach(scope -> open.compute(scope, (same, count) -> count == 1 ? null : count - 1));
    }

    /** Forgets the other ports, unless they still have connections. */
    public synchronized void keepOnly(Predicate<PortCounters.Key> exists) {
        counters.keySet().removeIf(port -> !open.containsKey(port) && !exists.test(port));
    }

    public synchronized void addTo(Samples samples) {
        counters.forEach((port, counted) -> counted.addTo(samples, port, open.getOrDefault(port, 0)));
    }
}
