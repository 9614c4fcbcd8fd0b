package io.lazuli.fabric.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.role.delivery.QueueOptions;
import org.junit.jupiter.api.Test;

class QueueFormatTest {

    @Test
    void optionsAreStoredAsEverAndOnlyByRolesWithAQueue() {
        assertTrue(StoredOptions.of("queue", QueueOptions.NONE).isEmpty());

        QueueOptions options = new QueueOptions("orders", 1, 2, true, 3, 4);
        ObjectNode json = StoredOptions.of("queue", options);
        assertEquals("""
                {"queue":{"name":"orders","concurrency":1,"maxAttempts":2,"base64":true,"retryDelayMillis":3,\
                "visibilityTimeoutMillis":4}}""", json.toString());

        QueueOptions ofBlobs = new QueueOptions("", 1, 2, false, 3, 4, "site-*/docs/");
        assertEquals("site-*/docs/", StoredOptions.of("queue", ofBlobs).at("/queue/blobs").asText());
    }
}
