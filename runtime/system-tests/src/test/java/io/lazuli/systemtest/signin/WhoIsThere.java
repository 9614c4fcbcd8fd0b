package io.lazuli.systemtest.signin;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.WebRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** A page that shows what the gateway has told it. {@code /events} is a stream that never ends by itself. */
public final class WhoIsThere implements WebRole {

    private static final String PAGE = """
            <!doctype html><h1 id="name">%s</h1><p id="assertion">%s</p><p id="cookie">%s</p><p id="method">%s</p>
            <a href="/.auth/logout">Leave</a><form method="post"><button>Order</button></form>""";

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        boolean events = exchange.getRequestURI().getPath().equals("/events");
        exchange.getResponseHeaders().add("Content-Type", events ? "text/event-stream" : "text/html");
        exchange.sendResponseHeaders(200, 0);
        if (!events) {
            exchange.getResponseBody().write(PAGE.formatted(header(exchange, "X-MS-CLIENT-PRINCIPAL-NAME"),
                    header(exchange, "X-Lazuli-Assertion"), header(exchange, "Cookie"), exchange.getRequestMethod())
                    .getBytes(StandardCharsets.UTF_8));
            return;
        }
        try {
            while (true) {
                exchange.getResponseBody().write("data: tick\n\n".getBytes(StandardCharsets.UTF_8));
                exchange.getResponseBody().flush();
                TimeUnit.SECONDS.sleep(1);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "none");
    }
}
