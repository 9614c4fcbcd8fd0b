package io.lazuli.database.model;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.kernel.files.UncheckedIo;

/** The stored form of this module's records. The names of their components are part of it. */
public final class StoredJson {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private StoredJson() {}

    public static String write(Object value) {
        return UncheckedIo.get(() -> MAPPER.writeValueAsString(value));
    }

    /** It refuses a field that it does not know. */
    public static <T> T read(String text, Class<T> type) {
        return UncheckedIo.get(() -> MAPPER.readValue(text, type));
    }
}
