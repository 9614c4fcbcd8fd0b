package io.lazuli.gateway.routing;

import io.lazuli.host.InstanceState;
import io.lazuli.host.WebInstance;
import io.lazuli.host.WebRoleInfo;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A web role with its instances.
 *
 * @param servedAtNanos the last update before which an instance was Ready or Stopping
 * @param turn counts choices, so that instances with equal load take turns
 */
public record ServedRole(
        WebRoleInfo info, List<WebInstance> instances, List<Upstream> ready, OptionalLong servedAtNanos, AtomicInteger turn) {

    /**
     * Whether waiting for an instance has a point.
     *
     * @param gapNanos how long it may take from the end of an instance until its successor is listed as Starting
     */
    public boolean expectsInstance(long gapNanos, long nowNanos) {
        return serves() || has(InstanceState.STARTING)
                || info.problem().isEmpty() && servedAtNanos.isPresent() && nowNanos - servedAtNanos.getAsLong() < gapNanos;
    }

    boolean serves() {
        return !ready.isEmpty() || has(InstanceState.STOPPING);
    }

    private boolean has(InstanceState state) {
        return instances.stream().anyMatch(instance -> instance.state() == state);
    }

    /** The instance with the fewest requests; one that has just failed only if there is no other. Null if there is none. */
    Upstream leastLoaded(Collection<Upstream> excluded, long nowNanos) {
        Upstream best = null;
        long bestLoad = Long.MAX_VALUE;
        long first = turn.getAndIncrement();
        for (int i = 0; i < ready.size() && bestLoad > 0; i++) {
            Upstream candidate = ready.get(Math.floorMod(first + i, ready.size()));
            long load = (candidate.avoided(nowNanos) ? Integer.MAX_VALUE : 0L) + candidate.requests();
            if (load < bestLoad && candidate.ready() && !excluded.contains(candidate)) {
                best = candidate;
                bestLoad = load;
            }
        }
        return best;
    }
}
