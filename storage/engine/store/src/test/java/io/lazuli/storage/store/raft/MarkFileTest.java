package io.lazuli.storage.store.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.storage.store.raft.StoredLog.Position;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkFileTest {

    private static final LogMark FIRST = new LogMark(1, 2, 3, 4, new Position(5, 6), new Position(7, 8));

    @TempDir
    Path raft;

    @Test
    void theStoredFormStaysAsReleased() {
        assertEquals("01" + "0000000000000001" + "00000002" + "0000000000000003" + "00000004"
                + "0000000000000005" + "0000000000000006" + "0000000000000007" + "0000000000000008",
                HexFormat.of().formatHex(FIRST.encode(), 0, LogMark.BYTES - Integer.BYTES));
    }

    @Test
    void aChangedBitAnywhereIsNoticed() {
        for (int bit = 0; bit < LogMark.BYTES * Byte.SIZE; bit++) {
            byte[] bytes = FIRST.encode();
            bytes[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertTrue(LogMark.decode(bytes, 0).isEmpty(), "bit " + bit);
        }
    }

    @Test
    void aLoweredMarkNeverComesBackWhateverAPowerCutDoesToTheLiveSlot() throws IOException {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        Path file = raft.resolve(MarkFile.NAME);
        Path cut = Files.createDirectory(raft.resolve("cut"));
        try (MarkFile mark = MarkFile.create(raft, FIRST)) {
            long index = FIRST.synced().index();
            for (int step = 0; step < 50; step++) {
                index += 1 + random.nextInt(10);
                mark.synced(new Position(5, index));
                assertEquals(index, MarkFile.read(raft).orElseThrow().synced().index(), "after a kill, seed " + seed);
                byte[] before = Files.readAllBytes(file);
                index -= random.nextInt(3);
                mark.lower(new Position(5, index));
                byte[] left = Files.readAllBytes(file);
                int live = 2 * MarkFile.SLOT_BYTES;
                System.arraycopy(before, live, left, live, LogMark.BYTES);
                Arrays.fill(left, live + random.nextInt(2 * LogMark.BYTES), left.length, (byte) 0);
                Files.write(cut.resolve(MarkFile.NAME), left);
                assertEquals(index, MarkFile.read(cut).orElseThrow().synced().index(), "seed " + seed);
            }
        }
    }

    @Test
    void aFileWithoutAValidSlotIsDamaged() throws IOException {
        Files.write(raft.resolve(MarkFile.NAME), new byte[3 * MarkFile.SLOT_BYTES]);
        assertThrows(DamagedFileException.class, () -> MarkFile.read(raft));
    }
}
