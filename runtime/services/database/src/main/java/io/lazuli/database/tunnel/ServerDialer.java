package io.lazuli.database.tunnel;

import io.lazuli.database.model.ServerAddress;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.KeepAlive;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.relay.RelayCall;
import io.lazuli.net.tls.NodeTls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Connects event loops to database servers, through the tunnel where a server is behind one. Any thread. */
public final class ServerDialer {

    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    private final VertxInternal vertx;
    private final String ownNode;
    private final Optional<NodeTls> tls;

    public ServerDialer(Vertx vertx, String ownNode, Optional<NodeTls> tls) {
        this.vertx = (VertxInternal) vertx;
        this.ownNode = ownNode;
        this.tls = tls;
    }

    /** Empty if only the tunnel leads there. */
    Optional<HostPort> plainAddress(ServerAddress server) {
        if (tls.isEmpty()) {
            return Optional.of(new HostPort(server.host(), server.port()));
        }
        return server.node().equals(ownNode) ? Optional.of(new HostPort(LoopbackPort.HOST, server.port())) : Optional.empty();
    }

    /**
     * To be called on that loop. Nothing may be written before the result is complete.
     *
     * @return its channel is active if the server was reached
     */
    public ChannelFuture connect(EventLoop loop, ServerAddress server, Function<Channel, ChannelHandler> handler) {
        Optional<HostPort> plain = plainAddress(server);
        HostPort address = plain.orElseGet(() -> new HostPort(server.host(), server.tunnelPort()));
        Optional<RelayCall> call = tls.filter(any -> plain.isEmpty()).map(nodes -> new RelayCall(
                nodes, address, server.port(), TimeUnit.MILLISECONDS.toNanos(nodes.limits().handshakeTimeoutMillis())));
        ChannelFuture connected = new Bootstrap().group(loop).channelFactory(vertx.transport().channelFactory(false))
                .resolver(vertx.nameResolver().nettyAddressResolverGroup())
                .option(ChannelOption.TCP_NODELAY, true).option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                // A server may send its last error and close during a COPY. The write fails then, and the error is still read.
                .option(ChannelOption.AUTO_CLOSE, false)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        KeepAlive.enable(channel);
                        call.ifPresent(relayed -> relayed.addTo(channel));
                        channel.pipeline().addLast(handler.apply(channel));
                    }
                }).connect(address.host(), address.port());
        return call.map(relayed -> relayed.after(connected)).orElse(connected);
    }
}
