package io.lazuli.entity;

import io.lazuli.host.RoleKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where shards belong, by what the nodes have reported. Pure.
 *
 * @param <N> names a node
 * @param shardsByNode every node that can hold shards
 */
record ShardPlacement<N>(Map<N, List<ShardId>> shardsByNode, Function<N, HostReport> reports) {

    /** A node with a Ready instance, of the wanted code if there is any, that has the fewest shards of the role. */
    Optional<N> home(ShardId id) {
        List<N> wanted = hosts(id, HostReport.Ready::wanted);
        return (wanted.isEmpty() ? hosts(id, ready -> true) : wanted).stream()
                .min(Comparator.comparingInt(node -> ofRole(node, id).size()));
    }

    /** Those that cannot serve where they are, or would be spread better elsewhere. */
    Set<ShardId> toMove(Set<ShardId> moving) {
        Set<ShardId> moves = new HashSet<>();
        Map<String, ShardId> oneOfEachRole = new HashMap<>();
        shardsByNode.forEach((node, shards) -> shards.forEach(id -> {
            oneOfEachRole.putIfAbsent(id.roleName(), id);
            Predicate<HostReport.Ready> fit =
                    reports.apply(node).stranded().contains(id) ? HostReport.Ready::wanted : any -> true;
            if (!has(node, id, fit) && !hosts(id, fit).isEmpty()) {
                moves.add(id);
            }
        }));
        Stream.concat(moving.stream(), moves.stream()).forEach(id -> oneOfEachRole.remove(id.roleName()));
        oneOfEachRole.values().forEach(id -> moves.addAll(surplus(id)));
        moves.removeAll(moving);
        return moves;
    }

    /** Those for which no node has an instance. */
    Set<ShardId> homeless() {
        return shardsByNode.values().stream().flatMap(List::stream)
                .filter(id -> shardsByNode.keySet().stream().noneMatch(node -> has(node, id, any -> true)))
                .collect(Collectors.toSet());
    }

    /** None during an update, where a key leaves its instance only when that stops. */
    private List<ShardId> surplus(ShardId ofRole) {
        List<List<ShardId>> loads = hosts(ofRole, ready -> ready.kind() == RoleKind.ENTITY).stream()
                .map(node -> ofRole(node, ofRole)).sorted(Comparator.comparingInt(List::size)).toList();
        if (loads.isEmpty() || !hosts(ofRole, ready -> !ready.wanted()).isEmpty()) {
            return List.of();
        }
        int most = loads.getLast().size();
        int share = Math.ceilDiv(loads.stream().mapToInt(List::size).sum(), loads.size());
        return loads.getLast().subList(0, most - loads.getFirst().size() > 1 ? Math.max(1, most - share) : 0);
    }

    private List<N> hosts(ShardId id, Predicate<HostReport.Ready> fit) {
        return shardsByNode.keySet().stream().filter(node -> has(node, id, fit)).toList();
    }

    private boolean has(N node, ShardId id, Predicate<HostReport.Ready> fit) {
        return reports.apply(node).instances().stream()
                .anyMatch(ready -> id.canRunIn(ready.key(), ready.kind()) && fit.test(ready));
    }

    private List<ShardId> ofRole(N node, ShardId id) {
        return shardsByNode.get(node).stream()
                .filter(other -> other.role().equals(id.role()) && other.deployment().equals(id.deployment())).toList();
    }
}
