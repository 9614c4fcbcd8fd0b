package io.lazuli.systemtest.builds;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.testsupport.TestImage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A mirror of Docker Hub on the loopback address, with plain HTTP. It has only what a test has added. */
final class StandInRegistry implements AutoCloseable {

    private final Map<String, byte[]> byTag = new ConcurrentHashMap<>();
    private final Map<String, byte[]> byDigest = new ConcurrentHashMap<>();
    private final HttpServer server;

    StandInRegistry() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/v2/", this::answer);
        server.start();
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** @param name such as {@code node:22} */
    void add(String name, TestImage image) {
        byDigest.putAll(image.blobs());
        byTag.put("/v2/library/" + name.replace(":", "/manifests/"), image.manifest());
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            byte[] body = byTag.getOrDefault(path, byDigest.get(path.replaceFirst(".*/", "")));
            if (body == null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
