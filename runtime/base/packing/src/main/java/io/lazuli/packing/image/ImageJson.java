package io.lazuli.packing.image;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads the documents of images and registries within limits. A field that is null or missing is empty. */
public final class ImageJson {

    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(ImageLimits.MAX_JSON_TOKENS).build()).build());

    private ImageJson() {}

    /** The message of a failure has nothing of the bytes. */
    public static JsonNode parse(byte[] bytes, String what) throws ImageException {
        checkSize(bytes.length, what);
        try {
            return JSON.readTree(bytes);
        } catch (IOException e) {
            throw new ImageException(what + " is no valid JSON, or has too many parts");
        }
    }

    public static String text(JsonNode object, String field) {
        return object.path(field).asText("");
    }

    static void checkSize(long sizeBytes, String what) throws ImageException {
        if (sizeBytes > ImageLimits.MAX_DOCUMENT_BYTES) {
            throw ImageException.tooLarge(what + " has more than " + (ImageLimits.MAX_DOCUMENT_BYTES >> 20) + " MiB");
        }
    }

    /** Docker takes a single text for a list of one. */
    static List<String> texts(JsonNode object, String field) throws ImageException {
        JsonNode value = object.path(field);
        List<String> texts = new ArrayList<>();
        for (JsonNode item : object.hasNonNull(field) && !value.isArray() ? List.of(value) : value) {
            if (!item.isTextual() || item.asText().indexOf(0) >= 0) {
                throw new ImageException("the image's " + field + " must be a list of texts without NUL characters");
            }
            texts.add(item.asText());
        }
        return List.copyOf(texts);
    }

    static Blob blob(JsonNode descriptor) throws ImageException {
        String digest = Digests.checked(text(descriptor, "digest"));
        JsonNode size = descriptor.path("size");
        if (!size.isIntegralNumber() || size.asDouble() < 0 || size.asDouble() > ImageLimits.MAX_BLOB_BYTES) {
            throw new ImageException("the image gives no valid size for " + digest);
        }
        return new Blob(digest, size.asLong());
    }
}
