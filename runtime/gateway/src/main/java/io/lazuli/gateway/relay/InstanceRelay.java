package io.lazuli.gateway.relay;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.ChannelListener;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.listen.RefusalLog;
import io.lazuli.net.listen.TlsChannels;
import io.lazuli.net.tls.NodeTls;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * Lets the gateways of other nodes reach this node's instances, which listen on loopback. A gateway proves itself by mutual TLS
 * and sends an instance's port in two bytes. The relay answers with one byte when it has reached the instance, and then passes
 * bytes on in both directions. So a request leaves a gateway only for an instance that is there.
 */
public final class InstanceRelay {

    static final byte REACHED = 1;

    /** Far more than all gateways of a cloud open to one node; each takes two file descriptors. */
    private static final int MAX_CONNECTIONS = 16_384;
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    private final VertxInternal vertx;
    private final PeerAcceptor acceptor;
    private final IntPredicate isOfInstances;
    private final long portTimeoutMillis;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final RefusalLog log = new RefusalLog("instances");
    private final ChannelListener listener;

    /** @param isOfInstances whether a port on loopback is one that instances get */
    public InstanceRelay(Vertx vertx, NodeTls tls, HostPort bound, IntPredicate isOfInstances) {
        this.vertx = (VertxInternal) vertx;
        this.acceptor = new PeerAcceptor("instances", tls);
        this.isOfInstances = isOfInstances;
        this.portTimeoutMillis = 2 * tls.limits().handshakeTimeoutMillis();
        this.listener =
                new ChannelListener(this.vertx, "the relay to instances", bound.host(), bound.port(), false, this::accept);
    }

    public CompletionStage<Void> listen() {
        return listener.bind();
    }

    /** Open connections go on until their instances or gateways end them. */
    public CompletionStage<Void> stop() {
        return listener.close();
    }

    private void accept(Channel gateway) {
        if (!connections.tryAcquire()) {
            log.refused(gateway.remoteAddress(), MAX_CONNECTIONS + " connections are open");
            gateway.close();
            return;
        }
        gateway.closeFuture().addListener(closed -> connections.release());
        gateway.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        if (acceptor.admit(gateway)) {
            gateway.pipeline().addLast(new PortReader());
        } else {
            gateway.close();
        }
    }

    private final class PortReader extends ChannelInboundHandlerAdapter {

        private ScheduledFuture<?> timeout;
        private int missingBytes = Short.BYTES;
        private int port;

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            timeout = context.executor()
                    .schedule(() -> TlsChannels.abort(context.channel()), portTimeoutMillis, TimeUnit.MILLISECONDS);
            context.channel().closeFuture().addListener(closed -> timeout.cancel(false));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            boolean early = bytes.readableBytes() > missingBytes;
            for (; bytes.isReadable() && !early; missingBytes--) {
                port = port << Byte.SIZE | bytes.readUnsignedByte();
            }
            bytes.release();
            if (early || missingBytes == 0 && !isOfInstances.test(port)) {
                log.refused(context.channel().remoteAddress(), "it asks for no port of an instance");
                TlsChannels.abort(context.channel());
            } else if (missingBytes == 0) {
                connect(context);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            log.refused(context.channel().remoteAddress(), cause.toString());
            TlsChannels.abort(context.channel());
        }

        private void connect(ChannelHandlerContext context) {
            Channel gateway = context.channel();
            RelayedConnection both = new RelayedConnection(gateway);
            new Bootstrap().group(gateway.eventLoop()).channelFactory(vertx.transport().channelFactory(false)).disableResolver()
                    .option(ChannelOption.TCP_NODELAY, true).option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                    // An instance may answer and close during an upload. The write fails then, and the answer is still read.
                    .option(ChannelOption.AUTO_CLOSE, false).handler(both.fromInstance())
                    .connect(new InetSocketAddress(LoopbackPort.HOST, port)).addListener((ChannelFuture connected) -> {
                        timeout.cancel(false);
                        if (!connected.isSuccess()) {
                            TlsChannels.abort(gateway);
                        } else if (!gateway.isActive()) {
                            connected.channel().close();
                        } else {
                            context.pipeline().replace(this, null, both.fromGateway());
                            gateway.writeAndFlush(gateway.alloc().buffer(1).writeByte(REACHED));
                        }
                    });
        }
    }
}
