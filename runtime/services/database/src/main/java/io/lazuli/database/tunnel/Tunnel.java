package io.lazuli.database.tunnel;

import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.ChannelListener;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.listen.RefusalLog;
import io.lazuli.net.relay.PortRelay;
import io.lazuli.net.relay.RelayedConnection;
import io.lazuli.net.tls.NodeTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Both ends of the tunnel on one node. Other nodes come in at a {@link PortRelay}. PostgreSQL's programs go out at an entrance:
 * a port on loopback that leads to one server. Without TLS between the nodes it opens nothing.
 */
public final class Tunnel implements ServerLinks, AutoCloseable {

    /** An entrance stays as long as the node, because the configuration of a standby may name it. */
    private static final int MAX_ENTRANCES = 4_096;
    /** Through all entrances. */
    private static final int MAX_CONNECTIONS = 4_096;

    /** @param port of the node's end; 0 without TLS */
    public record Place(String node, String host, String bindHost, int port) {}

    private final Vertx vertx;
    private final Place place;
    private final Optional<NodeTls> tls;
    private final ServerDialer dialer;
    private final Set<Integer> published = ConcurrentHashMap.newKeySet();
    private final Map<ServerAddress, ChannelListener> entrances = new HashMap<>();
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final RefusalLog log = new RefusalLog("database-tunnel");
    private PortRelay relay;

    public Tunnel(Vertx vertx, Place place, Optional<NodeTls> tls) {
        this.vertx = vertx;
        this.place = place;
        this.tls = tls;
        this.dialer = new ServerDialer(vertx, place.node(), tls);
    }

    @Override
    public String listenHost() {
        return tls.isPresent() ? LoopbackPort.HOST : place.bindHost();
    }

    @Override
    public synchronized ServerAddress publish(int port) throws IOException {
        if (tls.isPresent()) {
            if (relay == null) {
                relay = new PortRelay(
                        "databases", vertx, tls.get(), new HostPort(place.bindHost(), place.port()), published::contains);
            }
            await(relay.listen(), "; free the port or set lazuli.ports.database-tunnel");
            published.add(port);
        }
        return new ServerAddress(place.node(), place.host(), port, place.port());
    }

    @Override
    public synchronized HostPort dial(ServerAddress server) throws IOException {
        Optional<HostPort> plain = dialer.plainAddress(server);
        if (plain.isPresent()) {
            return plain.get();
        }
        if (entrances.size() >= MAX_ENTRANCES && !entrances.containsKey(server)) {
            throw new IOException("this node has tunnels to " + MAX_ENTRANCES + " database servers; restart it");
        }
        ChannelListener entrance = entrances.computeIfAbsent(server, key -> new ChannelListener((VertxInternal) vertx,
                "the tunnel to " + server.node(), LoopbackPort.HOST, 0, false, program -> forward(program, server)));
        await(entrance.bind(), "");
        return new HostPort(LoopbackPort.HOST, entrance.boundPort());
    }

    private void forward(Channel program, ServerAddress server) {
        if (!connections.tryAcquire()) {
            log.refused(program.remoteAddress(), MAX_CONNECTIONS + " connections are open");
            program.close();
            return;
        }
        program.closeFuture().addListener(closed -> connections.release());
        program.config().setAutoRead(false);
        dialer.connect(program.eventLoop(), server, peer -> {
            RelayedConnection both = new RelayedConnection(peer);
            program.pipeline().addLast(both.fromProgram());
            return both.fromPeer();
        }).addListener((ChannelFuture connected) -> {
            if (connected.channel().isActive()) {
                program.config().setAutoRead(true);
            } else {
                log.refused(program.remoteAddress(), "the server on " + server.node() + " cannot be reached through "
                        + new HostPort(server.host(), server.tunnelPort()));
                program.close();
            }
        });
    }

    private static void await(CompletionStage<Void> bound, String advice) throws IOException {
        try {
            Blocking.await(bound);
        } catch (RuntimeException e) {
            throw new IOException(Failures.cause(e).getMessage() + advice, e);
        }
    }

    /** Open connections end with the event loops. */
    @Override
    public synchronized void close() {
        entrances.values().forEach(entrance -> Blocking.await(entrance.close()));
        if (relay != null) {
            Blocking.await(relay.stop());
        }
    }
}
