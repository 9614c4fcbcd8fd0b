package io.lazuli.fabric.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.role.delivery.QueueOptions;
import org.junit.jupiter.api.Test;

class QueueFormatTest {

    @Test
    void optionsAreStoredAsEverAndOnlyByRolesWithAQueue() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        QueueFormat.writeOptions(json, QueueOptions.NONE);
        assertTrue(json.isEmpty());
        assertEquals(QueueOptions.NONE, QueueFormat.options(json));

        QueueOptions options = new QueueOptions("orders", 1, 2, true, 3, 4);
        QueueFormat.writeOptions(json, options);
        assertEquals("""
                {"queue":{"name":"orders","concurrency":1,"maxAttempts":2,"base64":true,"retryDelayMillis":3,\
                "visibilityTimeoutMillis":4}}""", json.toString());
        assertEquals(options, QueueFormat.options(json));

        QueueOptions ofBlobs = new QueueOptions("", 1, 2, false, 3, 4, "site-*/docs/");
        QueueFormat.writeOptions(json, ofBlobs);
        assertEquals(ofBlobs, QueueFormat.options(json));
    }
}
