package io.lazuli.cli.admin;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Blocking use of the JDK's WebSockets. */
public final class WebSockets {

    private WebSockets() {}

    /** @throws IOException a {@link java.net.http.WebSocketHandshakeException} if the node refuses */
    public static WebSocket open(HttpClient http, HttpRequest request, WebSocket.Listener listener)
            throws IOException, InterruptedException {
        WebSocket.Builder builder = http.newWebSocketBuilder().connectTimeout(request.timeout().orElseThrow());
        request.headers().map().forEach((name, values) -> builder.header(name, values.getFirst()));
        return await(builder.buildAsync(URI.create(request.uri().toString().replaceFirst("^http", "ws")), listener));
    }

    /** Waits for a step of a WebSocket, and throws its failure. */
    public static <T> T await(Future<T> result) throws IOException, InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }
}
