package io.lazuli.samples.guestbook;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;

/** The fields of a query, or of a body of type {@code application/x-www-form-urlencoded}. */
record Form(Map<String, String> fields) {

    private static final int MAX_FIELDS = 16;

    static Form parse(String encoded) {
        String[] pairs = encoded.split("&", MAX_FIELDS + 1);
        if (pairs.length > MAX_FIELDS) {
            throw new Refusal(HTTP_BAD_REQUEST, "A form has at most " + MAX_FIELDS + " fields.");
        }
        Map<String, String> fields = new HashMap<>();
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            try {
                fields.put(URLDecoder.decode(parts[0], UTF_8), parts.length == 2 ? URLDecoder.decode(parts[1], UTF_8) : "");
            } catch (IllegalArgumentException e) {
                throw new Refusal(HTTP_BAD_REQUEST, "The form is not URL-encoded: write % as %25.");
            }
        }
        return new Form(fields);
    }

    /** Empty if the field is missing. */
    String get(String name) {
        return fields.getOrDefault(name, "");
    }
}
