package io.lazuli.storage.chunk.replication;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.placement.FaultDomains;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Who has stored one chunk, and what follows from it. Pure; not safe for several threads.
 *
 * <pre>
 * node:   not asked --asked--> under way --stored--> stored
 *                                        --failed--> not asked
 *                                        --no room-> without room
 * </pre>
 */
final class WriteVotes {

    enum Verdict {
        OPEN,
        /** Enough nodes have it. */
        STORED,
        /** So many nodes have no room that too few are left. */
        NO_ROOM
    }

    private final Set<NodeId> stored = new HashSet<>();
    private final Set<NodeId> underWay = new HashSet<>();
    private final Set<NodeId> withoutRoom = new HashSet<>();
    private final Set<NodeId> overdue = new HashSet<>();
    private final Map<NodeId, Integer> failures = new HashMap<>();
    private WritePlan plan = WritePlan.ofVoters(0, List.of());

    /** Whose votes count from now on; what is known of nodes stays known. */
    void place(WritePlan newPlan) {
        plan = newPlan;
    }

    /**
     * The nodes that would complete the wanted copies. Those that are avoided come late, and those that are down or have failed
     * come last.
     */
    List<NodeId> toAsk(Predicate<NodeId> down, Predicate<NodeId> avoided) {
        if (plan.candidates().size() <= plan.wanted()) {
            List<NodeId> idle = new ArrayList<>(plan.candidates());
            idle.removeIf(node -> !isIdle(node));
            return idle;
        }
        List<NodeId> taken = new ArrayList<>();
        SortedMap<Integer, List<NodeId>> byPenalty = new TreeMap<>();
        for (NodeId node : plan.candidates()) {
            if (stored.contains(node) || underWay.contains(node) && !overdue.contains(node)) {
                taken.add(node);
            } else if (isIdle(node)) {
                int penalty = 2 * (failures.getOrDefault(node, 0) + (down.test(node) ? 1 : 0)) + (avoided.test(node) ? 1 : 0);
                byPenalty.computeIfAbsent(penalty, key -> new ArrayList<>()).add(node);
            }
        }
        int before = taken.size();
        byPenalty.values().forEach(nodes -> taken.addAll(FaultDomains.complete(taken, nodes, plan.wanted(), plan.domainOf())));
        return plan.candidates().stream().filter(taken.subList(before, taken.size())::contains).toList();
    }

    /** Whether the node may be asked without a pause. When several have failed, the cause is rather an overload or the writer. */
    boolean mayAskAtOnce(NodeId node) {
        return !failures.containsKey(node) && failures.size() <= plan.wanted();
    }

    /** Whether a node is left that has not been asked, and could take the place of one that is under way. */
    boolean hasSpare() {
        return plan.candidates().size() > plan.wanted()
                && plan.candidates().stream().anyMatch(node -> isIdle(node) && mayAskAtOnce(node));
    }

    /** The nodes that are under way and not overdue. */
    List<NodeId> awaited() {
        return underWay.stream().filter(node -> !overdue.contains(node)).toList();
    }

    /** Another node is to be asked for this one, whose answer still counts. Returns false if it has answered. */
    boolean markOverdue(NodeId node) {
        return underWay.contains(node) && overdue.add(node);
    }

    void asked(NodeId node) {
        underWay.add(node);
    }

    void stored(NodeId node) {
        underWay.remove(node);
        stored.add(node);
    }

    void noRoom(NodeId node) {
        underWay.remove(node);
        withoutRoom.add(node);
    }

    void failed(NodeId node) {
        underWay.remove(node);
        failures.merge(node, 1, Integer::sum);
    }

    Verdict verdict() {
        if (count(stored) >= plan.required()) {
            return Verdict.STORED;
        }
        long refusing = count(withoutRoom);
        return refusing > 0 && plan.possible() - refusing < plan.required() ? Verdict.NO_ROOM : Verdict.OPEN;
    }

    boolean hasAllCopies() {
        return count(stored) >= plan.wanted();
    }

    boolean allAnswered() {
        return underWay.isEmpty();
    }

    /** The preferred nodes that lack the chunk and are not about to get it. */
    List<NodeId> lacking() {
        List<NodeId> lacking = new ArrayList<>(plan.candidates().subList(0, Math.min(plan.wanted(), plan.candidates().size())));
        lacking.removeAll(stored);
        lacking.removeAll(underWay);
        return lacking;
    }

    private boolean isIdle(NodeId node) {
        return !stored.contains(node) && !underWay.contains(node) && !withoutRoom.contains(node);
    }

    private long count(Set<NodeId> nodes) {
        long count = 0;
        for (NodeId node : nodes) {
            count += plan.candidates().contains(node) ? 1 : 0;
        }
        return count;
    }
}
