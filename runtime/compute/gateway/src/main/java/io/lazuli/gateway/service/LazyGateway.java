package io.lazuli.gateway.service;

import io.lazuli.gateway.PrivateGateway;
import io.lazuli.gateway.PrivatePorts;
import io.lazuli.spec.web.Exposure;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a gateway at first need, and again if that has failed. Connections wait until it knows the roles. Thread-safe. */
final class LazyGateway implements PrivateGateway, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LazyGateway.class);
    /** Further connections, and those that have waited so long, are served with what the gateway knows. */
    private static final int MAX_WAITING_CONNECTIONS = 1_024;
    private static final long MAX_WAIT_SECONDS = 15;

    private final Supplier<CompletableFuture<RunningGateway>> start;
    /** Null before the first need. */
    private CompletableFuture<RunningGateway> started;

    LazyGateway(Supplier<CompletableFuture<RunningGateway>> start) {
        this.start = start;
    }

    private synchronized CompletableFuture<RunningGateway> started() {
        if (started == null || started.isCompletedExceptionally()) {
            started = start.get();
        }
        return started;
    }

    synchronized Optional<RunningGateway> running() {
        return Optional.ofNullable(started).filter(attempt -> attempt.isDone() && !attempt.isCompletedExceptionally())
                .map(CompletableFuture::resultNow);
    }

    @Override
    public CompletionStage<?> activate() {
        return started().thenCompose(running -> running.state().informed());
    }

    @Override
    public Optional<Exposure> find(Caller caller, String deployment, String role) {
        return running().flatMap(running -> running.gateway().privatePorts().find(caller, deployment, role));
    }

    @Override
    public Optional<String> roleOfAlias(String deployment, String alias) {
        return running().flatMap(running -> running.gateway().privatePorts().roleOfAlias(deployment, alias));
    }

    @Override
    public void accept(Channel channel, Caller caller, Target target) {
        whenInformed(channel, ports -> ports.accept(channel, caller, target));
    }

    @Override
    public void accept(Channel channel, Caller caller) {
        whenInformed(channel, ports -> ports.accept(channel, caller));
    }

    private void whenInformed(Channel channel, Consumer<PrivatePorts> accept) {
        started().thenCompose(running -> {
            CompletableFuture<Void> informed = running.state().informed();
            long waitSeconds = informed.getNumberOfDependents() < MAX_WAITING_CONNECTIONS ? MAX_WAIT_SECONDS : 0;
            return informed.copy().completeOnTimeout(null, waitSeconds, TimeUnit.SECONDS)
                    .thenRun(() -> accept.accept(running.gateway().privatePorts()));
        }).exceptionally(failure -> {
            LOG.warn("A connection of a sandbox is closed, because the gateway has not started: {}", failure.toString());
            channel.unsafe().closeForcibly();
            return null;
        });
    }

    @Override
    public synchronized void close() {
        if (started != null) {
            started.thenAccept(running -> running.gateway().close());
        }
    }
}
