package io.lazuli.image.pull;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.client.Trust;
import io.lazuli.packing.image.Digests;
import io.lazuli.testsupport.TestImage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/** A registry, token server or storage host on loopback. */
final class MockRegistry implements AutoCloseable {

    /** It comes before the usual answer, which is left out if it has answered. */
    interface Interceptor {
        void handle(Seen request) throws IOException, InterruptedException;
    }

    record Seen(HttpExchange exchange, String uri, String body) {

        String header(String name) {
            return Objects.toString(exchange.getRequestHeaders().getFirst(name), "");
        }

        boolean isFor(byte[] blob) {
            return uri.contains(Digests.of(blob));
        }

        void answer(int status, String header, String value) throws IOException {
            exchange.getResponseHeaders().add(header, value);
            exchange.sendResponseHeaders(status, -1);
        }

        void answer(byte[] bytes) throws IOException {
            answerPart(200, bytes, 0, bytes.length);
        }

        /** It announces all bytes from {@code start} on. */
        void answerPart(int status, byte[] bytes, int start, int end) throws IOException {
            exchange.sendResponseHeaders(status, bytes.length - start);
            exchange.getResponseBody().write(bytes, start, end - start);
            exchange.getResponseBody().flush();
        }
    }

    final Map<String, byte[]> contents = new ConcurrentHashMap<>();
    final List<Seen> seen = new CopyOnWriteArrayList<>();
    volatile Interceptor interceptor = request -> { };

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    MockRegistry(Optional<Identity> tls) throws IOException {
        InetSocketAddress address = new InetSocketAddress("127.0.0.1", 0);
        server = tls.isPresent() ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
        if (server instanceof HttpsServer secure) {
            secure.setHttpsConfigurator(new HttpsConfigurator(KeyStores.context(tls, Trust.PUBLIC_ROOTS)));
        }
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Seen request = new Seen(exchange, URLDecoder.decode(exchange.getRequestURI().toString(), UTF_8),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            seen.add(request);
            interceptor.handle(request);
            byte[] bytes = contents.get(exchange.getRequestURI().getPath().replaceAll(".*/", ""));
            if (exchange.getResponseCode() < 0 && bytes == null) {
                exchange.sendResponseHeaders(404, -1);
            } else if (exchange.getResponseCode() < 0) {
                request.answer(bytes);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** As the tag {@code latest} of every repository. */
    MockRegistry push(TestImage image) {
        contents.putAll(image.blobs());
        contents.put("latest", image.manifest());
        return this;
    }

    InetSocketAddress socket() {
        return server.getAddress();
    }

    String address() {
        return "127.0.0.1:" + socket().getPort();
    }

    long requestsFor(byte[] blob) {
        return seen.stream().filter(request -> request.isFor(blob)).count();
    }

    Set<String> authorizations() {
        return seen.stream().map(request -> request.header("Authorization")).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        server.stop(0);
    }
}
