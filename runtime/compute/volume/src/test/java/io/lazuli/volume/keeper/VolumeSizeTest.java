package io.lazuli.volume.keeper;

import static io.lazuli.volume.keeper.KeeperCloud.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.volume.VolumeOrder;
import io.lazuli.host.disk.DiskUsage;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.volume.store.VolumeCounting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class VolumeSizeTest {

    private static final long MIB = 1 << 20;
    private static final VolumeMount DATA = new VolumeMount("data", "data", MIB);

    @AutoClose
    private KeeperCloud cloud;
    private KeeperCloud.Node first;

    @BeforeEach
    void start(@TempDir Path directory) {
        cloud = new KeeperCloud(directory);
        first = cloud.node("first");
    }

    @Test
    void reservedBlocksStopAnInstanceThroughSnapshotsAndRestartsUntilARestoreFreesThem() throws Exception {
        cloud.ids = VolumeCounting::newId;
        first.run(version(1, DATA));

        Path page = reserveBlocks();
        first.step();

        for (int restarts = 0; restarts < 2; restarts++) {
            cloud.advance(Duration.ofMinutes(1));
            first.step();
            assertNull(first.program);
            assertTrue(first.obstacle().orElseThrow().reason().contains("has 4.0 MiB, more than its size"));
            assertEquals(4, cloud.volume().usage().usedBytes() / MIB);
            first.crash();
        }
        assertEquals("seed", Files.readString(page));
        cloud.catalog.update(cloud.volume(), volume -> volume.withOrder(
                Optional.of(new VolumeOrder("id", cloud.epochMillis(), VolumeRecords.rootOf(volume), ""))));
        first.settle();
        assertEquals("seed", first.program.read());
    }

    @Test
    void linksCountAlsoAfterAMove() throws Exception {
        cloud.ids = VolumeCounting::newId;
        first.run(version(1, DATA));

        makeLinks();
        first.settle();
        assertNull(first.program);

        assertNull(move().program);
    }

    @Test
    void anEarlierVolumeThatFitsByItsLengthsRunsOnAlsoAfterAMove() throws Exception {
        first.run(version(1, DATA));

        reserveBlocks();
        makeLinks();
        first.settle();
        assertNotNull(first.program);

        assertEquals("seed", move().program.read());
        assertEquals(4, cloud.volume().usage().usedBytes());
    }

    @Test
    void theBlocksOfAnEarlierVolumeCountOnceTheyThreatenItsDisk() throws Exception {
        first.run(version(1, DATA));

        assertEquals(5, VolumeCounting.usedBytes(cloud.volume(), new DiskUsage(5, 105), 1_000));
        assertEquals(106, VolumeCounting.usedBytes(cloud.volume(), new DiskUsage(5, 106), 1_000));
    }

    @Test
    void aNodeKnowsWhoseFilesItsVolumesHaveBeforeItReadsAnyRecord() throws Exception {
        first.run(version(1, DATA));

        ActorTestKit actors = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
        try (VolumeKeepers restarted = new VolumeKeepers(first.context(), actors.system())) {
            assertEquals(Map.of(first.top().resolve("data"), KeeperCloud.KEY), restarted.directories());
        } finally {
            actors.shutdownTestKit();
        }
    }

    private Path reserveBlocks() throws IOException, InterruptedException {
        Path page = first.top().resolve("data/page");
        assertEquals(0, new ProcessBuilder("fallocate", "--keep-size", "--length", "4MiB", page.toString()).start().waitFor());
        return page;
    }

    private void makeLinks() throws IOException {
        Path directory = Files.createDirectory(first.top().resolve("data/links"));
        for (int i = 0; i < 300; i++) {
            Files.createSymbolicLink(directory.resolve("link" + i), Path.of("x".repeat(4_000)));
        }
    }

    private KeeperCloud.Node move() throws IOException, InterruptedException {
        KeeperCloud.Node second = cloud.node("second");
        cloud.changeHome(home -> home.movingTo("second"));
        second.run(version(1, DATA));
        first.settle();
        second.settle();
        assertEquals("second", cloud.volume().home().node());
        return second;
    }
}
