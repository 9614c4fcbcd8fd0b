package io.lazuli.systemtest.tls;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.WebRole;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Tells by which protocol it was asked. At {@code /fetch} it answers with what the URL in the request's body gives. */
public final class FetchingRole implements WebRole {

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String text = exchange.getRequestURI().getPath().equals("/fetch") ? fetch(body)
                : "asked by " + exchange.getRequestHeaders().getFirst("X-Forwarded-Proto");
        byte[] answer = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain");
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, answer.length);
        exchange.getResponseBody().write(answer);
    }

    private static String fetch(String url) {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
