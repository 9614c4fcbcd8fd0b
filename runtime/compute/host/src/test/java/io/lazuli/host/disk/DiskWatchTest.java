package io.lazuli.host.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchTest {

    private static final long MIB = 1 << 20;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path host;

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<FileOwner> stopped = kit.createTestProbe();

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    @Test
    void aRoleThatFillsTheDiskWhileItsFilesAreMeasuredIsStopped() {
        // The third reading is from the middle of the write, and the files are measured after its end.
        watch(Map.of(), List.of(12, 12, 7), Map.of(2, "instances/shop.greedy.1"));

        stopped.expectMessage(PATIENCE, new FileOwner("shop", "greedy"));
    }

    @Test
    void aRoleThatHasGrownWhileTheDiskWasAmpleIsNotStoppedForAnothersSuddenGrowth() {
        watch(Map.of(), List.of(30, 30, 21, 21, 12, 12),
                Map.of(2, "instances/wiki.large.1", 4, "instances/wiki.large.2", 6, "instances/shop.greedy.1"));

        stopped.expectMessage(PATIENCE, new FileOwner("shop", "greedy"));
    }

    @Test
    void aVolumeFromBeforeTheStartIsNotBlamedForASuddenLossRightAfterIt() throws IOException {
        Path volume = Files.createDirectory(host.resolve("volume"));
        Files.write(volume.resolve("data"), new byte[20 << 20]);

        watch(Map.of(volume, InstanceKey.parse("wiki/web/0")), List.of(12, 12), Map.of(2, "instances/shop.greedy.1"));

        stopped.expectMessage(PATIENCE, new FileOwner("shop", "greedy"));
    }

    @Test
    void onALowDiskLogsKeepAQuarterOfTheReserve() throws IOException {
        Path logs = Files.createDirectories(host.resolve("log/instances/shop"));
        Path flooded = Files.write(logs.resolve("web.0.log"), new byte[2 << 20]);
        DiskNeeds needs = new DiskNeeds(() -> 7 * MIB, 4 * MIB, new NodeWarnings(), filled -> new CompletableFuture<>());

        kit.spawn(DiskWatch.create(needs, new NodeId("node-1"), new RoleFiles(host, Map::of, Map::of), host.resolve("log"),
                Duration.ofMillis(10), owner -> { }));

        kit.createTestProbe().awaitAssert(PATIENCE, () -> {
            assertFalse(Files.exists(flooded));
            return null;
        });
    }

    @Test
    void volumesCountForTheirRole() {
        watch(Map.of(host.resolve("volume"), InstanceKey.parse("wiki/web/0")), List.of(12, 12), Map.of(2, "volume"));

        stopped.expectMessage(PATIENCE, new FileOwner("wiki", "web"));
    }

    /**
     * The reserve is 4 MiB, and a look that measures reads the free space twice.
     *
     * @param freeMib the first readings. All later ones give 3 MiB
     * @param writes the directory that gets a file of 9 MiB at a reading, by the reading's index
     */
    private void watch(Map<Path, InstanceKey> volumes, List<Integer> freeMib, Map<Integer, String> writes) {
        AtomicInteger readings = new AtomicInteger();
        DiskNeeds needs = new DiskNeeds(() -> {
            int reading = readings.getAndIncrement();
            if (writes.containsKey(reading)) {
                Files.write(Files.createDirectories(host.resolve(writes.get(reading))).resolve("data"), new byte[9 << 20]);
            }
            return (reading < freeMib.size() ? freeMib.get(reading) : 3) * MIB;
        }, 4 * MIB, new NodeWarnings(), filled -> CompletableFuture.completedStage(true));
        kit.spawn(DiskWatch.create(needs, new NodeId("node-1"), new RoleFiles(host, () -> volumes, Map::of), host.resolve("log"),
                Duration.ofMillis(10), stopped.ref()::tell));
    }
}
