package io.lazuli.storage.chunk.moves;

import static io.lazuli.storage.chunk.placement.LetterTables.nodes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import org.junit.jupiter.api.Test;

class BacklogTest {

    @Test
    void aLastCopyComesFirstAlsoIfTheListWasFullBefore() {
        Backlog backlog = new Backlog(TestSeed.get());
        List<NodeId> two = nodes("ab");
        for (int i = 0; i < Backlog.MAX_LISTED_MOVES; i++) {
            backlog.add(new Move(Move.Kind.REPAIR, new ChunkId(0, 1_000L * i, i, 0), two, 1));
        }
        Move last = new Move(Move.Kind.REPAIR, new ChunkId(0, Long.MAX_VALUE, 0, 0), nodes("a"), 1);

        backlog.add(last);

        assertEquals(last, backlog.moves().getFirst());
        assertEquals(Backlog.MAX_LISTED_MOVES, backlog.moves().size());
        assertEquals(Backlog.MAX_LISTED_MOVES + 1, backlog.bytes());
    }
}
