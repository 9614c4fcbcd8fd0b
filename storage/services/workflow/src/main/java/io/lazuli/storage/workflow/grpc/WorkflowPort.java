package io.lazuli.storage.workflow.grpc;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.Listeners;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.listen.PortSecurity;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.internal.VertxInternal;
import io.vertx.grpc.common.GrpcStatus;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * The ports at which one node speaks gRPC, in plain and with TLS. They share one event loop. The protocol's classes are loaded by
 * the first call, so a cloud without workflows starts no slower.
 */
public final class WorkflowPort {

    /** A GET of it answers with the cloud's identity, by which nodes tell whether they may share a port. */
    public static final String IDENTITY_PATH = "/ready";

    private static final int MAX_CONNECTIONS = 4_096;
    /** Each wait is a stream. */
    private static final int MAX_STREAMS = 10_000;
    private static final int WINDOW_BYTES = 1 << 20;
    /** In 30 s. A client resets the stream of each wait whose deadline passes. */
    private static final int MAX_RESETS = 100_000;
    private static final long PING_MILLIS = 15_000;
    /** After so many a peer is gone, and its items are offered again. Node.js answers none while an activity blocks it. */
    private static final int MAX_UNANSWERED_PINGS = 8;
    private static final long STOP_SECONDS = 2;

    private final Vertx vertx;
    private final Context context;
    private final PortSecurity security;
    private final String identity;
    private final Supplier<Gate> gate;
    private final Supplier<Optional<String>> obstacle;
    private final ClientAcceptor acceptor;
    private final List<HttpServer> servers = new ArrayList<>();
    /** Null until the first call. */
    private TaskHubService service;

    /** @param identity the same on the nodes of this machine that may share a port, and on no others */
    public WorkflowPort(
            Vertx vertx, PortSecurity security, String identity, Supplier<Gate> gate, Supplier<Optional<String>> obstacle) {
        this.obstacle = obstacle;
        this.vertx = vertx;
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        this.security = security;
        this.identity = identity;
        this.gate = gate;
        this.acceptor = new ClientAcceptor("workflow", security, MAX_CONNECTIONS, List.of(), () -> false).withHttp2();
    }

    /** @param shared whether other processes may listen there too. Any thread */
    public CompletionStage<Void> listen(HostPort address, boolean shared) {
        return listen(address, shared, acceptor);
    }

    /** The port at which programs of this machine need no TLS. */
    public CompletionStage<Void> listenOnLoopback(LoopbackPort port) {
        return listen(new HostPort(LoopbackPort.HOST, port.release()), false,
                ClientAcceptor.ofLoopback(security, MAX_CONNECTIONS));
    }

    /** Workers are sent away at once, and other calls get a moment to finish. Any thread. */
    public CompletionStage<Void> stop() {
        Promise<Void> stopped = Promise.promise();
        context.runOnContext(now -> {
            Future.join(servers.stream().map(server -> server.shutdown(STOP_SECONDS, TimeUnit.SECONDS)).toList())
                    .onComplete(all -> stopped.complete());
            Optional.ofNullable(service).ifPresent(TaskHubService::endStreams);
        });
        return stopped.future().toCompletionStage();
    }

    private CompletionStage<Void> listen(HostPort address, boolean shared, ClientAcceptor entrance) {
        HttpServerOptions options = new HttpServerOptions().setReusePort(shared).setTcpNoDelay(true)
                .setHttp2ClearTextEnabled(true)
                .setInitialSettings(new Http2Settings().setMaxConcurrentStreams(MAX_STREAMS).setInitialWindowSize(WINDOW_BYTES))
                .setHttp2ConnectionWindowSize(WINDOW_BYTES).setHttp2RstFloodMaxRstFramePerWindow(MAX_RESETS);
        Promise<Void> listening = Promise.promise();
        context.runOnContext(now -> Listeners.http(vertx, address, options, entrance, new Handlers(entrance.security()))
                .onSuccess(servers::add).<Void>mapEmpty().onComplete(listening));
        return listening.future().toCompletionStage();
    }

    private final class Handlers implements Listeners.HttpHandlers {

        private final PortSecurity protection;

        Handlers(PortSecurity protection) {
            this.protection = protection;
        }

        @Override
        public void connected(HttpConnection connection) {
            AtomicInteger unanswered = new AtomicInteger();
            long timer = vertx.setPeriodic(PING_MILLIS, fired -> {
                if (unanswered.incrementAndGet() > MAX_UNANSWERED_PINGS) {
                    Listeners.abort(connection);
                    return;
                }
                // HTTP/1 has no pings, and nothing to stay for.
                try {
                    connection.ping(Buffer.buffer(new byte[Long.BYTES])).onSuccess(pong -> unanswered.set(0));
                } catch (UnsupportedOperationException http1) {
                    connection.close();
                }
            });
            connection.exceptionHandler(failure -> LoggerFactory.getLogger(WorkflowPort.class)
                    .debug("a connection from {} has failed: {}", connection.remoteAddress(), failure.toString()));
            connection.closeHandler(closed -> {
                vertx.cancelTimer(timer);
                Optional.ofNullable(service).ifPresent(serving -> serving.closed(connection));
            });
        }

        @Override
        public void request(HttpServerRequest request) {
            if (request.method() == HttpMethod.GET && request.path().equals(IDENTITY_PATH)) {
                // Nodes look for the identity behind the last empty line, whatever the status is.
                obstacle.get().ifPresentOrElse(cause -> request.response().setStatusCode(HttpURLConnection.HTTP_UNAVAILABLE)
                        .end("not ready: " + cause + "\r\n\r\n" + identity), () -> request.response().end(identity));
            } else if (request.version() != HttpVersion.HTTP_2 || request.method() != HttpMethod.POST) {
                request.response().setStatusCode(HttpURLConnection.HTTP_BAD_REQUEST).putHeader("Content-Type", "text/plain")
                        .end("This port speaks the Durable Task protocol, which is gRPC over HTTP/2.\n");
            } else if (protection.requiresTls() && !Listeners.isSecure(request.connection())) {
                request.response().putHeader("content-type", "application/grpc")
                        .putHeader("grpc-status", GrpcStatus.PERMISSION_DENIED.toString())
                        .putHeader("grpc-message", "this port requires TLS").end();
            } else {
                service = service == null ? new TaskHubService(context, gate.get()) : service;
                service.handle(request);
            }
        }
    }
}
