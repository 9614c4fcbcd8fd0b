package io.lazuli.storage.chunk.placement;

import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.placement.SlotMember.State;
import io.lazuli.storage.store.keeper.Retirement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Decides who the members of the next {@link SlotTable} are, and what they weigh. It remembers only since when something has been
 * so, which a new leader counts anew. It is for one thread.
 */
public final class SlotMembership {

    /** The first table waits this long for all storage nodes, so that no bytes move because one is a little late. */
    private static final long FIRST_TABLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final double MIN_WEIGHT_CHANGE_SHARE = 0.05;
    private static final long MIN_WEIGHT_CHANGE_BYTES = 16L << 20;

    /**
     * @param present the storage nodes that the cluster reaches
     * @param voters of all Raft groups
     * @param statuses of the nodes that have answered
     */
    public record Observation(
            Map<NodeId, MemberFacts> present, Set<NodeId> voters, List<Retirement> retirements,
            Map<NodeId, SlotStatus> statuses) {}

    private final long repairAfterNanos;
    private final long reweighAfterNanos;
    private final long beganNanos;
    private final Map<NodeId, Long> absentSinceNanos = new HashMap<>();
    private final Map<NodeId, Long> resizedSinceNanos = new HashMap<>();
    /** The leaving members whose last report was that they hold nothing. */
    private final Set<NodeId> emptied = new HashSet<>();

    public SlotMembership(long repairAfterMillis, long reweighAfterMillis, long nowNanos) {
        repairAfterNanos = TimeUnit.MILLISECONDS.toNanos(repairAfterMillis);
        reweighAfterNanos = TimeUnit.MILLISECONDS.toNanos(reweighAfterMillis);
        beganNanos = nowNanos;
    }

    /** Returns the members that the table should have now. */
    public SortedMap<NodeId, SlotMember> next(SlotTable table, Observation seen, long nowNanos) {
        Map<NodeId, Long> measured = measuredWeights(seen);
        SortedMap<NodeId, SlotMember> next = new TreeMap<>();
        boolean allMeasured = measured.keySet().containsAll(seen.voters()) && measured.size() == seen.present().size();
        if (table.members().isEmpty() && !allMeasured && nowNanos - beganNanos < FIRST_TABLE_TIMEOUT_NANOS) {
            return next;
        }
        boolean reweighs =
                hasLastingChange(table, measured, nowNanos) || !table.members().keySet().containsAll(measured.keySet());
        // A node whose chunk port is silent counts as absent. If most are silent, the fault is rather this node's own.
        boolean mostAnswer = 2 * seen.statuses().size() > seen.present().size();
        seen.present().forEach((node, facts) -> {
            SlotMember known = table.members().get(node);
            if (measured.containsKey(node) || table.isActive(node) && (seen.statuses().containsKey(node) || !mostAnswer)) {
                String address = facts.raftAddress().orElseThrow();
                long weightBytes = reweighs && measured.containsKey(node) ? measured.get(node) : known.weightBytes();
                State state = orderedState(address, seen).filter(ordered -> ordered != State.LOST).orElse(State.ACTIVE);
                next.put(node, new SlotMember(node, address, facts.faultDomain(), weightBytes, state));
            }
        });
        List<SlotMember> absent = table.members().values().stream().filter(member -> !next.containsKey(member.node())).toList();
        remember(absent, table, seen, nowNanos);
        for (SlotMember member : absent) {
            if (!isReplaced(member, table, seen, nowNanos)) {
                next.put(member.node(), new SlotMember(member.node(), member.raftAddress(), member.faultDomain(),
                        member.weightBytes(), stateOfAbsent(member, seen, nowNanos)));
            }
        }
        return next;
    }

    private void remember(List<SlotMember> absent, SlotTable table, Observation seen, long nowNanos) {
        absentSinceNanos.keySet().retainAll(absent.stream().map(SlotMember::node).toList());
        absent.forEach(member -> absentSinceNanos.putIfAbsent(member.node(), nowNanos));
        emptied.retainAll(absentSinceNanos.keySet());
        seen.statuses().forEach((node, status) -> {
            boolean isEmpty = status.disks().stream().allMatch(disk -> disk.state().serves() && disk.usedBytes() == 0);
            if (isEmpty && table.members().containsKey(node) && !table.isActive(node)) {
                emptied.add(node);
            }
        });
    }

