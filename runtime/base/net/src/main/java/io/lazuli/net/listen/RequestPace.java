package io.lazuli.net.listen;

import io.lazuli.net.tls.NetLimits;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Closes a connection that holds a place of a nearly full port and sends too little: no first request, or a body below the least
 * rate. It stands behind the HTTP decoder. A request without a body costs no timer.
 */
final class RequestPace extends ChannelInboundHandlerAdapter {

    private final NetLimits limits;
    private final LongPredicate tooSlow;
    private final Runnable onClose;
    private Channel channel;
    private boolean owesBytes = true;
    private long receivedBytes;
    private ScheduledFuture<?> review;

    RequestPace(NetLimits limits, LongPredicate tooSlow, Runnable onClose) {
        this.limits = limits;
        this.tooSlow = tooSlow;
        this.onClose = onClose;
    }

    /** The connection is open. This handler joins its pipeline later. */
    void begin(Channel opened) {
        channel = opened;
        measure();
        channel.closeFuture().addListener(closed -> rest());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof LastHttpContent || !(message instanceof HttpObject)) {
            rest();
        } else if (message instanceof HttpContent content) {
            receivedBytes += content.content().readableBytes();
        } else {
            rest();
            owesBytes = true;
        }
        context.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (owesBytes && review == null) {
            measure();
        }
        context.fireChannelReadComplete();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        rest();
    }

    private void rest() {
        owesBytes = false;
        if (review != null) {
            review.cancel(false);
            review = null;
        }
    }

    private void measure() {
        receivedBytes = 0;
        review = channel.eventLoop().schedule(this::review, limits.bodyRateIntervalMillis(), TimeUnit.MILLISECONDS);
    }

    private void review() {
        // While the server does not read, the client cannot send.
        if (channel.config().isAutoRead() && tooSlow.test(receivedBytes)) {
            onClose.run();
            TlsChannels.abort(channel);
        } else if (channel.isOpen()) {
            measure();
        }
    }
}
