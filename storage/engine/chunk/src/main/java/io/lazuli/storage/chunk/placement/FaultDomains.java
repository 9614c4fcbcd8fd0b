package io.lazuli.storage.chunk.placement;

import io.lazuli.kernel.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Chooses nodes in as many fault domains as possible. */
public final class FaultDomains {

    private FaultDomains() {}

    /**
     * Returns the candidates that bring {@code taken} up to {@code total} nodes, or all if they are too few. Each is the first
     * in a domain that is not used yet, or else the first that is left.
     */
    public static List<NodeId> complete(
            Collection<NodeId> taken, List<NodeId> candidates, int total, Function<NodeId, String> domainOf) {
        Set<String> used = taken.stream().map(domainOf).collect(Collectors.toCollection(HashSet::new));
        List<NodeId> left = new ArrayList<>(candidates);
        left.removeAll(taken);
        List<NodeId> chosen = new ArrayList<>();
        while (taken.size() + chosen.size() < total && !left.isEmpty()) {
            NodeId next = left.stream().filter(node -> !used.contains(domainOf.apply(node))).findFirst().orElse(left.getFirst());
            left.remove(next);
            chosen.add(next);
            used.add(domainOf.apply(next));
        }
        return chosen;
    }
}
