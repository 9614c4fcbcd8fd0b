package io.lazuli.volume.keeper;

import static io.lazuli.volume.keeper.KeeperCloud.DATA;
import static io.lazuli.volume.keeper.KeeperCloud.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.fabric.volume.VolumeOrder;
import io.lazuli.host.WorkDirectories;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestSeed;
import io.lazuli.volume.snapshot.TrackedDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class VolumeKeeperTest {

    private static final InstanceSpec RUN = version(1).asJob().withVolumeVersion(VolumeVersion.NONE);

    @AutoClose
    private KeeperCloud cloud;
    private KeeperCloud.Node first;
    private KeeperCloud.Node second;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cloud = new KeeperCloud(directory);
        first = cloud.node("first");
        second = cloud.node("second");
        first.run(version(1));
        assertEquals("seed", first.program.read());
        first.program.write("one");
    }

    private String newest() throws IOException {
        return cloud.textOf(cloud.volume().newest().orElseThrow());
    }

    private void after(int seconds) throws Exception {
        cloud.advance(Duration.ofSeconds(seconds));
        first.settle();
    }

    private void assertFails(String reason) {
        assertNull(first.program);
        assertEquals(Obstacle.Kind.FAIL, first.obstacle().orElseThrow().kind());
        assertTrue(first.obstacle().orElseThrow().reason().contains(reason), first.obstacle().toString());
    }

    private void orderRestoreOfSeed() {
        cloud.catalog.update(cloud.volume(), volume -> volume.withOrder(Optional.of(
                new VolumeOrder("id", cloud.epochMillis(), Optional.of(volume.history().snapshots().getFirst().root()), ""))));
    }

    @Test
    void aFirstContentThatWasCutShortIsCopiedAnew(@TempDir Path directory) throws Exception {
        try (KeeperCloud fresh = new KeeperCloud(directory)) {
            KeeperCloud.Node node = fresh.node("only");
            fresh.seedIsCutShort = true;
            assertThrows(IOException.class, () -> node.run(version(1)));
            node.crash();
            fresh.seedIsCutShort = false;
            node.settle();
            assertEquals("seed", node.program.read());
            assertFalse(Files.exists(node.program.attachment.directoryOf(DATA).resolve("half")));
        }
    }

    @Test
    void changesAreStoredEachMinuteAndAnIdleProgramIsNotPaused() throws Exception {
        after(59);
        assertEquals("seed", newest());
        after(1);
        assertEquals("one", newest());

        int pauses = first.program.pauses;
        int commits = cloud.store.commits().size();
        after(4_000);
        assertEquals(pauses, first.program.pauses);
        assertEquals(commits, cloud.store.commits().size());
    }

    @Test
    void longPausesMakeSnapshotsRarerAndThatIsReported() throws Exception {
        first.program.pauseTime = Duration.ofSeconds(4);
        after(60);
        first.program.write("two");

        after(195);
        assertEquals("one", newest());
        assertNotEquals(0, cloud.volume().usage().unsavedSinceMillis());
        after(1);
        assertEquals("two", newest());
        assertEquals(new Volume.Usage(3, 0, 0, ""), cloud.volume().usage());
    }

    @Test
    void aRollbackReturnsDataOnlyIfAskedAndOnlyOnce() throws Exception {
        first.run(version(2));
        first.program.write("two");
        first.run(version(3));
        assertEquals("two", first.program.read());

        first.run(version(4).withVolumeVersion(new VolumeVersion(4, 1, false)));
        assertEquals("one", first.program.read());
        first.program.write("four");
        first.crash();
        first.settle();
        assertEquals("four", first.program.read());
        assertEquals("two", cloud.textOf(cloud.snapshots(Cause.BEFORE_RESTORE).getLast()));
    }

    @Test
    void aRollbackWithDataThatIsUndoneBringsTheNewerDataBack() throws Exception {
        first.run(version(2));
        first.program.write("two");
        first.run(version(3).withVolumeVersion(new VolumeVersion(3, 1, false)));

        first.run(version(2));

        assertEquals("two", first.program.read());
    }

    @Test
    void aMigrationRunsBetweenTheStopAndTheStart() throws Exception {
        assertThrows(InterruptedIOException.class, () -> first.attach(version(2).asJob()));
        first.run(version(2).withVolumeVersion(new VolumeVersion(2, 0, true)));
        assertNull(first.program);
        KeeperCloud.Program migration = first.attach(version(2).asJob());
        migration.write("migrated");

        first.run(version(1));
        assertNull(first.program);
        migration.attachment.close();
        first.settle();

        assertEquals("migrated", first.program.read());
        assertEquals("one", cloud.textOf(cloud.volume().leftBy(1).orElseThrow()));
    }

    @Test
    void aMoveWaitsForTheCopyAndForRunsAndTakesAllVolumesAlong() throws Exception {
        VolumeMount more = new VolumeMount("more", "more", 10);
        first.run(version(2, DATA, more));
        KeeperCloud.Program run = first.attach(RUN);
        cloud.changeHome(home -> home.movingTo("second"));
        first.settle();
        second.run(version(2, DATA, more));
        first.settle();
        assertNull(second.program);
        first.program.write("last");

        run.attachment.close();
        first.settle();
        assertTrue(Files.exists(first.top()));
        second.settle();
        first.settle();

        assertNull(first.program);
        assertEquals("last", second.program.read());
        assertFalse(Files.exists(first.top()));
        cloud.catalog.all().forEach(volume -> assertEquals(Set.of("second"), volume.home().directories()));
    }

    @Test
    void aMoveStopsNothingWhileSnapshotsFail() throws Exception {
        KeeperCloud.Program running = first.program;
        cloud.changeHome(home -> home.movingTo("second"));
        second.settle();
        cloud.storageWorks = false;
        first.settle();

        assertSame(running, first.program);
        assertTrue(cloud.volume().usage().problem().endsWith("the storage is full"));
    }

    @Test
    void whileSnapshotsFailAnUpdateGoesOnButNoMigration() throws Exception {
        cloud.storageWorks = false;
        first.run(version(2).withVolumeVersion(new VolumeVersion(2, 0, true)));
        first.settle();
        assertThrows(InterruptedIOException.class, () -> first.attach(version(2).asJob()));

        first.run(version(3));

        assertEquals("one", first.program.read());
        assertTrue(cloud.volume().leftBy(1).orElseThrow().note().contains("may lack"));
    }

    @Test
    void aDirectoryThatCannotBeStoredIsReportedAndAFailoverSetsItAside() throws Exception {
        Files.createDirectories(first.top().resolve("data" + "/d".repeat(300)));
        after(60);
        assertTrue(cloud.volume().usage().problem().contains("levels"));

        cloud.changeHome(VolumeHome::released);
        first.settle();
        first.settle();

        assertEquals("seed", first.program.read());
        assertEquals(2, LocalVolume.allIn(first.top().getParent()).size());
    }

    @Test
    void beyondALimitTheInstanceFailsUntilARunHasDeletedFiles() throws Exception {
        KeeperCloud.Program earlier = first.attach(RUN);
        Files.createDirectories(first.top().resolve("data" + "/d".repeat(257)));
        first.step();
        assertFails("levels of directories; delete files with 'lazuli run'");
        assertTrue(earlier.evicted.contains("levels"));
        earlier.attachment.close();

        KeeperCloud.Program mending = first.attach(RUN);
        first.step();
        assertEquals("", mending.evicted);
        TrackedDirectory.deleteTree(first.top().resolve("data/d"));
        mending.attachment.close();
        first.settle();

        assertEquals("one", first.program.read());
    }

    @Test
    void aNodeThatWasCutOffOverwritesNothingAndItsWritesAreKept() throws Exception {
        KeeperCloud.Program run = first.attach(RUN);
        cloud.changeHome(VolumeHome::released);
        second.run(version(1));
        assertEquals("seed", second.program.read());

        first.watch();
        assertEquals(Obstacle.Kind.STOP, first.obstacle().orElseThrow().kind());
        assertEquals("volume data has gone on without this node", run.evicted);
        run.write("last words");
        run.attachment.close();
        after(60);

        assertNull(first.program);
        assertEquals("seed", newest());
        assertEquals("last words", cloud.textOf(cloud.snapshots(Cause.STRANDED).getFirst()));
        assertFalse(Files.exists(first.top()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"is missing", "lacks its token", "is older", "was emptied"})
    void onlyAPersonGivesUpADirectoryThat(String fault) throws Exception {
        Path marker = first.top().resolve("marker.json");
        String oldMarker = Files.readString(marker);
        first.run(null);
        first.crash();
        switch (fault) {
            case "is missing" -> WorkDirectories.remove(first.top());
            case "lacks its token" -> Files.write(marker, new byte[100]);
            case "is older" -> Files.writeString(marker, oldMarker);
            default -> Files.delete(first.top().resolve("data/page"));
        }

        first.run(version(1));
        assertFails(fault);
        assertTrue(cloud.volume().home().lost().contains(fault));

        cloud.changeHome(VolumeHome::released);
        first.settle();
        assertEquals("one", first.program.read());
    }

    @Test
    void aDiskThatIsMountedLateLosesNothing(@TempDir Path away) throws Exception {
        first.crash();
        Files.move(first.top(), away.resolve("disk"));
        first.settle();
        assertFails("is missing");

        Files.move(away.resolve("disk"), first.top());
        first.settle();

        assertEquals("one", first.program.read());
        assertEquals("", cloud.volume().home().lost());
    }

    @Test
    void aDirectoryWithoutARecordIsKeptAndGetsNoEmptySuccessor() throws Exception {
        Path page = first.top().resolve("data/page");
        first.crash();
        cloud.catalog.update("wiki", all -> List.of());

        first.settle();

        assertTrue(first.obstacle().orElseThrow().reason().contains("the cloud does not know"));
        assertEquals("one", Files.readString(page));
    }

    @Test
    void aboveItsSizeTheInstanceStopsUntilThatIsRaisedOrASnapshotIsRestored() throws Exception {
        first.program.write("x".repeat(1_001));
        first.settle();
        assertFails("more than its size");

        first.run(version(2, new VolumeMount("data", "data", 2_000)));
        first.program.write("x".repeat(2_001));
        first.settle();
        assertFails("more than its size");

        orderRestoreOfSeed();
        first.settle();
        assertEquals("seed", first.program.read());
        assertEquals(2_001, cloud.snapshots(Cause.BEFORE_RESTORE).getFirst().root().lengthBytes());
    }

    @Test
    void aRestoreDoesNotStrikeAfterItsNodeWasAway() throws Exception {
        orderRestoreOfSeed();
        cloud.advance(Duration.ofHours(1));
        first.crash();
        first.settle();

        assertEquals("one", first.program.read());
        assertEquals(Optional.empty(), cloud.volume().order());
    }

    @Test
    void aLaterDeploymentGetsTheVolumeOnlyInTheSameProject() throws Exception {
        first.run(null);
        first.run(version(1).ofDeployment(2, false).withTenancy(new Tenancy("other", "other", true)));
        assertFails("a project that had this name before");

        first.run(version(1).ofDeployment(3, false));
        assertEquals("one", first.program.read());
    }

    @Test
    void aDeletedVolumeLeavesNoDirectoryAndItsNameStartsAnew() throws Exception {
        first.run(null);
        Path old = first.top();
        cloud.catalog.update(cloud.volume(), volume -> volume.withRetention(Volume.Retention.DELETED));

        first.run(version(1));

        assertFalse(Files.exists(old));
        assertEquals("seed", first.program.read());
    }

    @Test
    @Tag(Area.SNAPSHOTS)
    void withoutAFailoverNoMixOfFaultsLosesAWriteOrLetsTwoProgramsRun() throws Exception {
        Random random = new Random(TestSeed.get());
        List<KeeperCloud.Node> nodes = List.of(first, second, cloud.node("third"));
        String written = "one";
        Set<String> tokens = new HashSet<>();
        for (int step = 0; tokens.size() < 10; step++) {
            assertTrue(step < 5_000, "the volume no longer moves: " + cloud.volume());
            KeeperCloud.Node node = nodes.get(random.nextInt(nodes.size()));
            switch (random.nextInt(12)) {
                case 0 -> node.crash();
                case 1, 2 -> node.assign(random.nextInt(5) == 0 ? null : version(1 + step / 50));
                case 3, 4 -> cloud.changeHome(home -> home.movingTo(node.name));
                case 5 -> cloud.changeHome(random.nextBoolean() ? VolumeHome::staying : home -> home.movingTo(""));
                case 6 -> cloud.advance(Duration.ofMinutes(1));
                default -> cloud.store.failCommitAfter(random.nextInt(3), random.nextBoolean());
            }
            cloud.storageWorks = random.nextInt(10) > 0;
            node.step();
            cloud.store.failCommitAfter(-1, false);

            assertTrue(nodes.stream().filter(one -> one.program != null).count() <= 1);
            assertEquals("", cloud.volume().home().lost());
            if (node.program != null) {
                assertEquals(written, node.program.read());
                written = "step " + step;
                node.program.write(written);
                tokens.add(cloud.volume().home().token());
            }
        }
    }
}
