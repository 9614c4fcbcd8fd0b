package io.lazuli.admin;

import io.lazuli.admin.access.AdminAccess;
import io.lazuli.admin.access.Authority;
import io.lazuli.admin.access.SecurityHeaders;
import io.lazuli.admin.live.LiveStreams;
import io.lazuli.admin.proxy.StorageProxy;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.tunnel.Tunnels;
import io.lazuli.api.Endpoint;
import io.lazuli.api.RouteTable;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.net.listen.Listeners;
import io.lazuli.service.network.PortTunnels;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The server of the management API, {@code /api/v1}; every node that runs it answers for the whole cloud. It serves the routes
 * that the services have declared, and knows none of those. Owns its HTTP servers on one event loop and keeps nothing over a
 * restart. All limits are in {@link AdminSettings}; what is beyond one is answered 413 or 503 at once.
 */
public final class AdminApi {

    private static final int MAX_URI_BYTES = 64 << 10;
    private static final int MAX_HEADER_BYTES = 16 << 10;

    private final AdminSettings settings;
    private final StorageProxy storage;
    private final LiveStreams live;
    private final ApiRouter router;
    private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
    private IntFunction<Future<HttpServer>> bind;
    private Context serverLoop;

    private AdminApi(Vertx vertx, AdminSettings settings, String host, RouteTable routes, MetricsEndpoint metrics,
            ConsoleSetup console, Authority authority, Supplier<PortTunnels> ports) {
        this.settings = settings;
        this.storage = new StorageProxy(vertx, console, host);
        this.live = new LiveStreams(settings, routes);
        this.router = new ApiRouter(vertx, settings, console, routes,
                new ApiRouter.Parts(metrics, storage, live, new Tunnels(settings, authority.projects(), ports)), authority);
    }

    /**
     * Completes when requests are served.
     *
     * @param port 0 for any that is free
     * @param routes of all services; it takes no more from now on
     * @throws io.lazuli.kernel.SettingsException if the API must not be bound to this host with these settings
     */
    public static CompletionStage<AdminApi> start(
            Vertx vertx, AdminSettings settings, String host, int port, RouteTable routes, MetricsEndpoint metrics,
            ConsoleSetup console, Authority authority, Supplier<PortTunnels> ports) {
        AdminAccess.checkBinding(settings, host);
        routes.seal();
        AdminApi api = new AdminApi(vertx, settings, host, routes, metrics, console, authority, ports);
        HttpServerOptions options = new HttpServerOptions()
                .setMaxInitialLineLength(MAX_URI_BYTES)
                .setMaxHeaderSize(MAX_HEADER_BYTES)
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                .setIdleTimeout((int) settings.idleTimeoutMillis());
        ClientAcceptor acceptor = settings.port().newAcceptor("admin").withUse(DescriptorBudget.Use.MANAGEMENT);
        api.bind = number -> Listeners.http(vertx, new HostPort(host, number), options, acceptor, request -> {
            SecurityHeaders.add(request.response());
            api.router.handle(request);
        });
        return api.bind.apply(port)
                .map(server -> {
                    api.serverLoop = vertx.getOrCreateContext();
                    api.servers.add(server);
                    return api;
                })
                .toCompletionStage();
    }

    public int port() {
        return servers.getFirst().actualPort();
    }

    /** All that it serves: its own endpoints, and those of the services. */
    public List<Endpoint<?, ?>> endpoints() {
        return router.endpoints();
    }

    ApiRouter router() {
        return router;
    }

    /** Serves the same at one more port, on the same event loop and within the same limits. Completes with the port. */
    public CompletionStage<Integer> listenAlso(int port) {
        return Future.<HttpServer>future(bound -> serverLoop.runOnContext(now -> bind.apply(port).onComplete(bound)))
                .map(server -> {
                    servers.add(server);
                    return server.actualPort();
                })
                .toCompletionStage();
    }

    /** Accepts nothing more, lets the requests that are under way end for at most {@code stop-timeout}, then closes. */
    public CompletionStage<Void> stop() {
        live.stop();
        long millis = settings.stopTimeoutMillis();
        return Future.join(servers.stream().map(server -> server.shutdown(millis, TimeUnit.MILLISECONDS)).toList())
                .<Void>mapEmpty()
                .onComplete(closed -> storage.stop()).toCompletionStage();
    }
}
