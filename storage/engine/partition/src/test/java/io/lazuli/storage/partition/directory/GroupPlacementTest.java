package io.lazuli.storage.partition.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.testsupport.TestSeed;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupPlacementTest {

    private static final int GROUPS = 9;

    private final SortedSet<Integer> groups = IntStream.range(0, GROUPS).boxed().collect(Collectors.toCollection(TreeSet::new));
    private final Set<Integer> full = new HashSet<>();
    private final Set<Integer> leaderless = new HashSet<>();
    private final GroupPlacement placement = new GroupPlacement(
            () -> groups, group -> !full.contains(group), group -> !leaderless.contains(group), Set.of("system"));

    @Test
    void accountsWithTheSameFewTablesFillAllGroupsEvenly() {
        long seed = TestSeed.get();
        List<GroupPlacement.Cursor> accounts =
                IntStream.range(0, 100).mapToObj(i -> placement.cursorFor(directory("team" + (seed + i)))).toList();
        for (int table : List.of(0, 1, 2)) {
            Map<Integer, Long> counts = counts(accounts.stream().map(account -> account.next(table)));
            assertEquals(groups, counts.keySet());
            assertEquals(Set.of(11L, 12L), Set.copyOf(counts.values()));
        }
    }

    @Test
    void oneAccountUsesEachGroupOnceBeforeAnyTwiceAlsoIfItsActorStopsInBetween() {
        assertEquals(groups, counts(groups.stream().map(number -> placement.cursorFor(directory("slow")).next(number))).keySet());
        assertEquals(groups, groupsOf("quick"));
    }

    @Test
    void aCloudThatRestartsBeforeEachCreationFavoursNoGroup() {
        Map<Integer, Long> counts = counts(IntStream.range(0, 100 * GROUPS)
                .mapToObj(i -> new GroupPlacement(() -> groups).cursorFor(directory("team" + i)).next(0)));
        assertTrue(Collections.max(counts.values()) < 150, counts::toString);
    }

    @Test
    void groupsWithoutRoomGetNothingAndLeaderlessOnesOnlyIfThereIsNoOther() {
        full.addAll(List.of(1, 2, 3, 4, 5));
        leaderless.add(8);
        assertEquals(Set.of(0, 6, 7), groupsOf("team"));
        leaderless.addAll(groups);
        assertEquals(Set.of(0, 6, 7, 8), groupsOf("team"));
        full.addAll(groups);
        assertEquals(Set.of(0), groupsOf("team"));
    }

    @Test
    void aPinnedAccountStaysInTheGroupOfItsDirectory() {
        assertEquals(Set.of(0), groupsOf("system"));
    }

    private Set<Integer> groupsOf(String account) {
        return counts(groups.stream().map(placement.cursorFor(directory(account))::next)).keySet();
    }

    private static Map<Integer, Long> counts(Stream<Integer> chosen) {
        return chosen.collect(Collectors.groupingBy(group -> group, Collectors.counting()));
    }

    private static PartitionId directory(String account) {
        return new PartitionId(0, PartitionKind.ACCOUNT, account);
    }
}
