package io.lazuli.storage.store.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.ChecksummedText;
import io.lazuli.storage.store.disk.Ballast;
import io.lazuli.storage.store.disk.DiskCapacity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a store does before any of its replicas opens. */
class CountStartTest {

    @TempDir
    Path directory;

    private String[] own() throws IOException {
        return Files.readAllLines(directory.resolve("starts")).stream()
                .filter(line -> !ChecksummedText.isWrapped(line)).findFirst().orElseThrow().split(" ");
    }

    @Test
    void replicasThatAFormerStartLeftInUseThoughTheyAreOutdatedOpenNoMore() throws IOException {
        Files.createDirectory(directory.resolve("group-2"));
        Files.writeString(directory.resolve("starts"), "5 3 1 77\n");
        assertFalse(new StoreDirectory(directory).countStart(DiskCapacity.unlimited(), new FormatLevel(), false).isOutdated());
        assertFalse(Files.exists(directory.resolve("group-2")));
        assertTrue(Files.exists(directory.resolve("outdated-2")));
        assertNotEquals("5", own()[0], "to its peers it is another store now");
    }

    @Test
    void aDiskWithoutAnyRoomGetsThatOfTheBallastFirst() throws IOException {
        Path ballast = Files.write(directory.resolve(Ballast.FILE), new byte[1]);
        new StoreDirectory(directory).countStart(new DiskCapacity(() -> 0, 1 << 20), new FormatLevel(), false);
        assertFalse(Files.exists(ballast));
    }

    @Test
    void otherReplicasStay() throws IOException {
        Files.createDirectory(directory.resolve("group-2"));
        Files.writeString(directory.resolve("starts"), "5 3 0 77\n");
        new StoreDirectory(directory).countStart(DiskCapacity.unlimited(), new FormatLevel(), false);
        assertTrue(Files.exists(directory.resolve("group-2")));
        assertEquals("5", own()[0]);
        assertEquals("4", own()[1]);
    }
}
