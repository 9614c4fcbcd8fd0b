package io.lazuli.storage.chunk.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.testsupport.TestSeed;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DiskSharesTest {

    private final Random random = new Random(TestSeed.get());

    @Test
    void newChunksGoToDisksByTheirRoom() {
        DiskStatus small = disk("/a", 1L << 30, 0);
        DiskStatus large = disk("/b", 3L << 30, 0);
        long onLarge = random.longs(10_000).mapToObj(nonce -> new ChunkId(0, 1, nonce, 0))
                .filter(id -> DiskShares.rank(id, large) < DiskShares.rank(id, small)).count();
        assertEquals(7_500, onLarge, 300);
    }

    @Test
    void movesMakeTwoDisksEvenAndAreNeverUndone() {
        for (int round = 0; round < 1_000; round++) {
            long fromBytes = random.nextLong(1L << 30, 1L << 44);
            long toBytes = random.nextLong(1L << 30, 1L << 44);
            DiskStatus from = disk("/a", fromBytes, random.nextLong(fromBytes));
            DiskStatus to = disk("/b", toBytes, 0);
            for (long bytes = DiskShares.bytesToMove(from, to); bytes > 0; bytes = DiskShares.bytesToMove(from, to)) {
                from = disk("/a", fromBytes, from.usedBytes() - bytes);
                to = disk("/b", toBytes, to.usedBytes() + bytes);
                assertEquals(0, DiskShares.bytesToMove(to, from));
            }
            assertEquals(DiskShares.fillLevel(from), DiskShares.fillLevel(to), DiskShares.TOLERANCE);
        }
    }

    private static DiskStatus disk(String path, long capacityBytes, long usedBytes) {
        return new DiskStatus(path, DiskStatus.State.IN_USE, "", path, capacityBytes - usedBytes, 0, usedBytes, 0);
    }
}
