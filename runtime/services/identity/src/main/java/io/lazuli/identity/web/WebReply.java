package io.lazuli.identity.web;

import io.lazuli.api.ApiJson;
import io.lazuli.identity.directory.FencedRows;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An answer of the issuer. Immutable. */
record WebReply(int status, List<Map.Entry<String, String>> headers, String body, boolean framable) {

    WebReply(int status, List<Map.Entry<String, String>> headers, String body) {
        this(status, headers, body, false);
    }

    static WebReply of(int status, String contentType, String body) {
        return new WebReply(status, List.of(Map.entry("Content-Type", contentType + "; charset=utf-8")), body);
    }

    /** Any page may read it, because it does not depend on cookies. */
    static WebReply json(int status, Object value) {
        return of(status, "application/json", FencedRows.text(ApiJson.write(value))).with("Access-Control-Allow-Origin", "*");
    }

    static WebReply redirect(String url) {
        return new WebReply(303, List.of(Map.entry("Location", url)), "");
    }

    WebReply with(String name, String value) {
        return new WebReply(status, Stream.concat(headers.stream(), Stream.of(Map.entry(name, value))).toList(), body,
                framable);
    }

    WebReply allowingFrames() {
        return new WebReply(status, headers, body, true);
    }
}
