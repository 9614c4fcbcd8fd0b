package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Where the replicas of all groups are, and which of them should be elsewhere. Pure. What counts, the first most:
 * <ol>
 * <li>no replica is on a node that is to leave,
 * <li>the replicas of a group are in different fault domains,
 * <li>each node has the same number of replicas,
 * <li>where there is a group for each node, each votes in another one than group 0, which only one of its five voters can lead.
 * </ol>
 * A move makes the first of these that it changes better. So no move undoes another, and moving ends.
 */
final class ReplicaSpread {

    private static final Comparator<Change> BETTER =
            Comparator.comparingInt(Change::onLeaving).thenComparingInt(Change::crowding).thenComparingInt(Change::load)
                    .thenComparingInt(Change::spare);
    private static final Change NONE = new Change(0, 0, 0, 0);

    private final SortedMap<NodeId, String> domains;
    private final Map<Integer, Set<NodeId>> voters;
    private final Set<NodeId> leaving;
    private final Map<NodeId, Integer> loads = new HashMap<>();

    /** A replica of the group that {@code to} should have instead of {@code from}. */
    record Move(int group, NodeId from, NodeId to) {}

    /**
     * By how much something gets worse.
     *
     * @param spare counts the replicas that their nodes do not need to lead something
     */
    private record Change(int onLeaving, int crowding, int load, int spare) {

        private Change minus(Change other) {
            return new Change(onLeaving - other.onLeaving, crowding - other.crowding, load - other.load, spare - other.spare);
        }
    }

    /**
     * @param domains fault domains of the storage nodes that are there
     * @param voters by group, the nodes of its voters
     * @param leaving nodes that are to hold nothing
     */
    ReplicaSpread(SortedMap<NodeId, String> domains, Map<Integer, Set<NodeId>> voters, Set<NodeId> leaving) {
        this.domains = domains;
        this.voters = voters;
        this.leaving = leaving;
        voters.values().forEach(nodes -> nodes.forEach(node -> loads.merge(node, 1, Integer::sum)));
    }

    /**
     * The best move, empty if none makes the spread better. Always the same for the same spread.
     *
     * @param unable nodes that cannot take a replica now
     */
    Optional<Move> next(Set<NodeId> unable) {
        return voters.keySet().stream()
                .sorted(Comparator.reverseOrder())
                .flatMap(group -> targets(group).filter(target -> !unable.contains(target)).flatMap(target ->
                        voters.get(group).stream().sorted().map(from -> new Move(group, from, target))))
                .filter(move -> BETTER.compare(change(move), NONE) < 0)
                .min(Comparator.comparing(this::change, BETTER));
    }

    /**
     * Nodes that could have a replica of the group, the most suitable ones first, in their order in the given list
     * where they are alike.
     */
    List<NodeId> newVoters(int group, List<NodeId> order) {
        return targets(group).sorted(Comparator.comparingInt(order::indexOf))
                .sorted(Comparator.comparing(node -> weight(group, node, 0), BETTER))
                .toList();
    }

    /** Of the group's voters those that it can do without best, all alike. */
    List<NodeId> surplus(int group) {
        Set<NodeId> own = voters.getOrDefault(group, Set.of());
        Optional<Change> heaviest = own.stream().map(node -> weight(group, node, 1)).max(BETTER);
        return own.stream().filter(node -> BETTER.compare(weight(group, node, 1), heaviest.orElseThrow()) == 0).sorted().toList();
    }

    private Stream<NodeId> targets(int group) {
        Set<NodeId> own = voters.getOrDefault(group, Set.of());
        return domains.keySet().stream().filter(node -> !own.contains(node) && !leaving.contains(node));
    }

    private Change change(Move move) {
        boolean sameDomain = domain(move.from()).equals(domain(move.to()));
        Change change = weight(move.group(), move.to(), 0).minus(weight(move.group(), move.from(), 1));
        return sameDomain ? new Change(change.onLeaving(), 0, change.load(), change.spare()) : change;
    }

    /** @param own 1 if the node has the replica that is weighed, 0 if it would get it */
    private Change weight(int group, NodeId node, int own) {
        String domain = domain(node);
        int inDomain = (int) voters.getOrDefault(group, Set.of()).stream().filter(voter -> domain(voter).equals(domain)).count();
        int load = loads.getOrDefault(node, 0) - own;
        boolean isNeeded = group != 0 && voters.size() >= domains.size() - leaving.size()
                && load == (voters.getOrDefault(0, Set.of()).contains(node) ? 1 : 0);
        return new Change(leaving.contains(node) ? 1 : 0, inDomain - own, load, isNeeded ? 0 : 1);
    }

    private String domain(NodeId node) {
        return domains.getOrDefault(node, node.value());
    }
}
