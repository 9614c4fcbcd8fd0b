package io.lazuli.storage.store.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.StoreStatus;
import io.lazuli.storage.store.StoreStatus.GroupStatus;
import io.lazuli.storage.store.StoreStatus.ReplicaStatus;
import io.lazuli.storage.store.keeper.Retirement.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** No node is given up whose data are needed. */
class RetirementsTest {

    private static final GroupStatus WHOLE = group(1, 2, 3);

    @Test
    void aNodeMayGoIfAnotherOneCanTakeItsCopies() {
        assertEquals(Optional.empty(), refusal(Kind.REMOVED, false, Set.of("h:1", "h:2", "h:3", "h:4"), WHOLE));
        assertEquals(Optional.empty(), refusal(Kind.REMOVED, false, Set.of("h:1", "h:2", "h:4"), group(1, 2, -3)));
        Set<String> five = Set.of("h:1", "h:2", "h:3", "h:4", "h:5");
        assertEquals(Optional.empty(), refusal(Kind.REMOVED, false, five, group(1, 2, 3, 4, 5)));
    }

    @Test
    void aCloudOfThreeShrinksToTwoOnlyIfThatIsAccepted() {
        Set<String> three = Set.of("h:1", "h:2", "h:3");
        assertTrue(refusal(Kind.REMOVED, false, three, WHOLE).orElseThrow().contains("--fewer-copies"));
        assertEquals(Optional.empty(), refusal(Kind.REMOVED, true, three, WHOLE));
    }

    @Test
    void aGroupKeepsAMajority() {
        Set<String> two = Set.of("h:1", "h:3");
        assertTrue(refusal(Kind.REMOVED, true, two, group(1, -2, 3)).orElseThrow().contains("without a majority"));
        GroupStatus leaderless = new GroupStatus(1, Optional.empty(), 0, 0, List.of());
        assertTrue(refusal(Kind.REPLACED, false, Set.of("h:1"), leaderless).orElseThrow().contains("has no leader"));
        assertTrue(refusal(Kind.REMOVED, true, Set.of("h:3"), group(3)).orElseThrow().contains("all data would be lost"));
    }

    @Test
    void onlyADeadNodeIsReplacedAndThatNeedsNoOtherNode() {
        assertTrue(refusal(Kind.REPLACED, false, Set.of("h:1", "h:2", "h:3"), WHOLE).orElseThrow().contains("is running"));
        assertEquals(Optional.empty(), refusal(Kind.REPLACED, false, Set.of("h:1", "h:2"), group(1, 2, -3)));
    }

    private static Optional<String> refusal(Kind kind, boolean fewerCopies, Set<String> present, GroupStatus group) {
        Retirement wish = new Retirement("h:3", "node-3", kind, fewerCopies);
        return Retirements.refusal(wish, present, new StoreStatus(List.of(group), Set.of(), 1));
    }

    /** @param voters numbers of their nodes, negative if they cannot be reached */
    private static GroupStatus group(int... voters) {
        return new GroupStatus(1, Optional.of(new NodeId("node-1")), 1, 1, Arrays.stream(voters)
                .mapToObj(voter -> new ReplicaStatus(Optional.empty(), "h:" + Math.abs(voter), voter > 0, 0)).toList());
    }
}
