package io.lazuli.net.listen;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SniCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * Stands behind the TLS of one connection. It limits the time of the handshake, lets nothing pass before that is done, and turns
 * failures of TLS into the end of the connection.
 */
final class HandshakeGuard extends ChannelInboundHandlerAdapter {

    /** What the owner of the connection adds. Called on its event loop. */
    interface Steps {

        /** The handshake has succeeded. An exception refuses the peer. */
        default void verify(Channel channel) throws SSLException {}

        /** The handshake has succeeded or failed. Called once. */
        default void ended() {}

        /** The connection is about to be closed. */
        void failed(ChannelHandlerContext context, String reason);
    }

    private final long timeoutMillis;
    private final Steps steps;
    private ScheduledFuture<?> deadline;
    private boolean ended;
    private boolean verified;
    private boolean failed;

    HandshakeGuard(long timeoutMillis, Steps steps) {
        this.timeoutMillis = timeoutMillis;
        this.steps = steps;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        deadline = context.executor().schedule(
                () -> fail(context, "no handshake within " + timeoutMillis + " ms"), timeoutMillis, TimeUnit.MILLISECONDS);
        context.channel().closeFuture().addListener(closed -> end());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        switch (event) {
            case SslHandshakeCompletionEvent done when done.isSuccess() -> verify(context);
            case SslHandshakeCompletionEvent done -> fail(context, done.cause());
            case SniCompletionEvent done when !done.isSuccess() -> fail(context, done.cause());
            default -> context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (verified && !failed) {
            context.fireChannelRead(message);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!verified || cause instanceof DecoderException) {
            fail(context, cause);
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    private void verify(ChannelHandlerContext context) {
        try {
            if (!ended) {
                steps.verify(context.channel());
                verified = true;
                end();
            }
        } catch (SSLException e) {
            fail(context, e);
        }
    }

    private void fail(ChannelHandlerContext context, Throwable failure) {
        Throwable cause = failure instanceof DecoderException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof IOException && !(cause instanceof SSLException)) {
            // Probes of ports hang up all the time.
            failed = true;
            TlsChannels.abort(context.channel());
        } else {
            // The library's message on plain text quotes it, and it may hold a secret.
            fail(context, cause instanceof NotSslRecordException ? "it speaks no TLS" : String.valueOf(cause.getMessage()));
        }
    }

    private void fail(ChannelHandlerContext context, String reason) {
        if (!failed) {
            failed = true;
            steps.failed(context, reason);
            // Later, so that the alert which tells the peer why is written first.
            context.executor().execute(() -> TlsChannels.abort(context.channel()));
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            deadline.cancel(false);
            steps.ended();
        }
    }
}