    private boolean isOverdue(SlotMember absent, long nowNanos) {
        return nowNanos - absentSinceNanos.get(absent.node()) >= repairAfterNanos;
    }

    private static Map<NodeId, Long> measuredWeights(Observation seen) {
        Map<NodeId, List<DiskStatus>> disks = new TreeMap<>();
        seen.statuses().forEach((node, status) -> {
            if (seen.present().containsKey(node) && !DiskStatus.anyOpening(status.disks())) {
                disks.put(node, status.disks());
            }
        });
        return CloudCapacity.weights(disks);
    }

    /** No change counts while an active member is away, because those that share its file system would seem to have grown. */
    private boolean hasLastingChange(SlotTable table, Map<NodeId, Long> measured, long nowNanos) {
        List<SlotMember> active = table.members().values().stream().filter(SlotMember::isActive).toList();
        boolean allMeasured = active.stream().allMatch(member -> measured.containsKey(member.node()));
        List<NodeId> resized = active.stream()
                .filter(member -> allMeasured && Math.abs(measured.get(member.node()) - member.weightBytes())
                        > Math.max(MIN_WEIGHT_CHANGE_BYTES, member.weightBytes() * MIN_WEIGHT_CHANGE_SHARE))
                .map(SlotMember::node).toList();
        resizedSinceNanos.keySet().retainAll(resized);
        resized.forEach(node -> resizedSinceNanos.putIfAbsent(node, nowNanos));
        return resizedSinceNanos.values().stream().anyMatch(since -> nowNanos - since >= reweighAfterNanos);
    }

    private State stateOfAbsent(SlotMember member, Observation seen, long nowNanos) {
        Optional<State> ordered = orderedState(member.raftAddress(), seen);
        if (ordered.isPresent() || !member.isActive()) {
            return ordered.orElse(member.state());
        }
        boolean hasSuccessor = seen.present().values().stream()
                .filter(facts -> !facts.node().equals(member.node()))
                .anyMatch(facts -> facts.raftAddress().orElseThrow().equals(member.raftAddress()));
        return hasSuccessor || isOverdue(member, nowNanos) ? State.LOST : State.ACTIVE;
    }

    private static Optional<State> orderedState(String raftAddress, Observation seen) {
        return seen.retirements().stream().filter(order -> order.address().equals(raftAddress)).findFirst()
                .map(order -> switch (order.kind()) {
                    case REPLACED -> State.LOST;
                    case REMOVED -> order.fewerCopies() ? State.DISPENSABLE : State.LEAVING;
                });
    }

    /** Whether the others have taken over an absent member's slots, and have repaired its chunks. */
    private boolean isReplaced(SlotMember absent, SlotTable table, Observation seen, long nowNanos) {
        NodeId node = absent.node();
        if (absent.isActive() || table.slotCountOf(node) > 0) {
            return false;
        }
        boolean repaired = nonePending(SlotStatus::repair, table, seen);
        if (absent.state() == State.LOST) {
            return repaired;
        }
        // Surveys from before it went away count its chunks as rebalancing. None sees a chunk whose copies are all away.
        boolean handedOver = repaired && (isOverdue(absent, nowNanos) || nonePending(SlotStatus::rebalance, table, seen)
                && absentSinceNanos.keySet().stream().filter(other -> !emptied.contains(other)).count() < SlotTable.COPIES);
        return !seen.present().containsKey(node) && (emptied.contains(node) || handedOver);
    }

    private static boolean nonePending(Function<SlotStatus, SlotStatus.Progress> moves, SlotTable table, Observation seen) {
        return table.members().keySet().stream().filter(table::isActive).map(seen.statuses()::get).allMatch(status ->
                status != null && status.surveyedVersion() == table.version() && moves.apply(status).pendingChunks() == 0);
    }
}
