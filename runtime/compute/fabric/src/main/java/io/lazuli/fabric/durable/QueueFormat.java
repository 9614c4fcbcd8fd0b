package io.lazuli.fabric.durable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.role.delivery.QueueOptions;

/** The stored form of {@link QueueOptions}, within a role's options. A role without a queue stores nothing. */
final class QueueFormat {

    private QueueFormat() {}

    static void writeOptions(ObjectNode options, QueueOptions queue) {
        if (!queue.equals(QueueOptions.NONE)) {
            ObjectNode json = options.putObject("queue").put("name", queue.name()).put("concurrency", queue.concurrency())
                    .put("maxAttempts", queue.maxAttempts()).put("base64", queue.base64())
                    .put("retryDelayMillis", queue.retryDelayMillis())
                    .put("visibilityTimeoutMillis", queue.visibilityTimeoutMillis());
            if (queue.takesBlobs()) {
                json.put("blobs", queue.blobs());
            }
        }
    }

    static QueueOptions options(JsonNode options) {
        JsonNode json = options.get("queue");
        return json == null ? QueueOptions.NONE : new QueueOptions(
                DurableFormat.text(json, "name"), (int) DurableFormat.number(json, "concurrency"),
                (int) DurableFormat.number(json, "maxAttempts"), DurableFormat.field(json, "base64").asBoolean(),
                DurableFormat.number(json, "retryDelayMillis"), DurableFormat.number(json, "visibilityTimeoutMillis"),
                json.path("blobs").asText());
    }
}
