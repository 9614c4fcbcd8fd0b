package io.lazuli.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Reads replies as {@link ApiJson} does, for a process that ends soon. Jackson's mapper takes longer to start than the rest of a
 * short command. So plain records are read without it, and it gets all that is unusual or wrong.
 */
public final class QuickJson {

    private static final JsonFactory PARSERS = new JsonFactory();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Map<Class<?>, Object> ZEROS =
            Map.of(int.class, 0, long.class, 0L, double.class, 0.0, boolean.class, false);
    private static final Map<Class<?>, Shape> SHAPES = new ConcurrentHashMap<>();

    private record Shape(List<RecordComponent> components, Constructor<?> constructor) {}

    private static final class NotPlainException extends Exception {
        private static final long serialVersionUID = 1;
    }

    private QuickJson() {}

    /** As {@link ApiJson#tree}. */
    public static JsonNode tree(String json) {
        try (JsonParser parser = PARSERS.createParser(json.getBytes(StandardCharsets.UTF_8))) {
            require(parser.nextToken() != null);
            JsonNode tree = treeAt(parser);
            require(parser.nextToken() == null);
            return tree;
        } catch (IOException | NotPlainException leftToTheMapper) {
            return ApiJson.tree(json);
        }
    }

    /** As {@link ApiJson#read(JsonNode, Class)}. */
    public static <T> T read(JsonNode json, Class<T> type) {
        return readPlain(json, type).orElseGet(() -> ApiJson.read(json, type));
    }

    static <T> Optional<T> readPlain(JsonNode json, Class<T> type) {
        try {
            return Optional.of(type.cast(recordOf(json, type)));
        } catch (NotPlainException | ReflectiveOperationException leftToTheMapper) {
            return Optional.empty();
        }
    }

    /** The parser limits the depth. */
    private static JsonNode treeAt(JsonParser parser) throws IOException, NotPlainException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    parser.nextToken();
                    object.set(name, treeAt(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(treeAt(parser));
                }
                yield array;
            }
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NUMBER_INT -> parser.getNumberType() == JsonParser.NumberType.INT
                    ? NODES.numberNode(parser.getIntValue()) : NODES.numberNode(parser.getLongValue());
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            case VALUE_NULL -> NODES.nullNode();
            default -> throw new NotPlainException();
        };
    }

    private static Object valueOf(JsonNode json, Type type) throws NotPlainException, ReflectiveOperationException {
        if (json.isTextual() && type == String.class) {
            return json.textValue();
        } else if (json.isBoolean() && (type == boolean.class || type == Boolean.class)) {
            return json.booleanValue();
        } else if (json.isInt() && (type == int.class || type == Integer.class)) {
            return json.intValue();
        } else if ((json.isInt() || json.isLong()) && (type == long.class || type == Long.class)) {
            return json.longValue();
        } else if (json.isNumber() && (type == double.class || type == Double.class)) {
            return json.doubleValue();
        } else if (type instanceof ParameterizedType generic) {
            return collectionOf(json, generic.getRawType(), generic.getActualTypeArguments());
        }
        require(type instanceof Class);
        return recordOf(json, (Class<?>) type);
    }

    private static Object collectionOf(JsonNode json, Type kind, Type[] arguments)
            throws NotPlainException, ReflectiveOperationException {
        if (json.isArray() && kind == List.class) {
            List<Object> list = new ArrayList<>();
            for (JsonNode item : json) {
                list.add(valueOf(item, arguments[0]));
            }
            return list;
        }
        require(json.isObject() && kind == Map.class && arguments[0] == String.class);
        Map<String, Object> map = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            map.put(field.getKey(), valueOf(field.getValue(), arguments[1]));
        }
        return map;
    }

    private static Object recordOf(JsonNode json, Class<?> type) throws NotPlainException, ReflectiveOperationException {
        require(json.isObject());
        Shape shape = shapeOf(type);
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : shape.components()) {
            JsonNode field = json.get(component.getName());
            values.add(field == null || field.isNull() ? missing(component) : valueOf(field, component.getGenericType()));
        }
        return shape.constructor().newInstance(values.toArray());
    }

    private static Object missing(RecordComponent component) throws NotPlainException {
        Class<?> type = component.getType();
        require(type.isPrimitive() ? ZEROS.containsKey(type) : !JsonNode.class.isAssignableFrom(type));
        Object empty = type == String.class ? "" : type == List.class ? new ArrayList<>()
                : type == Map.class ? new LinkedHashMap<>() : null;
        return empty == null || component.isAnnotationPresent(Nullable.class) || component.isAnnotationPresent(Omittable.class)
                ? ZEROS.get(type) : empty;
    }

    /** It takes only the records of this module, since a test compares each of them with the mapper's. */
    private static Shape shapeOf(Class<?> type) throws NotPlainException, NoSuchMethodException {
        if (!SHAPES.containsKey(type)) {
            require(type.isRecord() && type.getName().startsWith("io.lazuli.api."));
            require(Stream.of(type.getDeclaredMethods()).filter(method -> Modifier.isStatic(method.getModifiers()))
                    .noneMatch(method -> method.isAnnotationPresent(JsonCreator.class)));
            List<RecordComponent> components = List.of(type.getRecordComponents());
            SHAPES.put(type, new Shape(components,
                    type.getConstructor(components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))));
        }
        return SHAPES.get(type);
    }

    private static void require(boolean plain) throws NotPlainException {
        if (!plain) {
            throw new NotPlainException();
        }
    }
}
