package io.lazuli.host.process;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/**
 * Does what most roles do, so that the classes for it get into the {@link RoleHostArchive}: it logs, answers a request, reads a
 * queue and calls a role. It answers these calls itself. Like any role it sees only the JDK and the role API.
 */
public final class RehearsedRole implements WebRole {

    private static final byte[] NO_MESSAGES = "<QueueMessagesList></QueueMessagesList>".getBytes(StandardCharsets.UTF_8);

    private RoleContext context;

    @Override
    public void onStart(RoleContext given) {
        context = given;
        context.logger().log(System.Logger.Level.INFO, "rehearsing {0}", context.instanceId());
        LoggerFactory.getLogger(RehearsedRole.class).info("with peers {}", context.peers());
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        if (exchange.getRequestURI().getPath().equals("/")) {
            context.queue("rehearsal").receive(1, Duration.ofSeconds(1));
            try (InputStream answer = context.url("web").toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                answer.readAllBytes();
            }
        }
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, NO_MESSAGES.length);
        exchange.getResponseBody().write(NO_MESSAGES);
    }
}
