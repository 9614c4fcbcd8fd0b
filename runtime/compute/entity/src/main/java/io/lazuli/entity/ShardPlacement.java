package io.lazuli.entity;

import io.lazuli.spec.role.RoleKind;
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
 * @param leaders the node that probably leads a shard's Raft group. No shard moves only to get there
 */
record ShardPlacement<N>(
        Map<N, List<ShardId>> shardsByNode, Function<N, HostReport> reports, Function<ShardId, Optional<N>> leaders) {

    /**
     * A node with a Ready instance, of the wanted code if there is any. That is the shard's leader until it has its share of the
     * role, else the one with the fewest shards of it.
     */
    Optional<N> home(ShardId id) {
        List<N> wanted = hosts(id, HostReport.Ready::wanted);
        List<N> hosts = wanted.isEmpty() ? hosts(id, ready -> true) : wanted;
        return leaders.apply(id).filter(leader -> hosts.contains(leader) && isBelowShare(leader, hosts, id))
                .or(() -> hosts.stream().min(Comparator.comparingInt(node -> ofRole(node, id).size())));
    }

    /** Whether the role can still be spread evenly if the node takes one more shard. */
    private boolean isBelowShare(N node, List<N> hosts, ShardId id) {
        int least = ShardId.PER_ROLE / hosts.size();
        int held = ofRole(node, id).size();
        long aboveLeast = hosts.stream().filter(host -> ofRole(host, id).size() > least).count();
        return held < least || (held == least && aboveLeast < ShardId.PER_ROLE % hosts.size());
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
        List<N> hosts = hosts(ofRole, ready -> ready.kind() == RoleKind.ENTITY).stream()
                .sorted(Comparator.comparingInt(node -> ofRole(node, ofRole).size())).toList();
        List<List<ShardId>> loads = hosts.stream().map(node -> ofRole(node, ofRole)).toList();
        if (loads.isEmpty() || !hosts(ofRole, ready -> !ready.wanted()).isEmpty()) {
            return List.of();
        }
        int most = loads.getLast().size();
        int share = Math.ceilDiv(ShardId.PER_ROLE, loads.size());
        // Shards that are nowhere yet will fill the gaps.
        boolean filling = most <= share && loads.stream().mapToInt(List::size).sum() < ShardId.PER_ROLE;
        if (filling || most - loads.getFirst().size() <= 1) {
            return List.of();
        }
        // Those go first whose leader has the fewest, and those last that are at their leader.
        Comparator<ShardId> order = Comparator
                .comparing((ShardId id) -> leaders.apply(id).equals(Optional.of(hosts.getLast())))
                .thenComparing(id -> leaders.apply(id).filter(hosts::contains).map(hosts::indexOf).orElse(hosts.size()));
        return loads.getLast().stream().sorted(order).limit(Math.max(1, most - share)).toList();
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
