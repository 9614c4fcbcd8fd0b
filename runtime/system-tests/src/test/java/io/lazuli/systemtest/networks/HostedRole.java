package io.lazuli.systemtest.networks;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.WebRole;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A class in a role host. It asks a private role by {@code context.url}, and passes the answer through a queue. */
public final class HostedRole implements WebRole {

    private RoleContext context;

    @Override
    public void onStart(RoleContext started) {
        context = started;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        RoleQueue queue = context.queue("answers");
        queue.createIfAbsent();
        try (InputStream answer = context.url("a", "api").toURL().openStream()) {
            queue.put(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
        }
        byte[] body = queue.receive(1, Duration.ofHours(1)).getFirst().text().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }
}
