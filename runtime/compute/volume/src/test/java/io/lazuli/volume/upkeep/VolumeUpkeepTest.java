package io.lazuli.volume.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.fabric.api.FabricService.NameState;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeDisposal;
import io.lazuli.fabric.volume.VolumeHistory;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.fabric.volume.VolumeOrder;
import io.lazuli.kernel.ManualClock;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import io.lazuli.volume.store.ChangeHints;
import io.lazuli.volume.store.PackInventory;
import io.lazuli.volume.store.ReadOnlyPacks;
import io.lazuli.volume.store.StoredVolumes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One volume. The reference of a root is the one pack that it needs. */
class VolumeUpkeepTest {

    private static final String UNREADABLE = "?";
    private static final String DAMAGED = "!";

    private final ManualClock clock = new ManualClock(1_000);
    private final VolumeCatalog catalog = new StoredVolumes(new MemoryRowStore(), new ChangeHints());
    private final Volume volume = Volume.create(new UUID(1, 2), InstanceKey.parse("wiki/web/0"),
            new VolumeMount("data", "data", 100), new Volume.Owner("red", 1, 1, 1), 0);
    private final Set<String> packs = new HashSet<>();
    private final Set<String> members = new HashSet<>(Set.of("node-1"));
    private final List<String> walks = new ArrayList<>();
    private Runnable duringRead = () -> {};
    private NameState name = new NameState(5, Optional.of("red"), Optional.empty());
    private final VolumeDisposal disposal = new VolumeDisposal(catalog, any -> name, clock);
    private final VolumeSweeper sweeper =
            new VolumeSweeper(disposal, new Inventory(), (store, root) -> walk(root), () -> members);

    VolumeUpkeepTest() {
        catalog.update("wiki", none -> List.of(volume.withHome(VolumeHome.NONE.claimedBy("node-1", "token"))
                .withHistory(VolumeHistory.NONE.withSequence(2))));
        snapshot("1-a");
        packs.add("1-a");
    }

    @Test
    void onlyWhatWasGarbageInTwoRoundsGoesAndNoRootIsWalkedTwice() {
        packs.addAll(Set.of("2-failed", "3-coming", "ux-failed", "uy-ordered"));
        catalog.update(volume, now -> now.withOrder(Optional.of(new VolumeOrder("r", 0, Optional.of(root("uy-ordered")), ""))));
        sweepAfter(Duration.ZERO, Duration.ofMinutes(1));
        assertEquals(5, packs.size());
        sweepAfter(PackCollector.INTERVAL);
        assertEquals(Set.of("1-a", "3-coming", "uy-ordered"), packs);
        assertEquals(30, present().history().storedBytes());
        assertEquals(List.of("1-a", "uy-ordered"), walks);
    }

    @Test
    void thePacksOfReplacedHeadsGoWithinAMinuteAndThoseOfKeptSnapshotsLater() {
        catalog.update(volume, now -> now.withProtection(none -> none.withKeys(true, false)));
        head("2-replaced");
        sweepAfter(Duration.ZERO);
        head("3-head");
        catalog.update(volume, now -> now.withHistory(now.history().withSnapshots(now.newest().stream().toList())));
        sweepAfter(PackCollector.HEAD_INTERVAL);
        assertEquals(Set.of("1-a", "2-replaced", "3-head"), packs);
        sweepAfter(PackCollector.HEAD_INTERVAL);
        assertEquals(Set.of("1-a", "3-head"), packs);
        assertEquals(20, present().history().storedBytes());
        sweepAfter(PackCollector.INTERVAL, PackCollector.INTERVAL);
        assertEquals(Set.of("3-head"), packs);
    }

    @Test
    void anUploadGuardsOnlyTheHeadsThatItMayNeed() {
        catalog.update(volume, now -> now.withProtection(none -> none.withKeys(true, false)));
        head("2-base");
        catalog.update(volume, now -> now.withHistory(now.history().withUpload("ux", clock.epochMillis())));
        sweepAfter(Duration.ZERO);
        head("3-replaced");
        head("4-head");
        sweepAfter(PackCollector.HEAD_INTERVAL, PackCollector.HEAD_INTERVAL);
        assertEquals(Set.of("1-a", "2-base", "4-head"), packs);
    }

