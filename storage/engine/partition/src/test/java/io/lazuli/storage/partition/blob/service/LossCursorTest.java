package io.lazuli.storage.partition.blob.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.partition.blob.BlobRows;
import io.lazuli.testsupport.TestSeed;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LossCursorTest {

    private final Random random = new Random(TestSeed.get());

    @Test
    void aMarkerKeepsTheWholeCursor() {
        for (int i = 0; i < 200; i++) {
            LossCursor cursor = randomCursor();
            LossCursor parsed = LossCursor.parse(cursor.marker());

            assertArrayEquals(cursor.row(), parsed.row());
            assertEquals(cursor, parsed.at(cursor.row(), parsed.chunk(), parsed.unfinished()));
        }
    }

    @Test
    void aDamagedMarkerIsAnotherPlaceOrIsRefusedAsInvalid() {
        int refused = 0;
        for (int i = 0; i < 1_000; i++) {
            StringBuilder marker = new StringBuilder(randomCursor().marker());
            marker.setCharAt(random.nextInt(marker.length()), (char) random.nextInt(128));
            marker.setLength(random.nextBoolean() ? marker.length() : random.nextInt(marker.length()));
            try {
                assertTrue(LossCursor.parse(marker.toString()).chunk() >= 0);
            } catch (StorageException e) {
                assertEquals(StorageErrorCode.INVALID_MARKER, e.error());
                refused++;
            }
        }
        assertTrue(refused > 0);
    }

    private LossCursor randomCursor() {
        int length = random.nextInt(10) == 0 ? BlobLimits.MAX_NAME_CHARS : random.nextInt(1, 5);
        String name = new String(random.ints(length, 1, Character.MIN_SURROGATE).toArray(), 0, length);
        LostBlob blob =
                new LostBlob("shop", "$web", name, random.nextBoolean(), Set.of(LostBlob.Part.CURRENT, LostBlob.Part.VERSION));
        return new LossCursor("shop", "$web\0", random.nextLong(), BlobRows.snapshotKey(name, random.nextLong()),
                random.nextLong(Long.MAX_VALUE), random.nextBoolean() ? Optional.of(blob) : Optional.empty());
    }
}
