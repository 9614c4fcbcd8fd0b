package io.lazuli.net.relay;

import io.lazuli.net.listen.PeerAcceptor;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** The caller's end of a link. */
final class OutgoingLink extends Link {

    /** The end of a connection waits behind its data, which the server may never read. */
    private static final long END_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LinkPool pool;
    private final long timeoutNanos;
    /** Null unless the state is {@code OPENING}. */
    private LinkPool.Call call;

    /** The relay has {@code timeoutNanos} for each of its replies. */
    OutgoingLink(LinkPool pool, long timeoutNanos) {
        this.pool = pool;
        this.timeoutNanos = timeoutNanos;
    }

    LinkPool.Call call() {
        return call;
    }

    void open(LinkPool.Call next) {
        call = next;
        enter(State.OPENING);
        abortAfter(timeoutNanos);
        write(LinkFrame.OPEN, next.target().encode());
        socket().flush();
    }

    @Override
    void controlReceived(LinkFrame frame, ByteBuf payload) {
        expect(frame, frame != LinkFrame.OPEN && state() == (frame == LinkFrame.READY ? State.STARTING : State.OPENING));
        LinkPool.Call answered = call;
        call = null;
        if (frame == LinkFrame.REACHED) {
            answered.succeed(beginConnection(LinkFrame.END));
            return;
        }
        becomeIdle();
        if (frame == LinkFrame.REFUSED) {
            answered.end(LinkPool.Outcome.FAILED);
        }
    }

    @Override
    void ending(ChannelFuture lastFrameWritten) {
        abortAfter(END_TIMEOUT_NANOS);
    }

    @Override
    void becomeIdle() {
        enter(State.IDLE);
        abortAfter(IDLE_NANOS);
        pool.addIdle(this);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == PeerAcceptor.LinkOffer.AGREED) {
            abortAfter(timeoutNanos);
        } else if (event == PeerAcceptor.LinkOffer.DECLINED) {
            pool.declined("it is of an earlier version");
            abort();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // The JDK knows keys that the native engine does not. A handshake that is merely slow is no such case.
        if (state() == State.STARTING && cause instanceof SSLException
                && context.pipeline().get(SslHandler.class).handshakeFuture().isDone()) {
            pool.declined(cause.toString());
        }
        super.exceptionCaught(context, cause);
    }
}