    private void head(String pack) {
        packs.add(pack);
        catalog.update(volume, now -> now.withHistory(now.history().withSequence(Long.parseLong(pack.substring(0, 1)))
                        .beforeHeadAt(clock.epochMillis(), Long.MAX_VALUE))
                .append(Snapshot.of(clock.epochMillis(), Snapshot.Cause.HEAD, root(pack), "", "")));
    }

    @Test
    void anUploadGuardsAllPacksForADay() {
        packs.addAll(Set.of("2-base", "ux-new"));
        sweeper.run();
        catalog.update(volume, now -> now.withHistory(now.history().withUpload("ux", clock.epochMillis())));
        sweepAfter(PackCollector.INTERVAL, PackCollector.INTERVAL, VolumeSweeper.MAX_UPLOAD_AGE);
        assertEquals(3, packs.size());
        sweepAfter(PackCollector.INTERVAL);
        assertEquals(Set.of("1-a"), packs);
    }

    @Test
    void anUnreadableSnapshotStopsTheCollectionAndAMissingPackIsDamage() {
        packs.add("2-unknown");
        snapshot(UNREADABLE);
        snapshot("2-gone");
        sweepAfter(Duration.ZERO, PackCollector.INTERVAL, PackCollector.INTERVAL);
        assertEquals(2, packs.size());
        assertEquals("the pack 2-gone is missing", troubles().getFirst().cause());
    }

    @Test
    void aDamagedOldSnapshotIsATroubleUntilItIsDeleted() {
        snapshot(DAMAGED);
        snapshot("1-a");
        sweeper.run();
        assertEquals("delete it with 'lazuli volume delete wiki/web/0/data --snapshot 2'", troubles().getFirst().remedy());
        catalog.update(volume, now -> now.withHistory(now.history().withSnapshots(now.newest().stream().toList())));
        assertEquals(List.of(), troubles());
    }

    @Test
    void wrongBytesAreDamageAlsoIfTheirSnapshotIsThinnedOutDuringTheReading() {
        snapshot("1-a:0:8:" + "0".repeat(32));
        duringRead = () -> {
            catalog.update(volume, now -> now.withHistory(now.history().withSnapshots(List.of())));
            snapshot("1-a");
        };
        SnapshotVerifier verifier = new SnapshotVerifier(catalog, new Inventory(), clock);
        verifier.run();
        clock.advanceMillis(SnapshotVerifier.SHORT_INTERVAL.toMillis());
        verifier.run();
        assertTrue(present().history().damage().contains("checksum"));
    }

    @Test
    void theRemovalByARestoreLetsNoVolumeExpire() {
        disposal.dispose("wiki", 5, Disposal.REPLACE);
        sweepAfter(Duration.ofDays(8));
        assertEquals(Volume.Retention.KEPT, present().retention());
    }

    @Test
    void aRemovedVolumeGoesAfterATrueWeekAndItsRecordAfterItsDirectory() {
        disposal.dispose("wiki", 5, Disposal.DELETE);
        sweepAfter(Duration.ofDays(6));
        clock.jumpAndHold(Duration.ofDays(400).toMillis());
        sweepAfter(Duration.ZERO, Duration.ZERO);
        assertEquals(Set.of("1-a"), packs);
        clock.settle();
        sweepAfter(Duration.ZERO, Duration.ZERO, VolumeSweeper.MAX_NODE_ABSENCE);
        assertTrue(packs.isEmpty() && present().isDeleted());
        members.clear();
        sweeper.run();
        assertEquals(List.of(), catalog.all());
    }

    @Test
    void neitherAnExpiryNorALateDisposalTakesTheVolumeOfALaterDeployment() {
        disposal.dispose("wiki", 5, Disposal.DELETE);
        name = new NameState(7, Optional.of("red"), Optional.of(2L));
        disposal.dispose("wiki", 5, Disposal.PURGE);
        sweepAfter(Duration.ofDays(8));
        assertEquals(Volume.Retention.KEPT, present().retention());
    }

