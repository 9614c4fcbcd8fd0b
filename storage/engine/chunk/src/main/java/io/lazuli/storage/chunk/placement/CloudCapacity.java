package io.lazuli.storage.chunk.placement;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.Slots;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Estimates a cloud's room for chunks as it will be when all pending moves are done. Only active members that have answered give
 * room. Content means the bytes of one copy of each chunk.
 */
public final class CloudCapacity {

    /** Writes go on with so many copies while other nodes are away. */
    private static final int MIN_WRITTEN_COPIES = 2;
    /** A larger cloud writes no chunk with fewer than three. */
    private static final int MAX_NODES_OF_TWO_COPIES = 4;

    private final SlotTable table;
    private final Map<NodeId, SlotStatus> statuses;
    private final Map<NodeId, List<DiskStatus>> disks = new HashMap<>();
    private final List<NodeId> active;
    private final long contentBytes;

    private CloudCapacity(ChunkPlacement.Report report) {
        table = report.table();
        statuses = report.nodes();
        statuses.forEach((node, status) -> disks.put(node, status.disks()));
        active = table.members().keySet().stream().filter(table::isActive).toList();
        contentBytes = estimateContentBytes(report);
    }

    public static CloudCapacity of(ChunkPlacement.Report report) {
        return new CloudCapacity(report);
    }

    /**
     * Returns each node's room for chunks in bytes, used or not. Nodes that share a file system get equal parts of it, whatever
     * they hold. So writing, moving and compacting chunks change no weight.
     */
    public static Map<NodeId, Long> weights(Map<NodeId, List<DiskStatus>> disks) {
        return weights(disks, disks.keySet());
    }

    /** Divides the file systems among the given nodes. The chunks of other nodes will move away, so they count as room. */
    private static Map<NodeId, Long> weights(Map<NodeId, List<DiskStatus>> disks, Collection<NodeId> nodes) {
        Map<String, Long> unreservedBytes = new HashMap<>();
        Map<String, Long> chunkBytes = new HashMap<>();
        Map<String, Set<NodeId>> users = new HashMap<>();
        disks.forEach((node, ofNode) -> {
            for (DiskStatus disk : ofNode) {
                chunkBytes.merge(disk.fileSystem(), disk.usedBytes() + disk.garbageBytes(), Long::sum);
                if (disk.state() == DiskStatus.State.IN_USE && nodes.contains(node)) {
                    unreservedBytes.merge(disk.fileSystem(), disk.freeBytes() - disk.reserveBytes(), Math::min);
                    users.computeIfAbsent(disk.fileSystem(), fileSystem -> new HashSet<>()).add(node);
                }
            }
        });
        Map<NodeId, Long> weights = new TreeMap<>();
        nodes.forEach(node -> weights.put(node, 0L));
        users.forEach((fileSystem, sharing) -> {
            long share = Math.max(0, unreservedBytes.get(fileSystem) + chunkBytes.get(fileSystem)) / sharing.size();
            sharing.forEach(node -> weights.merge(node, share, Long::sum));
        });
        return weights;
    }

    /** Returns the copies that a new chunk gets: one on each active member, up to three. */
    public int copies() {
        return Math.clamp(active.size(), 1, SlotTable.COPIES);
    }

    /** Returns an estimate of the content that is stored. */
    public long contentBytes() {
        return contentBytes;
    }

    /** Returns the content that still fits with all {@link #copies}, or with one on each node while only two answer. */
    public long roomBytes() {
        long answering = active.stream().filter(statuses::containsKey).count();
        int copies = answering == MIN_WRITTEN_COPIES && active.size() <= MAX_NODES_OF_TWO_COPIES
                ? MIN_WRITTEN_COPIES : copies();
        return Math.max(0, layoutOf(active).maxContentBytes(copies) - contentBytes);
    }

    /**
     * Returns the bytes of room that the others lack to take over the node's chunks, or 0 if they suffice. It may be dead.
     *
     * @param fewerCopies whether one copy on each remaining node is enough where there are more copies now
     */
    public long shortfallWithout(NodeId node, boolean fewerCopies) {
        List<NodeId> others = activeWithout(node);
        int copies = Math.max(copies(), table.holders().stream().mapToInt(List::size).max().orElseThrow());
        long takeOverBytes = statuses.containsKey(node) ? usedBytes(statuses.get(node)) : 0;
        takeOverBytes = Math.max(takeOverBytes, Math.round((double) contentBytes * table.slotCountOf(node) / Slots.COUNT));
        if (fewerCopies && !others.isEmpty() && others.size() < copies) {
            // The others are holders of all slots already, and need only what they have not fetched yet.
            copies = others.size();
            takeOverBytes = Math.min(takeOverBytes,
                    others.stream().filter(statuses::containsKey).mapToLong(other -> incomingBytes(statuses.get(other))).sum());
        }
        return Math.clamp(copies * contentBytes - layoutOf(others).storableBytes(contentBytes), 0, takeOverBytes);
    }

