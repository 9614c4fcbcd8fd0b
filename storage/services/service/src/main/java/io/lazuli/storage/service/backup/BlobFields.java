package io.lazuli.storage.service.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.storage.partition.blob.LeaseState;
import io.lazuli.storage.partition.format.Ticks;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The values that the JSON of containers and blobs is made of. Ticks are written as dates, as clients see snapshots and
 * versions, because many JSON tools round numbers of that size. What is null, false or empty is left out. Reading fails with an
 * {@link IllegalArgumentException} that names the field.
 */
final class BlobFields {

    private static final DateTimeFormatter TICKS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final int NANOS_PER_TICK = 100;

    private BlobFields() {}

    // Writing

    static String ticksText(long ticks) {
        return TICKS.format(Instant.ofEpochSecond(Ticks.epochSecond(ticks), (long) Ticks.ticksOfSecond(ticks) * NANOS_PER_TICK));
    }

    static String nameOf(Enum<?> constant) {
        return constant == null ? null : constant.name().toLowerCase(Locale.ROOT);
    }

    static void putText(ObjectNode to, String field, String text) {
        if (text != null) {
            to.put(field, text);
        }
    }

    static void putFlag(ObjectNode to, String field, boolean flag) {
        if (flag) {
            to.put(field, true);
        }
    }

    /** Leaves 0 out. */
    static void putTicks(ObjectNode to, String field, long ticks) {
        putText(to, field, ticks == 0 ? null : ticksText(ticks));
    }

    /** Leaves 0 out. */
    static void putMillis(ObjectNode to, String field, long epochMillis) {
        putText(to, field, epochMillis == 0 ? null : Instant.ofEpochMilli(epochMillis).toString());
    }

    static void putBytes(ObjectNode to, String field, byte[] bytes) {
        putText(to, field, bytes == null || bytes.length == 0 ? null : Base64.getEncoder().encodeToString(bytes));
    }

    static void putTexts(ObjectNode to, String field, Map<String, String> texts) {
        if (!texts.isEmpty()) {
            texts.forEach(to.putObject(field)::put);
        }
    }

    static void putLease(ObjectNode to, LeaseState lease) {
        if (lease.present() && !lease.isOfLock()) {
            ObjectNode json = to.putObject("lease").put("id", lease.id()).put("durationSeconds", lease.durationSeconds());
            putMillis(json, "ends", lease.endsMillis());
            putFlag(json, "breaking", lease.breaking());
        }
    }

    // Reading

    static String text(JsonNode from, String field) {
        return field(from, field, JsonNode::isTextual, "a text").textValue();
    }

    static String textOrNull(JsonNode from, String field) {
        return from.has(field) ? text(from, field) : null;
    }

    static long number(JsonNode from, String field) {
        return field(from, field, value -> value.isIntegralNumber() && value.canConvertToLong(), "a whole number").longValue();
    }

    static int smallNumber(JsonNode from, String field) {
        return field(from, field, value -> value.isIntegralNumber() && value.canConvertToInt(), "a number of 32 bits").intValue();
    }

    static boolean flag(JsonNode from, String field) {
        return from.has(field) && field(from, field, JsonNode::isBoolean, "true or false").booleanValue();
    }

    static long ticks(JsonNode from, String field) {
        Instant date = date(from, field);
        return Ticks.ofEpochSecond(date.getEpochSecond(), date.getNano());
    }

    static long ticksOrZero(JsonNode from, String field) {
        return from.has(field) ? ticks(from, field) : 0;
    }

    static long millisOrZero(JsonNode from, String field) {
        return from.has(field) ? date(from, field).toEpochMilli() : 0;
    }

    /** Empty if it is left out. */
    static byte[] bytes(JsonNode from, String field) {
        String text = from.has(field) ? text(from, field) : "";
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("\"" + field + "\" is not Base64", e);
        }
    }

    static <E extends Enum<E>> E constant(JsonNode from, String field, Class<E> type) {
        String name = text(from, field);
        for (E constant : type.getEnumConstants()) {
            if (nameOf(constant).equals(name)) {
                return constant;
            }
        }
        throw unknown(field, name);
    }

    static Map<String, String> texts(JsonNode from, String field) {
        Map<String, String> texts = new LinkedHashMap<>();
        if (from.has(field)) {
            JsonNode json = object(from, field);
            json.fieldNames().forEachRemaining(name -> texts.put(name, text(json, name)));
        }
        return texts;
    }

    static <T> List<T> list(JsonNode from, String field, Function<JsonNode, T> element) {
        List<T> list = new ArrayList<>();
        if (from.has(field)) {
            field(from, field, JsonNode::isArray, "an array").forEach(json -> list.add(element.apply(json)));
        }
        return list;
    }

    static JsonNode object(JsonNode from, String field) {
        return field(from, field, JsonNode::isObject, "an object");
    }

    static <T> T objectOrNull(JsonNode from, String field, Function<JsonNode, T> reader) {
        return from.has(field) ? reader.apply(object(from, field)) : null;
    }

    static LeaseState lease(JsonNode from) {
        if (!from.has("lease")) {
            return LeaseState.NONE;
        }
        JsonNode json = object(from, "lease");
        return new LeaseState(
                text(json, "id"), smallNumber(json, "durationSeconds"), millisOrZero(json, "ends"), flag(json, "breaking"));
    }

    static IllegalArgumentException unknown(String field, String value) {
        return new IllegalArgumentException("\"" + field + "\" has the unknown value \"" + value + "\"");
    }

    private static Instant date(JsonNode from, String field) {
        try {
            return Instant.parse(text(from, field));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("\"" + field + "\" is not a date", e);
        }
    }

    private static JsonNode field(JsonNode from, String field, Predicate<JsonNode> fits, String expected) {
        JsonNode value = from.path(field);
        if (!fits.test(value)) {
            throw new IllegalArgumentException("\"" + field + "\" is " + (value.isMissingNode() ? "missing" : "not " + expected));
        }
        return value;
    }
}
