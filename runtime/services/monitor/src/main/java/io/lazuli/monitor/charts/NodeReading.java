package io.lazuli.monitor.charts;

import io.lazuli.monitor.load.LoadCounters;
import io.lazuli.monitor.load.RoleTally;
import io.lazuli.spec.agent.NodeUse;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a node answers to the topic {@link #TOPIC}.
 *
 * @param edge whether it takes requests
 * @param uses of the roles that have measured instances on it
 */
public record NodeReading(boolean edge, LoadCounters load, List<RoleTally> requests, List<RoleUse> uses) {

    static final String TOPIC = "charts";

    /** Of the role's instances on the node together. */
    public record RoleUse(String deployment, String role, long cpuMillicores, long residentBytes) {

        RoleUse plus(RoleUse other) {
            return new RoleUse(deployment, role, cpuMillicores + other.cpuMillicores, residentBytes + other.residentBytes);
        }
    }

    static List<RoleUse> byRole(List<NodeUse.InstanceUse> instances) {
        return List.copyOf(instances.stream()
                .map(use -> new RoleUse(use.key().deployment(), use.key().role(), use.cpuMillicores(), use.residentBytes()))
                .collect(Collectors.toMap(use -> new RoleKey(use.deployment(), use.role()), use -> use, RoleUse::plus)).values());
    }
}
