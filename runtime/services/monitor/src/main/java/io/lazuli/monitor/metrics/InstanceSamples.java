package io.lazuli.monitor.metrics;

import io.lazuli.service.Samples;
import io.lazuli.spec.agent.NodeUse;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The instances of a compute node. It remembers their restarts, so that a role's counter does not fall when one leaves. */
final class InstanceSamples {

    private static final double MILLICORES = 1_000;
    private static final int MIB = 1 << 20;

    private final int maxNames;
    private final Map<RoleName, Long> restarts = new HashMap<>();
    private Map<CopyId, Integer> counted = Map.of();

    InstanceSamples(int maxNames) {
        this.maxNames = maxNames;
    }

    void add(Samples samples, List<InstanceStatus> instances, NodeUse use) {
        Map<RoleName, Long> sizes = new LinkedHashMap<>();
        instances.forEach(instance -> sizes.merge(role(instance), 1L, Long::sum));
        Set<RoleName> named = Set.copyOf(Busiest.top(sizes, maxNames));
        Map<RoleName, List<InstanceState>> states = new HashMap<>();
        Map<CopyId, Integer> seen = new HashMap<>();
        for (InstanceStatus instance : instances) {
            RoleName role = named.contains(role(instance)) ? role(instance) : RoleName.OTHER;
            states.computeIfAbsent(role, name -> new ArrayList<>()).add(instance.state());
            long more = (long) instance.restartCount() - counted.getOrDefault(instance.copy(), 0);
            restarts.merge(role, more < 0 ? instance.restartCount() : more, Long::sum);
            seen.put(instance.copy(), instance.restartCount());
        }
        counted = seen;
        addUse(samples, use, named);
        restarts.keySet().retainAll(states.keySet());
        states.forEach((role, found) -> {
            samples.counter("lazuli.instance.restarts", "Restarts on this node", restarts.get(role), role.labels());
            // A done instance leaves its node at once.
            for (InstanceState state : EnumSet.complementOf(EnumSet.of(InstanceState.DONE))) {
                samples.gauge("lazuli.instances", "Instances on this node", Collections.frequency(found, state),
                        role.labels("state", state.word()));
            }
        });
    }

    private static void addUse(Samples samples, NodeUse use, Set<RoleName> named) {
        samples.gauge("lazuli.room.memory.bytes", "Memory that this node offers to roles",
                (double) use.capacity().memoryMib() * MIB);
        samples.gauge("lazuli.room.cpu.cores", "CPU that this node offers to roles", use.capacity().cpuMillicores() / MILLICORES);
        use.instances().stream().collect(Collectors.groupingBy(instance -> {
            RoleName role = new RoleName(instance.key().deployment(), instance.key().role());
            return named.contains(role) ? role : RoleName.OTHER;
        })).forEach((role, found) -> {
            samples.gauge("lazuli.instance.cpu.cores", "CPU that the instances on this node use",
                    found.stream().mapToInt(NodeUse.InstanceUse::cpuMillicores).sum() / MILLICORES, role.labels());
            samples.gauge("lazuli.instance.resident.bytes", "Resident memory of the instances on this node",
                    found.stream().mapToDouble(NodeUse.InstanceUse::residentBytes).sum(), role.labels());
        });
    }

    private static RoleName role(InstanceStatus instance) {
        return new RoleName(instance.key().deployment(), instance.key().role());
    }
}
