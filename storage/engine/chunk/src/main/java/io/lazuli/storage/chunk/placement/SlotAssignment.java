package io.lazuli.storage.chunk.placement;

import static io.lazuli.storage.chunk.placement.SlotTable.COPIES;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.Slots;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The working state of the {@link SlotPlanner}, which moves copies of slots until nodes have their {@link SlotQuotas}. A node is
 * an index into the members, and a copy is {@code slot * COPIES + position}. Choices are pseudo-random, so that each node shares
 * slots with many others, which all send when it is lost.
 */
final class SlotAssignment {

    /** No stored copy moves while all nodes are this close to their quotas. */
    private static final int TOLERANCE_PERCENT = 4;
    private static final int NONE = -1;

    private final List<NodeId> nodes;
    private final int copiesPerDomain;
    private final int[] domainOf;
    private final int[] quota;
    /** The slots held beyond the quota; negative for a node that lacks some. */
    private final int[] surplus;
    private final int[] domainSurplus;
    private final boolean[][] stores;
    private final int[] holderOf = new int[Slots.COUNT * COPIES];
    /** The copies that get a new holder anyway, so that choosing another one costs nothing. */
    private final boolean[] moving = new boolean[Slots.COUNT * COPIES];
    private final int[] shuffledCopies = new int[Slots.COUNT * COPIES];
    private final Random random;

