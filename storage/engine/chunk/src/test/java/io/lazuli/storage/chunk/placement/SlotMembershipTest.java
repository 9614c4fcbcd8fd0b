package io.lazuli.storage.chunk.placement;

import static io.lazuli.storage.chunk.placement.LetterTables.node;
import static io.lazuli.storage.chunk.placement.LetterTables.nodes;
import static io.lazuli.storage.chunk.placement.LetterTables.table;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.SlotStatus.Progress;
import io.lazuli.storage.chunk.placement.SlotMember.State;
import io.lazuli.storage.store.keeper.Retirement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SlotMembershipTest {

    private static final long GIB = 1L << 30;
    private static final SlotTable FOUR = table("abd", "a1 b1 c1 d1");

    private final SlotMembership membership = new SlotMembership(600_000, 60_000, 0);
    private final Map<NodeId, MemberFacts> present = new HashMap<>();
    private final Map<NodeId, SlotStatus> statuses = new HashMap<>();
    private final List<Retirement> retirements = new ArrayList<>();

    @BeforeEach
    void threeArePresent() {
        nodes("abc").forEach(node -> arrive(node, node + ":1"));
    }

    @Test
    void aNodeThatIsAwayKeepsItsSlotsUntilRepairAfterAndAReturnResetsThatTime() {
        assertEquals(FOUR.members(), next(FOUR, 0));
        arrive(node('d'), "d:1");
        assertEquals(FOUR.members(), next(FOUR, 500));
        present.remove(node('d'));
        assertEquals(FOUR.members(), next(FOUR, 700));
        assertEquals(FOUR.members(), next(FOUR, 1_299));

        assertEquals(State.LOST, next(FOUR, 1_300).get(node('d')).state());
    }

    @Test
    void aReplacedNodeIsLostAtOnceAndActiveWhenItIsBack() {
        retirements.add(new Retirement("d:1", "d", Retirement.Kind.REPLACED, false));
        assertEquals(State.LOST, next(FOUR, 0).get(node('d')).state());

        arrive(node('d'), "d:1");
        assertEquals(FOUR.members(), next(table("abc", "a1 b1 c1 d1LOST"), 1));
    }

    @Test
    void aNodeWhoseChunkPortStaysSilentIsLostUnlessMostAreSilent() {
        arrive(node('d'), "d:1");
        statuses.remove(node('d'));
        assertEquals(FOUR.members(), next(FOUR, 0));
        assertEquals(State.LOST, next(FOUR, 600).get(node('d')).state());

        statuses.remove(node('c'));
        assertEquals(FOUR.members(), next(FOUR, 601));
    }

    @Test
    void aNewNodeAtItsAddressMakesANodeLost() {
        arrive(node('e'), "d:1");

        assertEquals(State.LOST, next(FOUR, 0).get(node('d')).state());
    }

    @Test
    void aRemovedNodeStaysAMemberUntilItIsGoneAndAllHaveRepairedUnderThisTable() {
        retirements.add(new Retirement("d:1", "d", Retirement.Kind.REMOVED, false));
        SlotTable leaving = table("abc", "a1 b1 c1 d1LEAVING");
        report(node('a'), GIB, leaving.version() - 1, 0);
        assertEquals(leaving.members(), next(leaving, 0));
        report(node('a'), GIB, leaving.version(), 1);
        assertEquals(leaving.members(), next(leaving, 1));

        report(node('a'), GIB, leaving.version(), 0);
        assertEquals(Set.copyOf(nodes("abc")), next(leaving, 2).keySet());
        arrive(node('d'), "d:1");
        assertEquals(leaving.members(), next(leaving, 3));
    }

    @Test
    void aLeavingNodeThatRestartsStaysAMemberWhileOthersStillFetchFromIt() {
        SlotTable leaving = table("abc", "a1 b1 c1 d1LEAVING");
        statuses.compute(node('a'), (node, status) ->
                new SlotStatus(status.disks(), leaving.version(), Progress.NONE, new Progress(1, 0, 0, 0), Progress.NONE));

        assertEquals(leaving.members(), next(leaving, 0));
    }

    @Test
    void aNewLeaderForgetsThreeRemovedNodesAfterRepairAfter() {
        SlotTable leaving = table("abc", "a1 b1 c1 d1LEAVING e1LEAVING f1LEAVING");
        next(leaving, 0);

        assertEquals(Set.copyOf(nodes("abc")), next(leaving, 600).keySet());
    }

    @Test
    void threeLeavingNodesThatVanishStayMembersForRepairAfterUnlessTheyWereEmpty() {
        SlotTable leaving = table("abc", "a1 b1 c1 d1LEAVING e1LEAVING f1LEAVING");
        next(leaving, 0);
        assertEquals(leaving.members(), next(leaving, 597));

        nodes("def").forEach(node -> arrive(node, node + ":1"));
        next(leaving, 598);
        nodes("def").forEach(present::remove);
        nodes("def").forEach(statuses::remove);
        assertEquals(Set.copyOf(nodes("abc")), next(leaving, 599).keySet());
    }

    @Test
    void onlyALargeAndLastingChangeOfRoomChangesAWeight() {
        SlotTable three = table("abc", "a1 b1 c1");
        report(node('a'), GIB + GIB / 25, 0, 0);
        next(three, 0);
        assertEquals(three.members(), next(three, 100));
        report(node('a'), 2 * GIB, 0, 0);
        next(three, 200);
        assertEquals(three.members(), next(three, 259));

        assertEquals(2 * GIB, next(three, 260).get(node('a')).weightBytes());
    }

    @Test
    void theFirstTableWaitsAWhileForEveryVoter() {
        present.remove(node('c'));
        SlotTable empty = SlotTable.empty(FOUR.cloudId());

        assertEquals(Map.of(), next(empty, 29));
        assertEquals(Set.copyOf(nodes("ab")), next(empty, 30).keySet());
    }

    private void arrive(NodeId node, String raftAddress) {
        present.put(node, new MemberFacts(node, Set.of(MemberFacts.STORAGE), Optional.of(raftAddress), Optional.empty(), "1"));
        report(node, GIB, FOUR.version(), 0);
    }

    private void report(NodeId node, long freeBytes, long surveyedVersion, long missingChunks) {
        DiskStatus disk = new DiskStatus("chunks", DiskStatus.State.IN_USE, "", node.value(), freeBytes, 0, 0, 0);
        statuses.put(node, new SlotStatus(
                List.of(disk), surveyedVersion, new Progress(missingChunks, 0, 0, 0), Progress.NONE, Progress.NONE));
    }

    private Map<NodeId, SlotMember> next(SlotTable table, long nowSeconds) {
        return membership.next(table, new SlotMembership.Observation(present, Set.copyOf(nodes("abc")), retirements, statuses),
                TimeUnit.SECONDS.toNanos(nowSeconds));
    }
}
