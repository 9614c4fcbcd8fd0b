package io.lazuli.gateway.ingress;

import io.lazuli.net.listen.PipedClients;
import io.lazuli.net.listen.TlsChannels;
import io.lazuli.net.relay.StreamEnd;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the bytes of a visitor's connection to a port of this node. That port ends TLS, and applies its own limits. */
final class ServicePipe {

    private static final Logger LOG = LoggerFactory.getLogger(ServicePipe.class);
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    /** After the service has ended the connection, the visitor may take its last bytes for so long. */
    private static final long MAX_DRAIN_SECONDS = 300;
    /** For so long after those bytes have left, the visitor may end its side. */
    private static final long LINGER_SECONDS = 2;

    private ServicePipe() {}

    /** A failure resets the visitor's connection. */
    static void open(Channel channel, InetSocketAddress visitor, int port, ChannelFactory<? extends Channel> channels) {
        InetSocketAddress service = new InetSocketAddress(((InetSocketAddress) channel.localAddress()).getAddress(), port);
        StreamEnd outer = new StreamEnd();
        StreamEnd inner = new StreamEnd();
        outer.attach(channel);
        ChannelFuture binding = new Bootstrap().group(channel.eventLoop()).channelFactory(channels)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel created) {
                        created.pipeline().addLast(new EndOfService(channel));
                        inner.attach(created);
                    }
                }).bind(PipedClients.nextSource(), 0);
        binding.addListener(bound -> {
            if (!bound.isSuccess()) {
                fail(outer, inner, service, bound.cause());
                return;
            }
            Channel pipe = binding.channel();
            Runnable withdraw = PipedClients.announce((InetSocketAddress) pipe.localAddress(), visitor);
            pipe.closeFuture().addListener(closed -> withdraw.run());
            pipe.connect(service).addListener(connected -> {
                if (connected.isSuccess() && outer.isActive() && inner.isActive()) {
                    outer.join(inner);
                } else {
                    fail(outer, inner, service, connected.cause());
                }
            });
        });
    }

    /** The service counts a connection only until it closes it, so a visitor must not keep the pipe open beyond that. */
    private static final class EndOfService extends ChannelInboundHandlerAdapter {

        private final Channel visitor;

        EndOfService(Channel visitor) {
            this.visitor = visitor;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            context.fireUserEventTriggered(event);
            if (event instanceof ChannelInputShutdownEvent) {
                closeAfter(MAX_DRAIN_SECONDS);
                visitor.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(flushed -> closeAfter(LINGER_SECONDS));
            }
        }

        private void closeAfter(long seconds) {
            ScheduledFuture<?> timeout =
                    visitor.eventLoop().schedule(() -> TlsChannels.abort(visitor), seconds, TimeUnit.SECONDS);
            visitor.closeFuture().addListener(closed -> timeout.cancel(false));
        }
    }

    private static void fail(StreamEnd outer, StreamEnd inner, InetSocketAddress service, Throwable cause) {
        LOG.debug("a visitor is not passed on to {}: {}", service, cause == null ? "one side has closed" : cause.toString());
        outer.reset();
        inner.reset();
    }
}
