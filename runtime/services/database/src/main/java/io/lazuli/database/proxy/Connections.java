package io.lazuli.database.proxy;

import io.lazuli.net.listen.TlsChannels;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Time limits and the orderly end of connections. For their event loops. */
final class Connections {

    /** For so long after one side has ended, the other may take what is left for it. */
    static final long LINGER_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    private Connections() {}

    /** Runs the task later, unless the channel closes first. */
    static ScheduledFuture<?> after(long millis, Channel channel, Runnable task) {
        ScheduledFuture<?> timer = channel.eventLoop().schedule(task, millis, TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(closed -> timer.cancel(false));
        return timer;
    }

    /** Sends what was written, and reads on until the peer closes. A close with unread bytes could lose the last error. */
    static void finish(Channel channel) {
        if (!channel.isActive()) {
            return;
        }
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        channel.config().setAutoRead(true);
        after(LINGER_MILLIS, channel, () -> TlsChannels.abort(channel));
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (!written.isSuccess() || ((DuplexChannel) channel).isInputShutdown()) {
                channel.close();
            } else {
                TlsChannels.shutdownOutput(channel);
            }
        });
    }

    static void fail(Channel channel, Throwable cause) {
        if (cause instanceof IOException || cause.getCause() instanceof IOException) {
            LOG.debug("the database connection with {} ends: {}", channel.remoteAddress(), cause.toString());
        } else {
            LOG.warn("the database connection with {} has failed", channel.remoteAddress(), cause);
        }
        TlsChannels.abort(channel);
    }
}
