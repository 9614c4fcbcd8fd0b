package io.lazuli.gateway.routing;

import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A web role with its instances.
 *
 * @param servedAtNanos the last update before which an instance was Ready or Stopping
 * @param crashed whether an instance has ended by itself and is not Ready again
 * @param turn counts choices, so that instances with equal load take turns
 * @param cookieName of its {@link Affinity}; empty unless one of its instances asks for that
 * @param demand null unless its requests are held
 * @param signIn the rules of the role and of its Ready instances, but none that is off
 * @param open whether the role and all its instances serve HTTP to everybody
 * @param stoppedAtNanos the last update before which an instance was Stopping; empty if one has been Ready since
 */
public record ServedRole(
        WebRoleInfo info, List<WebInstance> instances, List<Upstream> ready, OptionalLong servedAtNanos, boolean crashed,
        AtomicInteger turn, String cookieName, RoleDemand demand, List<SignInRule> signIn, boolean open,
        OptionalLong stoppedAtNanos) {

    /** The longest wait for an instance that has crashed or refuses connections. It may never serve again. */
    static final long FAULT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** How long it may take from the end of an instance until its successor is listed as Starting. */
    private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(10);

    static ServedRole withoutInstances(WebRoleInfo info) {
        return new ServedRole(info, List.of(), List.of(), OptionalLong.empty(), false, new AtomicInteger(), "", null,
                rules(info, List.of()), isOpen(info.exposure()), OptionalLong.empty());
    }

    ServedRole update(WebRoleInfo nextInfo, List<WebInstance> nextInstances, List<Upstream> nextReady, long nowNanos) {
        // A request that waits for the next instance keeps its affinity.
        boolean affinity =
                nextInstances.isEmpty() ? !cookieName.isEmpty() : nextInstances.stream().anyMatch(WebInstance::cookieAffinity);
        OptionalLong stopped = has(InstanceState.STOPPING) ? OptionalLong.of(nowNanos) : stoppedAtNanos;
        return new ServedRole(nextInfo, nextInstances, nextReady, serves() ? OptionalLong.of(nowNanos) : servedAtNanos,
                nextInstances.stream().anyMatch(this::showsCrash), turn, affinity ? Affinity.cookieName(nextInfo) : "",
                nextDemand(nextInfo, nowNanos), rules(nextInfo, nextReady),
                isOpen(nextInfo.exposure()) && nextInstances.stream().map(WebInstance::exposure).allMatch(ServedRole::isOpen),
                nextReady.isEmpty() ? stopped : OptionalLong.empty());
    }

    private static boolean isOpen(Exposure exposure) {
        return exposure.isRouted() && exposure.options().clientNetworks().isEmpty();
    }

    /** The role with only these of its instances. */
    public ServedRole only(Predicate<WebInstance> usable) {
        return instances.stream().allMatch(usable) ? this : new ServedRole(info, instances.stream().filter(usable).toList(),
                ready.stream().filter(upstream -> usable.test(upstream.listed())).toList(), servedAtNanos, crashed, turn,
                cookieName, demand, signIn, open, stoppedAtNanos);
    }

    private static List<SignInRule> rules(WebRoleInfo info, List<Upstream> ready) {
        return Stream.concat(Stream.of(info.signIn()), ready.stream().map(upstream -> upstream.listed().signIn()))
                .filter(SignInRule::isOn).distinct().toList();
    }

    private RoleDemand nextDemand(WebRoleInfo nextInfo, long nowNanos) {
        if (!nextInfo.holdsRequests()) {
            return null;
        }
        return demand != null ? demand : new RoleDemand(nowNanos);
    }

    /** Whether an instance is Ready, or can become so without the controller. */
    public boolean expectsInstance() {
        return !ready.isEmpty() || has(InstanceState.STARTING);
    }

    /** As {@link #waitNanos} for a role whose requests are held. It expects an instance unless one has crashed. */
    public long holdNanos(long maxNanos, long nowNanos) {
        if (info.gapMillis() == 0) {
            return crashed ? waitNanos(maxNanos, nowNanos) : maxNanos;
        }
        if (crashed || has(InstanceState.UNHEALTHY)) {
            return waitNanos(maxNanos, nowNanos);
        }
        if (info.problem().isEmpty() || serves() || has(InstanceState.STARTING)) {
            return maxNanos + TimeUnit.MILLISECONDS.toNanos(info.gapMillis());
        }
        // A node that has stopped its instance in order is likely to restart. After any other end a person has to act.
        return stoppedAtNanos.isPresent() && nowNanos - stoppedAtNanos.getAsLong() < maxNanos ? Long.MAX_VALUE : 0;
    }

    private boolean showsCrash(WebInstance instance) {
        return switch (instance.state()) {
            case CYCLING, FAILED -> true;
            // The error alone does not tell: a slow first start has one too.
            case STARTING -> crashed && !instance.lastError().isEmpty();
            case READY, UNHEALTHY, STOPPING, STOPPED, DONE -> false;
        };
    }

    /** How long a request that no instance takes may wait in all; 0 if none is expected. */
    public long waitNanos(long maxNanos, long nowNanos) {
        boolean inGap = info.problem().isEmpty() && servedAtNanos.isPresent() && nowNanos - servedAtNanos.getAsLong() < GAP_NANOS;
        if (!serves() && !has(InstanceState.STARTING) && !inGap) {
            return 0;
        }
        return crashed || !ready.isEmpty() ? Math.min(maxNanos, FAULT_WAIT_NANOS) : maxNanos;
    }

    /** Whether its instances have a node but no report yet, or are so new that they may not have opened all their ports. */
    public boolean isWarmingUp(long warmUpNanos, long nowNanos) {
        return instances.isEmpty() ? info.problem().isEmpty()
                : !crashed && ready.stream().anyMatch(upstream -> !upstream.readyFor(warmUpNanos, nowNanos));
    }

    private boolean serves() {
        return !ready.isEmpty() || has(InstanceState.STOPPING);
    }

    private boolean has(InstanceState state) {
        return instances.stream().anyMatch(instance -> instance.state() == state);
    }

    /**
     * The instance with the fewest requests, and among those one that needs no relay. One that has just failed is taken only if
     * there is no other. Null if there is none.
     */
    Upstream leastLoaded(Collection<Upstream> excluded, long nowNanos) {
        Upstream best = null;
        long bestLoad = Long.MAX_VALUE;
        int passedOver = 0;
        long first = turn.getAndIncrement();
        for (int i = 0; i < ready.size() && bestLoad > 0; i++) {
            Upstream candidate = ready.get(Math.floorMod(first + i, ready.size()));
            long load = (candidate.avoided(nowNanos) ? Integer.MAX_VALUE : 0L) + 2L * candidate.requests()
                    + (candidate.relayed() ? 1 : 0);
            if (load < bestLoad && candidate.ready() && !excluded.contains(candidate)) {
                passedOver = best != null && best.relayed() ? i : 0;
                best = candidate;
                bestLoad = load;
            }
        }
        if (passedOver > 0) {
            // Otherwise it would get the turns of the relayed instances before it, and then its own.
            turn.addAndGet(passedOver);
        }
        return best;
    }
}
