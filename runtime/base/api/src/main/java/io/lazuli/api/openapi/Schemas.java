package io.lazuli.api.openapi;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Empty;
import io.lazuli.api.InQuery;
import io.lazuli.api.Named;
import io.lazuli.api.NullItems;
import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import io.lazuli.api.Range;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The JSON Schemas of types, as {@link ApiJson} writes them. Records get names, and are described once. */
final class Schemas {

    private final Map<String, Class<?>> types = new HashMap<>();
    private final Map<String, ObjectNode> schemas = new TreeMap<>();

    /** The last part of its package. */
    static String area(Class<?> type) {
        return type.getPackageName().substring(type.getPackageName().lastIndexOf('.') + 1);
    }

    /** Those that the results so far refer to. */
    ObjectNode named() {
        return ApiJson.object().setAll(schemas);
    }

    ObjectNode of(Type type) {
        ObjectNode schema = ApiJson.object();
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            schema.put("type", "array").set("items", of(list.getActualTypeArguments()[0]));
        } else if (type instanceof ParameterizedType map && map.getRawType() == Map.class) {
            schema.put("type", "object").set("additionalProperties", of(map.getActualTypeArguments()[1]));
        } else if (type instanceof Class<?> record && record.isRecord()) {
            schema.put("$ref", "#/components/schemas/" + name(record));
        } else if (type instanceof Class<?> choice && choice.isInterface() && choice.isSealed()) {
            Stream.of(choice.getPermittedSubclasses()).map(this::of).forEach(schema.putArray("oneOf")::add);
        } else {
            addPlain(schema, type);
        }
        return schema;
    }

    private static void addPlain(ObjectNode schema, Type type) {
        if (type == String.class) {
            schema.put("type", "string");
        } else if (type == boolean.class || type == Boolean.class) {
            schema.put("type", "boolean");
        } else if (type == int.class || type == Integer.class) {
            schema.put("type", "integer").put("format", "int32");
        } else if (type == long.class || type == Long.class) {
            schema.put("type", "integer").put("format", "int64");
        } else if (type == double.class || type == Double.class) {
            schema.put("type", "number");
        } else if (type == BigDecimal.class) {
            schema.put("type", "string").put("format", "decimal");
        } else if (type == JsonNode.class) {
            schema.put("type", "object");
        } else {
            throw new IllegalArgumentException("the management API cannot carry " + type);
        }
    }

    /** Of a component in the path or the query. */
    ObjectNode ofParameter(RecordComponent part) {
        ObjectNode schema = of(part.getType().isEnum() ? String.class : part.getGenericType());
        if (part.getType().isEnum()) {
            Stream.of(part.getType().getEnumConstants()).map(constant -> ApiJson.word((Enum<?>) constant))
                    .forEach(schema.putArray("enum")::add);
        }
        if (part.getAnnotation(Named.class) instanceof Named named) {
            schema.put("pattern", "^" + named.value().pattern() + "$");
        }
        if (part.getAnnotation(Range.class) instanceof Range range && range.min() > Long.MIN_VALUE) {
            schema.put("minimum", range.min());
        }
        if (part.getAnnotation(Range.class) instanceof Range range && range.max() < Long.MAX_VALUE) {
            schema.put("maximum", range.max());
        }
        if (part.getAnnotation(InQuery.class) instanceof InQuery query && !query.fallback().equals(InQuery.NO_FALLBACK)) {
            boolean text = schema.path("type").asText().equals("string");
            schema.set("default", text ? schema.textNode(query.fallback()) : ApiJson.tree(query.fallback()));
        }
        return schema;
    }

    /** Such as {@code fabric.Deployment}. */
    private String name(Class<?> record) {
        String name = (record.getPackage() == Empty.class.getPackage() ? "" : area(record) + ".") + record.getSimpleName();
        Class<?> known = types.putIfAbsent(name, record);
        if (known == null) {
            schemas.put(name, ofRecord(record));
        } else if (known != record) {
            throw new IllegalArgumentException(known + " and " + record + " need different names");
        }
        return name;
    }

    private ObjectNode ofRecord(Class<?> record) {
        ObjectNode schema = ApiJson.object().put("type", "object");
        ObjectNode properties = schema.putObject("properties");
        for (RecordComponent part : record.getRecordComponents()) {
            ObjectNode field = of(part.getGenericType());
            if (part.getAccessor().isAnnotationPresent(JsonValue.class)) {
                return field;
            }
            if (part.isAnnotationPresent(NullItems.class)) {
                allowNullItems(field);
            }
            properties.set(part.getName(), part.isAnnotationPresent(Nullable.class) ? orNull(field) : field);
            if (!part.isAnnotationPresent(Omittable.class)) {
                schema.withArrayProperty("required").add(part.getName());
            }
        }
        return schema;
    }

    private static void allowNullItems(ObjectNode list) {
        ObjectNode items = list.withObjectProperty("items");
        if (items.has("items")) {
            allowNullItems(items);
        } else {
            list.set("items", orNull(items));
        }
    }

    private static ObjectNode orNull(ObjectNode schema) {
        if (schema.get("type") instanceof JsonNode type) {
            schema.putArray("type").add(type).add("null");
            return schema;
        }
        ObjectNode either = ApiJson.object();
        either.putArray("oneOf").add(schema).addObject().put("type", "null");
        return either;
    }
}