    /** Returns the active member with the greatest weight among those that have answered. */
    public Optional<NodeId> largestNode() {
        Map<NodeId, Long> weights = weights(disks, active);
        return active.stream().filter(statuses::containsKey).max(Comparator.comparing(weights::get));
    }

    /**
     * Returns the content that can be added before the loss of the {@link #largestNode} can no longer be repaired. It is negative
     * past that point, and empty while fewer than four active members answer.
     */
    public OptionalLong repairHeadroomBytes() {
        if (active.stream().filter(statuses::containsKey).count() <= SlotTable.COPIES) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(layoutOf(activeWithout(largestNode().orElseThrow())).maxContentBytes(copies()) - contentBytes);
    }

    private List<NodeId> activeWithout(NodeId node) {
        return active.stream().filter(other -> !other.equals(node)).toList();
    }

    /**
     * Slots are of about equal size, so what some nodes will hold after their moves tells the size of all. Moves counted
     * under another table do not fit a node's slots, and are used only if there is nothing better.
     */
    private static long estimateContentBytes(ChunkPlacement.Report report) {
        SlotTable table = report.table();
        List<NodeId> surveyed = report.nodes().keySet().stream()
                .filter(node -> report.nodes().get(node).surveyedVersion() == table.version() && table.slotCountOf(node) > 0)
                .toList();
        long bytes = 0;
        int slots = 0;
        for (NodeId node : surveyed.isEmpty() ? report.nodes().keySet() : surveyed) {
            SlotStatus status = report.nodes().get(node);
            bytes += Math.max(0, usedBytes(status) + incomingBytes(status) - status.release().pendingBytes());
            slots += table.slotCountOf(node);
        }
        long mostOnOneNode = report.nodes().values().stream().mapToLong(CloudCapacity::usedBytes).max().orElse(0);
        return Math.max(mostOnOneNode, slots == 0 ? 0 : Math.round((double) bytes * Slots.COUNT / slots));
    }

    private static long usedBytes(SlotStatus status) {
        return status.disks().stream().mapToLong(DiskStatus::usedBytes).sum();
    }

    private static long incomingBytes(SlotStatus status) {
        return status.repair().pendingBytes() + status.rebalance().pendingBytes();
    }

    private Layout layoutOf(List<NodeId> nodes) {
        Map<NodeId, Long> weights = weights(disks, nodes);
        List<SlotMember> withRoom = nodes.stream().filter(node -> weights.get(node) > 0).map(table.members()::get).toList();
        Map<String, List<Long>> byDomain = new HashMap<>();
        for (SlotMember member : withRoom) {
            byDomain.computeIfAbsent(member.faultDomain(), domain -> new ArrayList<>()).add(weights.get(member.node()));
        }
        return new Layout(List.copyOf(byDomain.values()), SlotQuotas.copiesPerDomain(withRoom));
    }

    /** Nodes with the limits that the {@link SlotPlanner} would give them. */
    private record Layout(List<List<Long>> weightsByDomain, int copiesPerDomain) {

        /** Returns how many bytes of copies of so much content the nodes can hold. */
        long storableBytes(long contentBytes) {
            long total = 0;
            for (List<Long> weights : weightsByDomain) {
                long inDomain = weights.stream().mapToLong(weight -> Math.min(weight, contentBytes)).sum();
                total += Math.min(inDomain, copiesPerDomain * contentBytes);
            }
            return total;
        }

        long maxContentBytes(int copies) {
            long fits = 0;
            long tooMuch = weightsByDomain.stream().flatMap(List::stream).mapToLong(Long::longValue).sum() / copies + 1;
            while (tooMuch - fits > 1) {
                long middle = fits + (tooMuch - fits) / 2;
                if (storableBytes(middle) >= copies * middle) {
                    fits = middle;
                } else {
                    tooMuch = middle;
                }
            }
            return fits;
        }
    }
}
