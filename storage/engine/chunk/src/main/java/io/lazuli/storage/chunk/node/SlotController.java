package io.lazuli.storage.chunk.node;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.SlotPeer.Inventory;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotMembership;
import io.lazuli.storage.chunk.placement.SlotPlanner;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.placement.SlotTableRows;
import io.lazuli.storage.chunk.replication.FanOut;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.keeper.Retirement;
import io.lazuli.storage.store.keeper.Retirements;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a new {@link SlotTable} when its members have changed. The leader of group 0 runs it. A former leader does no harm,
 * because a table replaces only the one from which it was planned. It blocks, and is for one thread at a time.
 */
public final class SlotController {

    private static final Logger LOG = LoggerFactory.getLogger(SlotController.class);

    private final ActorSystem<?> system;
    private final RowStore rows;
    private final Chunks chunks;
    private final Clock clock;
    private final Supplier<SlotMembership> newMembership;
    /** Null while this node does not lead. */
    private SlotMembership membership;

    /** @param repairAfterMillis how long a node may be away until others take its slots */
    public SlotController(
            ActorSystem<?> system, RowStore rows, Chunks chunks, ChunkSettings settings, long repairAfterMillis, Clock clock) {
        this.system = system;
        this.rows = rows;
        this.chunks = chunks;
        this.clock = clock;
        newMembership = () -> new SlotMembership(repairAfterMillis, settings.replication().reweighAfterMillis(), clock.nanos());
    }

    public void plan() {
        if (membership == null) {
            membership = newMembership.get();
        }
        Optional<SlotTable> stored = chunks.refreshTable(rows);
        SlotTable table = stored.orElseGet(() -> SlotTable.empty(UUID.randomUUID()));
        SortedMap<NodeId, SlotMember> members = membership.next(table, observe(), clock.nanos());
        if (members.equals(table.members())) {
            return;
        }
        List<List<NodeId>> holders = SlotPlanner.plan(table.holders(), members.values(), storedSlots());
        SlotTable next = new SlotTable(table.cloudId(), table.version() + 1, members, holders);
        if (Blocking.await(SlotTableRows.replace(rows, stored, next))) {
            LOG.info("slot table {}: {}", next.version(), members.values().stream()
                    .map(member -> member.node() + " " + member.state() + " " + next.slotCountOf(member.node())).toList());
            chunks.refreshTable(rows);
        }
    }

    /** Forgets what was seen during this leadership. */
    public void resign() {
        membership = null;
    }

    private SlotMembership.Observation observe() {
        Map<NodeId, SlotStatus> statuses = askAll(SlotPeer::status);
        List<Retirement> retirements = Blocking.await(new Retirements(rows).read());
        Set<NodeId> voters = chunks.peers().nodes().replicas().values().stream()
                .flatMap(group -> group.nodes().stream()).collect(Collectors.toSet());
        return new SlotMembership.Observation(ClusterNodes.reachable(system), voters, retirements, statuses);
    }

    /** Returns for each node the slots of which it has most chunks. A node that returns gets these back first. */
    private Map<NodeId, Set<Integer>> storedSlots() {
        Map<NodeId, Inventory> inventories = askAll(SlotPeer::inventory);
        Map<Integer, Long> mostChunks = new HashMap<>();
        inventories.values().forEach(
                inventory -> inventory.digests().forEach((slot, digest) -> mostChunks.merge(slot, digest.chunks(), Math::max)));
        Map<NodeId, Set<Integer>> stored = new TreeMap<>();
        inventories.forEach((node, inventory) -> stored.put(node, inventory.digests().keySet().stream()
                .filter(slot -> 2 * inventory.digestOf(slot).chunks() > mostChunks.get(slot)).collect(Collectors.toSet())));
        return stored;
    }

    private <T> Map<NodeId, T> askAll(Function<SlotPeer, CompletionStage<T>> question) {
        return Blocking.await(FanOut.ask(chunks.peers().reachableSlots(), question, CloudPlacement.REPORT_TIMEOUT_MILLIS));
    }
}
