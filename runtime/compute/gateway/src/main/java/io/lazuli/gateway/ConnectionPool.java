package io.lazuli.gateway;

import io.lazuli.gateway.routing.Upstream;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.relay.RelayCall;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.vertx.core.internal.VertxInternal;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Makes the connections of one event loop to instances, and keeps the unused ones. */
final class ConnectionPool {

    private static final int MAX_IDLE_PER_UPSTREAM = 64;
    private static final int MIN_READ_BYTES = 2 * 1024;
    private static final int FIRST_READ_BYTES = 16 * 1024;
    private static final int MAX_READ_BYTES = 128 * 1024;
    /** When an instance closes, the native transport reads all that the kernel holds, even if reading is paused. */
    private static final int SOCKET_BUFFER_BYTES = 256 * 1024;

    private final VertxInternal vertx;
    private final long connectTimeoutNanos;
    private final Optional<GatewaySettings.Relays> relays;
    private final Bootstrap template;
    /** The most recently used is last and is taken first, so that spare connections expire. */
    private final Map<Upstream, Deque<UpstreamConnection>> idle = new HashMap<>();

    ConnectionPool(VertxInternal vertx, EventLoop eventLoop, long connectTimeoutNanos,
            Optional<GatewaySettings.Relays> relays) {
        this.connectTimeoutNanos = connectTimeoutNanos;
        this.relays = relays;
        this.vertx = vertx;
        template = new Bootstrap().group(eventLoop).channelFactory(vertx.transport().channelFactory(false))
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) TimeUnit.NANOSECONDS.toMillis(connectTimeoutNanos))
                .option(ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, FIRST_READ_BYTES, MAX_READ_BYTES))
                // An instance may answer and close during an upload. The write fails then, and the answer is still read.
                .option(ChannelOption.AUTO_CLOSE, false);
    }

    /** Completes when a request can be sent, or the channel is closed. */
    ChannelFuture connect(UpstreamConnection connection, Upstream upstream) {
        Upstream.Id id = upstream.id();
        if (relays.isEmpty()) {
            return connection.connect(bootstrap(id.host(), id.port()), channel -> { });
        }
        if (relays.get().own().equals(id.host())) {
            return connection.connect(bootstrap(LoopbackPort.HOST, id.port()), channel -> { });
        }
        HostPort relay = HostPort.parse(id.host());
        RelayCall call = new RelayCall(relays.get().tls(), relay, id.port(), connectTimeoutNanos);
        return call.after(connection.connect(bootstrap(relay.host(), relay.port()), call::addTo));
    }

    private Bootstrap bootstrap(String host, int port) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        return literal != null ? template.clone().disableResolver().remoteAddress(literal, port)
                : template.clone().resolver(vertx.nameResolver().nettyAddressResolverGroup()).remoteAddress(host, port);
    }

    /** Null if none is kept. */
    UpstreamConnection take(Upstream upstream, long nowNanos) {
        Deque<UpstreamConnection> kept = idle.get(upstream);
        while (kept != null && !kept.isEmpty()) {
            UpstreamConnection connection = kept.removeLast();
            if (!closeIfUnusable(upstream, connection, nowNanos)) {
                return connection;
            }
        }
        return null;
    }

    void keep(Upstream upstream, UpstreamConnection connection, long untilNanos, long nowNanos) {
        connection.rest(untilNanos);
        if (!closeIfUnusable(upstream, connection, nowNanos)) {
            Deque<UpstreamConnection> kept = idle.computeIfAbsent(upstream, first -> new ArrayDeque<>());
            kept.addLast(connection);
            if (kept.size() > MAX_IDLE_PER_UPSTREAM) {
                kept.removeFirst().close();
            }
        }
    }

    void closeExpired(long nowNanos) {
        idle.forEach((upstream, kept) -> kept.removeIf(connection -> closeIfUnusable(upstream, connection, nowNanos)));
        idle.values().removeIf(Deque::isEmpty);
    }

    boolean isEmpty() {
        return idle.isEmpty();
    }

    private static boolean closeIfUnusable(Upstream upstream, UpstreamConnection connection, long nowNanos) {
        boolean unusable = !upstream.ready() || !connection.usable(nowNanos);
        if (unusable) {
            connection.close();
        }
        return unusable;
    }
}
