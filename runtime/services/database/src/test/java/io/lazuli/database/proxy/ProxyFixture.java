package io.lazuli.database.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.Topology;
import io.lazuli.database.model.Topology.Route;
import io.lazuli.database.tunnel.Tunnel;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.Listeners;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.service.Steps;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A proxy on node-1 for the database {@code shop}. The test plays the clients, the servers of node-2 and the topology. */
final class ProxyFixture implements Topology {

    static final String HOST = LoopbackPort.HOST;
    static final int VERSION = 3 << Short.SIZE;
    static final Packet STARTUP = new Packet(VERSION, "user\0shop_a\0database\0shop\0\0");
    static final String SERVER_KEY = "pid1" + "s".repeat(32);
    static final Message ACCEPTED = new Message('R', "\0\0\0\0");
    static final Message QUERY = new Message('Q', "commit\0");
    static final Message COMMITTED = new Message('C', "COMMIT\0");
    static final Message IDLE = new Message(Message.READY, "I");
    static final Message IN_TRANSACTION = new Message(Message.READY, "T");

    record Server(ServerSocket socket, ServerAddress address) {}

    /** @param key the client's for a cancel */
    record Ends(Peer client, Peer server, String key) {}

    final DatabaseProxy proxy;
    final Server first;
    final Server second;
    final CloudTls tls;
    /** That of node-1. */
    final Tunnel tunnel;
    private final CaDirectory ca;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Map<Port, Integer> ports = new HashMap<>();
    private final BlockingQueue<CompletableFuture<Void>> barriers = new LinkedBlockingQueue<>();
    private volatile Map<String, Route> routes = Map.of();
    private Runnable listener;

    ProxyFixture(Path directory, String settings) throws Exception {
        NodeId node = new NodeId("node-1");
        ca = new CaDirectory(directory);
        if (settings.contains("tls")) {
            ca.create(List.of(), Instant.now());
            ca.issue(node, List.of(HOST), Instant.now().plus(Duration.ofDays(1)));
        }
        Config config = ConfigFactory.parseString("lazuli {" + settings + "}").withFallback(ConfigFactory.parseMap(
                settings.contains("tls") ? Map.of("lazuli.tls.directory", ca.directoryOf(node).toString()) : Map.of()))
                .withFallback(ConfigFactory.defaultReference());
        tls = new CloudTls(TlsSettings.of(config), HOST, Clock.system());
        Vertx vertx = Listeners.vertx(new VertxOptions().setEventLoopPoolSize(1));
        opened.push(() -> vertx.close().await());
        tunnel = own(new Tunnel(vertx, new Tunnel.Place("node-1", HOST, HOST, 0), tls.nodes()));
        Tunnel remote = own(new Tunnel(vertx, new Tunnel.Place("node-2", HOST, HOST, reservePort()), tls.nodes()));
        first = server(remote);
        second = server(remote);
        proxy = own(new DatabaseProxy(ProxySettings.of(config), this,
                new Cancels(key -> CompletableFuture.completedStage(false)), node.value(), tls.nodes()));
        ClientPorts security = own(new ClientPorts(config, tls));
        for (Port port : List.of(PortTable.DATABASE, PortTable.DATABASE_READ)) {
            Entrance entrance = Entrance.of(port, "ours", security.of(port.name()), proxy.settings().maxConnections(), List.of());
            ports.put(port, proxy.listen(entrance, new HostPort(HOST, 0), false).boundPort());
        }
        route(1, first, second);
    }

    /** It refuses connections, and nobody gets it by chance. */
    int reservePort() throws IOException {
        Socket reservation = own(new Socket());
        reservation.setReuseAddress(true);
        reservation.bind(new InetSocketAddress(HOST, 0));
        return reservation.getLocalPort();
    }

    private Server server(Tunnel remote) throws IOException {
        ServerSocket socket = own(new ServerSocket(reservePort(), 0, InetAddress.getByName(HOST)));
        socket.setSoTimeout(Peer.PATIENCE_MILLIS);
        return new Server(socket, remote.publish(socket.getLocalPort()));
    }

    void route(long epoch, Server primary, Server... standbys) {
        route("shop", new Route("id", epoch, Optional.of(primary.address()), false,
                Stream.of(standbys).map(Server::address).toList()));
    }

    void route(String name, Route route) {
        routes = Map.of(name, route);
        listener.run();
    }

    HostPort address(Port port) {
        return new HostPort(HOST, ports.get(port));
    }

    Peer connect(HostPort address) throws IOException {
        return new Peer(own(new Socket(address.host(), address.port())));
    }

    Peer connect(Packet... packets) throws IOException {
        return connect(address(PortTable.DATABASE)).send(Stream.of(packets).map(Packet::encode).toArray(ByteBuf[]::new));
    }

    Peer secure(Peer plain, String... protocols) throws IOException {
        SSLSocket socket = (SSLSocket) KeyStores.context(Optional.empty(), KeyStores.trusting(ca.authorities()))
                .getSocketFactory().createSocket(plain.socket(), HOST, plain.socket().getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        socket.setSSLParameters(parameters);
        return new Peer(socket);
    }

    Peer accept(Server server, Packet expected) throws IOException {
        Peer peer = new Peer(own(server.socket().accept()));
        assertEquals(expected, peer.packet());
        return peer;
    }

    Ends session() throws IOException {
        return logIn(connect(STARTUP), accept(first, STARTUP));
    }

    static Ends logIn(Peer client, Peer server) throws IOException {
        server.send(ACCEPTED, new Message(Message.BACKEND_KEY, SERVER_KEY), IDLE);
        client.expect(ACCEPTED);
        String key = client.message().body();
        client.expect(IDLE);
        return new Ends(client, server, key);
    }

    /** The result of the next call of {@link #awaitReplicated}. */
    CompletableFuture<Void> barrier() throws InterruptedException {
        return Objects.requireNonNull(barriers.poll(Peer.PATIENCE_MILLIS, TimeUnit.MILLISECONDS), "no standby was asked");
    }

    @Override
    public Map<String, Route> routes() {
        return routes;
    }

    @Override
    public boolean missesStorageNode() {
        return false;
    }

    @Override
    public void onChange(Runnable changed) {
        listener = changed;
    }

    @Override
    public CompletionStage<Void> awaitReplicated(String id, long epoch) {
        CompletableFuture<Void> barrier = new CompletableFuture<>();
        barriers.add(barrier);
        return barrier;
    }

    /** Any request of a test may be slow, so this finds no cancelled wait. */
    @Override
    public CompletionStage<Void> awaitIfCancelled(String id, long epoch, int backendPid) {
        return CompletableFuture.completedStage(null);
    }

    private <T extends AutoCloseable> T own(T part) {
        opened.push(part);
        return part;
    }

    void close() {
        opened.forEach(Steps::close);
    }
}
