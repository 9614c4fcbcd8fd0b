package io.lazuli.net.listen;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;

/** What has to be done differently on a channel that may have TLS. For its event loop. */
public final class TlsChannels {

    private TlsChannels() {}

    public static boolean isSecure(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    /** Closes at once. An ordinary close sends the alert that marks a regular end, and waits for a peer that does not read. */
    public static void abort(Channel channel) {
        ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
        if (tls == null) {
            channel.close();
        } else {
            tls.close();
        }
    }

    /** Tells the peer that nothing more comes, and goes on reading. */
    public static void shutdownOutput(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            ((DuplexChannel) channel).shutdownOutput();
        } else {
            tls.closeOutbound().addListener(sent -> ((DuplexChannel) channel).shutdownOutput());
        }
    }

    /** Makes the decoders behind TLS look again at the bytes that they hold. */
    public static void decodeAgain(Channel channel) {
        ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
        (tls == null ? channel.pipeline() : tls).fireChannelRead(Unpooled.EMPTY_BUFFER).fireChannelReadComplete();
    }
}
