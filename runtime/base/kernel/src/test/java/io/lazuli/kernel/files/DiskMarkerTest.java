package io.lazuli.kernel.files;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskMarkerTest {

    private final Random random = new Random(TestSeed.get());

    @Test
    void markersAndInventoriesAreReadAsWrittenAndNoTextBreaksTheParsers() {
        for (int round = 0; round < 500; round++) {
            DiskMarker owned = DiskMarker.blank(id()).ownedBy(id(), new DiskMarker.Owner(id(), word(), word(), word()));
            for (DiskMarker marker : List.of(owned, owned.withoutOwner(), DiskMarker.blank(id()))) {
                assertEquals(Optional.of(marker), DiskMarker.parse(marker.text()));
                assertDoesNotThrow(() -> DiskMarker.parse(spoil(marker.text())));
            }
            DiskInventory inventory = new DiskInventory(id(), id(), Map.of(id(), word(), id(), word()));
            assertEquals(Optional.of(inventory), DiskInventory.parse(inventory.text()));
            assertDoesNotThrow(() -> DiskInventory.parse(spoil(inventory.text())));
        }
    }

    @Test
    void theStoredFormsStayReadable() {
        String ids = "1 " + new UUID(0, 1) + " " + new UUID(0, 2) + " " + new UUID(0, 3);
        assertEquals(Optional.of(DiskMarker.blank(new UUID(0, 1))
                        .ownedBy(new UUID(0, 2), new DiskMarker.Owner(new UUID(0, 3), "n", "h:1", "/a b"))),
                DiskMarker.parse(ids + " n h%3A1 %2Fa+b"));
        assertEquals(Optional.of(new DiskInventory(new UUID(0, 1), new UUID(0, 2), Map.of(new UUID(0, 3), "/a"))),
                DiskInventory.parse(ids + " %2Fa"));
    }

    @Test
    void oneSoundCopyOfAMarkerIsEnough(@TempDir Path root) throws IOException {
        DiskDirectory disk = new DiskDirectory(root);
        DiskMarker marker = DiskMarker.blank(new UUID(0, 0));
        disk.write(marker);
        Path file = root.resolve("lazuli-disk");
        Files.writeString(file, Files.readString(file).replaceFirst("0", "7"));
        assertEquals(Optional.of(marker), disk.marker());
        assertFalse(disk.hasMarker(marker));
    }

    private String spoil(String text) {
        return text.substring(0, random.nextInt(text.length())) + word() + text.substring(random.nextInt(text.length()));
    }

    private String word() {
        return random.ints(random.nextInt(12), 0, 300).mapToObj(Character::toString).collect(Collectors.joining());
    }

    private UUID id() {
        return new UUID(random.nextLong(), random.nextLong());
    }
}
