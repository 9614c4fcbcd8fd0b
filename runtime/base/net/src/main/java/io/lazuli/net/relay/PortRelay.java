package io.lazuli.net.relay;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.ChannelListener;
import io.lazuli.net.listen.KeepAlive;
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
 * Lets other nodes reach this node's servers, which listen on loopback. A caller proves itself by mutual TLS
 * and sends a server's port in two bytes. The relay answers with one byte when it has reached the server, and then passes
 * bytes on in both directions. So a request leaves a caller only for a server that is there.
 */
public final class PortRelay {

    static final byte REACHED = 1;

    /** Far more than all callers of a cloud open to one node; each takes two file descriptors. */
    private static final int MAX_CONNECTIONS = 16_384;
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    private final VertxInternal vertx;
    private final PeerAcceptor acceptor;
    private final IntPredicate isOfServers;
    private final long portTimeoutMillis;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final RefusalLog log;
    private final ChannelListener listener;

    /**
     * @param name of the servers, for messages, such as {@code instances}
     * @param isOfServers whether a port on loopback is one that they get
     */
    public PortRelay(String name, Vertx vertx, NodeTls tls, HostPort bound, IntPredicate isOfServers) {
        this.vertx = (VertxInternal) vertx;
        this.acceptor = new PeerAcceptor(name, tls);
        this.log = new RefusalLog(name);
        this.isOfServers = isOfServers;
        this.portTimeoutMillis = 2 * tls.limits().handshakeTimeoutMillis();
        this.listener =
                new ChannelListener(this.vertx, "the relay to " + name, bound.host(), bound.port(), false, this::accept);
    }

    public CompletionStage<Void> listen() {
        return listener.bind();
    }

    /** Open connections go on until their servers or callers end them. */
    public CompletionStage<Void> stop() {
        return listener.close();
    }

    private void accept(Channel caller) {
        if (!connections.tryAcquire()) {
            log.refused(caller.remoteAddress(), MAX_CONNECTIONS + " connections are open");
            caller.close();
            return;
        }
        caller.closeFuture().addListener(closed -> connections.release());
        KeepAlive.enable(caller);
        if (acceptor.admit(caller)) {
            caller.pipeline().addLast(new PortReader());
        } else {
            caller.close();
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
            if (early || missingBytes == 0 && !isOfServers.test(port)) {
                log.refused(context.channel().remoteAddress(), "it asks for no port of a server");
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
            Channel caller = context.channel();
            RelayedConnection both = new RelayedConnection(caller);
            new Bootstrap().group(caller.eventLoop()).channelFactory(vertx.transport().channelFactory(false)).disableResolver()
                    .option(ChannelOption.TCP_NODELAY, true).option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                    // A server may answer and close during an upload. The write fails then, and the answer is still read.
                    .option(ChannelOption.AUTO_CLOSE, false).handler(both.fromProgram())
                    .connect(new InetSocketAddress(LoopbackPort.HOST, port)).addListener((ChannelFuture connected) -> {
                        timeout.cancel(false);
                        if (!connected.isSuccess()) {
                            TlsChannels.abort(caller);
                        } else if (!caller.isActive()) {
                            connected.channel().close();
                        } else {
                            context.pipeline().replace(this, null, both.fromPeer());
                            caller.writeAndFlush(caller.alloc().buffer(1).writeByte(REACHED));
                        }
                    });
        }
    }
}
