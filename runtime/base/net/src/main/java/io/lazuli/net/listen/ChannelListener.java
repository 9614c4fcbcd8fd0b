package io.lazuli.net.listen;

import io.lazuli.kernel.files.SystemErrors;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A port whose owner handles Netty's channels itself, and asks its {@link Acceptor}. Thread-safe. */
public final class ChannelListener {

    private static final long STANDBY_RETRY_MILLIS = 250;
    /** Connections that wait for their event loop have a file descriptor, and no acceptor has counted them yet. */
    private static final int MAX_PENDING = 32;

    private final VertxInternal vertx;
    private final String owner;
    private final String host;
    private final int port;
    private final ServerBootstrap bootstrap;
    private final AtomicInteger pending = new AtomicInteger();
    /** Whether the port is shared, but only one process at a time can have it. */
    private final boolean takesTurns;
    /** The newest attempt. Its result is null while this listener stands by. */
    private CompletableFuture<Channel> bound;
    private boolean closed;

    /**
     * @param owner for messages, such as "the gateway"
     * @param accept called on the event loop of each new connection
     */
    public ChannelListener(
            VertxInternal vertx, String owner, String host, int port, boolean sharedWithOthers, Consumer<Channel> accept) {
        this.vertx = vertx;
        this.owner = owner;
        this.host = host;
        this.port = port;
        bootstrap = new ServerBootstrap()
                .group(vertx.acceptorEventLoopGroup(), vertx.nettyEventLoopGroup())
                .channelFactory(vertx.transport().serverChannelFactory(false))
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .handler(new AcceptPause())
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (pending.decrementAndGet() == MAX_PENDING / 2) {
                            channel.parent().eventLoop().execute(() -> channel.parent().config().setAutoRead(true));
                        }
                        accept.accept(channel);
                    }
                });
        boolean sharesByNio = Listeners.canSharePorts(vertx);
        takesTurns = sharedWithOthers && !sharesByNio && !vertx.isNativeTransportEnabled();
        if (sharedWithOthers && !takesTurns) {
            bootstrap.option(
                    sharesByNio ? NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT) : UnixChannelOption.SO_REUSEPORT, true);
        }
    }

    /** Leaves further connections in the system's backlog while too many are pending. */
    @ChannelHandler.Sharable
    private final class AcceptPause extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) {
            if (pending.incrementAndGet() >= MAX_PENDING) {
                context.channel().config().setAutoRead(false);
            }
            context.fireChannelRead(accepted);
        }
    }

    /** Also succeeds if it is the turn of another process. The port is then bound as soon as it is free. */
    public synchronized CompletionStage<Void> bind() {
        if (stopped()) {
            return CompletableFuture.failedFuture(new IOException(owner + " has stopped"));
        }
        if (bound == null || bound.isCompletedExceptionally()) {
            beginAttempt(false);
        }
        return bound.thenApply(channel -> null);
    }

    /** The number that the system has chosen for port 0. {@link #bind} must have succeeded. */
    public synchronized int boundPort() {
        return ((InetSocketAddress) bound.resultNow().localAddress()).getPort();
    }

    private boolean stopped() {
        return closed || vertx.acceptorEventLoopGroup().isShuttingDown();
    }

    private void beginAttempt(boolean standingBy) {
        CompletableFuture<Channel> attempt = new CompletableFuture<>();
        vertx.workerPool().executor().execute(() -> bindBlocking(attempt, standingBy));
        bound = attempt;
    }

    private synchronized void retry() {
        if (!stopped()) {
            beginAttempt(true);
        }
    }

    private void bindBlocking(CompletableFuture<Channel> attempt, boolean standingBy) {
        try {
            attempt.complete(bootstrap.bind(InetAddress.getByName(host), port).syncUninterruptibly().channel());
        } catch (IOException | RuntimeException e) {
            String reason = String.valueOf(e.getMessage());
            boolean taken = !standingBy && SystemErrors.isAddressInUse(e);
            if (standingBy || takesTurns && taken) {
                attempt.complete(null);
                CompletableFuture.runAsync(
                        this::retry, CompletableFuture.delayedExecutor(STANDBY_RETRY_MILLIS, TimeUnit.MILLISECONDS));
            } else {
                attempt.completeExceptionally(new IOException(owner + " cannot listen on " + host + ":" + port + ": "
                        + (taken ? "the port is taken by another process" : reason), e));
            }
        }
    }

    public synchronized CompletableFuture<Void> close() {
        closed = true;
        if (bound == null) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        bound.whenComplete((channel, failure) -> {
            if (channel != null && channel.isOpen()) {
                channel.close().addListener(result -> done.complete(null));
            } else {
                done.complete(null);
            }
        });
        return done;
    }
}
