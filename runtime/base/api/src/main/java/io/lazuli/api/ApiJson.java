package io.lazuli.api;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The JSON form of the API's records. Fields come in the order of the components. Decimals are strings, so that no reader rounds
 * them.
 *
 * <p>Older and newer nodes answer with other fields. So unknown fields are skipped, and a missing one reads as 0, false, an empty
 * text, list or map. Only records and fields that are {@link Nullable} or {@link Omittable} read as null.
 */
public final class ApiJson {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .annotationIntrospector(new MissingAsEmpty())
            .withConfigOverride(BigDecimal.class, type -> type.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING)))
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .build();

    private ApiJson() {}

    /** In UTF-8. */
    public static byte[] write(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws UncheckedIOException if the bytes are no JSON of this type */
    public static <T> T read(byte[] json, Class<T> type) {
        try {
            return MAPPER.readValue(json, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws UncheckedIOException if the text is no JSON of this type */
    public static <T> T read(String json, Class<T> type) {
        return read(json.getBytes(StandardCharsets.UTF_8), type);
    }

    /** @throws UncheckedIOException if the tree is not of this type */
    public static <T> T read(JsonNode json, Class<T> type) {
        try {
            return MAPPER.treeToValue(json, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws UncheckedIOException if the text is no JSON */
    public static JsonNode tree(String json) {
        return read(json, JsonNode.class);
    }

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** The constant as the API spells it, such as {@code rolled_back}. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static final class MissingAsEmpty extends JacksonAnnotationIntrospector {

        private static final long serialVersionUID = 1;

        @Override
        public JsonSetter.Value findSetterInfo(Annotated field) {
            Class<?> type = field.getRawType();
            boolean hasEmpty = type == String.class || type == List.class || type == Map.class;
            return hasEmpty && !field.hasAnnotation(Nullable.class) && !field.hasAnnotation(Omittable.class)
                    ? JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY) : super.findSetterInfo(field);
        }
    }
}
