package io.lazuli.storage.chunk.moves;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.placement.FaultDomains;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what one node does with the chunks of one slot, from the nodes that have a copy of each. It is pure. */
final class SlotRules {

    private final SlotTable table;
    private final int slot;
    private final NodeId self;
    private final List<NodeId> holders;
    private final List<NodeId> writableHolders;
    /** The nodes that take the places of full holders. */
    private final List<NodeId> standIns;
    /** The nodes on whose copies this one may rely. */
    private final List<NodeId> predecessors;

    /** @param writable for each node that has answered, whether it takes chunks */
    SlotRules(SlotTable table, int slot, NodeId self, Map<NodeId, Boolean> writable) {
        this.table = table;
        this.slot = slot;
        this.self = self;
        holders = table.holdersOf(slot);
        writableHolders = holders.stream().filter(node -> writable.getOrDefault(node, false)).toList();
        List<NodeId> order = table.preferenceOrder(slot).stream().filter(node -> !table.isRetiredFrom(node, slot)).toList();
        predecessors = order.stream().takeWhile(node -> !node.equals(self)).toList();
        // A node that is silent may only be restarting, and may have the copy that seems to be missing.
        standIns = writable.keySet().containsAll(order)
                ? FaultDomains.complete(
                        writableHolders, order.stream().filter(writable::get).toList(), SlotTable.COPIES, table::faultDomainOf)
                : List.of();
    }

    boolean mayFetch() {
        return holders.contains(self) || standIns.contains(self);
    }

    /** Returns what this node should do about a chunk that these nodes have. A release also needs {@link #witnesses}. */
    Optional<Move.Kind> decide(Set<NodeId> copies) {
        if (copies.contains(self)) {
            return holders.contains(self) ? Optional.empty() : Optional.of(Move.Kind.RELEASE);
        }
        if (!holders.contains(self) && !standsIn(copies)) {
            return Optional.empty();
        }
        return Optional.of(copies.size() < SlotTable.COPIES ? Move.Kind.REPAIR : Move.Kind.REBALANCE);
    }

    /**
     * Returns the nodes that must confirm their copies before this node drops its own, or none if it must keep it. They all come
     * before this node in the slot's order, so no two nodes rely on each other under one table.
     */
    List<NodeId> witnesses(Set<NodeId> copies) {
        SlotMember own = table.members().get(self);
        // A node that was lost and is back gets slots again in a moment.
        if (own == null || own.state() == SlotMember.State.LOST || holders.contains(self)) {
            return List.of();
        }
        if (copies.containsAll(holders) && (holders.size() == SlotTable.COPIES || own.state() == SlotMember.State.DISPENSABLE)) {
            return holders;
        }
        List<NodeId> chosen = FaultDomains.complete(
                List.of(), predecessors.stream().filter(copies::contains).toList(), SlotTable.COPIES, table::faultDomainOf);
        Set<String> domains = chosen.stream().map(table::faultDomainOf).collect(Collectors.toSet());
        boolean keepsDomains = domains.size() == SlotTable.COPIES || domains.contains(own.faultDomain());
        return chosen.size() == SlotTable.COPIES && (keepsDomains || !own.isActive()) ? chosen : List.of();
    }

    /** Whether one of these nodes leaves, and so waits for others to take the chunk. */
    boolean anyRetired(Set<NodeId> copies) {
        return copies.stream().anyMatch(node -> table.isRetiredFrom(node, slot));
    }

    private boolean standsIn(Set<NodeId> copies) {
        if (!standIns.contains(self)) {
            return false;
        }
        Set<NodeId> expected = new HashSet<>(writableHolders);
        copies.stream().filter(node -> !table.isRetiredFrom(node, slot)).forEach(expected::add);
        expected.addAll(standIns.subList(0, standIns.indexOf(self)));
        return expected.size() < SlotTable.COPIES;
    }
}
