package io.lazuli.host.agent;

import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Volumes that are plain directories, with the obstacle that a test sets. */
final class FakeVolumes implements InstanceVolumes {

    final AtomicInteger attached = new AtomicInteger();
    /** Completes with the number of open attachments when a flush begins. */
    final CompletableFuture<Integer> flushBegun = new CompletableFuture<>();
    final CompletableFuture<Void> flushed = new CompletableFuture<>();
    volatile User lastUser;
    volatile InstanceSpec lastSpec;
    private final Supplier<Path> root;
    private volatile Optional<Obstacle> obstacle = Optional.empty();
    private volatile Runnable listener = () -> { };

    FakeVolumes(Supplier<Path> root) {
        this.root = root;
    }

    /** @param kind null for none */
    void obstruct(Obstacle.Kind kind) {
        obstacle = Optional.ofNullable(kind).map(any -> new Obstacle(kind, "because of " + kind));
        listener.run();
    }

    Path data(String name) {
        return root.get().resolve(name).resolve("data");
    }

    @Override
    public void assign(List<InstanceSpec> instances) {}

    @Override
    public Optional<Obstacle> obstacle(InstanceSpec spec) {
        return obstacle;
    }

    @Override
    public void onChange(Runnable newListener) {
        listener = newListener;
    }

    @Override
    public Attachment attach(InstanceSpec spec, User user) throws IOException {
        for (VolumeMount mount : spec.options().volumes().mounts()) {
            if (Files.notExists(data(mount.name()))) {
                user.seed(mount, Files.createDirectories(data(mount.name())));
            }
        }
        lastSpec = spec;
        lastUser = user;
        attached.incrementAndGet();
        return new Attachment() {
            @Override
            public Path directoryOf(VolumeMount mount) {
                return data(mount.name());
            }

            @Override
            public void close() {
                attached.decrementAndGet();
            }
        };
    }

    @Override
    public CompletionStage<Void> flush() {
        flushBegun.complete(attached.get());
        return flushed;
    }

    @Override
    public Map<Path, InstanceKey> directories() {
        return Map.of();
    }
}
