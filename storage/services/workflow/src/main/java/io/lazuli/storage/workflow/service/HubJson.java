package io.lazuli.storage.workflow.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.workflow.HubApi;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.proto.HubSettings;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Hubs and their rows in the backup format. What cannot be read fails with a {@link BackupException}. */
final class HubJson {

    /** Of keys and values. A version that changes them has to convert those of this number. */
    private static final int ROW_FORMAT = 1;
    /** Of a hub that has the forms of {@link FormatLevel#REWIND}, which an older release would misread. */
    private static final int REWIND_ROW_FORMAT = 2;
    /** Of a hub that has also had durable entities. */
    private static final int ENTITIES_ROW_FORMAT = 3;
    /**
     * The header is among the properties, and the answers of calls mean nothing in another cloud. A restored hub builds its index
     * of terms again.
     */
    private static final Map<Byte, String> TYPES = Map.ofEntries(
            Map.entry(HubRows.HEAD, "workflow"), Map.entry(HubRows.EVENT, "event"), Map.entry(HubRows.EPISODE, "episode"),
            Map.entry(HubRows.END, "end"), Map.entry(HubRows.CUSTOM_STATUS, "custom-status"), Map.entry(HubRows.STEP, "step"),
            Map.entry(HubRows.TASK, "open-activity"), Map.entry(HubRows.OPEN_EPISODE, "open-episode"),
            Map.entry(HubRows.MAIL, "mail"), Map.entry(HubRows.LONG_MAIL, "mail"), Map.entry(HubRows.INDEX, "index"),
            Map.entry(HubRows.FINISHED, "index"), Map.entry(HubRows.LONG_HISTORY, "index"),
            Map.entry(EntityKeys.HEAD, "entity"), Map.entry(EntityKeys.STATE, "entity-state"),
            Map.entry(EntityKeys.INBOX, "entity-operation"), Map.entry(EntityKeys.HOLDER_QUEUE, "entity-operation"),
            Map.entry(EntityKeys.LOCK_REQUEST, "lock-request"));

    private HubJson() {}

    static ObjectNode properties(HubEntry entry, Header header) {
        int format = header.hasEntities() ? ENTITIES_ROW_FORMAT
                : header.getFormatLevel() >= FormatLevel.REWIND ? REWIND_ROW_FORMAT : ROW_FORMAT;
        ObjectNode json = TransferJson.object().put("rowFormat", format)
                .put("createdAt", iso(entry.getCreatedMillis()))
                .put("retentionMillis", entry.getRetentionMillis()).put("lastNumber", header.getLastNumber())
                .put("payloadBytes", header.getBytes()).put("pausedMillis", header.getPauseMillis());
        if (format >= REWIND_ROW_FORMAT) {
            json.put("stepTimeoutMillis", header.getSettings().getStepTimeoutMillis())
                    .put("maxItemMib", header.getSettings().getMaxItemMib());
        }
        if (header.hasEntities()) {
            EntityCounts entities = header.getEntities();
            json.putObject("entities").put("withState", entities.getEntities()).put("locked", entities.getLocked())
                    .put("waitingOperations", entities.getWaitingOperations())
                    .put("finishedOperations", entities.getFinishedOperations())
                    .put("failedSignals", entities.getFailedSignals());
        }
        if (header.getPaused()) {
            json.put("pausedAt", iso(header.getPausedSinceMillis()));
        }
        if (entry.getOfAccountOnly()) {
            json.put("ofAccountOnly", true);
        }
        ObjectNode counts = json.putObject("counts");
        Stream.of(Phase.values()).forEach(phase -> counts.put(phase.word(), header.getCountsOrDefault(phase.code(), 0)));
        return json;
    }

    static HubEntry entry(HubLocation location, ObjectNode properties) {
        return HubEntry.newBuilder().setName(location.name().name()).setGroup(location.group()).setNumber(location.number())
                .setCreatedMillis(millis(properties, "createdAt")).setRetentionMillis(number(properties, "retentionMillis"))
                .setOfAccountOnly(properties.path("ofAccountOnly").asBoolean()).build();
    }

