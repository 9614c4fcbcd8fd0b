package io.lazuli.storage.chunk.replication;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.store.LeaderBoard.Replicas;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Says where a chunk is written.
 *
 * @param candidates the nodes that can be asked, in the order of preference
 * @param possible how many nodes may take the chunk, including those that are away
 * @param wanted the copies that the write tries to make
 * @param required the copies after which it is acknowledged
 */
record WritePlan(List<NodeId> candidates, int possible, int wanted, int required, Function<NodeId, String> domainOf) {

    /** From so many storage nodes on, an acknowledgement takes all copies. */
    private static final int NODES_FOR_ALL_COPIES = 5;

    /** Below {@link FormatLevel#SLOTS} all voters of the run's group get the chunk, and a majority acknowledges it. */
    static WritePlan ofVoters(int voters, List<NodeId> known) {
        return new WritePlan(known, voters, voters, voters / 2 + 1, NodeId::value);
    }

    /** Nodes that have joined since the table was written count already. */
    static WritePlan ofSlot(SlotTable table, int slot, StorageNodes nodes) {
        List<NodeId> newcomers =
                votersAndReachable(nodes, 0).stream().filter(node -> !table.members().containsKey(node)).toList();
        List<NodeId> order = Stream.concat(table.preferenceOrder(slot).stream(), newcomers.stream())
                .filter(node -> !table.isRetiredFrom(node, slot)).toList();
        // A cloud does not count as smaller before a lost node is repaired.
        long lost = table.members().values().stream()
                .filter(member -> member.state() == SlotMember.State.LOST && table.isRetiredFrom(member.node(), slot)).count();
        // The first table may lack a voter whose name nobody knows.
        int voters = nodes.replicasOf(0).map(group -> group.nodes().size() < group.voters() ? group.voters() : 0).orElse(0);
        return of(order, order.size(), Math.max(voters, order.size() + (int) lost), nodes, table::faultDomainOf);
    }

    /** For the moment between a start and the first table. It is empty while the voters are unknown too. */
    static Optional<WritePlan> withoutTable(int group, StorageNodes nodes) {
        return nodes.replicasOf(0).map(Replicas::voters).map(voters -> {
            List<NodeId> order = votersAndReachable(nodes, group);
            int count = Math.max(voters, order.size());
            return of(order, count, count, nodes, NodeId::value);
        });
    }

    private static WritePlan of(
            List<NodeId> order, int possible, int storageNodes, StorageNodes nodes, Function<NodeId, String> domainOf) {
        int required = storageNodes >= NODES_FOR_ALL_COPIES ? SlotTable.COPIES : Math.clamp(storageNodes, 1, 2);
        return new WritePlan(
                order.stream().filter(nodes.sites()::containsKey).toList(), possible, SlotTable.COPIES, required, domainOf);
    }

    private static List<NodeId> votersAndReachable(StorageNodes nodes, int group) {
        return Stream.concat(nodes.votersOf(group).stream(), nodes.sites().keySet().stream().filter(nodes::isReachable))
                .distinct().toList();
    }
}
