package io.lazuli.samples.cart;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Map;

/** Serves the page's files. The page sends its commands straight to the entity. */
public final class CartPage implements HttpHandler {

    private static final int NO_BODY = -1;
    private static final Map<String, String> TYPES =
            Map.of("/index.html", "text/html", "/shop.css", "text/css", "/shop.js", "text/javascript");

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String file = path.equals("/") ? "/index.html" : path;
        if (!TYPES.containsKey(file)) {
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_NOT_FOUND, NO_BODY);
            return;
        }
        exchange.getResponseHeaders().set("Content-Type", TYPES.get(file) + "; charset=utf-8");
        exchange.getResponseHeaders().set("Content-Security-Policy", "default-src 'self'; img-src data:");
        switch (exchange.getRequestMethod()) {
            case "GET" -> {
                try (InputStream content = CartPage.class.getResourceAsStream("/page" + file)) {
                    byte[] body = content.readAllBytes();
                    exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
                    exchange.getResponseBody().write(body);
                }
            }
            case "HEAD" -> exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, NO_BODY);
            default -> {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_BAD_METHOD, NO_BODY);
            }
        }
    }
}
