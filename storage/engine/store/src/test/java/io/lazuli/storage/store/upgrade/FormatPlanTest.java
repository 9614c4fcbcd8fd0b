package io.lazuli.storage.store.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatRange;
import io.lazuli.storage.store.upgrade.FormatPlan.Members;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FormatPlanTest {

    private static final FormatRange OLD = new FormatRange(2, 2);
    private static final FormatRange NEW = new FormatRange(2, 3);
    private static final Optional<Set<String>> ABC = Optional.of(Set.of("a:1", "b:1", "c:1"));

    @Test
    void theLevelRisesWhenTheLastNodeUnderstandsTheNext() {
        Members mixed = members(Map.of("a:1", NEW, "b:1", NEW, "c:1", OLD));
        FormatRow before = FormatPlan.next(new FormatRow(2, Map.of()), mixed, ABC);
        assertEquals(new FormatRow(2, mixed.storage()), before);
        assertFalse(FormatPlan.isDue(before, mixed));
        Members all = members(Map.of("a:1", NEW, "b:1", NEW, "c:1", NEW));
        assertTrue(FormatPlan.isDue(before, all));
        FormatRow after = FormatPlan.next(before, all, ABC);
        assertEquals(new FormatRow(3, all.storage()), after);
        assertFalse(FormatPlan.isDue(after, all));
    }

    @Test
    void aVoterThatIsSwitchedOffCountsAsLastSeen() {
        FormatRow row = new FormatRow(2, Map.of("a:1", NEW, "b:1", NEW, "c:1", OLD));
        Members others = members(Map.of("a:1", NEW, "b:1", NEW));
        assertEquals(row, FormatPlan.next(row, others, ABC));
        FormatRow seenNew = new FormatRow(2, Map.of("a:1", NEW, "b:1", NEW, "c:1", NEW));
        assertEquals(3, FormatPlan.next(seenNew, others, ABC).level());
    }

    @Test
    void aVoterThatHasNeverAnnouncedAnythingHoldsTheLevel() {
        Members others = members(Map.of("a:1", NEW, "b:1", NEW));
        assertEquals(2, FormatPlan.next(new FormatRow(2, Map.of()), others, ABC).level());
    }

    @Test
    void aGroupWhoseVotersAreNotKnownHoldsTheLevelAndNobodyIsForgotten() {
        FormatRow row = new FormatRow(2, Map.of("a:1", OLD, "b:1", OLD));
        FormatRow expected = new FormatRow(2, Map.of("a:1", NEW, "b:1", OLD));
        assertEquals(expected, FormatPlan.next(row, members(Map.of("a:1", NEW)), Optional.empty()));
    }

    @Test
    void aNodeThatComesBackWithAnEmptyDiskAndAnotherVersionCountsAsItIsNow() {
        FormatRow row = new FormatRow(2, Map.of("a:1", NEW, "b:1", NEW, "c:1", OLD));
        assertEquals(3, FormatPlan.next(row, members(Map.of("a:1", NEW, "b:1", NEW, "c:1", NEW)), ABC).level());
        FormatRow allNew = new FormatRow(2, Map.of("a:1", NEW, "b:1", NEW, "c:1", NEW));
        assertEquals(2, FormatPlan.next(allNew, members(Map.of("a:1", NEW, "b:1", NEW, "c:1", OLD)), ABC).level());
    }

    @Test
    void aNodeThatWasReplacedAndRemovedIsForgotten() {
        FormatRow row = new FormatRow(2, Map.of("a:1", NEW, "b:1", NEW, "c:1", OLD));
        Members now = members(Map.of("a:1", NEW, "b:1", NEW, "d:1", NEW));
        Optional<Set<String>> voters = Optional.of(Set.of("a:1", "b:1", "d:1"));
        assertEquals(new FormatRow(3, now.storage()), FormatPlan.next(row, now, voters));
    }

    @Test
    void aMemberWithoutReplicasCountsAsWell() {
        Members now = new Members(Map.of("a:1", NEW), List.of(OLD));
        assertEquals(2, FormatPlan.next(new FormatRow(2, Map.of()), now, Optional.of(Set.of("a:1"))).level());
    }

    @Test
    void theLevelNeverGoesBack() {
        FormatRow row = new FormatRow(3, Map.of("a:1", NEW));
        assertEquals(3, FormatPlan.next(row, members(Map.of("a:1", OLD)), Optional.of(Set.of("a:1"))).level());
    }

    private static Members members(Map<String, FormatRange> storage) {
        return new Members(storage, List.of());
    }
}
