package io.lazuli.storage.protocol.http;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.Listeners;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.security.HttpDates;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * One event loop's share of a front end: its HTTP server (all loops share the port), the requests that it has under way,
 * and a sweep that ends what takes too long, requests and the heads that connections owe – one timer per loop instead of one per request. Everything here
 * happens on that loop.
 */
final class EdgeLoop extends VerticleBase {

    private static final long SWEEP_INTERVAL_MILLIS = 250;

    /** What follows a wait for an event has at least so long until the connection is taken for idle. */
    private static final long IDLE_MARGIN_MILLIS = 10_000;

    /** Most request heads fit; a bigger one makes the decoder's buffer grow, up to the limits of the settings. */
    private static final int DECODER_INITIAL_BYTES = 1024;

    /** Bodies come in parts of at most this size. */
    static final int MAX_PART_BYTES = 64 * 1024;

    private final HttpEdge edge;
    private final StorageProtocol protocol;
    private final AccountHosts hosts;
    private final int listenPort;
    private final RequestIds requestIds = new RequestIds(ThreadLocalRandom.current().nextLong());
    private final Set<Exchange> underWay = new LinkedHashSet<>();
    private final Map<HttpConnection, ClientConnection> connections = new HashMap<>();
    private final BufferBudget buffers;
    private final List<HttpServer> servers = new ArrayList<>();
    private boolean sweeping;
    private String date = "";
    private long dateSecond = Long.MIN_VALUE;

    EdgeLoop(HttpEdge edge, StorageProtocol protocol, int listenPort) {
        this.edge = edge;
        this.protocol = protocol;
        this.hosts = protocol.hostsNameAccounts()
                ? new AccountHosts(protocol.service(), edge.settings().customDomains(), protocol.authorizer()::isAccount)
                : AccountHosts.NONE;
        this.listenPort = listenPort;
        this.buffers = new BufferBudget(edge.settings().maxBufferedBytes() / edge.settings().eventLoops());
    }

    @Override
    public Future<?> start() {
        return listen(edge.host(), listenPort, edge.acceptor()).onSuccess(listening -> edge.boundTo(listening.actualPort()))
                .compose(listening -> settings().security().loopback()
                        .map(port -> listen(LoopbackPort.HOST, port.release(), edge.loopbackAcceptor()))
                        .orElseGet(Future::succeededFuture));
    }