    /** Begins with those of the holders that are among the members. */
    SlotAssignment(List<List<NodeId>> holders, List<SlotMember> members, Map<NodeId, Set<Integer>> stored) {
        nodes = members.stream().map(SlotMember::node).toList();
        copiesPerDomain = SlotQuotas.copiesPerDomain(members);
        quota = SlotQuotas.of(members);
        domainOf = new int[nodes.size()];
        surplus = new int[nodes.size()];
        domainSurplus = new int[nodes.size()];
        stores = new boolean[nodes.size()][Slots.COUNT];
        random = new Random(Slots.mix(nodes.toString().hashCode()));

        List<String> domains = members.stream().map(SlotMember::faultDomain).toList();
        Map<NodeId, Integer> indexes = new HashMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            indexes.put(nodes.get(node), node);
            domainOf[node] = domains.indexOf(domains.get(node));
            addSurplus(node, -quota[node]);
            for (int slot : stored.getOrDefault(nodes.get(node), Set.of())) {
                stores[node][slot] = true;
            }
        }
        for (int copy = 0; copy < holderOf.length; copy++) {
            List<NodeId> ofSlot = holders.get(copy / COPIES);
            holderOf[copy] = copy % COPIES < ofSlot.size() ? indexes.getOrDefault(ofSlot.get(copy % COPIES), NONE) : NONE;
            addSurplus(holderOf[copy], 1);
            int swapped = random.nextInt(copy + 1);
            shuffledCopies[copy] = shuffledCopies[swapped];
            shuffledCopies[swapped] = copy;
        }
    }

    /** Gives each slot all its holders in enough fault domains, as near to the quotas as that alone can come. */
    SlotAssignment fillGaps() {
        for (int copy : shuffledCopies) {
            if (holderOf[copy] != NONE && !mayHold(holderOf[copy], copy)) {
                assign(fullestInSameDomain(copy), NONE);
            }
        }
        for (int copy : shuffledCopies) {
            if (holderOf[copy] == NONE) {
                assign(copy, drawReceiver(copy, true));
            }
        }
        for (int copy : shuffledCopies) {
            if (holderOf[copy] == NONE) {
                int receiver = drawReceiver(copy, false);
                assign(copy, receiver == NONE ? emptiestReceiver(copy) : receiver);
            }
        }
        evenOut(Arrays.stream(shuffledCopies).filter(copy -> holderOf[copy] != NONE && moving[copy]).toArray());
        return this;
    }

    /**
     * Brings all nodes to their quotas, unless all are within the tolerance.
     *
     * @param before the holders of the previous table
     */
    SlotAssignment rebalance(List<List<NodeId>> before) {
        for (int node = 0; node < nodes.size(); node++) {
            if (Math.abs(surplus[node]) * 100 > quota[node] * TOLERANCE_PERCENT) {
                evenOut(repairsLast(before));
                break;
            }
        }
        return this;
    }

    /** Returns each slot's holders in the order of a hash, so that no node comes first more often than others. */
    List<List<NodeId>> holders() {
        List<List<NodeId>> holders = new ArrayList<>();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            List<NodeId> ofSlot = new ArrayList<>();
            for (int copy = slot * COPIES; copy < (slot + 1) * COPIES; copy++) {
                if (holderOf[copy] != NONE) {
                    ofSlot.add(nodes.get(holderOf[copy]));
                }
            }
            long salt = Slots.mix(slot);
            ofSlot.sort(Comparator.comparingLong(node -> Slots.mix(salt ^ node.value().hashCode())));
            holders.add(ofSlot);
        }
        return holders;
    }

    /** Returns the copies of slots that need no repair, then those that a repair makes, and last its sources. */
    private int[] repairsLast(List<List<NodeId>> before) {
        boolean[] kept = new boolean[holderOf.length];
        boolean[] repaired = new boolean[Slots.COUNT];
        int[] held = Arrays.stream(shuffledCopies).filter(copy -> holderOf[copy] != NONE).toArray();
        for (int copy : held) {
            kept[copy] = before.get(copy / COPIES).contains(nodes.get(holderOf[copy]));
            repaired[copy / COPIES] |= !kept[copy];
        }
        return Stream.<IntPredicate>of(
                        copy -> !repaired[copy / COPIES], copy -> !kept[copy], copy -> repaired[copy / COPIES] && kept[copy])
                .flatMapToInt(kind -> Arrays.stream(held).filter(kind)).toArray();
    }

    /** Makes the cheapest moves first: back from nodes that have not fetched yet, to nodes that have the chunks, and to any. */
    private void evenOut(int[] movable) {
        for (int copy : movable) {
            if (!stores[holderOf[copy]][copy / COPIES]) {
                moveIfSurplus(copy, true);
            }
        }
        for (int copy : movable) {
            moveIfSurplus(copy, true);
        }
        for (int copy : movable) {
            moveIfSurplus(copy, false);
        }
        // Each chain lowers the total surplus by one, so this ends.
        boolean moved = true;
        while (moved) {
            moved = moveAlongChain(movable);
        }
    }

    private void moveIfSurplus(int copy, boolean onlyStored) {
        int receiver = surplus[holderOf[copy]] > 0 ? drawReceiver(copy, onlyStored) : NONE;
        if (receiver != NONE) {
            assign(copy, receiver);
        }
    }

    /**
     * Makes a chain of moves from a node with a surplus to one that lacks slots, if one exists. It is a shortest augmenting path,
     * so two moves within one slot cannot conflict.
     */
    private boolean moveAlongChain(int[] movable) {
        int[] received = new int[nodes.size()];
        Arrays.fill(received, NONE);
        Queue<Integer> givers = new ArrayDeque<>();
        for (int node = 0; node < nodes.size(); node++) {
            if (surplus[node] > 0) {
                givers.add(node);
            }
        }
        while (!givers.isEmpty()) {
            int giver = givers.remove();
            for (int copy : movable) {
                for (int node = 0; holderOf[copy] == giver && node < nodes.size(); node++) {
                    if (surplus[node] > 0 || received[node] != NONE || !mayHold(node, copy)) {
                        continue;
                    }
                    received[node] = copy;
                    if (surplus[node] < 0) {
                        assignChain(node, received);
                        return true;
                    }
                    givers.add(node);
                }
            }
        }
        return false;
    }

    private void assignChain(int last, int[] received) {
        int receiver = last;
        while (received[receiver] != NONE) {
            int giver = holderOf[received[receiver]];
            assign(received[receiver], receiver);
            receiver = giver;
        }
    }

    /** Draws a node that may take the copy, with a chance by the slots that it lacks. */
    private int drawReceiver(int copy, boolean onlyStored) {
        int drawn = NONE;
        int lacking = 0;
        for (int node = 0; node < surplus.length; node++) {
            if (surplus[node] < 0 && (!onlyStored || stores[node][copy / COPIES])
                    && suitsDomainQuotas(holderOf[copy], node) && mayHold(node, copy)) {
                lacking -= surplus[node];
                if (random.nextInt(lacking) < -surplus[node]) {
                    drawn = node;
                }
            }
        }
        return drawn;
    }

    /** Another move between fault domains would need a move back, for which there may be no slot. */
    private boolean suitsDomainQuotas(int giver, int receiver) {
        return giver == NONE || domainOf[giver] == domainOf[receiver]
                || (domainSurplus[domainOf[giver]] > 0 && domainSurplus[domainOf[receiver]] < 0);
    }

    private int emptiestReceiver(int copy) {
        int best = NONE;
        for (int node = 0; node < nodes.size(); node++) {
            if ((best == NONE || surplus[node] < surplus[best]) && mayHold(node, copy)) {
                best = node;
            }
        }
        return best;
    }

    /** Returns the copy of the same slot and fault domain whose holder has the largest surplus. */
    private int fullestInSameDomain(int copy) {
        int best = copy;
        for (int step = 1; step < COPIES; step++) {
            int holder = holderOf[sibling(copy, step)];
            if (holder != NONE && domainOf[holder] == domainOf[holderOf[copy]] && surplus[holder] > surplus[holderOf[best]]) {
                best = sibling(copy, step);
            }
        }
        return best;
    }

    /** Says whether the slot's other holders leave room for the node. */
    private boolean mayHold(int node, int copy) {
        int inDomain = 0;
        for (int step = 1; step < COPIES; step++) {
            int holder = holderOf[sibling(copy, step)];
            if (holder == node) {
                return false;
            }
            if (holder != NONE && domainOf[holder] == domainOf[node]) {
                inDomain++;
            }
        }
        return inDomain < copiesPerDomain;
    }

    private static int sibling(int copy, int step) {
        return copy - copy % COPIES + (copy + step) % COPIES;
    }

    private void assign(int copy, int node) {
        addSurplus(holderOf[copy], -1);
        addSurplus(node, 1);
        holderOf[copy] = node;
        moving[copy] = true;
    }

    private void addSurplus(int node, int slots) {
        if (node != NONE) {
            surplus[node] += slots;
            domainSurplus[domainOf[node]] += slots;
        }
    }
}
