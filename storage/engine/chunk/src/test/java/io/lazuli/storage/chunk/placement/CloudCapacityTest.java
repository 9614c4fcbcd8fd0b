package io.lazuli.storage.chunk.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.SlotStatus.Progress;
import io.lazuli.storage.chunk.placement.SlotMember.State;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CloudCapacityTest {

    private static final long RESERVE = 500;
    private static final long VERSION = 7;
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final NodeId D = new NodeId("d");

    private final SortedMap<NodeId, SlotMember> members = new TreeMap<>();
    private final SortedMap<NodeId, SlotStatus> statuses = new TreeMap<>();
    private SlotTable table = SlotTable.empty(new UUID(0, 0));

    @Test
    void aSharedFileSystemCountsOnceWhoeverHoldsItsChunks() {
        Map<NodeId, Long> halves = Map.of(A, 600L, B, 600L);
        assertEquals(halves, CloudCapacity.weights(
                Map.of(A, List.of(disk("x", 1_200, 0, 0)), B, List.of(disk("x", 1_200, 0, 0)))));
        assertEquals(halves, CloudCapacity.weights(
                Map.of(A, List.of(disk("x", 200, 700, 100), disk("x", 200, 150, 0)), B, List.of(disk("x", 200, 0, 50)))));
    }

    @Test
    void reservesAndDisksOutOfUseHaveNoWeight() {
        DiskStatus emptying = new DiskStatus("", DiskStatus.State.EMPTYING, "", "x", 9_000, RESERVE, 100, 0);
        DiskStatus offline = new DiskStatus("", DiskStatus.State.OFFLINE, "is not mounted", "", 0, 0, 0, 0);
        assertEquals(Map.of(A, 0L, B, 200L), CloudCapacity.weights(
                Map.of(A, List.of(emptying, offline), B, List.of(disk("y", -100, 300, 0), disk("z", -400, 0, 0)))));
    }

    @Test
    void theSmallestOfUpToThreeNodesLimitsTheRoom() {
        assertEquals(0, capacity().roomBytes());
        add(A, "a", 9_000, 100);
        assertEquals(8_900, capacity().roomBytes());
        add(B, "b", 1_000, 100);
        assertEquals(2, capacity().copies());
        add(C, "c", 5_000, 100);
        assertEquals(900, capacity().roomBytes());
        assertEquals(OptionalLong.empty(), capacity().repairHeadroomBytes());
    }

    @Test
    void twoOfThreeNodesHaveRoomForTheirCopies() {
        add(A, "a", 9_000, 100);
        add(B, "b", 1_000, 100);
        add(C, "c", 5_000, 100);
        statuses.remove(B);
        assertEquals(4_900, capacity().roomBytes());
        statuses.remove(C);
        assertEquals(0, capacity().roomBytes());
    }

    @Test
    void theRoomIsWhatThePlannedTableTakes() {
        Random random = new Random(TestSeed.get());
        for (int cloud = 0; cloud < LongForm.choose(15, 1_000); cloud++) {
            members.clear();
            statuses.clear();
            for (int node = random.nextInt(12); node >= 0; node--) {
                add(new NodeId("n" + node), "rack" + random.nextInt(1 + cloud % 5), random.nextLong(1L << 40, 1L << 44), 0);
            }
            long room = capacity().roomBytes();
            double untilOneIsFull = members.values().stream()
                    .mapToDouble(member -> 1_024.0 * member.weightBytes() / table.slotCountOf(member.node())).min().orElseThrow();
            assertEquals(1, untilOneIsFull / room, 0.05, members::toString);
        }
    }

    @Test
    void surplusCopiesTakeNoRoom() {
        addEqual(1_200, A, B, C, D);
        List.of(A, B, C).forEach(node -> pending(node, VERSION, 0, 0, 300));
        add(D, "d", 1_200, 200);
        pending(D, VERSION, 0, 700, 0);
        assertEquals(400, capacity().roomBytes());
    }

    @Test
    void aNewNodeGivesItsRoomBeforeTheMovesAreCounted() {
        addEqual(1_200, A, B, C);
        add(D, "d", 1_200, 0);
        members.keySet().forEach(node -> pending(node, VERSION - 1, 0, 0, 0));
        assertEquals(400, capacity().roomBytes());
    }

    @Test
    void theCopiesOfADeadNodeNeedRoomOnTheOthers() {
        addEqual(750, A, B, C, D);
        assertEquals(600, capacity().roomBytes());
        statuses.remove(D);
        assertEquals(200, capacity().roomBytes());
        set(D, State.LOST);
        List.of(A, B, C).forEach(node -> pending(node, VERSION, 250, 0, 0));
        assertEquals(200, capacity().roomBytes());
    }

    @Test
    void theShortfallIsTheSameForALiveALeavingAndADeadNode() {
        addEqual(900, A, B, C, D);
        assertEquals(0, capacity().shortfallWithout(D, false));
        addEqual(990, A, B, C, D);
        assertEquals(360, capacity().shortfallWithout(D, false));
        assertEquals(360, capacity().shortfallWithout(D, true));
        SlotStatus alive = statuses.remove(D);
        assertEquals(360, capacity().shortfallWithout(D, false));
        statuses.put(D, alive);
        set(D, State.LEAVING);
        List.of(A, B, C).forEach(node -> pending(node, VERSION, 0, 330, 0));
        assertEquals(360, capacity().shortfallWithout(D, false));
        assertEquals(0, capacity().roomBytes());
    }

    @Test
    void roomInAnotherFaultDomainDoesNotTakeOver() {
        add(A, "a", 9_000, 1_000);
        add(B, "b", 9_000, 1_000);
        add(C, "c", 600, 500);
        add(D, "c", 600, 500);
        assertEquals(400, capacity().shortfallWithout(D, false));
    }

    @Test
    void nothingLacksWhereThereIsNothingToTakeOver() {
        addEqual(1_300, A, B, C);
        assertEquals(1_300, capacity().shortfallWithout(C, false));
        assertEquals(0, capacity().shortfallWithout(C, true));
        assertEquals(0, capacity().shortfallWithout(D, false));
    }

    @Test
    void theHeadroomEndsBeforeTheRoom() {
        addEqual(600, A, B, D);
        add(C, "c", 5_000, 900);
        assertEquals(Optional.of(C), capacity().largestNode());
        assertEquals(OptionalLong.of(300), capacity().repairHeadroomBytes());
        addEqual(1_000, A, B, D);
        add(C, "c", 5_000, 1_500);
        assertEquals(OptionalLong.of(-300), capacity().repairHeadroomBytes());
        assertEquals(300, capacity().roomBytes());
    }

    private CloudCapacity capacity() {
        table = new SlotTable(table.cloudId(), VERSION, members, SlotPlanner.plan(table.holders(), members.values(), Map.of()));
        return CloudCapacity.of(new ChunkPlacement.Report(table, statuses));
    }

    private void addEqual(long usedBytes, NodeId... nodes) {
        for (NodeId node : nodes) {
            add(node, node.value(), 1_200, usedBytes);
        }
    }

    private void add(NodeId node, String domain, long weightBytes, long usedBytes) {
        members.put(node, new SlotMember(node, "", domain, weightBytes, State.ACTIVE));
        List<DiskStatus> disks = List.of(disk(node.value(), weightBytes - usedBytes - 50, usedBytes, 50));
        statuses.put(node, new SlotStatus(disks, VERSION, Progress.NONE, Progress.NONE, Progress.NONE));
    }

    private void set(NodeId node, State state) {
        members.compute(node, (key, old) -> new SlotMember(node, "", old.faultDomain(), old.weightBytes(), state));
    }

    private void pending(NodeId node, long version, long repairBytes, long rebalanceBytes, long releaseBytes) {
        statuses.put(node, new SlotStatus(
                statuses.get(node).disks(), version, progress(repairBytes), progress(rebalanceBytes), progress(releaseBytes)));
    }

    private static Progress progress(long pendingBytes) {
        return new Progress(pendingBytes / 10, pendingBytes, 0, 0);
    }

    private static DiskStatus disk(String fileSystem, long unreservedBytes, long usedBytes, long garbageBytes) {
        return new DiskStatus(
                "", DiskStatus.State.IN_USE, "", fileSystem, unreservedBytes + RESERVE, RESERVE, usedBytes, garbageBytes);
    }
}
