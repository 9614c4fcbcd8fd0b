package io.lazuli.storage.chunk.placement;

import static io.lazuli.storage.chunk.placement.LetterTables.nodes;
import static io.lazuli.storage.chunk.placement.LetterTables.table;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.store.MalformedEntryException;
import io.lazuli.testsupport.TestSeed;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What nodes of all versions must agree on. */
class SlotTableRowsTest {

    @Test
    void theHashOfAChunkAndTheOrderOfMembersNeverChange() {
        ChunkId id = new ChunkId(2, 1_700_000_000_000L, 77, 5);

        assertEquals(0x14667FC81F4BF698L, Slots.hash(id));
        assertEquals(664, Slots.of(id));
        assertEquals(nodes("gdeafcb"), table("gd", "a1 b1LEAVING c1 d1 e1 f1 g1").preferenceOrder(7));
    }

    @Test
    void theStoredFormNeverChanges() {
        String golden = "01" + "0000000000000003" + "0000000000000001" + "0000000000000002" + "0002"
                + "000161" + "0003613a31" + "000131" + "0000000040000000" + "0006414354495645"
                + "000162" + "0003623a31" + "000132" + "0000000040000000" + "00044c4f5354"
                + "0200010000".repeat(Slots.COUNT);
        SlotTable table = table("ba", "a1 b2LOST");

        assertEquals(golden, HexFormat.of().formatHex(SlotTableRows.encode(table)));
        assertEquals(table, SlotTableRows.decode(HexFormat.of().parseHex(golden)));
    }

    @Test
    void changedBytesAreRefusedOrMeanAnotherTable() {
        Random random = new Random(TestSeed.get());
        SlotTable table = table("abc", "a1 b2 c3 d3DISPENSABLE");
        byte[] sound = SlotTableRows.encode(table);
        for (int i = 0; i < 200; i++) {
            byte[] truncated = Arrays.copyOf(sound, random.nextInt(sound.length));
            assertThrows(MalformedEntryException.class, () -> SlotTableRows.decode(truncated));
            byte[] changed = sound.clone();
            changed[random.nextInt(200)] ^= (byte) (1 + random.nextInt(255));
            try {
                assertNotEquals(table, SlotTableRows.decode(changed));
            } catch (MalformedEntryException e) {
                assertTrue(e.getMessage().contains("slot table"), e.getMessage());
            }
        }
    }
}
