package io.lazuli.gateway;

import io.lazuli.gateway.http.AnswerDecoder;
import io.lazuli.gateway.http.MessageEncoder;
import io.lazuli.gateway.http.RequestHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** An HTTP/1 connection to an instance. It serves one request, or waits in the pool. */
final class UpstreamConnection extends Connection implements UpstreamTransport {

    private final AnswerDecoder decoder = new AnswerDecoder();
    private final MessageEncoder encoder;
    private Channel channel;
    private RequestForwarder forwarder;
    private long expiresAtNanos;
    private boolean chunked;
    private boolean closed;

    UpstreamConnection(MessageEncoder encoder) {
        this.encoder = encoder;
    }

    void attach(Channel created) {
        channel = created;
        channel.pipeline().addLast(decoder, this);
        if (closed) {
            close();
        }
    }

    boolean isActive() {
        return channel != null && channel.isActive();
    }

    @Override
    Channel channel() {
        return channel;
    }

    void serve(RequestForwarder next) {
        forwarder = next;
    }

    @Override
    public void writeHead(RequestHead request, String target, CharSequence principalLines) {
        chunked = request.chunked();
        decoder.expectAnswerTo(request);
        encoder.requestHead(channel, request, target, principalLines);
    }

    @Override
    public void writeData(ByteBuf content) {
        encoder.body(channel, content, chunked);
    }

    @Override
    public void endBody(HttpHeaders trailers) {
        if (chunked) {
            encoder.lastChunk(channel, trailers);
        }
    }

    @Override
    public void flush() {
        channel.flush();
    }

    @Override
    public void pause() {
        reading(false);
    }

    @Override
    public void resume() {
        reading(true);
    }

    void rest(long untilNanos) {
        forwarder = null;
        expiresAtNanos = untilNanos;
        reading(true);
    }

    /** Bytes that nobody asked for would be taken for the answer to the next request. */
    boolean usable(long nowNanos) {
        return nowNanos - expiresAtNanos < 0 && channel.isActive() && channel.isWritable() && decoder.bufferedBytes() == 0;
    }

    @Override
    public void close() {
        forwarder = null;
        closed = true;
        if (channel != null && channel.isRegistered()) {
            channel.close();
        }
    }

    /** Lets the instance read what is written first, but no longer than the time-out. */
    void closeWhenFlushed(long timeoutNanos) {
        forwarder = null;
        reading(false);
        ScheduledFuture<?> timeout = channel.eventLoop().schedule(this::close, timeoutNanos, TimeUnit.NANOSECONDS);
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            timeout.cancel(false);
            close();
        });
    }

    @Override
    void received(Object message) {
        if (forwarder == null) {
            close();
        } else {
            forwarder.answerReceived(message);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (forwarder != null) {
            forwarder.flushAnswer();
            if (channel.isActive()) {
                // A server without TCP_NODELAY holds the rest of its answer back until this part is acknowledged.
                channel.config().setOption(EpollChannelOption.TCP_QUICKACK, true);
            }
        }
    }

    @Override
    void drained() {
        if (forwarder != null) {
            forwarder.upstreamDrained();
        }
    }

    @Override
    void ended() {
        if (forwarder != null) {
            forwarder.upstreamEnded();
        }
    }
}
