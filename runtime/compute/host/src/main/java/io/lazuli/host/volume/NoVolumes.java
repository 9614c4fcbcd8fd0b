package io.lazuli.host.volume;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Starts nothing that needs a volume. */
final class NoVolumes implements InstanceVolumes {

    private static final String REASON = "this node has no volumes";

    @Override
    public void assign(List<InstanceSpec> instances) {}

    @Override
    public Optional<Obstacle> obstacle(InstanceSpec spec) {
        return Optional.of(new Obstacle(Obstacle.Kind.FAIL, REASON));
    }

    @Override
    public void onChange(Runnable listener) {}

    @Override
    public Attachment attach(InstanceSpec spec, User user) throws IOException {
        throw new IOException(REASON);
    }

    @Override
    public CompletionStage<Void> flush() {
        return CompletableFuture.completedStage(null);
    }

    @Override
    public Map<Path, InstanceKey> directories() {
        return Map.of();
    }
}
