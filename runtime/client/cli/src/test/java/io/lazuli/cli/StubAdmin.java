package io.lazuli.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A management API, and blob service, that answers what a test told it to and remembers what it was asked. */
public final class StubAdmin implements AutoCloseable {

    private record Answer(int status, String body) {}

    private final HttpServer server;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, Runnable> effects = new ConcurrentHashMap<>();
    private volatile String lastAuthorization;

    public StubAdmin() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.start();
    }

    /** @param request {@code METHOD /path?query} below {@code /api/v1}, without signature and random request id */
    public StubAdmin answers(String request, int status, String body) {
        answers.put(request, new Answer(status, body));
        return this;
    }

    /** The effect runs before the request is answered. */
    public void on(String request, Runnable effect) {
        effects.put(request, effect);
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** {@code METHOD /path?query body}, in their order. */
    public List<String> requests() {
        return requests;
    }

    public String lastAuthorization() {
        return lastAuthorization;
    }

    private void handle(HttpExchange exchange) throws IOException {
        lastAuthorization = exchange.getRequestHeaders().getFirst("Authorization");
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI().toString().replaceFirst("^/api/v1", "")
                .replaceFirst("[?&]sv=.*", "");
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(request + (body.isEmpty() ? "" : " " + body));
        Answer answer = answers.getOrDefault(request.replaceFirst("[?&]requestId=[-0-9a-f]{36}", ""),
                new Answer(404, "{\"error\":{\"code\":\"NotFound\",\"message\":\"nothing at " + request + "\"}}"));
        effects.getOrDefault(request, () -> { }).run();
        byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
