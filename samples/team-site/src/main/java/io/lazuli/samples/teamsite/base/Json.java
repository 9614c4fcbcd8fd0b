package io.lazuli.samples.teamsite.base;

import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** JSON for the database and for other services. Unknown properties are ignored. */
public final class Json {

    private static final JsonMapper MAPPER = new JsonMapper();

    private Json() {}

    public static String write(Object value) {
        return MAPPER.writeValueAsString(value);
    }

    public static <T> T read(String json, Class<T> type) {
        return MAPPER.readValue(json, type);
    }

    /** Reads an object with a text for each id, such as the cells of a row. */
    public static Map<Long, String> textsById(String json) {
        return MAPPER.readValue(json, new TypeReference<>() {});
    }
}
