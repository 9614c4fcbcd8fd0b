package io.lazuli.network.names;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the queries of one sandbox. No method blocks. Any thread. */
public final class NameServer {

    private static final Logger LOG = LoggerFactory.getLogger(NameServer.class);
    private static final int MAX_FORWARDED_QUERIES = 256;
    private static final int MAX_QUERY_BYTES = 2_048;
    private static final int IDLE_TIMEOUT_SECONDS = 30;

    private final Function<String, Resolution> resolver;
    private final Supplier<List<InetSocketAddress>> servers;
    private final Supplier<Optional<Runnable>> sockets;
    private final Semaphore forwarded = new Semaphore(MAX_FORWARDED_QUERIES);

    /**
     * @param resolver takes a name in lower case
     * @param servers of the machine
     * @param sockets acquires one for a query and returns what releases it, or nothing if the node can spare none
     */
    public NameServer(Function<String, Resolution> resolver, Supplier<List<InetSocketAddress>> servers,
            Supplier<Optional<Runnable>> sockets) {
        this.resolver = resolver;
        this.servers = servers;
        this.sockets = sockets;
    }

    /** The handler of the UDP socket that all sandboxes ask. */
    public static ChannelHandler ofDatagrams(Function<InetAddress, Optional<NameServer>> bySender) {
        return new SimpleChannelInboundHandler<DatagramPacket>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, DatagramPacket query) {
                InetSocketAddress sender = query.sender();
                bySender.apply(sender.getAddress()).filter(any -> context.channel().isWritable()).ifPresent(server ->
                        server.answer(ByteBufUtil.getBytes(query.content()), false,
                                answer -> context.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(answer), sender))));
            }
        };
    }

    /** Serves a TCP connection. */
    public void serve(Channel channel) {
        channel.pipeline().addLast(new ReadTimeoutHandler(IDLE_TIMEOUT_SECONDS), new LengthFieldPrepender(Short.BYTES),
                new LengthFieldBasedFrameDecoder(MAX_QUERY_BYTES, 0, Short.BYTES, 0, Short.BYTES),
                new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, ByteBuf query) throws IOException {
                        if (!channel.isWritable()) {
                            throw new IOException("it does not read its answers");
                        }
                        answer(ByteBufUtil.getBytes(query), true, reply -> channel.writeAndFlush(Unpooled.wrappedBuffer(reply)));
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                        LOG.debug("A connection to the name server ends: {}", cause.toString());
                        channel.close();
                    }
                });
    }

    /** What is no query gets no answer. */
    void answer(byte[] query, boolean byTcp, Consumer<byte[]> reply) {
        Question.parse(query).ifPresent(question -> {
            switch (question.isLookup() ? resolver.apply(question.name()) : Resolution.Other.FAILED) {
                case Resolution.Found found -> reply.accept(question.answer(found.addresses()));
                case Resolution.Other.UNKNOWN -> reply.accept(question.error(Question.NO_SUCH_NAME));
                case Resolution.Other.FAILED -> reply.accept(question.error(Question.SERVER_FAILURE));
                case Resolution.Other.FORWARDED -> forward(query, byTcp,
                        answer -> reply.accept(answer.orElseGet(() -> question.error(Question.SERVER_FAILURE))));
            }
        });
    }

    private void forward(byte[] query, boolean byTcp, Consumer<Optional<byte[]>> reply) {
        Optional<Runnable> release = sockets.get();
        if (release.isEmpty() || !forwarded.tryAcquire()) {
            release.ifPresent(Runnable::run);
            reply.accept(Optional.empty());
            return;
        }
        Thread.startVirtualThread(() -> {
            try {
                reply.accept(NameForwarder.ask(servers.get(), query, byTcp));
            } finally {
                forwarded.release();
                release.get().run();
            }
        });
    }
}