    /** Of a hub that has been paused since the backup, or for longer. */
    static Header pausedHeader(ObjectNode properties, Instant backupTime) {
        long format = number(properties, "rowFormat");
        if (format < ROW_FORMAT || format > ENTITIES_ROW_FORMAT) {
            throw new BackupException(BackupException.Reason.FAILED, "a later version of Lazuli has written this hub");
        }
        Header.Builder header = Header.newBuilder().setPaused(true).setLastNumber(number(properties, "lastNumber"))
                .setBytes(number(properties, "payloadBytes")).setPauseMillis(number(properties, "pausedMillis"))
                .setPausedSinceMillis(properties.has("pausedAt") ? millis(properties, "pausedAt") : backupTime.toEpochMilli());
        Stream.of(Phase.values())
                .forEach(phase -> header.putCounts(phase.code(), number(properties.path("counts"), phase.word())));
        if (format >= REWIND_ROW_FORMAT) {
            header.setFormatLevel(FormatLevel.REWIND).setSettings(settings(properties));
        }
        if (format >= ENTITIES_ROW_FORMAT) {
            header.setEntities(entityCounts(properties.path("entities")));
        }
        return header.build();
    }

    private static EntityCounts entityCounts(JsonNode json) {
        return EntityCounts.newBuilder().setEntities(number(json, "withState")).setLocked(number(json, "locked"))
                .setWaitingOperations(number(json, "waitingOperations")).setFinishedOperations(number(json, "finishedOperations"))
                .setFailedSignals(number(json, "failedSignals")).build();
    }

    private static HubSettings settings(ObjectNode properties) {
        long timeoutMillis = number(properties, "stepTimeoutMillis");
        long itemMib = number(properties, "maxItemMib");
        if (timeoutMillis < 0 || timeoutMillis > TimeUnit.SECONDS.toMillis(HubApi.MAX_SECONDS)) {
            throw malformed("stepTimeoutMillis", "0 to " + TimeUnit.SECONDS.toMillis(HubApi.MAX_SECONDS));
        }
        if (itemMib != 0 && (itemMib < HubApi.MIN_ITEM_MIB || itemMib > HubApi.MAX_ITEM_MIB)) {
            throw malformed("maxItemMib", "0, or " + HubApi.MIN_ITEM_MIB + " to " + HubApi.MAX_ITEM_MIB);
        }
        return HubSettings.newBuilder().setStepTimeoutMillis(timeoutMillis).setMaxItemMib((int) itemMib).build();
    }

    /** Empty for a row that is no entry. */
    static Optional<Entry> entry(Row row) {
        byte tag = row.key()[0];
        return Optional.ofNullable(TYPES.get(tag)).map(type -> {
            String id = tag == HubRows.MAIL || tag == HubRows.LONG_MAIL ? HubRows.parse(Command.parser(), row.value()).getId()
                    : HubRows.idOf(row.key());
            return new Entry(id, TransferJson.object().put("type", type).put("key", Base64.getEncoder().encodeToString(row.key()))
                    .put("value", Base64.getEncoder().encodeToString(row.value())));
        });
    }

    static RowOp row(Entry entry) {
        byte[] key = bytes(entry.value(), "key", StoreLimits.MAX_KEY_BYTES);
        if (key.length == 0 || !entry.value().path("type").asText().equals(TYPES.get(key[0]))) {
            throw malformed("key", "that of a row of this type");
        }
        return new RowOp.Put(key, bytes(entry.value(), "value", StoreLimits.MAX_VALUE_BYTES));
    }

    private static String iso(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    private static long millis(JsonNode json, String field) {
        try {
            return Instant.parse(json.path(field).asText()).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw malformed(field, "a time");
        }
    }

    private static long number(JsonNode json, String field) {
        if (!json.path(field).isIntegralNumber() || !json.path(field).canConvertToLong()) {
            throw malformed(field, "a whole number");
        }
        return json.path(field).longValue();
    }

    private static byte[] bytes(JsonNode json, String field, int maxBytes) {
        String expected = "at most " + maxBytes + " bytes in Base64";
        try {
            return Optional.ofNullable(json.path(field).textValue()).map(Base64.getDecoder()::decode)
                    .filter(bytes -> bytes.length <= maxBytes).orElseThrow(() -> malformed(field, expected));
        } catch (IllegalArgumentException e) {
            throw malformed(field, expected);
        }
    }

    private static BackupException malformed(String field, String expected) {
        return new BackupException(BackupException.Reason.FAILED, "the field '" + field + "' of a hub must be " + expected);
    }
}
