package io.lazuli.volume.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** One durable volume on node-1 with a warm copy on node-2. The test moves the time by seconds. */
class FailoverPolicyTest {

    private static final String HOLDER = "node-1";
    private static final String STANDBY = "node-2";

    private final Set<String> present = new HashSet<>(Set.of(HOLDER, STANDBY, "node-3"));
    private final Set<String> seen = new HashSet<>(present);
    private FailoverPolicy policy = new FailoverPolicy(Duration.ofHours(1));
    private Volume volume = Volume.create(new UUID(1, 2), InstanceKey.parse("wiki/web/0"), new VolumeMount("data", "data", 100),
                    new Volume.Owner("red", 1, 1, 1), 0).withHome(VolumeHome.NONE.claimedBy(HOLDER, "token"))
            .append(Snapshot.of(0, Snapshot.Cause.HEAD, new SnapshotRoot("1-a", 1, 1), "", ""))
            .withProtection(none -> none.withKeys(true, true).withStandby(STANDBY).warmOn(STANDBY).withLease());
    private long seconds;

    @Test
    void aDurableVolumeGoesToItsStandbyOnlyAfterItsLeaseHasRunOut() {
        present.remove(HOLDER);
        pass(4);
        assertFalse(volume.protection().revocation().isEmpty());
        assertEquals(12, secondsUntilRelease());
        assertEquals(STANDBY, volume.home().moveTarget());
        assertEquals(List.of(new Protection.Failover(16_000, HOLDER, STANDBY, 0)), volume.protection().failovers());
        assertEquals("the volume wiki/web/0/data has failed over from node-1 to node-2 by itself",
                new VolumeHealth(volume, present, 20_000).troubles().getFirst().problem());
    }

    @Test
    void aNewLeaderWaitsOutARevocationThatItFinds() {
        present.remove(HOLDER);
        pass(14);
        policy = new FailoverPolicy(Duration.ofHours(1));
        assertTrue(secondsUntilRelease() >= FailoverPolicy.FENCING_TIME.toSeconds());
    }

    @Test
    void aVolumeThatWouldLoseWritesWaitsForAReboot() {
        volume = volume.withProtection(now -> now.withKeys(false, true));
        present.remove(HOLDER);
        assertEquals(301, secondsUntilRelease());
    }

    @Test
    void anAnnouncedStopAndAHolderThatMayStillBootGetTenMinutes() {
        Volume before = volume;
        present.remove(HOLDER);
        volume = before.withProtection(now -> now.withAnnouncement(true));
        assertEquals(601, secondsUntilRelease());
        volume = before;
        seen.remove(HOLDER);
        assertEquals(601, secondsUntilRelease());
    }

    @Test
    void aHolderGetsItsLeaseBackOnceButNotEachTimeThatItJoins() {
        present.remove(HOLDER);
        pass(8);
        present.add(HOLDER);
        pass(8);
        assertEquals("", volume.protection().revocation());
        present.remove(HOLDER);
        pass(4);
        present.add(HOLDER);
        assertEquals(12, secondsUntilRelease());
    }

    @Test
    void aBusyHolderThatLooksUnreachableForMomentsKeepsItsLease() {
        Volume before = volume;
        for (int round = 0; round < 20; round++) {
            present.remove(HOLDER);
            pass(2);
            present.add(HOLDER);
            pass(3);
            assertEquals(before, volume);
        }
        assertFalse(policy.isWaiting());
    }

    @Test
    void eachRecentFailoverDoublesTheWait() {
        Protection.Failover past = new Protection.Failover(0, STANDBY, HOLDER, 0);
        volume = volume.withProtection(now -> now.after(past).after(past));
        present.remove(HOLDER);
        assertEquals(61, secondsUntilRelease());
    }

    @Test
    void withoutALeaseAWarmStandbyOrASoundSnapshotNothingIsRevoked() {
        present.remove(HOLDER);
        for (Volume unready : List.of(volume.withProtection(now -> now.withStandby("node-3")),
                volume.withProtection(now -> now.withStandby("away").warmOn("away")),
                volume.withProtection(now -> Protection.NONE.withKeys(true, true).withStandby(STANDBY).warmOn(STANDBY)),
                volume.withHistory(volume.history().withDamage("a pack is missing")))) {
            volume = unready.withProtection(now -> now.withRevocation("of an earlier attempt"));
            pass(60);
            assertEquals(unready, volume);
        }
    }

    @Test
    void aLostDirectoryFailsOverAndAStandbyThatStaysAwayIsGivenUp() {
        Volume before = volume;
        volume = before.withHome(before.home().withLost("its directory is missing"));
        assertEquals(16, secondsUntilRelease());
        volume = before;
        present.remove(STANDBY);
        pass(601);
        assertEquals("", volume.protection().standby());
    }

    @Test
    void aStepChangesNothingOnceItsRevocationIsCalledOff() {
        present.remove(HOLDER);
        pass(16);
        List<Volume> calledOff = List.of(volume.withProtection(now -> now.withRevocation("")));
        FailoverPolicy.Step release = decide().getFirst();
        assertTrue(release.failsOver());
        assertEquals(calledOff, release.applyTo(calledOff));
    }

    @Test
    void aVolumeBehindABrokenLinkNamesItsApplicationAndTheRemedy() {
        TroubleApi.Trouble trouble =
                new VolumeHealth(volume, present, 0).troubles(Map.of(HOLDER, "node-1 cannot reach node-2")).getFirst();
        assertEquals("the application wiki stops each time", trouble.consequence());
        assertTrue(trouble.remedy().contains("lazuli node drain node-1"));
    }

    private List<FailoverPolicy.Step> decide() {
        return policy.decide(List.of(volume), new FailoverPolicy.Moment(
                present, seen, TimeUnit.SECONDS.toNanos(seconds), TimeUnit.SECONDS.toMillis(seconds), "revocation " + seconds));
    }

    private void pass(int count) {
        for (long end = seconds + count; seconds < end; seconds++) {
            decide().forEach(step -> volume = step.applyTo(List.of(volume)).getFirst());
        }
    }

    private long secondsUntilRelease() {
        long start = seconds;
        while (volume.home().isHeld() && seconds - start < TimeUnit.HOURS.toSeconds(1)) {
            pass(1);
        }
        pass(1);
        return seconds - start - 2;
    }
}
