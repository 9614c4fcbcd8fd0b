package io.lazuli.host.code;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.entity.Commands;
import io.lazuli.support.entity.EntityClient;
import io.lazuli.support.entity.EntityLimits;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.Reply;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Takes {@code POST /ROLE/KEY} with a command as its body. The sender is a stranger, so it learns neither of other commands nor
 * of exceptions.
 */
record EntityHandler(String role, List<String> allowed, EntityClient entities, Json json) implements HttpHandler {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int NO_BODY = -1;

    private record Response(int status, byte[] body) {}

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Response response;
        try {
            response = respond(exchange);
        } catch (IllegalArgumentException e) {
            response = error(Reason.INVALID, e.getMessage());
        }
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        if (response.status() == HttpURLConnection.HTTP_UNAVAILABLE) {
            exchange.getResponseHeaders().set("Retry-After", "1");
        }
        boolean empty = response.body().length == 0 || exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(response.status(), empty ? NO_BODY : response.body().length);
        if (!empty) {
            exchange.getResponseBody().write(response.body());
        }
    }

    private Response respond(HttpExchange exchange) throws IOException {
        String prefix = "/" + role + "/";
        String path = exchange.getRequestURI().getRawPath();
        String usage = "POST a command to " + prefix + "KEY";
        if (!path.startsWith(prefix) || path.equals(prefix)) {
            return error(Reason.NOT_FOUND, usage);
        }
        if (!exchange.getRequestMethod().equals("POST")) {
            exchange.getResponseHeaders().set("Allow", "POST");
            return error(HttpURLConnection.HTTP_BAD_METHOD, "MethodNotAllowed", usage);
        }
        byte[] command = exchange.getRequestBody().readNBytes(EntityLimits.MAX_MESSAGE_BYTES + 1);
        if (command.length > EntityLimits.MAX_MESSAGE_BYTES) {
            return error(HttpURLConnection.HTTP_ENTITY_TOO_LARGE, "TooLarge",
                    "a command has at most " + EntityLimits.MAX_MESSAGE_BYTES + " bytes");
        }
        Optional<String> type = Commands.nameIn(command, json);
        if (type.filter(allowed::contains).isEmpty()) {
            String rule = "a command is a JSON object whose \"type\" is one of " + allowed;
            return type.isEmpty() ? error(Reason.INVALID, rule) : error(HttpURLConnection.HTTP_FORBIDDEN, "Forbidden", rule);
        }
        Reply.Result result = entities.call(role, decoded(path.substring(prefix.length())), command, TIMEOUT);
        return result.failure().map(reason -> error(reason, switch (reason) {
            case FAILED -> "the entity has failed; 'lazuli entities' shows why";
            case OUTCOME_UNKNOWN -> "the entity has ended before it answered; the command may have been handled";
            case REFUSED, INVALID, NOT_FOUND, BUSY, UNAVAILABLE, TIMED_OUT -> result.text();
        })).orElseGet(() -> new Response(
                result.body().length == 0 ? HttpURLConnection.HTTP_NO_CONTENT : HttpURLConnection.HTTP_OK, result.body()));
    }

    /** Strictly, or keys in another encoding would all become the same. A plus is no space in a path. */
    private static String decoded(String key) {
        byte[] bytes =
                URLDecoder.decode(key.replace("+", "%2B"), StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the key in the path must be UTF-8, percent-encoded", e);
        }
    }

    private Response error(Reason reason, String message) {
        return error(reason.httpStatus(), reason.code(), message);
    }

    private Response error(int status, String code, String message) {
        return new Response(
                status, json.write(Map.of("error", new TreeMap<>(Map.of("code", code, "message", message))), Map.class));
    }
}
