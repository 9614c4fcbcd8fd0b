package io.lazuli.gateway;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** One port of the gateway. Thread-safe. */
final class Listener {

    private final VertxInternal vertx;
    private final String host;
    private final int port;
    private final ServerBootstrap bootstrap;
    private CompletableFuture<Channel> bound;
    private boolean closed;

    /** @param accept called on the event loop of each new connection */
    Listener(VertxInternal vertx, String host, int port, boolean sharedWithOthers, Consumer<Channel> accept) {
        this.vertx = vertx;
        this.host = host;
        this.port = port;
        bootstrap = new ServerBootstrap()
                .group(vertx.acceptorEventLoopGroup(), vertx.nettyEventLoopGroup())
                .channelFactory(vertx.transport().serverChannelFactory(false))
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept.accept(channel);
                    }
                });
        if (sharedWithOthers && vertx.isNativeTransportEnabled()) {
            bootstrap.option(UnixChannelOption.SO_REUSEPORT, true);
        }
    }

    synchronized CompletionStage<Void> bind() {
        if (closed || vertx.acceptorEventLoopGroup().isShuttingDown()) {
            return CompletableFuture.failedFuture(new IOException("the gateway has stopped"));
        }
        if (bound == null || bound.isCompletedExceptionally()) {
            CompletableFuture<Channel> attempt = new CompletableFuture<>();
            bound = attempt;
            vertx.workerPool().executor().execute(() -> bindBlocking(attempt));
        }
        return bound.thenApply(channel -> null);
    }

    private void bindBlocking(CompletableFuture<Channel> attempt) {
        try {
            attempt.complete(bootstrap.bind(InetAddress.getByName(host), port).syncUninterruptibly().channel());
        } catch (IOException | RuntimeException e) {
            String reason = String.valueOf(e.getMessage());
            attempt.completeExceptionally(new IOException("the gateway cannot listen on " + host + ":" + port + ": "
                    + (reason.contains("already in use") ? "the port is taken by another process" : reason), e));
        }
    }

    synchronized CompletableFuture<Void> close() {
        closed = true;
        if (bound == null) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        bound.whenComplete((channel, failure) -> {
            if (failure == null && channel.isOpen()) {
                channel.close().addListener(result -> done.complete(null));
            } else {
                done.complete(null);
            }
        });
        return done;
    }
}
