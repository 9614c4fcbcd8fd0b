package io.lazuli.bench.role;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;

/** A web role that answers with its setting {@code version}. */
public final class Greeter implements WebRole {

    private byte[] version;

    @Override
    public void onStart(RoleContext context) {
        version = context.setting("version").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, version.length);
        exchange.getResponseBody().write(version);
    }
}
