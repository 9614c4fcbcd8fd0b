package io.lazuli.console;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** A file in memory, plain and compressed. Browsers revalidate it at each use, so an upgrade shows at once. */
record StaticFile(String type, String entityTag, Buffer plain, Buffer gzipped) {

    private static final Pattern ACCEPTS_GZIP = Pattern.compile("(?i)\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");

    /** Compresses, so it is not for an event loop. */
    static StaticFile of(String type, byte[] bytes) throws IOException {
        ByteArrayOutputStream gzipped = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(gzipped)) {
            out.write(bytes);
        }
        String entityTag = "\"" + UUID.nameUUIDFromBytes(bytes) + "\"";
        return new StaticFile(type, entityTag, Buffer.buffer(bytes), Buffer.buffer(gzipped.toByteArray()));
    }

    void send(HttpServerRequest request) {
        HttpServerResponse response = request.response();
        if (response.closed()) {
            return;
        }
        // Weak, because both encodings have it.
        response.putHeader(HttpHeaders.ETAG, "W/" + entityTag).putHeader(HttpHeaders.CACHE_CONTROL, "no-cache")
                .putHeader(HttpHeaders.VARY, "Accept-Encoding");
        if (request.getHeader("If-None-Match") instanceof String known && known.contains(entityTag)) {
            response.setStatusCode(304).end();
            return;
        }
        boolean compressed = gzipped.length() < plain.length()
                && request.getHeader("Accept-Encoding") instanceof String accepted && ACCEPTS_GZIP.matcher(accepted).find();
        if (compressed) {
            response.putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        Buffer body = compressed ? gzipped : plain;
        response.putHeader(HttpHeaders.CONTENT_TYPE, type).putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()))
                .end(body);
    }
}
