package io.lazuli.gateway.tcp;

import io.lazuli.net.listen.EpollChannels;
import io.lazuli.net.listen.TlsChannels;
import io.lazuli.net.relay.StreamEnd;
import io.lazuli.service.network.PortTunnels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;

/** The operator's end of a tunnel. It reads from its channel only when it is asked to. */
public final class TunnelEnd extends ChannelInboundHandlerAdapter implements PortTunnels.Tunnel {

    private final Queue<byte[]> unread = new ArrayDeque<>();
    private volatile Channel channel;
    private CompletableFuture<Optional<byte[]>> reader;
    private boolean inputEnded;
    /** Null until the output is ended. */
    private ChannelFuture lastWrite;

    public void attach(Channel created) {
        channel = created;
        created.config().setAutoRead(false).setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        // What has arrived is still read after a write has failed.
        created.config().setOption(ChannelOption.AUTO_CLOSE, false);
        created.pipeline().addLast(this);
    }

    @Override
    public CompletionStage<Optional<byte[]>> read() {
        CompletableFuture<Optional<byte[]>> next = new CompletableFuture<>();
        onLoop(() -> {
            reader = next;
            answerReader();
        }, next);
        return next;
    }

    private void answerReader() {
        CompletableFuture<Optional<byte[]>> waiting = reader;
        if (waiting == null) {
            return;
        }
        if (!unread.isEmpty() || inputEnded) {
            reader = null;
            waiting.complete(Optional.ofNullable(unread.poll()));
        } else if (channel.isActive()) {
            channel.read();
        } else {
            waiting.completeExceptionally(cut());
        }
    }

    @Override
    public CompletionStage<Void> write(byte[] bytes) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        onLoop(() -> channel.writeAndFlush(Unpooled.wrappedBuffer(bytes)).addListener(done -> {
            if (done.isSuccess()) {
                written.complete(null);
            } else {
                written.completeExceptionally(cut());
            }
        }), written);
        return written;
    }

    @Override
    public void shutdownOutput() {
        onLoop(() -> lastWrite = channel.writeAndFlush(Unpooled.EMPTY_BUFFER)
                .addListener(flushed -> TlsChannels.shutdownOutput(channel)), new CompletableFuture<>());
    }

    @Override
    public void close() {
        if (channel != null) {
            onLoop(() -> {
                if (inputEnded && lastWrite != null) {
                    lastWrite.addListener(ChannelFutureListener.CLOSE);
                } else {
                    StreamEnd.reset(channel);
                }
            }, new CompletableFuture<>());
        }
    }

    private void onLoop(Runnable task, CompletableFuture<?> result) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException stopped) {
            result.completeExceptionally(cut());
        }
    }

    private static IOException cut() {
        return new IOException("the connection to the instance was cut");
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        unread.add(ByteBufUtil.getBytes((ByteBuf) message));
        ReferenceCountUtil.release(message);
        answerReader();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent && channel.isActive()) {
            EpollChannels.keepWritable(channel);
            inputEnded = true;
            answerReader();
        }
    }

    /** The reader learns of it by the close. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        StreamEnd.reset(channel);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        answerReader();
    }
}
