package io.lazuli.storage.service.placement;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.storage.chunk.placement.ChunkPlacement.Report;
import io.lazuli.storage.chunk.placement.CloudCapacity;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.store.keeper.Retirement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides whether the other nodes can take over the chunks of one that is to be removed. It is pure. */
final class RemovalRules {

    private RemovalRules() {}

    /** Returns why the member is needed, as a sentence with a remedy. */
    static Optional<String> refusal(SlotMember member, boolean fewerCopies, Report reported, List<Retirement> retired) {
        NodeId node = member.node();
        Report report = withPendingChanges(reported, retired, node);
        SlotTable table = report.table();
        List<SlotMember> others = table.members().values().stream()
                .filter(other -> other.isActive() && !other.node().equals(node)).toList();
        // The store retires addresses, so it would remove the successor.
        Optional<SlotMember> successor = others.stream().filter(one -> one.raftAddress().equals(member.raftAddress())).findAny();
        if (successor.isPresent()) {
            return Optional.of(node + " is given up already, and " + successor.get().node() + " has its address now");
        }
        long remaining = others.stream().filter(other -> report.nodes().containsKey(other.node())).count();
        // The store refuses the last node in its own words. A repeated command only waits for the removal that is under way.
        if (others.isEmpty() || (ChunkMoves.isLeaving(member) && table.slotCountOf(node) == 0)) {
            return Optional.empty();
        }
        Optional<List<NodeId>> allAbsent = table.holders().stream()
                .filter(holders -> holders.contains(node) && holders.stream().noneMatch(report.nodes()::containsKey)).findFirst();
        if (allAbsent.isPresent()) {
            return Optional.of("all copies of some bytes of blobs are on " + ChunkMoves.names(allAbsent.get())
                    + ", and none of them answers. Start one first, or, if their data are lost: lazuli node replace " + node);
        }
        List<NodeId> absent = others.stream().map(SlotMember::node).filter(other -> !report.nodes().containsKey(other)).toList();
        String uncounted = absent.isEmpty() ? "" : " (there is no answer from " + ChunkMoves.names(absent) + ")";
        if (remaining < SlotTable.COPIES && !fewerCopies) {
            return Optional.of("there is no other storage node to take the copies of " + node + uncounted
                    + ". Start another one first, or accept fewer copies with --fewer-copies");
        }
        long shortfallBytes = CloudCapacity.of(report).shortfallWithout(node, fewerCopies);
        if (shortfallBytes == 0) {
            return Optional.empty();
        }
        String held = report.nodes().containsKey(node)
                ? Sizes.format(ChunkMoves.usedBytes(report.nodes().get(node))) + " of " : "";
        return Optional.of("the nodes that stay lack " + Sizes.format(shortfallBytes) + " of room for the " + held + "blobs on "
                + node + uncounted + ". First " + PlacementConcerns.MORE_ROOM);
    }

    /** The table follows a few seconds after a node has joined or was removed. The next command may come sooner. */
    private static Report withPendingChanges(Report report, List<Retirement> retired, NodeId except) {
        SlotTable table = report.table();
        SortedMap<NodeId, SlotMember> members = new TreeMap<>(table.members());
        CloudCapacity.weights(report.nodes().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, node -> node.getValue().disks())))
                .forEach((node, weightBytes) -> members.putIfAbsent(
                        node, new SlotMember(node, "", table.faultDomainOf(node), weightBytes, SlotMember.State.ACTIVE)));
        Set<String> leaving = retired.stream().filter(one -> one.kind() == Retirement.Kind.REMOVED).map(Retirement::address)
                .collect(Collectors.toSet());
        members.replaceAll((node, member) -> member.isActive() && !node.equals(except) && leaving.contains(member.raftAddress())
                ? new SlotMember(node, member.raftAddress(), member.faultDomain(), member.weightBytes(), SlotMember.State.LEAVING)
                : member);
        return new Report(new SlotTable(table.cloudId(), table.version(), members, table.holders()), report.nodes());
    }
}
