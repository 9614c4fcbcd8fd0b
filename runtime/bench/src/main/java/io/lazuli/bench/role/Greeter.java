package io.lazuli.bench.role;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A web role that answers with its setting {@code version}, after {@code work-millis} if it has that. */
public final class Greeter implements WebRole {

    private byte[] version;
    private long workNanos;

    @Override
    public void onStart(RoleContext context) {
        version = context.setting("version").getBytes(StandardCharsets.UTF_8);
        workNanos = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(context.settings().getOrDefault("work-millis", "0")));
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        LockSupport.parkNanos(workNanos);
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, version.length);
        exchange.getResponseBody().write(version);
    }
}
