package io.lazuli.host.disk;

import io.lazuli.host.InstanceKey;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchTest {

    private static final long MIB = 1 << 20;

    @TempDir
    Path host;

    private final ActorTestKit kit = ActorTestKit.create();

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    @Test
    void aRoleThatFillsTheDiskWhileItsFilesAreMeasuredIsStopped() throws IOException {
        Path run = Files.createDirectories(host.resolve("instances/shop.greedy.1"));
        Files.write(run.resolve("data"), new byte[9 << 20]);
        // The second reading is from the middle of the write, and the files are measured after its end.
        Queue<Long> earlyFreeBytes = new ArrayDeque<>(List.of(12 * MIB, 7 * MIB));
        DiskNeeds needs = new DiskNeeds(() -> Objects.requireNonNullElse(earlyFreeBytes.poll(), 3 * MIB), 4 * MIB,
                new NodeWarnings(), filled -> CompletableFuture.completedStage(true));
        TestProbe<FileOwner> stopped = kit.createTestProbe();

        kit.spawn(DiskWatch.create(needs, new NodeId("node-1"), host, Map::of, Duration.ofMillis(10), stopped.ref()::tell));

        stopped.expectMessage(new FileOwner("shop", "greedy"));
    }

    @Test
    void volumesCountForTheirRole() {
        Queue<Long> earlyFreeBytes = new ArrayDeque<>(List.of(12 * MIB));
        DiskNeeds needs = new DiskNeeds(() -> Objects.requireNonNullElse(earlyFreeBytes.poll(), 3 * MIB), 4 * MIB,
                new NodeWarnings(), filled -> CompletableFuture.completedStage(true));
        TestProbe<FileOwner> stopped = kit.createTestProbe();

        kit.spawn(DiskWatch.create(needs, new NodeId("node-1"), host, () -> Map.of(InstanceKey.parse("wiki/web/0"), 9 * MIB),
                Duration.ofMillis(10), stopped.ref()::tell));

        stopped.expectMessage(new FileOwner("wiki", "web"));
    }
}
