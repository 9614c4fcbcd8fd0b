package io.lazuli.volume.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.spec.web.Barrier;
import io.lazuli.spec.web.Barrier.Outcome;
import io.lazuli.volume.store.StoredVolumes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Barriers, heads, crashes and leases, with real directories. The test plays the gateway, the controller and the leader. */
@EnabledOnOs(OS.LINUX)
class DurableKeeperTest {

    @AutoClose
    private KeeperCloud cloud;
    private KeeperCloud.Node one;
    private KeeperCloud.Node two;
    private Barrier barrier;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cloud = new KeeperCloud(directory);
        one = cloud.node("one");
        two = cloud.node("two");
        one.run(KeeperCloud.durable(1));
        protect(now -> now.withKeys(true, true));
        one.settle();
        barrier = one.barrier();
    }

    @Test
    void aBarrierIsConfirmedOnlyWhenTheNewestSnapshotHasTheWrite() throws Exception {
        answer("first");
        assertEquals("first", newestText());
        cloud.storageWorks = false;
        one.program.write("second");
        assertEquals(Outcome.FAILED, one.confirm(barrier));
        assertFalse(one.isStalled());
        cloud.advance(Duration.ofSeconds(5));
        assertEquals(Outcome.FAILED, one.confirm(barrier));
        assertTrue(one.isStalled());
        cloud.storageWorks = true;
        assertEquals(Outcome.STORED, one.confirm(barrier));
        assertEquals("second", newestText());
        assertFalse(one.isStalled());
    }

    @Test
    void aRecordWithoutTheKeysHasNoFieldThatEarlierReleasesRefuse() {
        Volume plain = cloud.volume().withProtection(now -> now.withKeys(false, false));
        assertFalse(new String(StoredVolumes.rowOf(plain).value(), StandardCharsets.UTF_8).contains("protection"));
        assertEquals(cloud.volume(), StoredVolumes.parse(StoredVolumes.rowOf(cloud.volume()).value()));
    }

    @Test
    void barriersWithoutAWritePauseNobody() throws Exception {
        answer("first");
        one.confirm(barrier);
        int pauses = one.program.pauses;
        Volume before = cloud.volume();
        assertEquals(Outcome.STORED, one.confirm(barrier));
        assertEquals(pauses, one.program.pauses);
        assertEquals(before, cloud.volume());
    }

    @Test
    void frequentSnapshotsAddOneToTheHistoryEachMinuteAndEachKeptOneIsWhole() throws Exception {
        long before = cloud.volume().history().lastNumber();
        for (int second = 1; second < 200; second++) {
            cloud.advance(Duration.ofSeconds(1));
            answer("at " + cloud.epochMillis());
        }
        List<Snapshot> added = cloud.volume().history().snapshots().stream().filter(one -> one.number() > before).toList();
        assertEquals(List.of(Cause.PERIODIC, Cause.PERIODIC, Cause.PERIODIC, Cause.HEAD),
                added.stream().map(Snapshot::cause).toList());
        for (Snapshot snapshot : added) {
            assertEquals("at " + snapshot.atMillis(), cloud.textOf(snapshot));
        }
    }

    @Test
    void neitherAFormerHolderNorItsSuccessorConfirms() throws Exception {
        answer("answered");
        one.confirm(barrier);
        cloud.changeHome(VolumeHome::abandoned);
        two.run(KeeperCloud.durable(1));
        assertEquals(Outcome.REFUSED, one.confirm(barrier));
        one.program.write("too late");
        assertEquals(Outcome.REFUSED, one.confirm(barrier));
        assertEquals(Outcome.REFUSED, two.confirm(barrier));
        assertEquals("answered", two.program.read());
    }

    @Test
    void aFormerHolderThatHasNotHeardOfItsFailoverCommitsNothing() throws Exception {
        answer("answered");
        cloud.changeHome(VolumeHome::abandoned);
        one.program.write("too late");
        assertNotEquals(Outcome.STORED, one.confirm(barrier));
        assertEquals("answered", newestText());
    }

    @Test
    void afterACrashTheSnapshotOutranksTheDirectoryWhichIsKept() throws Exception {
        answer("answered");
        Path page = one.top().resolve("data/page");
        Files.writeString(page, "torn");
        one.crash();
        assertEquals(Outcome.REFUSED, one.confirm(barrier));
        one.settle();
        assertEquals("answered", one.program.read());
        assertEquals("torn", cloud.textOf(cloud.snapshots(Cause.STRANDED).getFirst()));
        assertEquals(Outcome.REFUSED, one.confirm(barrier));
        assertEquals(Outcome.STORED, one.confirm(one.barrier()));

        one.crash();
        one.settle();
        assertEquals(1, cloud.snapshots(Cause.STRANDED).size());
    }

    @Test
    void aProgramThatHasEndedKeepsItsDirectoryThroughARestartAlsoWithoutItsLastSnapshot() throws Exception {
        answer("answered");
        one.program.write("written at the end");
        cloud.storageWorks = false;
        one.run(null);
        one.crash();
        cloud.storageWorks = true;
        one.run(KeeperCloud.durable(1));
        assertEquals("written at the end", one.program.read());
        assertEquals(List.of(), cloud.snapshots(Cause.STRANDED));
    }

    @Test
    void aLeaseBeginsWithAStandbyEndsWithARevocationAndReturnsWithoutARestart() throws Exception {
        assertEquals(OptionalLong.empty(), one.program.leaseDeadlineNanos);
        warmUp();
        OptionalLong deadline = OptionalLong.of(cloud.nanos() + VolumeLease.DURATION.toNanos());
        assertEquals(deadline, one.program.leaseDeadlineNanos);

        protect(now -> now.withRevocation("first"));
        cloud.advance(VolumeLease.DURATION);
        one.renewLease();
        assertEquals(deadline, one.program.leaseDeadlineNanos);
        assertEquals(Obstacle.Kind.FROZEN, one.obstacle().orElseThrow().kind());

        protect(now -> now.withRevocation(""));
        one.renewLease();
        assertEquals(Optional.empty(), one.obstacle());
        assertEquals(OptionalLong.of(cloud.nanos() + VolumeLease.DURATION.toNanos()), one.program.leaseDeadlineNanos);

        protect(now -> now.withKeys(true, false));
        one.settle();
        assertEquals(OptionalLong.empty(), one.program.leaseDeadlineNanos);
    }

    @Test
    void onlyTheStandbyClaimsAVolumeThatHasFailedOverAndItsProgramStartsUnderALease() throws Exception {
        warmUp();
        assertTrue(Files.exists(two.top().resolve("data/page")));
        answer("after the copy");
        protect(now -> now.withRevocation("first"));
        cloud.catalog.update(cloud.volume(), Volume::failedOver);
        one.settle();
        assertFalse(cloud.volume().home().isHeld());
        two.run(KeeperCloud.durable(1));
        assertEquals("after the copy", two.program.read());
        assertTrue(two.program.leaseDeadlineNanos.isPresent());
        assertEquals(Protection.NONE.withKeys(true, true).withLease(), cloud.volume().protection());
    }

    @Test
    void aPlannedStopIsAnnouncedUntilTheNodeHasItsInstanceAgain() throws Exception {
        one.announceStop(true);
        one.run(null);
        one.crash();
        one.settle();
        assertTrue(cloud.volume().protection().announced());
        one.run(KeeperCloud.durable(1));
        assertFalse(cloud.volume().protection().announced());
    }

    private void warmUp() throws Exception {
        protect(now -> now.withStandby("two"));
        one.settle();
        two.settle();
        assertTrue(cloud.volume().protection().isReady());
    }

    private void protect(UnaryOperator<Protection> change) {
        cloud.catalog.update(cloud.volume(), volume -> volume.withProtection(change));
    }

    private void answer(String text) throws Exception {
        one.program.write(text);
        assertEquals(Outcome.STORED, one.confirm(barrier));
    }

    private String newestText() throws IOException {
        return cloud.textOf(cloud.volume().newest().orElseThrow());
    }
}