    private Future<HttpServer> listen(String host, int port, ClientAcceptor acceptor) {
        HttpEdgeSettings settings = edge.settings();
        HttpServerOptions options = new HttpServerOptions()
                .setMaxInitialLineLength(settings.maxUriBytes())
                .setMaxHeaderSize(settings.maxHeaderBytes())
                .setMaxChunkSize(MAX_PART_BYTES)
                .setDecoderInitialBufferSize(DECODER_INITIAL_BYTES)
                .setIdleTimeout((int) settings.idleTimeoutMillis())
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                .setTcpNoDelay(true)
                .setReusePort(settings.entrance().shared())
                .setHttp2ClearTextEnabled(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                .setHandle100ContinueAutomatically(false);
        return Listeners.http(vertx, new HostPort(host, port), options, acceptor, new Listeners.HttpHandlers() {
            @Override
            public void request(HttpServerRequest http) {
                if (!settings.entrance().answers().test(http)) {
                    new Exchange(EdgeLoop.this, http, requestIds.next()).begin(acceptor.security().requiresTls());
                }
            }

            @Override
            public void invalid(HttpServerRequest http) {
                EdgeLoop.this.invalid(http);
            }

            @Override
            public void connected(HttpConnection connection) {
                DirectParts.install(connection);
                connections.put(connection, new ClientConnection(connection, inNanos(settings.headTimeoutMillis())));
                connection.closeHandler(closed -> connections.remove(connection));
                sweepWhileUsed();
            }
        }).map(server -> {
            servers.add(server);
            return server;
        });
    }

    /** Accepts no more, lets what is under way end, and closes the connections; after the time-out whatever is under way. */
    Future<Void> shutdown() {
        return Future.join(servers.stream()
                .map(server -> server.shutdown(edge.settings().stopTimeoutMillis(), TimeUnit.MILLISECONDS)).toList()).mapEmpty();
    }

    /** What the HTTP decoder could not read. The connection is of no more use. */
    private void invalid(HttpServerRequest http) {
        Throwable cause = http.decoderResult().cause();
        String kind = cause == null ? "" : cause.getClass().getSimpleName();
        Exchange exchange = new Exchange(this, http, requestIds.next());
        switch (kind) {
            case "TooLongHttpLineException" -> exchange.refuse(414, StorageErrorCode.INVALID_URI,
                    "The request line is longer than " + settings().maxUriBytes() + " bytes (lazuli.http.max-uri).");
            case "TooLongHttpHeaderException" -> exchange.refuse(431, StorageErrorCode.INVALID_HEADER_VALUE,
                    "The headers are longer than " + settings().maxHeaderBytes() + " bytes (lazuli.http.max-headers).");
            default -> exchange.refuse(400, StorageErrorCode.INVALID_INPUT, "The request is not valid HTTP.");
        }
    }

    private void sweepWhileUsed() {
        if (sweeping) {
            return;
        }
        sweeping = true;
        vertx.setPeriodic(SWEEP_INTERVAL_MILLIS, timer -> {
            sweep();
            if (connections.isEmpty() && underWay.isEmpty()) {
                sweeping = false;
                vertx.cancelTimer(timer);
            }
        });
    }

    private void sweep() {
        long nowNanos = clock().nanos();
        if (protocol.isShortOfMemory()) {
            SlowClients.toCut(underWay, nowNanos - TimeUnit.MILLISECONDS.toNanos(settings().slowMillis())).forEach(Exchange::cut);
        }
        for (Exchange exchange : underWay.toArray(Exchange[]::new)) {
            if (nowNanos - exchange.deadlineNanos() >= 0) {
                exchange.timeOut();
            } else if (stopping() || exchange.isLeft()) {
                exchange.endWait();
            } else {
                exchange.reviewRoles();
            }
        }
        for (ClientConnection connection : connections.values().toArray(ClientConnection[]::new)) {
            if (connection.isOverdue(nowNanos)) {
                connection.cut();
            }
        }
    }

    private long inNanos(long millis) {
        return clock().nanos() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** A head has come whole. */
    void began(HttpConnection connection) {
        ClientConnection open = connections.get(connection);
        if (open != null) {
            open.requestBegan();
        }
    }

    /** Its answer has been sent. */
    void ended(HttpConnection connection) {
        ClientConnection open = connections.get(connection);
        if (open != null) {
            open.requestEnded(inNanos(settings().idleTimeoutMillis()));
        }
    }

    BufferBudget buffers() {
        return buffers;
    }

    void opened(Exchange exchange) {
        underWay.add(exchange);
    }

    /** @param watcher its request if that has a place of the watchers, else null */
    void closed(Exchange exchange, ServiceRequest watcher) {
        underWay.remove(exchange);
        if (watcher == null) {
            edge.requests().leave();
        } else {
            edge.watchers().leave(watcher);
        }
    }

    /** Takes a place for one more request. @throws StorageException ServerBusy if there is none */
    void admit() {
        if (!edge.requests().enter()) {
            throw new StorageException(StorageErrorCode.SERVER_BUSY);
        }
    }

    /**
     * Takes a place among the requests that wait for an event. False if there is none, or if the connection would be taken for idle
     * meanwhile; then nothing is waited for.
     */
    boolean beginWait(long maxMillis) {
        return !stopping() && maxMillis + IDLE_MARGIN_MILLIS < settings().idleTimeoutMillis() && edge.waits().enter();
    }

    /** Trades a request's place for one of the watchers'. False if there is none; then nothing is waited for. */
    boolean beginWatch(ServiceRequest request) {
        if (stopping() || !edge.watchers().enter(request)) {
            return false;
        }
        edge.requests().leave();
        return true;
    }

    /** A watcher is answered before its connection would be taken for idle. */
    long maxWatchMillis() {
        return Math.max(settings().idleTimeoutMillis() / 2, settings().idleTimeoutMillis() - IDLE_MARGIN_MILLIS);
    }

    void endedWait() {
        edge.waits().leave();
    }

    HttpEdgeSettings settings() {
        return edge.settings();
    }

    StorageProtocol protocol() {
        return protocol;
    }

    List<RequestListener> listeners() {
        return edge.listeners();
    }

    AccountHosts hosts() {
        return hosts;
    }

    Clock clock() {
        return edge.clock();
    }

    boolean stopping() {
        return edge.stopping();
    }

    /** The {@code Date} header, formatted once per second. */
    String date() {
        long nowMillis = clock().epochMillis();
        if (nowMillis / 1000 != dateSecond) {
            dateSecond = nowMillis / 1000;
            date = HttpDates.format(nowMillis);
        }
        return date;
    }
}
