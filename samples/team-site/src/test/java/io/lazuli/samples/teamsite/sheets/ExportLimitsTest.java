package io.lazuli.samples.teamsite.sheets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Refusal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ExportLimitsTest {
    @Test
    void onePersonCannotTakeAllTurns() {
        Turns turns = new Turns(2, "download");
        assertEquals("sent", turns.take("ada", 1, () -> {
            assertEquals(503, assertThrows(Refusal.class, () -> turns.take("ada", 1, () -> "sent")).status());
            return turns.take("bob", 1, () -> "sent");
        }));
        assertEquals("sent", turns.take("ada", 1, () -> "sent"));
    }

    @Test
    void aDownloadThatCrawlsIsEnded() {
        byte[] file = new byte[1 << 20];
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        // The client takes one byte in a second.
        assertThrows(IOException.class,
                () -> ExportPages.send(new ByteArrayInputStream(file), out, () -> Instant.ofEpochSecond(out.size())));
        assertTrue(out.size() < file.length);
    }
}
