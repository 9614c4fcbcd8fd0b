package io.lazuli.fabric.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.fabric.state.ShardRecord;
import io.lazuli.storage.journal.JournalExport;
import io.lazuli.storage.journal.JournalImport;
import io.lazuli.storage.journal.JournalRecord;
import io.lazuli.storage.journal.StoredEvent;
import io.lazuli.storage.journal.StoredPayload;
import io.lazuli.storage.store.Row;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The entries of a deployment's journals: events, parts of snapshots, highest sequence numbers and reminders. */
final class JournalJson {

    private JournalJson() {}

    static Entry entry(JournalExport.Located journal, JournalRecord record) {
        return entry(journal.journal(), head(journal), record);
    }

    static Entry entry(JournalExport.Located shard, ShardRecord record) {
        ObjectNode json = head(shard).put("entity", record.key());
        String key = shard.journal() + "/" + record.key();
        return switch (record) {
            case ShardRecord.OfJournal part -> entry(key, json, part.record());
            case ShardRecord.Reminder reminder -> {
                json.put("type", "reminder").put("reminder", reminder.name())
                        .put("due", Instant.ofEpochMilli(reminder.dueMillis()).toString()).put("attempts", reminder.attempts());
                putBytes(json.putObject("command"), reminder.command());
                yield new Entry(key + "/reminder/" + reminder.name(), json);
            }
        };
    }

    private static ObjectNode head(JournalExport.Located journal) {
        return JsonNodeFactory.instance.objectNode().put("journal", journal.journal()).put("name", journal.name());
    }

    private static Entry entry(String key, ObjectNode json, JournalRecord record) {
        json.put("sequenceNr", record.sequenceNr());
        return switch (record) {
            case JournalRecord.Event numbered -> {
                StoredEvent event = numbered.event();
                json.put("type", "event").put("timestampMillis", event.timestampMillis()).put("writer", event.writerUuid())
                        .put("adapterManifest", event.adapterManifest());
                event.tags().forEach(json.putArray("tags")::add);
                yield new Entry(key + "/event/" + record.sequenceNr(), withPayloads(json, event.payload(), event.metadata()));
            }
            case JournalRecord.Highest highest -> new Entry(key + "/highest", json.put("type", "highest"));
            case JournalRecord.SnapshotPart part -> {
                json.put("type", "snapshot").put("timestampMillis", part.timestampMillis()).put("part", part.part())
                        .put("lengthBytes", part.lengthBytes());
                yield new Entry(key + "/snapshot/" + record.sequenceNr() + "/" + part.part(),
                        withPayloads(json, part.payload(), part.metadata()));
            }
        };
    }

    /** One for each journal among the entries. */
    static List<JournalImport.Batch> batches(List<Entry> entries) {
        Map<String, JournalImport.Batch> byJournal = new LinkedHashMap<>();
        for (Entry entry : entries) {
            JsonNode json = entry.value();
            byJournal.computeIfAbsent(text(json, "journal"),
                    journal -> new JournalImport.Batch(journal, text(json, "name"), new ArrayList<>())).rows().addAll(rows(json));
        }
        return List.copyOf(byJournal.values());
    }

    private static List<Row> rows(JsonNode json) {
        if (!JournalExport.isShard(text(json, "journal"))) {
            return record(json).rows();
        }
        return text(json, "type").equals("reminder")
                ? new ShardRecord.Reminder(
                        text(json, "entity"), text(json, "reminder"), Instant.parse(text(json, "due")).toEpochMilli(),
                        json.required("attempts").asInt(), bytes(json.required("command"))).rows()
                : new ShardRecord.OfJournal(text(json, "entity"), record(json)).rows();
    }

    private static JournalRecord record(JsonNode json) {
        long sequenceNr = json.required("sequenceNr").asLong();
        Optional<StoredPayload> metadata = Optional.ofNullable(json.get("metadata")).map(JournalJson::payload);
        return switch (text(json, "type")) {
            case "event" -> {
                List<String> tags = new ArrayList<>();
                json.required("tags").forEach(tag -> tags.add(tag.asText()));
                yield new JournalRecord.Event(sequenceNr, new StoredEvent(json.required("timestampMillis").asLong(),
                        text(json, "writer"), text(json, "adapterManifest"), tags, payload(json.required("payload")), metadata));
            }
            case "highest" -> new JournalRecord.Highest(sequenceNr);
            case "snapshot" -> new JournalRecord.SnapshotPart(
                    sequenceNr, json.required("timestampMillis").asLong(), json.required("part").asInt(),
                    json.required("lengthBytes").asInt(), payload(json.required("payload")), metadata);
            default -> throw new BackupException(Reason.FAILED, "a journal has no entries of type '" + text(json, "type") + "'");
        };
    }

    private static ObjectNode withPayloads(ObjectNode json, StoredPayload payload, Optional<StoredPayload> metadata) {
        putPayload(json.putObject("payload"), payload);
        metadata.ifPresent(found -> putPayload(json.putObject("metadata"), found));
        return json;
    }

    private static void putPayload(ObjectNode json, StoredPayload payload) {
        putBytes(json.put("serializer", payload.serializerId()).put("manifest", payload.manifest()), payload.bytes());
    }

    private static StoredPayload payload(JsonNode json) {
        return new StoredPayload(json.required("serializer").asInt(), text(json, "manifest"), bytes(json));
    }

    /** As text if they are printable UTF-8, such as JSON. */
    private static void putBytes(ObjectNode json, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.chars().noneMatch(Character::isISOControl) && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            json.put("text", text);
        } else {
            json.put("base64", Base64.getEncoder().encodeToString(bytes));
        }
    }

    private static byte[] bytes(JsonNode json) {
        return json.has("text") ? text(json, "text").getBytes(StandardCharsets.UTF_8)
                : Base64.getDecoder().decode(text(json, "base64"));
    }

    private static String text(JsonNode json, String field) {
        return json.required(field).asText();
    }
}
