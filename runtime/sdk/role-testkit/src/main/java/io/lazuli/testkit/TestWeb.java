package io.lazuli.testkit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import io.lazuli.role.WorkerRole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;

/** An instance of a web role, on a real port. A request without a complete answer causes an {@link UncheckedIOException}. */
public final class TestWeb extends TestInstance {

    private static final String HOST = "127.0.0.1";

    private final AtomicInteger requests = new AtomicInteger();
    private volatile HttpServer server;

    TestWeb(TestContext context) {
        super(context);
    }

    /** Ends with a slash. */
    public URI url() {
        throwUnseenFailure();
        if (server == null) {
            throw new IllegalStateException("onStart of " + context.instanceId() + " has not returned");
        }
        return URI.create("http://" + HOST + ":" + server.getAddress().getPort() + "/");
    }

    /** Gets a path such as {@code /orders?open=true}. */
    public HttpResponse<String> get(String path) {
        return send(request(path));
    }

    /** Posts the text in UTF-8. */
    public HttpResponse<String> post(String path, String body) {
        return send(request(path).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Begins any other request, for {@link #send}. */
    public HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url() + path.replaceFirst("^/", ""))).timeout(clock.patience());
    }

    /** Waits for the whole answer. Redirects are not followed. */
    public HttpResponse<String> send(HttpRequest.Builder request) {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for an answer", e);
        }
    }

    WorkerRole serving(HttpHandler handler) {
        WebRole role = handler instanceof WebRole web ? web : handler::handle;
        return new WorkerRole() {
            @Override
            public void onStart(RoleContext given) throws Exception {
                role.onStart(given);
                server = HttpServer.create(new InetSocketAddress(HOST, 0), 0, "/", exchange -> serve(role, exchange));
                server.setExecutor(context::start);
                server.start();
            }

            @Override
            public void run(RoleContext given) throws InterruptedException {
                try {
                    clock.park(() -> given.stopping() && requests.get() == 0);
                } finally {
                    context.spareThisThread();
                    server.stop(0);
                }
            }

            @Override
            public void onStop(RoleContext given) throws Exception {
                role.onStop(given);
            }
        };
    }

    private void serve(WebRole role, HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        try {
            role.handle(exchange);
            if (exchange.getResponseCode() < 0) {
                throw new IllegalStateException("the handler returned without an answer");
            }
            exchange.close();
        } catch (Throwable e) {
            context.logger().log(System.Logger.Level.ERROR, exchange.getRequestURI().getRawPath() + " failed", e);
            if (exchange.getResponseCode() >= 0) {
                throw new IOException("the answer is cut off", e);
            }
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        } finally {
            clock.change(requests::decrementAndGet);
        }
    }
}
