package io.lazuli.storage.chunk.placement;

import io.lazuli.storage.chunk.Slots;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/** Says how many slots each member should hold. */
final class SlotQuotas {

    private SlotQuotas() {}

    /** Returns how many copies of one slot may lie in one fault domain of these members. */
    static int copiesPerDomain(List<SlotMember> members) {
        int domains = (int) members.stream().map(SlotMember::faultDomain).distinct().count();
        return Math.max(1, SlotTable.COPIES + 1 - domains);
    }

    /**
     * Gives each copy to the member that is least full with it (D'Hondt's method), within the limits of nodes and fault domains.
     * So the fullest member is as empty as possible, and a join raises no other quota while those limits stay.
     */
    static int[] of(List<SlotMember> members) {
        int[] quotas = new int[members.size()];
        double[] nextLoad = new double[members.size()];
        Queue<Integer> open = new PriorityQueue<>(
                Comparator.<Integer>comparingDouble(index -> nextLoad[index]).thenComparing(Comparator.naturalOrder()));
        for (int index = 0; index < members.size(); index++) {
            nextLoad[index] = load(1, members.get(index));
            open.add(index);
        }
        int domainLimit = copiesPerDomain(members) * Slots.COUNT;
        Map<String, Integer> requestsByDomain = new HashMap<>();
        int left = SlotTable.COPIES * Slots.COUNT;
        while (left > 0 && !open.isEmpty()) {
            int index = open.remove();
            SlotMember member = members.get(index);
            if (quotas[index] < Slots.COUNT && requestsByDomain.merge(member.faultDomain(), 1, Integer::sum) <= domainLimit) {
                quotas[index]++;
                left--;
                nextLoad[index] = load(quotas[index] + 1, member);
                open.add(index);
            }
        }
        return quotas;
    }

    private static double load(int slots, SlotMember member) {
        return (double) slots / Math.max(1, member.weightBytes());
    }
}
