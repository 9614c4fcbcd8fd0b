package io.lazuli.storage.partition.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.ReleasedRows;
import io.lazuli.storage.partition.properties.AccessTier;
import io.lazuli.storage.partition.properties.BlobKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Blobs that released versions stored are read and changed for ever; also those that would have had their time long
 * ago.
 */
class ReleasedBlobRowsTest {

    private final BlobDriver driver = new BlobDriver();

    {
        driver.rows.putAll(new ReleasedRows("format-1-rows.txt", "bdevstoreaccount1-1").all());
        driver.nowMillis = TimeUnit.HOURS.toMillis(1) + driver.current("gone").deleted().sinceMillis();
    }

    @Test
    void propertiesAndContentsOfFormat1AreRead() {
        BlobState small = driver.current("small.txt");
        assertEquals("small", text(small));
        assertEquals("text/plain", small.headers().contentType());
        assertEquals("de", small.headers().contentLanguage());
        assertEquals(Map.of("stage", "final"), small.tags());
        assertEquals(List.of("x y"), List.copyOf(small.metadata().values()));
        assertEquals(AccessTier.COOL, small.tier());

        assertEquals("second", text(driver.current("changed")));
        List<Long> snapshots = driver.snapshots("changed");
        assertEquals(1, snapshots.size());
        assertEquals("first", text(driver.state(BlobRows.snapshotKey("changed", snapshots.getFirst()))));

        BlobState leased = driver.current("leased");
        assertEquals("11111111-2222-3333-4444-555555555555", leased.lease().id());
        driver.refused(StorageErrorCode.LEASE_ID_MISSING,
                driver.delete("leased", BlobCommand.Delete.DeleteSnapshots.NONE, BlobDriver.RETENTION));

        BlobContent.Blocks large = (BlobContent.Blocks) driver.current("Ordner/größer 100%.bin").content();
        assertEquals(List.of(100_000L, 100_000L, 100_000L),
                driver.blocks("Ordner/größer 100%.bin", large).stream().map(block -> block.run().lengthBytes()).toList());
        BlobContent.Blocks log = (BlobContent.Blocks) driver.current("log").content();
        assertEquals(BlobKind.APPEND, driver.current("log").kind());
        assertEquals(20, driver.blocks("log", log).size());
        assertEquals(150, log.lengthBytes());
        BlobContent.Pages disk = (BlobContent.Pages) driver.current("disk").content();
        assertEquals(1 << 20, disk.lengthBytes());
        assertEquals(List.of(8192L, (1L << 20) - 512),
                driver.extents("disk", disk).stream().map(PageMap.Extent::offset).toList());
    }

    @Test
    void aBlobDeletedInFormat1ComesBackWithinItsRetention() {
        assertFalse(driver.current("gone").exists());
        driver.nowMillis += TimeUnit.DAYS.toMillis(29);
        driver.tidy("gone").ifPresent(driver::done);
        driver.done(driver.undelete("gone"));
        assertEquals("deleted but kept", text(driver.current("gone")));
    }

    @Test
    void aBlobDeletedInFormat1EndsWithItsRetention() {
        driver.nowMillis += TimeUnit.DAYS.toMillis(30);
        driver.done(driver.tidy("gone").orElseThrow());
        assertNull(driver.current("gone"));
    }

    @Test
    void blocksStagedInFormat1AreCommitted() {
        UncommittedBlocks uncommitted = UncommittedBlocks.decode(driver.rows.get(BlobRows.uncommittedKey("staged")));
        assertEquals(1, uncommitted.puts());
        byte[] id = "a1".getBytes(StandardCharsets.UTF_8);
        byte[] key = BlobRows.uncommittedBlockKey("staged", uncommitted.session(), id);
        BlockRef block = new BlockRef(id, BlobRows.run(driver.rows.get(key)));
        assertEquals(70_000, block.run().lengthBytes());
        driver.done(new BlobCommand.CommitBlocks(
                "staged", BlobDriver.DRAFT, List.of(block), driver.changeOf("staged"),
                BlobConditions.NONE, BlobDriver.RETENTION));
        assertEquals(70_000, driver.current("staged").lengthBytes());
    }

    @Test
    void blocksStagedInFormat1GoAfterAWeek() {
        assertTrue(driver.tidy("staged").isEmpty());
        driver.nowMillis += TimeUnit.DAYS.toMillis(7);
        driver.done(driver.tidy("staged").orElseThrow());
        assertNull(driver.current("staged"));
    }

    private String text(BlobState state) {
        return new String(driver.bytes(state), StandardCharsets.UTF_8);
    }
}
