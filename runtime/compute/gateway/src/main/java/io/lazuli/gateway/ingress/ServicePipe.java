package io.lazuli.gateway.ingress;

import io.lazuli.net.listen.PipedClients;
import io.lazuli.net.relay.StreamEnd;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the bytes of a visitor's connection to a port of this node. That port ends TLS, and applies its own limits. */
final class ServicePipe {

    private static final Logger LOG = LoggerFactory.getLogger(ServicePipe.class);
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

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

    private static void fail(StreamEnd outer, StreamEnd inner, InetSocketAddress service, Throwable cause) {
        LOG.debug("a visitor is not passed on to {}: {}", service, cause == null ? "one side has closed" : cause.toString());
        outer.reset();
        inner.reset();
    }
}
