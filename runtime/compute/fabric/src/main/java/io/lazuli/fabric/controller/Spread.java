package io.lazuli.fabric.controller;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Counts where instances are. {@link Placement} and {@link Balance} rank nodes by it, so neither undoes the other's work. */
final class Spread {

    /** What an instance meets on a node: others of its role in the fault domain and on the node, and all on the node. */
    record Colocation(int inFaultDomain, int onNode, int ofAllRoles) implements Comparable<Colocation> {

        static final Colocation NONE = new Colocation(0, 0, 0);

        private static final Comparator<Colocation> ORDER =
                Comparator.comparingInt(Colocation::inFaultDomain).thenComparingInt(Colocation::onNode)
                        .thenComparingInt(Colocation::ofAllRoles);

        Colocation minus(Colocation other) {
            return new Colocation(inFaultDomain - other.inFaultDomain, onNode - other.onNode, ofAllRoles - other.ofAllRoles);
        }

        @Override
        public int compareTo(Colocation other) {
            return ORDER.compare(this, other);
        }
    }

    private record RoleAt(String deployment, String role, String place) {}

    private final Map<RoleAt, Integer> byFaultDomain = new HashMap<>();
    private final Map<RoleAt, Integer> byNode = new HashMap<>();
    private final Map<NodeId, Integer> total = new HashMap<>();

    void add(InstanceKey key, ComputeNode node) {
        byFaultDomain.merge(new RoleAt(key.deployment(), key.role(), node.faultDomain()), 1, Integer::sum);
        byNode.merge(new RoleAt(key.deployment(), key.role(), node.node().value()), 1, Integer::sum);
        total.merge(node.node(), 1, Integer::sum);
    }

    Colocation colocation(InstanceKey key, ComputeNode node) {
        return new Colocation(byFaultDomain.getOrDefault(new RoleAt(key.deployment(), key.role(), node.faultDomain()), 0),
                byNode.getOrDefault(new RoleAt(key.deployment(), key.role(), node.node().value()), 0),
                total.getOrDefault(node.node(), 0));
    }

    boolean hasFreePlace(ComputeNode node) {
        return total.getOrDefault(node.node(), 0) < node.maxInstances();
    }
}
