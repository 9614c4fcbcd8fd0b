package io.lazuli.api.meter;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the fields of a body. One that is missing is null, and one of another type is an {@link ApiException} 400. */
final class BodyFields {

    private BodyFields() {}

    static String text(JsonNode body, String name) {
        return field(body, name, JsonNode::isTextual, "String").map(JsonNode::textValue).orElse(null);
    }

    static Boolean bool(JsonNode body, String name) {
        return field(body, name, JsonNode::isBoolean, "Boolean").map(JsonNode::booleanValue).orElse(null);
    }

    /** Takes numbers as texts too. */
    static List<String> texts(JsonNode body, String name) {
        return field(body, name, JsonNode::isArray, "JsonArray")
                .map(list -> list.valueStream().map(item -> item.isTextual() ? item.textValue() : item.toString()).toList())
                .orElse(null);
    }

    private static Optional<JsonNode> field(JsonNode body, String name, Predicate<JsonNode> fits, String type) {
        if (body.hasNonNull(name) && !fits.test(body.get(name))) {
            throw ApiException.invalid("'" + name + "' must be a " + type);
        }
        return body.hasNonNull(name) ? Optional.of(body.get(name)) : Optional.empty();
    }
}
