package io.lazuli.gateway;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.ManualClock;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A gateway with one event loop and a clock that stands still, before two instances that the test plays itself. */
@Timeout(180)
abstract class GatewayFixture {

    static final String LOOPBACK = "127.0.0.1";
    static final WebRoleInfo SHOP = new WebRoleInfo("shop", "web", List.of(), "");

    final ManualClock clock = new ManualClock(1_000_000);
    final AtomicBoolean nodeReady = new AtomicBoolean(true);
    final FakeSandboxes sandboxes = new FakeSandboxes();
    /** Set by {@link OverProtocols}. */
    Protocols protocols = Protocols.HTTP1_TO_HTTP1;
    Origin first;
    Origin second;
    Gateway gateway;
    int port;
    /** Null unless the test has called {@link #secure}. */
    SecureWay way;

    private final List<AutoCloseable> open = new CopyOnWriteArrayList<>();

    enum Trait { AFFINITY, RAW_TARGET, HANDLER, SITE, NEXT_VERSION }

    final class Origin {

        private final int index;
        private final ServerSocket server = closedLater(new ServerSocket(0, 50, InetAddress.getByName(LOOPBACK)));

        Origin(int index) throws IOException {
            this.index = index;
            server.setSoTimeout(Wire.PATIENCE_MILLIS);
        }

        WebInstance as(InstanceState state) {
            return instance(index, server.getLocalPort(), state);
        }

        WebInstance ready() {
            return as(InstanceState.READY);
        }

        WebInstance ready(Trait... traits) {
            WebInstance plain = ready();
            List<Trait> has = List.of(traits);
            return new WebInstance(plain.key(), plain.host(), plain.port(), plain.state(), "",
                    has.contains(Trait.NEXT_VERSION) ? 1 : 0, has.contains(Trait.AFFINITY), has.contains(Trait.RAW_TARGET),
                    has.contains(Trait.HANDLER) || has.contains(Trait.SITE), has.contains(Trait.SITE))
                    .withProtocol(plain.protocol(), plain.stopTimeoutMillis());
        }

        Wire accept() throws IOException {
            Socket socket = server.accept();
            return closedLater(protocols.http1Instance() ? new Wire(socket) : TranslatedWire.ofInstance(socket));
        }

        /** A new connection whose first head has been read. */
        Wire asked() throws IOException {
            Wire wire = accept();
            wire.head();
            return wire;
        }
    }

    @BeforeEach
    void listen() throws IOException {
        first = new Origin(0);
        second = new Origin(1);
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable closeable : open.reversed()) {
            closeable.close();
        }
    }

    <T extends AutoCloseable> T closedLater(T closeable) {
        open.add(closeable);
        return closeable;
    }

    /** From now on clients speak TLS, and instances are behind a relay. */
    void secure(Path directory, TlsMode mode) throws Exception {
        way = new SecureWay(this, directory, mode);
    }

    /** With the first instance Ready. */
    void start(String settings) throws Exception {
        start(settings, true, clock);
    }

    void start(String settings, boolean development, Clock time) throws Exception {
        port = reservePort();
        gateway = create(settings, new GatewayLocation("node-1", "cloud", LOOPBACK, port, 0, "example.test", development), time);
        await(gateway.listen());
        list(first.ready());
    }

    Gateway create(String settings, GatewayLocation location, Clock time) throws Exception {
        Config config = ConfigFactory.parseString("lazuli.gateway { event-loops = 1, connect-timeout = 60s\n" + settings + "}")
                .withFallback(ConfigFactory.defaultReference());
        GatewaySettings chosen = way == null ? GatewaySettings.of(config) : way.settings(config);
        return closedLater(await(Gateway.start(chosen, location, time,
                () -> nodeReady.get() ? Optional.empty() : Optional.of("this node is drained"))));
    }

    /** Without the native transport. */
    Vertx plainVertx() {
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setPreferNativeTransport(false));
        closedLater(() -> await(vertx.close().toCompletionStage()));
        return vertx;
    }

    /** A port that refuses connections. On Linux a gateway can listen on it while it is given to nobody else. */
    int reservePort() throws IOException {
        Socket socket = closedLater(new Socket());
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(LOOPBACK, 0));
        if (!System.getProperty("os.name").equals("Linux")) {
            socket.close();
        }
        return socket.getLocalPort();
    }

    WebInstance instance(int index, int port, InstanceState state) {
        String host = way == null ? LOOPBACK : way.instanceHost();
        return new WebInstance(new InstanceKey("shop", "web", index), host, port, state, "")
                .withProtocol(protocols.http1Instance() ? HttpProtocol.HTTP1 : HttpProtocol.HTTP2, 0);
    }

    void list(WebInstance... instances) {
        gateway.update(List.of(SHOP), List.of(instances));
    }

    Socket connect() throws IOException {
        return way == null ? new Socket(LOOPBACK, port) : way.connect();
    }

    Wire client() throws IOException {
        return clientOn(way == null || protocols.http1Client() ? connect() : way.connectByAlpn("h2"));
    }

    Wire clientOn(Socket socket) throws IOException {
        return closedLater(protocols.http1Client() ? new Wire(socket) : TranslatedWire.ofClient(socket));
    }

    /** For what also a client of HTTP/2 sends by HTTP/1, such as the request for a WebSocket. */
    Wire http1Client() throws IOException {
        return closedLater(new Wire(connect()));
    }

    Wire get(String host, String path) throws IOException {
        return client().send("GET " + path + " HTTP/1.1\nHost: " + host + "\n\n");
    }

    /** Returns when the event loop has handled what was sent to it before. */
    void settle() throws IOException {
        for (int round = 0; round < 2; round++) {
            try (Wire probe = http1Client().send("GET /.lazuli/gateway HTTP/1.1\nHost: " + LOOPBACK + "\n\n")) {
                probe.expect(200);
            }
        }
    }

    void passMillis(long millis) throws IOException {
        settle();
        clock.advanceMillis(millis);
    }

    LoggedRequest lastLogged() throws IOException {
        settle();
        return gateway.requests("shop", -1, 1).requests().getFirst();
    }

    static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(Wire.PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    }
}
