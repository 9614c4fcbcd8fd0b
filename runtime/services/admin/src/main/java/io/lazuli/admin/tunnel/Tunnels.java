package io.lazuli.admin.tunnel;

import io.lazuli.admin.access.AdminRequestContext;
import io.lazuli.admin.access.OnLoop;
import io.lazuli.admin.access.Recorder;
import io.lazuli.admin.access.TenantLimiter;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Duplex;
import io.lazuli.api.Resource;
import io.lazuli.api.server.TunnelApi;
import io.lazuli.kernel.AddressRange;
import io.lazuli.service.audit.AuditEntry;
import io.lazuli.service.network.PortTunnels;
import io.lazuli.service.projects.Projects;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves {@link TunnelApi} and the WebSockets of services, for admitted requests. It lives on the server's event loop. */
public final class Tunnels {

    /** On one node, with those that wait for their role. */
    public static final int MAX_TUNNELS = 256;
    /** The WebSockets of services on one node. */
    public static final int MAX_SESSIONS = 64;

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int PINGS_PER_IDLE_TIMEOUT = 3;

    private final AdminSettings settings;
    private final Projects projects;
    private final Supplier<PortTunnels> ports;
    private final TenantLimiter limiter =
            new TenantLimiter(MAX_TUNNELS, count -> "this node already carries " + count + " connections to private ports");
    private final TenantLimiter sessions =
            new TenantLimiter(MAX_SESSIONS, count -> "this node already carries " + count + " interactive sessions");

    public Tunnels(AdminSettings settings, Projects projects, Supplier<PortTunnels> ports) {
        this.settings = settings;
        this.projects = projects;
        this.ports = ports;
    }

    public CompletionStage<Answer<TunnelApi.PrivatePort>> check(TunnelApi.OfPort port, Call call) {
        return find(port, call).thenApply(target -> new Answer<>(200, new TunnelApi.PrivatePort(ports.get().numberOf(target))));
    }

    /** Completes when the WebSocket is open. The caller answers what it throws or fails with. */
    public Future<?> open(RoutingContext context, TunnelApi.OfPort port, Call call, Recorder recorder) {
        HttpServerRequest request = context.request();
        AdminRequestContext requestContext = AdminRequestContext.of(context);
        requestContext.recordAs(AuditEntry.Kind.CHANGE);
        Optional.ofNullable(port.index()).ifPresent(index -> call.note("instance " + index));
        requireWebSocketOfProgram(request, "connect to a private port");
        InetAddress client = AddressRange.address(settings.port().clientOf(request))
                .or(() -> AddressRange.address(request.remoteAddress().hostAddress()))
                .orElseThrow(() -> ApiException.invalid("the address of the client is not known"));
        return connect(context, limiter, recorder, () -> OnLoop
                .of(find(port, call).thenCompose(target -> ports.get().open(target, client)))
                .recover(failure -> Future.failedFuture(failure instanceof IOException
                        ? new ApiException(502, "PortUnreachable", failure.getMessage()) : failure)));
    }

    /** The same for the WebSocket of a service. */
    public Future<?> open(RoutingContext context, Supplier<CompletionStage<Duplex>> handler, Recorder recorder) {
        AdminRequestContext.of(context).recordAs(AuditEntry.Kind.CHANGE);
        requireWebSocketOfProgram(context.request(), "open this WebSocket");
        return connect(context, sessions, recorder, () -> OnLoop.of(handler.get()));
    }

    private <T extends Duplex> Future<?> connect(
            RoutingContext context, TenantLimiter permits, Recorder recorder, Supplier<Future<T>> target) {
        HttpServerRequest request = context.request();
        Runnable release = permits.take(AdminRequestContext.of(context).tenant());
        // Only a request whose end has not been read can become a WebSocket.
        request.pause();
        return Future.succeededFuture().compose(now -> target.get())
                .compose(tunnel -> recorder.record(context, SWITCHING_PROTOCOLS, "")
                        .compose(recorded -> upgrade(context))
                        .map(socket -> carry(context, socket, tunnel).onComplete(closed -> release.run()))
                        .onFailure(failure -> tunnel.close()))
                .onFailure(failure -> {
                    release.run();
                    request.resume();
                });
    }

    /** A browser opens WebSockets to any origin without a preflight, but always names the page's. */
    private static void requireWebSocketOfProgram(HttpServerRequest request, String action) {
        if (request.headers().contains(HttpHeaders.ORIGIN)) {
            throw new ApiException(403, "Forbidden", "a web page may not " + action);
        }
        if (!"websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE))) {
            throw ApiException.invalid("this request must open a WebSocket; a proxy in front of the management API must pass on"
                    + " the headers Upgrade and Connection");
        }
        if (request.headers().contains(HttpHeaders.TRANSFER_ENCODING)
                || !Objects.requireNonNullElse(request.getHeader(HttpHeaders.CONTENT_LENGTH), "0").equals("0")) {
            throw ApiException.invalid("a request for a WebSocket has no body");
        }
    }

    /** The project that has admitted the caller holds, even if another one has taken the deployment's name since. */
    private CompletionStage<PortTunnels.Target> find(TunnelApi.OfPort port, Call call) {
        Resource deployment = Resource.deployment(port.name());
        CompletionStage<Optional<String>> owner =
                call.admittedIn().isPresent() ? CompletableFuture.completedStage(call.admittedIn()) : projects.of(deployment);
        return owner.thenApply(project -> {
            PortTunnels.Target target = new PortTunnels.Target(project.orElseThrow(deployment::notFound), port.name(),
                    port.role(), port.index() == null ? OptionalInt.empty() : OptionalInt.of(port.index()), port.port());
            call.actsOn(deployment, target.project());
            ports.get().problem(target).ifPresent(problem -> {
                throw new ApiException(404, "PortNotFound", problem);
            });
            return target;
        });
    }

    /** While the role woke, the client may have gone or lost its right. */
    private static Future<ServerWebSocket> upgrade(RoutingContext context) {
        if (context.response().closed() || context.response().headWritten()) {
            return Future.failedFuture(ApiException.invalid("the request has ended before the WebSocket was open"));
        }
        return context.request().toWebSocket().recover(failure ->
                Future.failedFuture(ApiException.invalid("the WebSocket was not opened: " + failure.getMessage())));
    }

    /** Completes when the WebSocket has closed. */
    private Future<Void> carry(RoutingContext context, ServerWebSocket socket, Duplex tunnel) {
        AdminRequestContext requestContext = AdminRequestContext.of(context);
        TunnelPump pump = new TunnelPump(context, socket, tunnel);
        requestContext.endBy(pump::revoke);
        return pump.start(Math.min(TunnelApi.PING_INTERVAL_MILLIS, settings.idleTimeoutMillis() / PINGS_PER_IDLE_TIMEOUT))
                .onComplete(closed -> requestContext.endWatch());
    }
}
