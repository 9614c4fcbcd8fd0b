package io.lazuli.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Events that released versions stored are read for ever. */
class ReleasedEventTest {

    @Test
    void anEventOfFormat1IsRead() throws IOException {
        StoredEvent event;
        try (InputStream in = ReleasedEventTest.class.getResourceAsStream("/released/format-1-event.hex")) {
            String hex = new String(in.readAllBytes(), StandardCharsets.US_ASCII).replaceAll("\\s", "");
            event = StoredEvent.decode(HexFormat.of().parseHex(hex));
        }
        assertEquals("863c4b4d-70c2-48db-8758-b3f3af918df8", event.writerUuid());
        assertEquals(List.of(), event.tags());
        assertEquals("deployed/1", event.payload().manifest());
        assertEquals(1_400_001, event.payload().serializerId());
        assertTrue(new String(event.payload().bytes(), StandardCharsets.UTF_8).contains("\"visibility-seconds\":\"20\""));
    }
}