    @Test
    void aVolumeFollowsItsDeploymentToAnotherProjectButNotItsName() {
        name = new NameState(1, Optional.of("blue"), Optional.of(2L));
        sweeper.run();
        assertEquals("red", present().owner().project());
        name = new NameState(7, Optional.of("blue"), Optional.of(1L));
        sweeper.run();
        assertEquals("blue", present().owner().project());
    }

    @Test
    void packsWithoutARecordGoAfterTwoSearches() {
        catalog.update("wiki", all -> List.of());
        sweepAfter(VolumeSweeper.ORPHAN_INTERVAL);
        assertEquals(Set.of("1-a"), packs);
        sweepAfter(VolumeSweeper.ORPHAN_INTERVAL);
        assertEquals(Set.of(), packs);
    }

    @Test
    void troublesNameTheAgeAndTheRemedy() {
        assertEquals(List.of(), troubles());
        catalog.update(volume, now -> now.withUsage(new Volume.Usage(90, clock.epochMillis(), 0, ""))
                .append(Snapshot.of(1_000, Snapshot.Cause.STRANDED, root(""), "", "")));
        clock.advanceMillis(Duration.ofMinutes(11).toMillis());
        assertTrue(troubles().toString().matches(".*nearly full.*overdue.*volume get wiki/web/0/data --snapshot 2.*"));
        members.clear();
        assertTrue(troubles().getFirst().toString().matches(".*is 11 minutes old.*'lazuli volume failover wiki/web/0/data'.*"));
    }

    @Test
    void aLeaderBillsOnlyItsOwnTime() {
        List<Long> billed = new ArrayList<>();
        VolumeMeter meter = new VolumeMeter((key, amount) -> billed.add(amount));
        sweeper.run();
        Stream.of(100, 103, 900).forEach(seconds -> meter.count(catalog.all(), TimeUnit.SECONDS.toNanos(seconds)));
        meter.resign();
        meter.count(catalog.all(), TimeUnit.SECONDS.toNanos(910));
        assertEquals(List.of(30L, 10 * VolumeMeter.MAX_GAP_SECONDS), billed);
    }

    private void sweepAfter(Duration... pauses) {
        for (Duration pause : pauses) {
            clock.advanceMillis(pause.toMillis());
            sweeper.run();
        }
    }

    private List<Trouble> troubles() {
        return new VolumeHealth(present(), members, clock.epochMillis()).troubles();
    }

    private Volume present() {
        return catalog.all().getFirst();
    }

    private void snapshot(String reference) {
        catalog.update(volume,
                now -> now.append(Snapshot.of(clock.epochMillis(), Snapshot.Cause.MANUAL, root(reference), "", "")));
    }

    private static SnapshotRoot root(String reference) {
        return new SnapshotRoot(reference, 1, 1);
    }

    private Set<String> walk(SnapshotRoot root) throws IOException {
        if (root.reference().equals(UNREADABLE)) {
            throw new IOException("a node is away");
        }
        if (root.reference().equals(DAMAGED)) {
            throw new SnapshotDamagedException("a checksum is wrong");
        }
        walks.add(root.reference());
        return Set.of(root.reference());
    }

    private final class Inventory implements PackInventory {

        @Override
        public ReadOnlyPacks of(String volumeId, String tag) {
            return (pack, offset, lengthBytes) -> {
                duringRead.run();
                return new byte[lengthBytes];
            };
        }

        @Override
        public Set<String> volumeIds() {
            return Set.of(volume.id());
        }

        @Override
        public Map<String, Long> list(String volumeId) {
            return packs.stream().collect(Collectors.toMap(pack -> pack, pack -> 10L));
        }

        @Override
        public void delete(String volumeId, String pack) {
            packs.remove(pack);
        }

        @Override
        public void erase(String volumeId) {
            packs.clear();
        }
    }
}
