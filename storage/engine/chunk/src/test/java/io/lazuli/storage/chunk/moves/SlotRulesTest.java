package io.lazuli.storage.chunk.moves;

import static io.lazuli.storage.chunk.placement.LetterTables.node;
import static io.lazuli.storage.chunk.placement.LetterTables.nodes;
import static io.lazuli.storage.chunk.placement.LetterTables.table;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SlotRulesTest {

    private static final SlotTable RACKS = table("abc", "a1 b2 c3 d1 e2 f3");

    @Test
    void aHolderRepairsBelowThreeCopiesAndRebalancesOtherwise() {
        SlotRules rules = rules(RACKS, 'a', "abcdef", "");

        assertEquals(Optional.of(Move.Kind.REPAIR), rules.decide(on("bc")));
        assertEquals(Optional.of(Move.Kind.REBALANCE), rules.decide(on("bcd")));
        assertEquals(List.of(), rules.witnesses(on("abcdef")));
    }

    @Test
    void aNodeOfItsFaultDomainStandsInForAFullHolderButNotForOneThatRestarts() {
        assertEquals(Optional.of(Move.Kind.REPAIR), rules(RACKS, 'd', "bcdef", "a").decide(on("bc")));
        assertEquals(Optional.empty(), rules(RACKS, 'e', "bcdef", "a").decide(on("bc")));
        assertEquals(Optional.empty(), rules(RACKS, 'd', "bcdef", "a").decide(on("abc")));
        assertEquals(Optional.empty(), rules(RACKS, 'd', "bcdef", "").decide(on("bc")));
    }

    @Test
    void theOnlyCopyInAFaultDomainIsKept() {
        assertEquals(List.of(), rules(RACKS, 'd', "abcdef", "").witnesses(on("bcdef")));
        assertEquals(List.of(), rules(RACKS, 'e', "abcdef", "").witnesses(on("acdef")));
    }

    @Test
    void ofTwoSurplusCopiesOnlyOneReliesOnTheOther() {
        SlotTable table = table("abc", "a1 b2 c3 d4 e5");

        assertNotEquals(rules(table, 'd', "abde", "c").witnesses(on("abde")).isEmpty(),
                rules(table, 'e', "abde", "c").witnesses(on("abde")).isEmpty());
    }

    @Test
    void onlyFewerCopiesAllowsFewerThanThreeWitnessesAndThenTakesAllHolders() {
        assertEquals(List.of(), rules(table("ab", "a1 b2 c3LEAVING"), 'c', "abc", "").witnesses(on("abc")));
        SlotRules dispensable = rules(table("ab", "a1 b2 c3DISPENSABLE"), 'c', "abc", "");
        assertEquals(nodes("ab"), dispensable.witnesses(on("abc")));
        assertEquals(List.of(), dispensable.witnesses(on("ac")));
    }

    private static SlotRules rules(SlotTable table, char self, String withRoom, String full) {
        return new SlotRules(table, 0, node(self),
                nodes(withRoom + full).stream().collect(Collectors.toMap(Function.identity(), nodes(withRoom)::contains)));
    }

    private static Set<NodeId> on(String letters) {
        return Set.copyOf(nodes(letters));
    }
}
