package io.lazuli.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a health check use a channel as a socket. It has only the streams, the timeout and {@code close}. For one thread. */
final class ProbeSocket extends Socket {

    private static final Logger LOG = LoggerFactory.getLogger(ProbeSocket.class);
    private static final byte[] END = new byte[0];

    private final Channel channel;
    /** The channel reads only when this is empty. */
    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    private ByteArrayInputStream unread = new ByteArrayInputStream(END);
    private boolean ended;
    private int timeoutMillis;

    private ProbeSocket(Channel channel) {
        super(Proxy.NO_PROXY);
        this.channel = channel;
        channel.closeFuture().addListener(closed -> received.add(END));
        channel.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                received.add(ByteBufUtil.getBytes(bytes));
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                LOG.debug("The connection of a health check ends: {}", cause.toString());
                channel.close();
            }
        });
    }

    /**
     * It blocks.
     *
     * @param connect runs on the loop, so that the channel gets its handler before anything arrives
     */
    static Socket open(EventLoop loop, Function<EventLoop, Future<Channel>> connect, int timeoutMillis) throws IOException {
        Promise<Socket> socket = loop.newPromise();
        loop.execute(() -> connect.apply(loop).addListener((Future<Channel> connected) -> {
            if (!connected.isSuccess()) {
                socket.tryFailure(connected.cause());
            } else if (!socket.trySuccess(new ProbeSocket(connected.getNow()))) {
                connected.getNow().close();
            }
        }));
        if (!socket.awaitUninterruptibly(timeoutMillis)) {
            socket.tryFailure(new SocketTimeoutException("connect timed out"));
        }
        if (socket.cause() instanceof IOException failure) {
            throw failure;
        }
        return socket.resultNow();
    }

    @Override
    public void setSoTimeout(int millis) {
        timeoutMillis = millis;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return awaitBytes().read();
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                return awaitBytes().read(bytes, from, length);
            }
        };
    }

    private InputStream awaitBytes() throws IOException {
        if (unread.available() > 0 || ended) {
            return unread;
        }
        if (received.isEmpty()) {
            channel.read();
        }
        try {
            byte[] next = Optional.ofNullable(received.poll(timeoutMillis, TimeUnit.MILLISECONDS))
                    .orElseThrow(SocketTimeoutException::new);
            ended = next.length == 0;
            unread = new ByteArrayInputStream(next);
            return unread;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                channel.writeAndFlush(Unpooled.copiedBuffer(bytes, from, length));
            }
        };
    }

    @Override
    public void close() {
        channel.close();
    }
}
