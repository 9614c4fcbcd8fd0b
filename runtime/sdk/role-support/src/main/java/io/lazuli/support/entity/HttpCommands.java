package io.lazuli.support.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.Reply;
import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Commands to entities as HTTP. The sender is a stranger, so it learns neither of other commands nor of exceptions. */
public final class HttpCommands {

    public static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** @param body JSON, or empty */
    public record Response(int status, byte[] body) {

        /** Tells its headers, except for the length and the date. */
        public void headers(BiConsumer<String, String> header) {
            header.accept("Content-Type", "application/json");
            header.accept("X-Content-Type-Options", "nosniff");
            if (status == HttpURLConnection.HTTP_UNAVAILABLE) {
                header.accept("Retry-After", "1");
            }
        }
    }

    private HttpCommands() {}

    /**
     * Decodes strictly, or keys in another encoding would all become the same. A plus is no space in a path.
     *
     * @throws IllegalArgumentException unless it is percent-encoded UTF-8
     */
    public static String key(String inPath) {
        byte[] bytes =
                URLDecoder.decode(inPath.replace("+", "%2B"), StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the key in the path must be UTF-8, percent-encoded", e);
        }
    }

    public static Response response(Reply.Result result, Json json) {
        return result.failure().map(reason -> error(reason, switch (reason) {
            case FAILED -> "the entity has failed; 'lazuli entities' shows why";
            case OUTCOME_UNKNOWN -> "the entity has ended before it answered; the command may have been handled";
            case REFUSED, INVALID, NOT_FOUND, BUSY, UNAVAILABLE, TIMED_OUT -> result.text();
        }, json)).orElseGet(() -> new Response(
                result.body().length == 0 ? HttpURLConnection.HTTP_NO_CONTENT : HttpURLConnection.HTTP_OK, result.body()));
    }

    public static Response error(Reason reason, String message, Json json) {
        return error(reason.httpStatus(), reason.code(), message, json);
    }

    public static Response error(int status, String code, String message, Json json) {
        return new Response(
                status, json.write(Map.of("error", new TreeMap<>(Map.of("code", code, "message", message))), Map.class));
    }
}
