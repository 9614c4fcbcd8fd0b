package io.lazuli.storage.chunk.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.NodeWarnings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {

    private static final long RESERVE_BYTES = 1 << 20;

    private final AtomicLong freeBytes = new AtomicLong(100 * RESERVE_BYTES);

    @Test
    void aWriteThatFailsWithoutRoomMeansAFullDiskInAnyLanguage() throws IOException {
        DiskSpace space = new DiskSpace(freeBytes::get, RESERVE_BYTES, 0);
        freeBytes.set(0);
        space.failed(new IOException("Auf dem Gerät ist kein Speicherplatz mehr verfügbar"));
        assertTrue(space.isFull());
    }

    @Test
    void tooFewFileDescriptorsMeanNoFailingDisk() throws IOException {
        DiskSpace space = new DiskSpace(freeBytes::get, RESERVE_BYTES, 0);
        SyncHealth health = new SyncHealth();
        IOException shortage = new IOException("Too many open files in system");
        for (int i = 0; i < 5; i++) {
            space.failed(shortage);
            health.failed(shortage, i);
        }
        assertEquals("", space.notWritable());
        assertTrue(health.failure().isEmpty());
    }

    @Test
    void anotherErrorOnADiskWithRoomMeansAFailingDisk() throws IOException {
        DiskSpace space = new DiskSpace(freeBytes::get, RESERVE_BYTES, 0);
        space.failed(new IOException("Eingabe-/Ausgabefehler"));
        assertFalse(space.isFull());
        assertEquals("disk failing: Eingabe-/Ausgabefehler", space.notWritable());
    }

    @Test
    void besideFurtherDisksChunksLeaveTwiceTheReserveOfRowsAlsoOnASmallDisk(@TempDir Path directory) throws IOException {
        long totalBytes = DataDisk.of(directory).totalBytes();
        LocalSettings settings = new LocalSettings(
                8 << 20, 1, 64 << 20, 4_096, 1, 1_000, 0, 1 << 20, totalBytes, 1_000, 50, 1, 1, 1_000, totalBytes);

        try (DiskChunks chunks = DiskChunks.openBesideFurtherDisks(directory, settings, Clock.system(), new NodeWarnings())) {
            assertEquals(0.5, (double) chunks.disks().getFirst().reserveBytes() / totalBytes, 0.01);
        }
    }
}
