package io.lazuli.database.proxy;

import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.tunnel.ServerDialer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes one cancel to a server. PostgreSQL closes the connection after it has signalled the backend. */
final class CancelCall extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(CancelCall.class);
    private static final long TIMEOUT_MILLIS = 5_000;

    private final CompletableFuture<Boolean> settled = new CompletableFuture<>();

    private CancelCall() {}

    /** To be called on that loop. The result is false if the signal may still come at any time. */
    static CompletionStage<Boolean> send(ServerDialer dialer, EventLoop loop, ServerAddress server, String key) {
        CancelCall call = new CancelCall();
        dialer.connect(loop, server, channel -> call).addListener((ChannelFuture connected) -> {
            Channel channel = connected.channel();
            if (channel.isActive()) {
                Connections.after(TIMEOUT_MILLIS, channel, () -> call.fail(channel, new IOException("a cancel has timed out")));
                channel.writeAndFlush(new Packet(Packet.CANCEL_REQUEST, key).encode());
            } else {
                LOG.info("a cancel has not reached the server on {}, so the query goes on: {}", server.node(),
                        connected.isSuccess() ? "the tunnel has closed" : connected.cause().toString());
                call.settled.complete(true);
            }
        });
        return call.settled;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        settled.complete(true);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(context.channel(), cause);
    }

    private void fail(Channel channel, Throwable cause) {
        settled.complete(false);
        Connections.fail(channel, cause);
    }
}
