package io.lazuli.api;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Makes the record of a request from its path, query and body. Wrong input is an {@link ApiException} 400. Pure. */
public final class RequestReader {

    private RequestReader() {}

    /** Checks the components in their order. */
    static <Q> Q read(Class<Q> type, RawRequest raw) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = Stream.of(components).map(component -> value(component, raw)).toArray();
        try {
            var constructor = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof ApiException refused ? refused : new IllegalStateException("cannot make " + type, e);
        }
    }

    private static Object value(RecordComponent component, RawRequest raw) {
        if (component.isAnnotationPresent(InPath.class)) {
            return parse(component, component.getName(), raw.pathPart(component.getName()));
        }
        if (component.getAnnotation(InBody.class) instanceof InBody body) {
            return component.getType() == byte[].class ? raw.body() : body(component.getType(), raw.body(), body.optional());
        }
        InQuery query = Objects.requireNonNull(component.getAnnotation(InQuery.class), () -> component + " has no place");
        if (component.getType().isRecord()) {
            return read(component.getType(), raw);
        }
        String name = queryName(component);
        List<String> values = raw.queryValues(name);
        if (component.getType() == List.class) {
            return List.copyOf(values);
        }
        if (values.size() > 1) {
            throw ApiException.invalid("'" + name + "' is given more than once");
        }
        boolean ignoresEmpty = query.ignoresEmpty() || component.getType().isEnum();
        if (!values.isEmpty() && !(ignoresEmpty && values.getFirst().isEmpty())) {
            return parse(component, name, values.getFirst());
        }
        return query.fallback().equals(InQuery.NO_FALLBACK) ? null : parse(component, name, query.fallback());
    }

    /** The name that a component with {@link InQuery} has in the query. */
    public static String queryName(RecordComponent component) {
        String name = component.getAnnotation(InQuery.class).name();
        return name.isEmpty() ? component.getName() : name;
    }

    private static Object parse(RecordComponent component, String name, String text) {
        Class<?> type = component.getType();
        if (text == null) {
            return null;
        } else if (type == String.class) {
            return component.getAnnotation(Named.class) instanceof Named named ? named.value().checked(text) : text;
        } else if (type == Boolean.class) {
            return bool(name, text);
        } else if (type.isEnum()) {
            return choice(name, text, type.getEnumConstants());
        }
        Range range = Objects.requireNonNull(component.getAnnotation(Range.class), () -> component + " has no range");
        String label = range.label().isEmpty() ? name : range.label();
        if (type == Long.class) {
            return number(label, text, range.min(), range.max());
        }
        return (int) number(label, text, range.min(), Math.min(range.max(), Integer.MAX_VALUE));
    }

    /** For a number that is a part of a parameter. */
    public static long number(String name, String text, long min, long max) {
        String rule = "'" + name + "' must be a whole number from " + min + " to " + max;
        long number;
        try {
            number = Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw ApiException.invalid(rule);
        }
        if (number < min || number > max) {
            throw ApiException.invalid(rule);
        }
        return number;
    }

    private static boolean bool(String name, String text) {
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw ApiException.invalid("'" + name + "' must be true or false");
        };
    }

    private static Object choice(String name, String text, Object[] constants) {
        List<String> words = Stream.of(constants).map(constant -> ApiJson.word((Enum<?>) constant)).toList();
        int index = words.indexOf(text.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw ApiException.invalid("'" + name + "' must be one of " + String.join(", ", words));
        }
        return constants[index];
    }

    /** A record that words its own errors has a {@code JsonCreator} that takes the tree. */
    private static Object body(Class<?> type, byte[] bytes, boolean optional) {
        JsonNode tree = bytes.length == 0 && optional ? ApiJson.object() : object(bytes);
        try {
            return ApiJson.read(tree, type);
        } catch (UncheckedIOException e) {
            if (e.getCause().getCause() instanceof ApiException refused) {
                throw refused;
            }
            throw ApiException.invalid(e.getCause() instanceof JsonMappingException wrong && !wrong.getPath().isEmpty()
                    ? "'" + wrong.getPath().getFirst().getFieldName() + "' has a value of the wrong type"
                    : "the body does not fit this request");
        }
    }

    /** The body of a request as a JSON object. */
    public static JsonNode object(byte[] bytes) {
        if (bytes.length == 0) {
            throw ApiException.invalid("the request needs a JSON object as its body");
        }
        String rule = "the body of the request is not a JSON object";
        try {
            if (ApiJson.read(bytes, JsonNode.class) instanceof ObjectNode object) {
                return object;
            }
        } catch (UncheckedIOException e) {
            throw ApiException.invalid(rule);
        }
        throw ApiException.invalid(rule);
    }
}
