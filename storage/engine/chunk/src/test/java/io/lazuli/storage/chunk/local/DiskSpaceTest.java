package io.lazuli.storage.chunk.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DiskSpaceTest {

    private static final long RESERVE_BYTES = 1 << 20;

    private final AtomicLong freeBytes = new AtomicLong(100 * RESERVE_BYTES);

    @Test
    void aWriteThatFailsWithoutRoomMeansAFullDiskInAnyLanguage() throws IOException {
        DiskSpace space = new DiskSpace(freeBytes::get, RESERVE_BYTES);
        freeBytes.set(0);
        space.failed(new IOException("Auf dem Gerät ist kein Speicherplatz mehr verfügbar"));
        assertTrue(space.isFull());
    }

    @Test
    void anotherErrorOnADiskWithRoomMeansAFailingDisk() throws IOException {
        DiskSpace space = new DiskSpace(freeBytes::get, RESERVE_BYTES);
        space.failed(new IOException("Eingabe-/Ausgabefehler"));
        assertFalse(space.isFull());
        assertEquals("disk failing: Eingabe-/Ausgabefehler", space.notWritable());
    }
}
