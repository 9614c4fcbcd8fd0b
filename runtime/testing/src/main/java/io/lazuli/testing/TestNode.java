package io.lazuli.testing;

import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.node.NodeRunner;
import io.lazuli.node.NodeSurroundings;
import io.lazuli.service.Service;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** One node of a {@link TestCloud}: its directory, ports and clock, and the thread that runs it. */
public final class TestNode {

    private record Run(NodeRunner runner, CompletableFuture<Void> ended) {}

    final String id;
    public final NodePorts ports;
    final TestClock clock;
    private final Path configFile;
    private final TestNetwork network;
    private final Supplier<List<Service>> services;
    private Optional<Run> run = Optional.empty();
    private volatile ActorSystem<?> system;

    /**
     * Writes the node's configuration and master key, and starts nothing.
     *
     * @param first the node that founds the cloud; empty if it is this one
     * @param settings HOCON that overrides all other
     */
    public TestNode(Path directory, Optional<TestNode> first, TestNetwork network, String settings,
            Supplier<List<Service>> services) throws IOException {
        this.id = directory.getFileName().toString();
        this.ports = NodePorts.claim();
        this.clock = first.map(node -> node.clock.copy()).orElseGet(TestClock::new);
        this.network = network;
        this.services = services;
        this.configFile = Files.createDirectories(directory).resolve("node.conf");
        List<MasterKey> keys = first.isEmpty() ? List.of(MasterKey.random(new SecureRandom()))
                : MasterKeyFile.read(first.get().configFile.resolveSibling(MasterKeyFile.NAME));
        if (!keys.isEmpty() && Files.notExists(directory.resolve(MasterKeyFile.NAME))) {
            MasterKeyFile.write(directory.resolve(MasterKeyFile.NAME), keys);
        }
        List<String> lines = new ArrayList<>();
        try (InputStream defaults = TestNode.class.getResourceAsStream("test-node.conf")) {
            lines.add(new String(defaults.readAllBytes(), StandardCharsets.UTF_8));
        }
        lines.add("lazuli.node { id = " + id + ", data-dir = ${" + DataDirectory.HERE + "} }");
        ports.byName().forEach((name, port) -> lines.add("lazuli.ports." + name + " = " + port));
        lines.add("lazuli.ports.shared-gateway = " + first.orElse(this).ports.of("gateway"));
        for (Port port : PortTable.numbered(Port.Numbering.FOLLOWING)) {
            lines.add("lazuli.ports.shared-" + port.name() + " = " + first.orElse(this).ports.of(port.name()));
        }
        first.ifPresent(node -> lines.add("lazuli.join = [\"" + NodePorts.HOST + ":" + node.ports.of("cluster") + "\"]"));
        lines.add(settings);
        Files.write(configFile, lines);
        network.add(ports);
    }

    /** Returns at once. Does nothing if the node runs. */
    public synchronized void start() {
        if (run.isPresent()) {
            return;
        }
        NodeRunner runner = new NodeRunner(configFile, new NodeSurroundings(
                clock, address -> network.route(ports, address), this::attach, () -> {
                    throw new IllegalStateException("the actors of " + id + " do not end");
                }, services));
        CompletableFuture<Void> ended = new CompletableFuture<>();
        run = Optional.of(new Run(runner, ended));
        Thread.ofPlatform().daemon().name(id).start(() -> {
            try {
                runner.run();
                ended.complete(null);
            } catch (InterruptedException | RuntimeException | Error e) {
                ended.completeExceptionally(e);
            }
        });
    }

    private void attach(ActorSystem<?> started) {
        system = started;
        network.attach(ports, started);
    }

    /** @throws AssertionError if it was started and has failed */
    public synchronized boolean runs() {
        if (run.isPresent() && run.get().ended().isDone()) {
            finish();
        }
        return run.isPresent();
    }

    /** Of its newest life, once that has begun. */
    public Optional<ActorSystem<?>> system() {
        return Optional.ofNullable(system);
    }

    synchronized void stop() {
        end(false);
    }

    public synchronized void kill() {
        network.detach(ports);
        end(true);
    }

    private void end(boolean abruptly) {
        if (run.isEmpty()) {
            return;
        }
        try {
            if (!(abruptly ? run.get().runner().abort() : run.get().runner().stop())) {
                throw new AssertionError(id + " does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while " + id + " was ending", e);
        }
        finish();
    }

    private void finish() {
        CompletableFuture<Void> ended = run.orElseThrow().ended();
        run = Optional.empty();
        network.detach(ports);
        system = null;
        try {
            ended.join();
        } catch (CompletionException e) {
            throw new AssertionError(id + " has failed: " + e.getCause().getMessage(), e.getCause());
        }
    }
}
