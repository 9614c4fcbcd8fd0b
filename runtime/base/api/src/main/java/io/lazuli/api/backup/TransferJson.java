package io.lazuli.api.backup;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException.Reason;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The JSON of what travels between a cloud and a backup. Reading fails with {@link Reason#FAILED} and names the field. Fields
 * that it does not know are ignored.
 */
public final class TransferJson {

    /** Keeps all digits of numbers, except the sign of a zero. Must not be configured further. */
    public static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(TransferLimits.MAX_ENTRY_BYTES)
                            .maxNameLength(TransferLimits.MAX_ENTRY_BYTES)
                            .build())
                    // Field names are those of users' data, so their number has no bound.
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final Pattern ID = Pattern.compile("[a-z0-9-]{1,100}");

    private TransferJson() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** UTF-8 in one line. */
    public static byte[] bytes(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new BackupException(Reason.FAILED, "cannot write JSON: " + e.getOriginalMessage(), e);
        }
    }

    public static JsonNode parse(byte[] json) {
        try {
            return MAPPER.readTree(json);
        } catch (IOException e) {
            throw new BackupException(Reason.FAILED, "not JSON: " + String.valueOf(e.getMessage()).split("\n", 2)[0], e);
        }
    }

    public static ObjectNode toJson(Item item) {
        ObjectNode json = object().put("kind", item.kind().name()).put("account", item.account()).put("name", item.name());
        json.set("properties", item.properties());
        if (!item.secrets().isEmpty()) {
            json.set("secrets", item.secrets());
        }
        return item.location().isEmpty() ? json : json.put("location", item.location());
    }

    public static Item item(JsonNode json) {
        return new Item(kind(text(json, "kind")), text(json, "account"), text(json, "name"), child(json, "properties"),
                json.has("secrets") ? child(json, "secrets") : object(), json.has("location") ? text(json, "location") : "");
    }

    public static ObjectNode toJson(Entry entry) {
        ObjectNode json = object().put("key", entry.key());
        json.set("value", entry.value());
        if (!entry.contents().isEmpty()) {
            json.set("contents", toJson(entry.contents(), TransferJson::toJson));
        }
        return json;
    }

    public static Entry entry(JsonNode json) {
        List<Content> contents = json.has("contents") ? list(json.get("contents"), TransferJson::content) : List.of();
        return new Entry(text(json, "key"), child(json, "value"), contents);
    }

    public static ObjectNode toJson(Content content) {
        return object().put("id", content.id()).put("lengthBytes", content.lengthBytes());
    }

    public static Content content(JsonNode json) {
        JsonNode length = json.path("lengthBytes");
        if (!length.isIntegralNumber() || !length.canConvertToLong() || length.longValue() < 1) {
            throw malformed("lengthBytes", "a positive number");
        }
        return new Content(id(json), length.longValue());
    }

    /** For example {@code toJson(page, TransferJson::toJson)}. */
    public static <T> ObjectNode toJson(Page<T> page, Function<T, ? extends JsonNode> writer) {
        ObjectNode json = object();
        json.set("values", toJson(page.values(), writer));
        return json.put("next", page.next());
    }

    /** For example {@code page(json, TransferJson::entry)}. */
    public static <T> Page<T> page(JsonNode json, Function<JsonNode, T> reader) {
        return new Page<>(list(json.path("values"), reader), text(json, "next"));
    }

    public static <T> ArrayNode toJson(List<T> values, Function<T, ? extends JsonNode> writer) {
        ArrayNode json = MAPPER.createArrayNode();
        values.forEach(value -> json.add(writer.apply(value)));
        return json;
    }

    public static <T> List<T> list(JsonNode json, Function<JsonNode, T> reader) {
        if (!json.isArray()) {
            throw new BackupException(Reason.FAILED, "a JSON array is missing");
        }
        List<T> values = new ArrayList<>(json.size());
        json.forEach(value -> values.add(reader.apply(value)));
        return values;
    }

    public static ObjectNode toJson(Checkpoint.Info info) {
        ObjectNode json = object().put("cloud", info.cloud()).put("from", info.from().toString()).put("to", info.to().toString());
        info.accounts().forEach(json.putArray("accounts")::add);
        if (!info.kinds().equals(ItemKind.BUILT_IN)) {
            info.kinds().stream().map(ItemKind::name).forEach(json.putArray("kinds")::add);
        }
        return json;
    }

    public static Checkpoint.Info info(JsonNode json) {
        return new Checkpoint.Info(
                text(json, "cloud"), time(json, "from"), time(json, "to"), list(json.path("accounts"), JsonNode::asText),
                json.has("kinds") ? list(json.get("kinds"), name -> kind(name.asText())) : ItemKind.BUILT_IN);
    }

    public static ObjectNode toJson(RestoreOptions options) {
        ObjectNode json = object().put("id", options.id()).put("backupTime", options.backupTime().toString())
                .put("replace", options.replace());
        return options.partial() ? json.put("partial", true) : json;
    }

    public static RestoreOptions options(JsonNode json) {
        if (!json.path("replace").isBoolean()) {
            throw malformed("replace", "true or false");
        }
        return new RestoreOptions(id(json), time(json, "backupTime"), json.get("replace").booleanValue(),
                json.path("partial").booleanValue());
    }

    public static ItemKind kind(String name) {
        try {
            return ItemKind.of(name);
        } catch (IllegalArgumentException e) {
            throw malformed("kind", "one of " + ItemKind.BUILT_IN);
        }
    }

    private static String id(JsonNode json) {
        String id = text(json, "id");
        if (!ID.matcher(id).matches()) {
            throw malformed("id", "1 to 100 characters of a-z, 0-9 and -");
        }
        return id;
    }

    private static Instant time(JsonNode json, String field) {
        try {
            return Instant.parse(text(json, field));
        } catch (DateTimeParseException e) {
            throw malformed(field, "a time such as 2030-01-31T12:00:00Z");
        }
    }

    private static String text(JsonNode json, String field) {
        if (!json.path(field).isTextual()) {
            throw malformed(field, "a string");
        }
        return json.get(field).textValue();
    }

    private static ObjectNode child(JsonNode json, String field) {
        if (json.path(field) instanceof ObjectNode child) {
            return child;
        }
        throw malformed(field, "an object");
    }

    private static BackupException malformed(String field, String expected) {
        return new BackupException(Reason.FAILED, "the JSON field '" + field + "' must be " + expected);
    }
}
