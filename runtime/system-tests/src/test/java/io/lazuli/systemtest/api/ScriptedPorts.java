package io.lazuli.systemtest.api;

import io.lazuli.service.network.PortTunnels;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Every role has the port {@code echo}, and the port {@code dead}, where nothing accepts. */
final class ScriptedPorts implements PortTunnels {

    @Override
    public Optional<String> problem(PortTunnels.Target target) {
        return target.port().matches("echo|dead") ? Optional.empty() : Optional.of("the role has no port " + target.port());
    }

    @Override
    public int numberOf(PortTunnels.Target target) {
        return 7;
    }

    @Override
    public CompletionStage<PortTunnels.Tunnel> open(PortTunnels.Target target, InetAddress client) {
        return target.port().equals("echo") ? CompletableFuture.completedStage(new Echo())
                : CompletableFuture.failedStage(new IOException("no instance is Ready"));
    }

    /** It answers only after the end of its input. */
    static final class Echo implements PortTunnels.Tunnel {

        private final Deque<byte[]> heard = new ArrayDeque<>();
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        @Override
        public CompletionStage<Optional<byte[]>> read() {
            return ended.thenApply(done -> Optional.ofNullable(heard.poll()));
        }

        @Override
        public CompletionStage<Void> write(byte[] bytes) {
            heard.add(bytes);
            return CompletableFuture.completedStage(null);
        }

        @Override
        public void shutdownOutput() {
            ended.complete(null);
        }

        @Override
        public void close() {
            ended.completeExceptionally(new IOException("cut"));
        }
    }
}
