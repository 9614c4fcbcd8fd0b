package io.lazuli.admin;

import io.lazuli.admin.access.OnLoop;
import io.lazuli.admin.access.ScrapeAccess;
import io.lazuli.admin.settings.AdminPort;
import io.lazuli.api.ApiException;
import io.lazuli.api.server.ServerApi;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.Listeners;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers {@code /metrics}, beside the management API or on a port of its own. */
public final class MetricsEndpoint implements Handler<HttpServerRequest> {

    static final int MAX_SCRAPES = 8;

    private static final String PATH = ServerApi.METRICS.path();
    private static final String NEEDS_TOKEN =
            "send lazuli.metrics.token or lazuli.admin.token of this node as 'Authorization: Bearer TOKEN'";
    private static final String NOT_AT_THIS_PORT = "named tokens read the metrics at the port of the management API";
    private static final int IDLE_TIMEOUT_SECONDS = 120;

    private final ScrapeAccess access;
    private final AdminPort security;
    private final Supplier<CompletionStage<String>> scrape;
    private final Semaphore scrapes = new Semaphore(MAX_SCRAPES);

    /**
     * Opens no port.
     *
     * @param tokens of which a request needs one; without any, only programs of this machine are answered
     * @param scrape gives the text format of Prometheus; it does not block, and completes within a few seconds
     */
    public MetricsEndpoint(List<String> tokens, AdminPort security, Clock clock, Supplier<CompletionStage<String>> scrape) {
        this(() -> tokens, security, clock, scrape);
    }

    /** The same for tokens that may be replaced. */
    public MetricsEndpoint(
            Supplier<List<String>> tokens, AdminPort security, Clock clock, Supplier<CompletionStage<String>> scrape) {
        this.access = new ScrapeAccess(tokens, security, clock);
        this.security = security;
        this.scrape = scrape;
    }

    /** Completes with the port. It stays open until Vert.x is closed. */
    public CompletionStage<Integer> listen(Vertx vertx, String host, int port) {
        HttpServerOptions options = new HttpServerOptions().setIdleTimeout(IDLE_TIMEOUT_SECONDS)
                .setHttp2ClearTextEnabled(false);
        return Listeners.http(vertx, new HostPort(host, port), options, security.newAcceptor("metrics"), this::handle)
                .map(HttpServer::actualPort)
                .toCompletionStage();
    }

    @Override
    public void handle(HttpServerRequest request) {
        handle(request, refused -> { });
    }

    /** @param onRefusal is told of a request that is refused for its token */
    void handle(HttpServerRequest request, Handler<ApiException> onRefusal) {
        if (!PATH.equals(request.path())) {
            refuse(request, 404, "this port serves only " + PATH);
        } else if (security.refuses(request)) {
            refuse(request, 403, "this node requires HTTPS for its metrics: begin the address with https://");
        } else {
            try {
                access.pace(request, () -> {
                    if (access.admits(request)) {
                        scrape(request, CompletableFuture::completedStage);
                    } else {
                        onRefusal.handle(new ApiException(401, "Unauthorized", NEEDS_TOKEN));
                        request.response().putHeader("WWW-Authenticate", "Bearer");
                        refuse(request, 401, access.isNamed(request) ? NOT_AT_THIS_PORT : NEEDS_TOKEN);
                    }
                });
            } catch (ApiException guessing) {
                onRefusal.handle(guessing);
                refuse(request, guessing.status(), guessing.getMessage());
            }
        }
    }

    /** Whether the management API has to decide on the request, because it presents a named token. */
    boolean isNamed(HttpServerRequest request) {
        return access.isNamed(request) && !security.refuses(request);
    }

    /**
     * Completes when the answer is written.
     *
     * @param visible cuts the text down to what the admitted caller may see
     */
    Future<Void> scrape(HttpServerRequest request, Function<String, CompletionStage<String>> visible) {
        if (!List.of(HttpMethod.GET, HttpMethod.HEAD).contains(request.method())) {
            request.response().putHeader(HttpHeaders.ALLOW, "GET, HEAD");
            refuse(request, 405, "only GET and HEAD are possible at " + PATH);
        } else if (!scrapes.tryAcquire()) {
            refuse(request, 503, "this node is already answering " + MAX_SCRAPES + " scrapes");
        } else {
            return Future.succeededFuture().compose(begun -> OnLoop.of(scrape.get().thenCompose(visible)))
                    .onFailure(failure -> refuse(request, 503, "the metrics cannot be read: " + Failures.cause(failure)))
                    .compose(text -> request.response()
                            .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8").end(text))
                    .onComplete(sent -> scrapes.release());
        }
        return Future.succeededFuture();
    }

    private static void refuse(HttpServerRequest request, int status, String reason) {
        if (!request.response().headWritten()) {
            request.response().setStatusCode(status).putHeader(HttpHeaders.CONTENT_TYPE, "text/plain; charset=utf-8")
                    .end(reason + "\n");
        }
    }
}
