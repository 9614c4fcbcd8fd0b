package io.lazuli.storage.chunk.placement;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.Slots;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Says which nodes should hold the chunks of each slot. It is immutable.
 *
 * @param cloudId a random id that tells this cloud from others of the same name
 * @param version rises with each change, from 1 on
 * @param holders for each slot up to {@link #COPIES} different members
 */
public record SlotTable(UUID cloudId, long version, SortedMap<NodeId, SlotMember> members, List<List<NodeId>> holders) {

    /** The copies that a chunk should have. */
    public static final int COPIES = 3;

    public SlotTable {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        holders = holders.stream().map(List::copyOf).toList();
        if (holders.size() != Slots.COUNT) {
            throw new IllegalArgumentException("a table of " + holders.size() + " slots");
        }
        for (List<NodeId> ofSlot : holders) {
            if (ofSlot.size() > COPIES || Set.copyOf(ofSlot).size() < ofSlot.size() || !members.keySet().containsAll(ofSlot)) {
                throw new IllegalArgumentException(ofSlot + " cannot be the holders of a slot");
            }
        }
    }

    /** Returns a table without members, from which a new or recovered cloud begins. */
    public static SlotTable empty(UUID cloudId) {
        return new SlotTable(cloudId, 1, new TreeMap<>(), Collections.nCopies(Slots.COUNT, List.of()));
    }

    public List<NodeId> holdersOf(int slot) {
        return holders.get(slot);
    }

    /**
     * Returns all members: the holders, the other active ones, and the rest. A node may rely only on those before it when it
     * drops a copy. So all nodes must compute the same order, whatever their version of Lazuli.
     */
    public List<NodeId> preferenceOrder(int slot) {
        List<NodeId> first = holdersOf(slot);
        long salt = Slots.mix(slot);
        return Stream.concat(first.stream(), members.values().stream()
                .filter(member -> !first.contains(member.node()))
                .sorted(Comparator.<SlotMember, Boolean>comparing(member -> !member.isActive())
                        .thenComparingLong(member -> Slots.mix(salt ^ member.node().value().hashCode())))
                .map(SlotMember::node)).toList();
    }

    public boolean isActive(NodeId node) {
        SlotMember member = members.get(node);
        return member != null && member.isActive();
    }

    /** Whether the node is lost or leaves, and is no holder of the slot. It takes no further chunk of it. */
    public boolean isRetiredFrom(NodeId node, int slot) {
        return members.containsKey(node) && !isActive(node) && !holdersOf(slot).contains(node);
    }

    /** Returns the member's fault domain. A node that is no member is a domain of its own. */
    public String faultDomainOf(NodeId node) {
        SlotMember member = members.get(node);
        return member == null ? node.value() : member.faultDomain();
    }

    public int slotCountOf(NodeId node) {
        return (int) holders.stream().filter(ofSlot -> ofSlot.contains(node)).count();
    }
}
