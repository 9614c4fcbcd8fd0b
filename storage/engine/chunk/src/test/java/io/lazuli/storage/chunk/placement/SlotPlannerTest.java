package io.lazuli.storage.chunk.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.placement.SlotMember.State;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlotPlannerTest {

    private static final long TB = 1_000_000_000_000L;
    private static final int ALL_COPIES = SlotTable.COPIES * Slots.COUNT;
    private static final List<List<NodeId>> NO_HOLDERS = Collections.nCopies(Slots.COUNT, List.of());

    private final Random random = new Random(TestSeed.get());
    private final SortedMap<NodeId, SlotMember> members = new TreeMap<>();
    private List<List<NodeId>> holders = NO_HOLDERS;
    private Map<NodeId, Set<Integer>> stored = Map.of();

    @Test
    void anyCloudGetsValidHoldersThatASecondPlanKeeps() {
        for (int cloud = 0; cloud < LongForm.choose(8, 400); cloud++) {
            members.clear();
            holders = NO_HOLDERS;
            int domains = 1 + cloud % 6;
            for (int step = 0; step < 6; step++) {
                for (int joins = step == 0 ? 1 + random.nextInt(6) : random.nextInt(3); joins > 0; joins--) {
                    add("rack" + random.nextInt(domains), random.nextInt(6) == 0 ? 0 : TB << random.nextInt(5));
                }
                set(anyMember(), State.values()[random.nextInt(State.values().length)]);
                if (members.size() > 1 && random.nextInt(4) == 0) {
                    members.remove(anyMember());
                }
                Map<NodeId, Set<Integer>> before = slotsByNode();
                List<List<NodeId>> fromReversed = SlotPlanner.plan(holders, members.reversed().values(), stored);
                plan();
                assertEquals(fromReversed, holders);
                assertValid();
                stored = before;
                assertEquals(holders, SlotPlanner.plan(holders, members.values(), stored));
            }
        }
    }

    /** No plan can move less than the copies of a lost node, or than the share of a new one. */
    @Test
    void hundredUnequalNodesStayUsableWithFewMoves() {
        for (int node = 0; node < 10; node++) {
            addUnequal(node);
        }
        plan();
        double worstRoom = usableRoom();
        double worstStep = 0;
        double least = 0;
        int moved = 0;
        for (int step = 10; step <= 130; step++) {
            double leastNow;
            int movedNow;
            if (step < 100 || (step > 110 && step % 2 == 1)) {
                NodeId joined = addUnequal(step % 10);
                movedNow = plan();
                double share = (double) ALL_COPIES * members.get(joined).weightBytes() / totalWeight();
                leastNow = Math.min(share, slotCount(joined));
            } else {
                List<NodeId> lost = step < 130 ? List.of(anyMember())
                        : members.keySet().stream().filter(node -> domainOf(node).equals("rack0")).toList();
                leastNow = lost.stream().mapToInt(this::slotCount).sum();
                lost.forEach(members::remove);
                movedNow = plan();
            }
            moved += movedNow;
            least += leastNow;
            worstStep = Math.max(worstStep, movedNow / leastNow);
            worstRoom = Math.min(worstRoom, usableRoom());
        }
        assertValid();
        System.out.printf(
                "100 nodes in ten racks: usable room at least %.3f; moved %.3f times the least, in the worst step %.3f%n",
                worstRoom, moved / least, worstStep);
        assertTrue(worstRoom >= 0.9);
        assertTrue(worstStep <= 1.2);
    }

    @Test
    void twoHundredNodesGetTheirShares() {
        IntStream.range(0, 200).forEach(node -> addUnequal(node % 3 == 0 ? node : node % 5));
        plan();
        assertValid();
        assertTrue(usableRoom() >= 0.9);
    }

    @Test
    void allOfNineNodesSendAndReceiveARepair() {
        growTo(4);
        double atFour = busiestShareOfRepair(anyMember());
        growTo(9);
        double atNine = List.copyOf(members.keySet()).stream().mapToDouble(this::busiestShareOfRepair).max().orElseThrow();
        System.out.printf("The busiest node's share of a repair, at 9 nodes against 4: %.3f%n", atNine / atFour);
        assertTrue(atNine <= 0.5 * atFour);
    }

    @Test
    void aNodeInPlaceOfALostOneDoesNotRepairAlone() {
        growTo(9);
        NodeId lost = anyMember();
        add(domainOf(lost), TB);
        assertTrue(busiestShareOfRepair(lost) < 0.25);
    }

    @Test
    void aNodeInPlaceOfALeavingOneTakesJustItsSlots() {
        growTo(6);
        set(anyMember(), State.LEAVING);
        add("new", TB);
        assertEquals(ALL_COPIES / 6, plan());
    }

    @Test
    void smallChangesOfWeightsMoveNothing() {
        growTo(6);
        reweigh(weight -> weight / 7);
        assertEquals(0, plan());
        reweigh(weight -> Math.round(weight * random.nextDouble(0.98, 1.02)));
        assertEquals(0, plan());
    }

    @Test
    void sharesEndAtOneCopyForANodeOrAFaultDomain() {
        List<NodeId> nodes = List.of(add("a", 100 * TB), add("b", 30 * TB), add("b", 10 * TB), add("c", TB), add("d", TB));
        plan();
        assertEquals(List.of(1_024, 768, 256, 512, 512), nodes.stream().map(this::slotCount).toList());
    }

    @Test
    void aFaultDomainThatReturnsGetsACopyOfEachSlot() {
        List<NodeId> nodes = IntStream.range(0, 9).mapToObj(node -> add("rack" + node / 3, TB)).toList();
        plan();
        for (State state : List.of(State.LOST, State.ACTIVE)) {
            nodes.subList(0, 3).forEach(node -> set(node, state));
            assertEquals(Slots.COUNT, plan(), 0.1 * Slots.COUNT);
            assertValid();
            assertTrue(usableRoom() > 0.95);
        }
    }

    @Test
    void aNodeThatReturnsGetsTheSlotsThatItStillHas() {
        growTo(6);
        List<List<NodeId>> before = holders;
        stored = slotsByNode();
        NodeId node = anyMember();
        set(node, State.LOST);
        plan();
        set(node, State.ACTIVE);
        plan();
        assertEquals(before, holders);
    }

    @Test
    void theFirstPlanUsesTheCopiesThatExist() {
        growTo(3);
        Map<NodeId, Set<Integer>> ofVoters = slotsByNode();
        growTo(9);
        stored = ofVoters;
        holders = NO_HOLDERS;
        plan();
        double busiest = List.copyOf(members.keySet()).stream().mapToDouble(this::busiestShareOfRepair).max().orElseThrow();
        assertTrue(busiest < 0.2, "the busiest node's share of a repair: " + busiest);

        List<List<NodeId>> before = holders;
        stored = slotsByNode();
        holders = NO_HOLDERS;
        plan();
        assertEquals(before, holders);
    }

    @Test
    void aNodeWithoutWeightOnlyCompletesThreeCopies() {
        NodeId weightless = add("a", 0);
        growTo(3);
        assertEquals(Slots.COUNT, slotCount(weightless));
        growTo(4);
        assertEquals(0, slotCount(weightless));
        reweigh(weight -> 0);
        plan();
        assertEquals(ALL_COPIES / 4, slotCount(weightless));
    }

    @Test
    void aNodeThatCannotBeReplacedStaysUnlessItIsDispensable() {
        growTo(3);
        NodeId node = anyMember();
        for (State state : State.values()) {
            set(node, state);
            plan();
            assertEquals(state == State.DISPENSABLE ? 0 : Slots.COUNT, slotCount(node));
        }
        members.keySet().retainAll(Set.of(node));
        plan();
        assertEquals(Slots.COUNT, slotCount(node));
        members.clear();
        plan();
        assertEquals(NO_HOLDERS, holders);
    }

    private void assertValid() {
        List<NodeId> active = members.values().stream().filter(SlotMember::isActive).map(SlotMember::node).toList();
        List<NodeId> weighted = active.stream().filter(node -> members.get(node).weightBytes() > 0).toList();
        long domains = Math.min(3, (weighted.isEmpty() ? active : weighted).stream().map(this::domainOf).distinct().count());
        for (List<NodeId> ofSlot : new HashSet<>(holders)) {
            assertFalse(ofSlot.isEmpty());
            assertTrue(ofSlot.size() <= 3 && Set.copyOf(ofSlot).size() == ofSlot.size() && members.keySet().containsAll(ofSlot));
            assertEquals(Math.min(3, active.size()), ofSlot.stream().filter(active::contains).count());
            assertEquals(Math.min(3, weighted.size()), ofSlot.stream().filter(weighted::contains).count());
            assertTrue(ofSlot.stream().map(this::domainOf).distinct().count() >= domains);
        }
    }

    /** Returns the largest part of the lost node's slots that one node sends or receives. Both partners send half of a slot. */
    private double busiestShareOfRepair(NodeId lost) {
        set(lost, State.LOST);
        List<List<NodeId>> repaired = SlotPlanner.plan(holders, members.values(), Map.of());
        set(lost, State.ACTIVE);
        Map<NodeId, Double> sent = new HashMap<>();
        Map<NodeId, Double> received = new HashMap<>();
        for (int slot : slotsByNode().get(lost)) {
            List<NodeId> before = holders.get(slot);
            before.stream().filter(node -> !node.equals(lost)).forEach(node -> sent.merge(node, 0.5, Double::sum));
            repaired.get(slot).stream().filter(node -> !before.contains(node))
                    .forEach(node -> received.merge(node, 1.0, Double::sum));
        }
        return Math.max(Collections.max(sent.values()), Collections.max(received.values())) / slotCount(lost);
    }

    /** Returns the part of all room that is used when the first node is full. */
    private double usableRoom() {
        double bytesPerSlot = slotsByNode().entrySet().stream()
                .mapToDouble(held -> (double) members.get(held.getKey()).weightBytes() / held.getValue().size())
                .min().orElseThrow();
        return bytesPerSlot * ALL_COPIES / totalWeight();
    }

    /** Returns the number of copies that have moved. */
    private int plan() {
        List<List<NodeId>> before = holders;
        holders = SlotPlanner.plan(before, members.values(), stored);
        int moved = 0;
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            for (NodeId node : holders.get(slot)) {
                moved += before.get(slot).contains(node) ? 0 : 1;
            }
        }
        return moved;
    }

    private void growTo(int nodes) {
        while (members.size() < nodes) {
            add("machine" + members.size(), TB);
            plan();
        }
    }

    private NodeId addUnequal(int rack) {
        return add("rack" + rack, (4 * TB) << random.nextInt(3));
    }

    private NodeId add(String domain, long weightBytes) {
        NodeId node = new NodeId(Long.toHexString(random.nextLong()));
        members.put(node, new SlotMember(node, "", domain, weightBytes, State.ACTIVE));
        return node;
    }

    private void set(NodeId node, State state) {
        members.put(node, new SlotMember(node, "", domainOf(node), members.get(node).weightBytes(), state));
    }

    private void reweigh(LongUnaryOperator change) {
        members.replaceAll((node, old) ->
                new SlotMember(node, "", old.faultDomain(), change.applyAsLong(old.weightBytes()), old.state()));
    }

    private NodeId anyMember() {
        return List.copyOf(members.keySet()).get(random.nextInt(members.size()));
    }

    private String domainOf(NodeId node) {
        return members.get(node).faultDomain();
    }

    private long totalWeight() {
        return members.values().stream().filter(SlotMember::isActive).mapToLong(SlotMember::weightBytes).sum();
    }

    private int slotCount(NodeId node) {
        return (int) holders.stream().filter(ofSlot -> ofSlot.contains(node)).count();
    }

    private Map<NodeId, Set<Integer>> slotsByNode() {
        Map<NodeId, Set<Integer>> slots = new HashMap<>();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            for (NodeId node : holders.get(slot)) {
                slots.computeIfAbsent(node, key -> new HashSet<>()).add(slot);
            }
        }
        return slots;
    }
}
