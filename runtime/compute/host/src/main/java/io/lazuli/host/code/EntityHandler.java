package io.lazuli.host.code;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.entity.EntityClient;
import io.lazuli.support.entity.EntityLimits;
import io.lazuli.support.entity.HttpCommands;
import io.lazuli.support.entity.HttpCommands.Response;
import io.lazuli.support.json.Json;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;

/** Takes {@code POST /ROLE/KEY} with a command as its body, where the gateway has not taken its shortcut. */
record EntityHandler(String role, List<String> allowed, EntityClient entities, Json json) implements HttpHandler {

    private static final int NO_BODY = -1;

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Response response;
        try {
            response = respond(exchange);
        } catch (IllegalArgumentException e) {
            response = error(Reason.INVALID, e.getMessage());
        }
        response.headers(exchange.getResponseHeaders()::set);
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
        Optional<String> type = json.typeOf(command);
        if (type.filter(allowed::contains).isEmpty()) {
            String rule = "a command is a JSON object whose \"type\" is one of " + allowed;
            return type.isEmpty() ? error(Reason.INVALID, rule) : error(HttpURLConnection.HTTP_FORBIDDEN, "Forbidden", rule);
        }
        String key = HttpCommands.key(path.substring(prefix.length()));
        return HttpCommands.response(entities.call(role, key, command, HttpCommands.TIMEOUT), json);
    }

    private Response error(Reason reason, String message) {
        return HttpCommands.error(reason, message, json);
    }

    private Response error(int status, String code, String message) {
        return HttpCommands.error(status, code, message, json);
    }
}
