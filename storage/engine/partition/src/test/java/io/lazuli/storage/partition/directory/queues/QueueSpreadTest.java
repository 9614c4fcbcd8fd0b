package io.lazuli.storage.partition.directory.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry.State;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueueSpreadTest {

    private final Random random = new Random(1);
    private int created;

    @Test
    void queuesOfOneGroupAreSpreadOverAllWithAsFewMovesAsPossible() {
        QueueSpread spread = spread(group -> true, 10, 0, 0, 0);
        Map<Integer, Integer> moves = new HashMap<>();
        Set<String> queues = new HashSet<>();
        for (Optional<QueueSpread.Move> move = spread.next(); move.isPresent(); move = spread.next()) {
            assertEquals(0, move.get().from().group());
            assertTrue(queues.add(move.get().queue()));
            moves.merge(move.get().group(), 1, Integer::sum);
            spread.moved(move.get());
        }
        assertEquals(7, queues.size());
        assertEquals(Set.of(1, 2, 3), moves.keySet());
        assertFalse(spread.isUneven());
    }

    @Test
    void nothingMovesWhileGroupsDifferByOne() {
        assertEquals(Optional.empty(), spread(group -> true, 3, 2, 3).next());
        assertEquals(Optional.empty(), spread(group -> true, 1, 0, 0).next());
        assertTrue(spread(group -> true, 3, 1, 3).next().isPresent());
    }

    @Test
    void nothingMovesToAGroupWithoutRoom() {
        QueueSpread spread = spread(group -> group != 1, 5, 0, 4);
        assertEquals(Optional.empty(), spread.next());
        assertTrue(spread.isUneven());
    }

    @Test
    void aQueueThatStaysIsNotAskedAgainAndOthersMove() {
        QueueSpread spread = spread(group -> true, 10, 0);
        Set<String> asked = new HashSet<>();
        for (int i = 0; i < QueueSpread.MAX_STAYED; i++) {
            assertTrue(asked.add(spread.next().orElseThrow().queue()));
            spread.stayed();
        }
        assertEquals(Optional.empty(), spread.next());
    }

    @Test
    void aQueueThatIsNotLiveCountsAndStays() {
        QueueSpread spread = new QueueSpread(List.of(0, 1), group -> true, random::nextInt);
        for (State state : List.of(State.CREATING, State.DELETING)) {
            PartitionId partition = PartitionId.parse("0.q.account-" + ++created);
            spread.add("q" + state, new DirectoryEntry(state, partition, Map.of(), List.of()));
        }
        assertTrue(spread.isUneven());
        assertEquals(Optional.empty(), spread.next());
    }

    @Test
    void accountsWithFewQueuesDoNotAllChooseTheSameGroup() {
        Set<Integer> chosen = new HashSet<>();
        for (int i = 0; i < 50; i++) {
            chosen.add(spread(group -> true, 2, 0, 0, 0).next().orElseThrow().group());
        }
        assertEquals(Set.of(1, 2, 3), chosen);
    }

    /** Many queues: those that are asked differ from look to look. */
    @Test
    void candidatesArePickedByChance() {
        Set<String> first = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            created = 0;
            first.add(spread(group -> true, 1_000, 0).next().orElseThrow().queue());
        }
        assertTrue(first.size() > 10, first::toString);
    }

    private QueueSpread spread(IntPredicate takesQueues, int... queuesOfGroups) {
        List<Integer> groups = IntStream.range(0, queuesOfGroups.length).boxed().toList();
        QueueSpread spread = new QueueSpread(groups, takesQueues, random::nextInt);
        for (int group : groups) {
            for (int i = 0; i < queuesOfGroups[group]; i++) {
                created++;
                PartitionId partition = PartitionId.parse(group + ".q.account-" + created);
                spread.add("q" + created, new DirectoryEntry(State.LIVE, partition, Map.of(), List.of()));
            }
        }
        return spread;
    }
}
