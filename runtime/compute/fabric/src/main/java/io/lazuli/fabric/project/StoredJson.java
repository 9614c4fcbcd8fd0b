package io.lazuli.fabric.project;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.kernel.files.UncheckedIo;

/** Reads the text of a document. */
final class StoredJson {

    private static final ObjectMapper JSON = new ObjectMapper();

    private StoredJson() {}

    static JsonNode parse(String text) {
        return UncheckedIo.get(() -> JSON.readTree(text));
    }
}
