package io.lazuli.testing;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * What a command has left.
 *
 * @param status the exit status
 * @param text standard output
 * @param error standard error
 */
public record Output(int status, String text, String error) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Standard output as JSON. */
    public JsonNode json() {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError("no JSON: " + text, e);
        }
    }
}
