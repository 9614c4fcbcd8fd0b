package io.lazuli.storage.chunk.simulation;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotMember.State;
import io.lazuli.storage.chunk.placement.SlotPlanner;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.replication.SequentialWrite;
import io.lazuli.storage.chunk.replication.StorageNodes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** The nodes and tables of a simulation, and what happens to them. Members change states more freely than in a real cloud. */
final class SimulatedCloud {

    /** Chunks get only so many slots, so that several share one. */
    private static final int USED_SLOTS = 16;
    private static final int MAX_NODES = 7;

    private final SimulatedWorld world;
    private final CopyLedger ledger;
    private final int domains;
    private final SortedMap<NodeId, SimulatedNode> nodes = new TreeMap<>();
    private final SortedMap<NodeId, SlotMember> members = new TreeMap<>();
    private SlotTable table = SlotTable.empty(new UUID(0, 0));
    private SlotTable previous = table;
    private int joins;

    SimulatedCloud(SimulatedWorld world, CopyLedger ledger) {
        this.world = world;
        this.ledger = ledger;
        domains = world.anyOf(List.of(1, 2, 3, 4, 100, 100));
        for (int left = world.anyOf(List.of(3, 4, 5, 5, 6, 6)); left > 0; left--) {
            addNode();
        }
        plan();
        previous = table;
    }

    SlotTable table() {
        return table;
    }

    Collection<SimulatedNode> nodes() {
        return nodes.values();
    }

    /** Returns the kinds of events for one run. Each run leaves some out, because one fault can hide another. */
    List<Runnable> chooseEvents() {
        List<Runnable> events = new ArrayList<>(List.of(this::write, this::reweigh, this::flipBack, this::flipBack));
        Stream.<Runnable>of(this::crash, this::join, this::changeState, this::shrinkOrRestore, this::fillSome, this::damage,
                        this::loseDisk, this::deleteAndSweep, () -> anyNode().disk.scrub())
                .filter(event -> world.strikes(0.7)).forEach(events::add);
        return events;
    }

    void write() {
        SimulatedNode writer = anyNode();
        ChunkId id = Stream.generate(() -> new ChunkId(0, world.clock.epochMillis(), world.random.nextLong(), 0))
                .filter(drawn -> Slots.of(drawn) < USED_SLOTS).findFirst().orElseThrow();
        Map<NodeId, SimulatedNode> known = Map.copyOf(nodes);
        SortedMap<NodeId, StorageNodes.Site> sites = new TreeMap<>();
        known.forEach((name, node) -> sites.put(name, new StorageNodes.Site("", 0, node.isUp())));
        writer.table().ifPresent(view -> world.spawn(() -> {
            int beganAt = ledger.position();
            int active = (int) view.members().values().stream().filter(SlotMember::isActive).count();
            StorageNodes cluster = new StorageNodes(sites, Map.of());
            if (SequentialWrite.run(view, Slots.of(id), cluster, node -> writer.appendTo(known.get(node), id))) {
                ledger.acknowledged(id, active >= 5 ? 3 : Math.clamp(active, 1, 2), beganAt);
            } else {
                ledger.deleted(id);
            }
        }));
    }

    /** Writes a last table. Removals go on, and get the further nodes that they need. */
    void settleMembers() {
        members.keySet().retainAll(nodes.keySet());
        for (NodeId node : nodes.keySet()) {
            if (!members.containsKey(node) || members.get(node).state() == State.LOST) {
                put(node, State.ACTIVE);
            }
        }
        int needed = members.values().stream().anyMatch(member -> member.state() == State.LEAVING) ? SlotTable.COPIES : 1;
        while (members.values().stream().filter(SlotMember::isActive).count() < needed) {
            addNode();
        }
        plan();
    }

    private void crash() {
        SimulatedNode node = anyNode();
        node.crash();
        world.spawn(() -> {
            world.mayPause(0.7, 20_000);
            if (nodes.containsValue(node)) {
                node.disk.undoDrops(id -> world.strikes(0.3));
                start(node.disk);
            }
        });
    }

    private void join() {
        if (nodes.size() < MAX_NODES) {
            addNode();
            plan();
        }
    }

    private void reweigh() {
        List.copyOf(members.values()).forEach(member -> put(member.node(), member.state()));
        plan();
    }

    private void changeState() {
        put(anyNode().disk.node, world.anyOf(List.of(State.values())));
        plan();
    }

    /** Removes all but one or two nodes, so that fewer copies come into play, or makes all active again. */
    private void shrinkOrRestore() {
        boolean shrinks = members.values().stream().allMatch(SlotMember::isActive);
        List<State> states = shrinks ? List.of(State.LEAVING, State.DISPENSABLE) : List.of(State.ACTIVE);
        nodes.keySet().forEach(node -> put(node, world.anyOf(states)));
        put(anyNode().disk.node, State.ACTIVE);
        put(anyNode().disk.node, State.ACTIVE);
        plan();
    }

    private void flipBack() {
        members.clear();
        members.putAll(previous.members());
        publish(previous.holders());
    }

    /** The new table makes full nodes holders of chunks that they lack. */
    private void fillSome() {
        nodes().forEach(node -> node.disk.chunks.full = world.strikes(0.3));
        reweigh();
    }

    private void damage() {
        for (ChunkId id : ledger.live()) {
            if (ledger.copiesOf(id).size() >= SlotTable.COPIES && world.strikes(0.2)) {
                nodes.get(world.anyOf(ledger.copiesOf(id))).disk.damageSilently(id);
            }
        }
    }

    /** The node serves on without its chunks, or is gone for good. */
    private void loseDisk() {
        SimulatedNode node = anyNode();
        if (ledger.live().stream().anyMatch(id -> ledger.copiesOf(id).equals(Set.of(node.disk.node)))) {
            return;
        }
        node.disk.wipe();
        if (nodes.size() > SlotTable.COPIES && world.strikes(0.3)) {
            node.crash();
            nodes.remove(node.disk.node);
            put(node.disk.node, State.LOST);
            plan();
        }
    }

    private void deleteAndSweep() {
        ledger.live().stream().filter(id -> world.strikes(0.05)).forEach(ledger::deleted);
        nodes().stream().filter(node -> node.isUp() && !world.strikes(0.4)).forEach(SimulatedNode::sweep);
    }

    private void addNode() {
        NodeId node = new NodeId("n" + joins++);
        put(node, State.ACTIVE);
        start(new SimulatedDisk(node, ledger));
    }

    private void start(SimulatedDisk disk) {
        SimulatedNode node = new SimulatedNode(world, ledger, disk);
        nodes.put(disk.node, node);
        node.start(this::table, nodes());
    }

    private void put(NodeId node, State state) {
        String domain = "rack" + Math.floorMod(node.value().hashCode(), domains);
        members.put(node, new SlotMember(node, "", domain, world.anyOf(List.of(0, 1, 1, 2, 2, 4, 4, 8, 8, 16)), state));
    }

    private void plan() {
        publish(SlotPlanner.plan(table.holders(), members.values(), Map.of()));
    }

    private void publish(List<List<NodeId>> holders) {
        previous = table;
        table = new SlotTable(table.cloudId(), table.version() + 1, members, holders);
    }

    private SimulatedNode anyNode() {
        return world.anyOf(nodes());
    }
}
