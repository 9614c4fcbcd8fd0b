package io.lazuli.entity;

import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.web.CallableRole;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The instances of this node that take commands, and what has become of its shards. Safe for any thread. */
final class LocalHosts {

    private final Runnable changed;
    private final Set<HostedInstance> instances = ConcurrentHashMap.newKeySet();
    private final Set<ShardId> served = ConcurrentHashMap.newKeySet();
    private final Set<ShardId> stranded = ConcurrentHashMap.newKeySet();
    private volatile Map<String, CallableRole> roles = Map.of();

    /** @param changed is called when shards may have to move */
    LocalHosts(Runnable changed) {
        this.changed = changed;
    }

    void setRoles(List<CallableRole> all) {
        roles = all.stream().filter(CallableRole::hasKeys)
                .collect(Collectors.toMap(role -> role.deployment() + "/" + role.role(), role -> role));
        changed.run();
    }

    Optional<CallableRole> role(String deployment, String role) {
        return Optional.ofNullable(roles.get(deployment + "/" + role));
    }

    synchronized void add(HostedInstance instance) {
        if (!instance.isLeaving() && instances.add(instance)) {
            changed.run();
        }
    }

    /** After it has begun to leave. */
    synchronized void remove(HostedInstance instance) {
        if (instances.remove(instance)) {
            changed.run();
        }
    }

    /** The best first: of the wanted generation, then with the fewest shards. */
    List<HostedInstance> candidates(ShardId id) {
        Map<HostedInstance, Integer> ranks = instances.stream()
                .filter(instance -> id.canRunIn(instance.spec().key(), instance.spec().kind())).collect(Collectors.toMap(
                        instance -> instance, instance -> instance.shards() + (isWanted(instance) ? 0 : ShardId.PER_ROLE + 1)));
        return ranks.keySet().stream().sorted(Comparator.comparing(ranks::get)).toList();
    }

    void serves(ShardId id) {
        stranded.remove(id);
        served.add(id);
    }

    /** The instances here are of code that the shard has left behind. */
    void strands(ShardId id) {
        if (stranded.add(id)) {
            changed.run();
        }
    }

    void ended(ShardId id) {
        served.remove(id);
        stranded.remove(id);
    }

    HostReport report() {
        return new HostReport(instances.stream()
                .map(instance -> new HostReport.Ready(instance.spec().key(), instance.spec().kind(), isWanted(instance)))
                .collect(Collectors.toSet()), Set.copyOf(served), Set.copyOf(stranded));
    }

    private boolean isWanted(HostedInstance instance) {
        InstanceSpec spec = instance.spec();
        return role(spec.key().deployment(), spec.key().role()).filter(role -> role.generation() == spec.roleGeneration())
                .isPresent();
    }
}
