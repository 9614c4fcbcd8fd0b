package io.lazuli.host.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;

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

        kit.spawn(DiskWatch.create(needs, new NodeId("node-1"), new RoleFiles(host, Map::of, Map::of), host.resolve("log"),
                Duration.ofMillis(10), stopped.ref()::tell));

        stopped.expectMessage(new FileOwner("shop", "greedy"));
    }

    @Test
    void aRoleThatHasGrownWhileTheDiskWasAmpleIsNotStoppedForAnothersSuddenGrowth() throws IOException {
        Files.write(Files.createDirectories(host.resolve("instances/wiki.large.1")).resolve("data"), new byte[12 << 20]);
        Path greedy = Files.createDirectories(host.resolve("instances/shop.greedy.1")).resolve("data");
        Queue<Long> earlyFreeBytes = new ArrayDeque<>(List.of(24 * MIB, 12 * MIB, 12 * MIB));
        DiskNeeds needs = new DiskNeeds(() -> {
            if (earlyFreeBytes.isEmpty() && Files.notExists(greedy)) {
                Files.write(greedy, new byte[9 << 20]);
            }
            return Objects.requireNonNullElse(earlyFreeBytes.poll(), 3 * MIB);
        }, 4 * MIB, new NodeWarnings(), filled -> CompletableFuture.completedStage(true));
        TestProbe<FileOwner> stopped = kit.createTestProbe();

        kit.spawn(DiskWatch.create(needs, new NodeId("node-1"), new RoleFiles(host, Map::of, Map::of), host.resolve("log"),
                Duration.ofMillis(10), stopped.ref()::tell));

        stopped.expectMessage(Duration.ofSeconds(30), new FileOwner("shop", "greedy"));
    }

    @Test
    void onALowDiskLogsKeepAQuarterOfTheReserve() throws IOException {
        Path logs = Files.createDirectories(host.resolve("log/instances/shop"));
        Path flooded = Files.write(logs.resolve("web.0.log"), new byte[2 << 20]);
        DiskNeeds needs = new DiskNeeds(() -> 7 * MIB, 4 * MIB, new NodeWarnings(), filled -> new CompletableFuture<>());

        kit.spawn(DiskWatch.create(needs, new NodeId("node-1"), new RoleFiles(host, Map::of, Map::of), host.resolve("log"),
                Duration.ofMillis(10), owner -> { }));

        kit.createTestProbe().awaitAssert(Duration.ofSeconds(30), () -> {
            assertFalse(Files.exists(flooded));
            return null;
        });
    }

    @Test
    void volumesCountForTheirRole() throws IOException {
        Path volume = Files.createDirectory(host.resolve("volume"));
        Files.write(volume.resolve("data"), new byte[9 << 20]);
        RoleFiles files = new RoleFiles(host, () -> Map.of(volume, InstanceKey.parse("wiki/web/0")), Map::of);
        Queue<Long> earlyFreeBytes = new ArrayDeque<>(List.of(12 * MIB));
        DiskNeeds needs = new DiskNeeds(() -> Objects.requireNonNullElse(earlyFreeBytes.poll(), 3 * MIB), 4 * MIB,
                new NodeWarnings(), filled -> CompletableFuture.completedStage(true));
        TestProbe<FileOwner> stopped = kit.createTestProbe();

        kit.spawn(DiskWatch.create(needs, new NodeId("node-1"), files, host.resolve("log"), Duration.ofMillis(10),
                stopped.ref()::tell));

        stopped.expectMessage(new FileOwner("wiki", "web"));
    }
}
