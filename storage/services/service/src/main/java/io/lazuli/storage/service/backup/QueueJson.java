package io.lazuli.storage.service.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.queue.ExportedMessage;
import io.lazuli.storage.partition.queue.QueueClock;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Queues and messages in the backup format. What cannot be read throws {@link IllegalArgumentException}. */
final class QueueJson {

    private QueueJson() {}

    static ObjectNode properties(Map<String, String> metadata, List<AccessPolicy> policies, QueueClock clock) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ObjectNode names = json.putObject("metadata");
        new TreeMap<>(metadata).forEach(names::put);
        ArrayNode list = json.putArray("accessPolicies");
        policies.forEach(policy -> list.addObject()
                .put("id", policy.id()).put("start", policy.start())
                .put("expiry", policy.expiry()).put("permission", policy.permission()));
        json.putObject("clock").put("time", iso(clock.timeMillis())).put("date", iso(clock.dateMillis()));
        return json;
    }

    static Map<String, String> metadata(ObjectNode properties) {
        Map<String, String> metadata = new TreeMap<>();
        properties.path("metadata").properties().forEach(pair -> metadata.put(pair.getKey(), pair.getValue().asText()));
        // The queue of a role that takes blobs may now lack messages that its cursors have passed.
        metadata.remove(BlobFeed.QUEUE_MARK);
        return metadata;
    }

    static List<AccessPolicy> policies(ObjectNode properties) {
        List<AccessPolicy> policies = new ArrayList<>();
        for (JsonNode policy : properties.path("accessPolicies")) {
            policies.add(new AccessPolicy(text(policy, "id"), policy.path("start").textValue(), policy.path("expiry").textValue(),
                    policy.path("permission").textValue()));
        }
        return policies;
    }

    static QueueClock clock(ObjectNode properties) {
        return new QueueClock(millis(properties.path("clock"), "time"), millis(properties.path("clock"), "date"));
    }

    static ObjectNode value(ExportedMessage message) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", message.messageId());
        String text = new String(message.text(), StandardCharsets.UTF_8);
        if (Arrays.equals(text.getBytes(StandardCharsets.UTF_8), message.text())) {
            json.put("text", text);
        } else {
            json.put("textBase64", Base64.getEncoder().encodeToString(message.text()));
        }
        json.put("insertedAt", iso(message.insertedAtMillis()));
        message.expiresAtMillis().ifPresent(millis -> json.put("expiresAt", iso(millis)));
        message.visibleAtMillis().ifPresent(millis -> json.put("visibleAt", iso(millis)));
        json.put("dequeueCount", message.dequeueCount()).put("popReceipt", message.popReceipt());
        if (!message.error().isEmpty()) {
            json.put("error", message.error());
        }
        if (message.pausedMillis() != 0) {
            json.put("pausedMillis", message.pausedMillis());
        }
        return json;
    }

    static ExportedMessage message(ObjectNode value) {
        byte[] text = value.has("textBase64")
                ? Base64.getDecoder().decode(text(value, "textBase64"))
                : text(value, "text").getBytes(StandardCharsets.UTF_8);
        return new ExportedMessage(text(value, "id"), text(value, "popReceipt"), text, value.path("error").asText(""),
                millis(value, "insertedAt"), millisIfAny(value, "expiresAt"), millisIfAny(value, "visibleAt"),
                value.path("dequeueCount").asInt(), value.path("pausedMillis").asLong());
    }

    private static String iso(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    private static OptionalLong millisIfAny(JsonNode json, String name) {
        return json.hasNonNull(name) ? OptionalLong.of(millis(json, name)) : OptionalLong.empty();
    }

    private static long millis(JsonNode json, String name) {
        try {
            return Instant.parse(text(json, name)).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException("'" + name + "' is not a time: " + json.path(name), e);
        }
    }

    private static String text(JsonNode json, String name) {
        if (!json.path(name).isTextual()) {
            throw new IllegalArgumentException("'" + name + "' is missing or not a text");
        }
        return json.path(name).textValue();
    }
}
