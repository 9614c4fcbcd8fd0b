package io.lazuli.storage.chunk.placement;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.placement.SlotMember.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Computes the holders of all slots. They lie in as many fault domains as possible, members get shares by their weights, and few
 * copies move. Equal arguments give equal results, and planning a result again changes nothing.
 */
public final class SlotPlanner {

    /** The order in which members that are not active stay holders. Those that can still be read come first. */
    private static final List<State> RETENTION_ORDER = List.of(State.LEAVING, State.DISPENSABLE, State.LOST);

    private SlotPlanner() {}

    /**
     * @param holders the present holders of each slot, which need not be members
     * @param stored the slots of which a node already has most chunks; it only decides between equally good plans
     */
    public static List<List<NodeId>> plan(
            List<List<NodeId>> holders, Collection<SlotMember> members, Map<NodeId, Set<Integer>> stored) {
        Map<NodeId, Integer> slotCounts = new HashMap<>();
        for (List<NodeId> ofSlot : holders) {
            for (NodeId holder : ofSlot) {
                slotCounts.merge(holder, 1, Integer::sum);
            }
        }
        List<SlotMember> sorted = members.stream().sorted(Comparator.comparing(SlotMember::node)).toList();
        List<SlotMember> candidates = candidates(sorted, slotCounts);
        List<SlotMember> established = candidates.stream().filter(member -> slotCounts.containsKey(member.node())).toList();

        // A node that joins in place of a lost one would repair all of it alone. So the others repair, and it takes from them.
        boolean repairFirst = established.size() >= SlotTable.COPIES && established.size() < candidates.size()
                && SlotQuotas.copiesPerDomain(established) == SlotQuotas.copiesPerDomain(candidates)
                && anyIsLost(slotCounts.keySet(), sorted);
        List<List<NodeId>> start = repairFirst ? new SlotAssignment(holders, established, stored).fillGaps().holders() : holders;
        List<List<NodeId>> assigned = new SlotAssignment(start, candidates, stored).fillGaps().rebalance(holders).holders();

        List<SlotMember> retainable = sorted.stream()
                .filter(member -> !member.isActive() && (member.state() != State.DISPENSABLE || candidates.isEmpty()))
                .sorted(Comparator.comparingInt(member -> RETENTION_ORDER.indexOf(member.state())))
                .toList();
        List<List<NodeId>> planned = new ArrayList<>();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            planned.add(withRetained(assigned.get(slot), holders.get(slot), retainable));
        }
        return List.copyOf(planned);
    }

    /** Returns the active members that get slots. Those without weight only complete three copies, unless none has a weight. */
    private static List<SlotMember> candidates(List<SlotMember> members, Map<NodeId, Integer> slotCounts) {
        List<SlotMember> chosen = new ArrayList<>();
        List<SlotMember> weightless = new ArrayList<>();
        for (SlotMember member : members) {
            if (member.isActive()) {
                (member.weightBytes() > 0 ? chosen : weightless).add(member);
            }
        }
        if (chosen.isEmpty()) {
            return weightless;
        }
        while (chosen.size() < SlotTable.COPIES && !weightless.isEmpty()) {
            List<String> domains = chosen.stream().map(SlotMember::faultDomain).toList();
            SlotMember best = Collections.min(weightless,
                    Comparator.<SlotMember, Boolean>comparing(member -> domains.contains(member.faultDomain()))
                            .thenComparingInt(member -> -slotCounts.getOrDefault(member.node(), 0)));
            weightless.remove(best);
            chosen.add(best);
        }
        return chosen;
    }

    private static boolean anyIsLost(Set<NodeId> holders, List<SlotMember> members) {
        Set<NodeId> present = new HashSet<>();
        members.stream().filter(member -> member.state() != State.LOST).forEach(member -> present.add(member.node()));
        return !present.containsAll(holders);
    }

    private static List<NodeId> withRetained(List<NodeId> active, List<NodeId> before, List<SlotMember> retainable) {
        List<NodeId> holders = new ArrayList<>(active);
        for (SlotMember member : retainable) {
            if (holders.size() < SlotTable.COPIES && before.contains(member.node())) {
                holders.add(member.node());
            }
        }
        if (holders.isEmpty() && !retainable.isEmpty()) {
            holders.add(retainable.getFirst().node());
        }
        return List.copyOf(holders);
    }
}
