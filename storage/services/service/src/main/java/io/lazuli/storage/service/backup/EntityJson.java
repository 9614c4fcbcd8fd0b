package io.lazuli.storage.service.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.table.EdmType;
import io.lazuli.storage.partition.table.EdmValue;
import io.lazuli.storage.partition.table.EntityKey;
import io.lazuli.storage.partition.table.EntityLimits;
import io.lazuli.storage.partition.table.EntityProperties;
import io.lazuli.storage.partition.table.StoredEntity;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An entity as an entry of a backup. Properties are a list, because JSON tools need not keep the order of members. Numbers that
 * such tools would round are texts.
 */
final class EntityJson {

    private static final Map<String, EdmType> TYPES =
            Arrays.stream(EdmType.values()).collect(Collectors.toUnmodifiableMap(EdmType::label, type -> type));
    private static final int NANOS_PER_TICK = 100;

    private EntityJson() {}

    static Entry entryOf(StoredEntity entity) {
        ObjectNode json = JsonNodeFactory.instance.objectNode()
                .put("partitionKey", entity.key().partitionKey())
                .put("rowKey", entity.key().rowKey())
                .put("timestamp", timeOf(entity.timestampTicks()));
        ArrayNode properties = json.putArray("properties");
        EntityProperties.decode(entity.properties()).forEach((name, value) ->
                properties.addObject().put("name", name).put("type", value.type().label()).set("value", jsonOf(value)));
        return new Entry(entity.key().partitionKey() + "/" + entity.key().rowKey(), json);
    }

    private static JsonNode jsonOf(EdmValue value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (value) {
            case EdmValue.OfString string -> nodes.textNode(string.value());
            case EdmValue.OfInt32 number -> nodes.numberNode(number.value());
            case EdmValue.OfInt64 number -> nodes.textNode(Long.toString(number.value()));
            case EdmValue.OfDouble number -> nodes.textNode(Double.toString(number.value()));
            case EdmValue.OfBoolean flag -> nodes.booleanNode(flag.value());
            case EdmValue.OfDateTime time -> nodes.textNode(timeOf(time.ticks()));
            case EdmValue.OfGuid guid -> nodes.textNode(guid.value().toString());
            case EdmValue.OfBinary binary -> nodes.textNode(Base64.getEncoder().encodeToString(binary.value()));
        };
    }

    /** @throws BackupException if the entry is no entity that a table can hold */
    static StoredEntity entityOf(Entry entry) {
        try {
            return entityOf(entry.value());
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new BackupException(Reason.FAILED, "the entity '" + entry.key() + "' is not valid: " + e.getMessage(), e);
        }
    }

    private static StoredEntity entityOf(ObjectNode json) {
        EntityKey key = new EntityKey(keyOf(json, "partitionKey"), keyOf(json, "rowKey"));
        Map<String, EdmValue> properties = new LinkedHashMap<>();
        for (JsonNode property : member(json, "properties", JsonNode::isArray)) {
            properties.put(text(property, "name"), valueOf(property));
        }
        if (properties.size() > EntityLimits.MAX_PROPERTIES
                || EntityLimits.sizeOf(key, properties) > EntityLimits.MAX_ENTITY_BYTES
                || properties.keySet().stream().anyMatch(name -> name.length() > EntityLimits.MAX_PROPERTY_NAME_CHARS)) {
            throw new IllegalArgumentException("it exceeds the limits of an entity");
        }
        return new StoredEntity(key, ticksOf(text(json, "timestamp")), EntityProperties.encode(properties));
    }

    private static EdmValue valueOf(JsonNode property) {
        EdmType type = TYPES.get(text(property, "type"));
        return switch (type) {
            case null -> throw new IllegalArgumentException("no type is called " + property.get("type"));
            case STRING -> new EdmValue.OfString(text(property, "value"));
            case INT32 -> new EdmValue.OfInt32(member(property, "value", JsonNode::isInt).intValue());
            case INT64 -> new EdmValue.OfInt64(Long.parseLong(text(property, "value")));
            case DOUBLE -> new EdmValue.OfDouble(Double.parseDouble(text(property, "value")));
            case BOOLEAN -> new EdmValue.OfBoolean(member(property, "value", JsonNode::isBoolean).booleanValue());
            case DATE_TIME -> new EdmValue.OfDateTime(ticksOf(text(property, "value")));
            case GUID -> new EdmValue.OfGuid(UUID.fromString(text(property, "value")));
            case BINARY -> new EdmValue.OfBinary(Base64.getDecoder().decode(text(property, "value")));
        };
    }

    private static String keyOf(JsonNode json, String name) {
        String key = text(json, name);
        if (key.length() > EntityLimits.MAX_KEY_CHARS || key.chars().anyMatch(character -> character < ' ')) {
            throw new IllegalArgumentException("'" + name + "' is too long or has a control character");
        }
        return key;
    }

    private static String text(JsonNode json, String name) {
        return member(json, name, JsonNode::isTextual).textValue();
    }

    private static JsonNode member(JsonNode json, String name, Predicate<JsonNode> isOfType) {
        JsonNode member = json.path(name);
        if (!isOfType.test(member)) {
            throw new IllegalArgumentException("'" + name + "' is missing or of another type");
        }
        return member;
    }

    private static String timeOf(long ticks) {
        return Instant.ofEpochSecond(Ticks.epochSecond(ticks), (long) Ticks.ticksOfSecond(ticks) * NANOS_PER_TICK).toString();
    }

    private static long ticksOf(String time) {
        Instant instant = Instant.parse(time);
        return Ticks.ofEpochSecond(instant.getEpochSecond(), instant.getNano());
    }
}
