package io.lazuli.admin;

import io.lazuli.service.network.PortTunnels;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;

/** Every role has the port 6379. A test plays the instance. */
final class FakePorts implements PortTunnels {

    final BlockingQueue<Instance> opened = new LinkedBlockingQueue<>();
    volatile CompletionStage<Void> awake = CompletableFuture.completedStage(null);

    /** @param written holds back all writes until it completes */
    record Instance(PortTunnels.Target target, BlockingQueue<CompletableFuture<Optional<byte[]>>> reads,
            BlockingQueue<String> heard, CompletableFuture<Void> written, CompletableFuture<Void> closed)
            implements PortTunnels.Tunnel {

        void say(String text) throws InterruptedException {
            reads.take().complete(Optional.of(text.getBytes(StandardCharsets.UTF_8)));
        }

        @Override
        public CompletionStage<Optional<byte[]>> read() {
            CompletableFuture<Optional<byte[]>> next = new CompletableFuture<>();
            reads.add(next);
            return next;
        }

        @Override
        public CompletionStage<Void> write(byte[] bytes) {
            heard.add(new String(bytes, StandardCharsets.UTF_8));
            return written;
        }

        @Override
        public void shutdownOutput() {
            heard.add("shutdown");
        }

        @Override
        public void close() {
            closed.complete(null);
        }
    }

    @Override
    public Optional<String> problem(PortTunnels.Target target) {
        return target.port().equals("6379") ? Optional.empty() : Optional.of("it has only 6379");
    }

    @Override
    public int numberOf(PortTunnels.Target target) {
        return 6379;
    }

    @Override
    public CompletionStage<PortTunnels.Tunnel> open(PortTunnels.Target target, InetAddress client) {
        Instance instance = new Instance(target, new LinkedBlockingQueue<>(), new LinkedBlockingQueue<>(),
                new CompletableFuture<>(), new CompletableFuture<>());
        CompletionStage<PortTunnels.Tunnel> result = awake.thenApply(done -> instance);
        opened.add(instance);
        return result;
    }
}
