package io.lazuli.volume.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.fabric.api.DeclaredVolumes;
import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.fabric.volume.VolumeOrder;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class VolumeRequestsTest {

    private static final InstanceKey INSTANCE = new InstanceKey("wiki", "web", 0);
    private static final VolumeMount MOUNT = new VolumeMount("data", "data", 100);
    private static final SnapshotRoot OTHER = new SnapshotRoot("other", 1, 20);
    private static final Volume.Usage FAILING = new Volume.Usage(10, 0, 0, "the disk fails");
    private static final DeclaredVolumes DEPLOYMENT = new DeclaredVolumes(
            Optional.of("blue"), 5, true, List.of(new DeclaredVolumes.Declaration(INSTANCE, MOUNT, true)), Map.of(),
            new VolumeLayout(INSTANCE.deployment(), "blue", 5, List.of(), false));
    private static final VolumeRequests UP = new VolumeRequests(new VolumeContext(DEPLOYMENT, Set.of("node-1"), 0));
    private static final VolumeRequests AWAY = new VolumeRequests(new VolumeContext(DEPLOYMENT, Set.of(), 0));
    private static final Volume FREE = volume(1);
    private static final Volume HELD = FREE.withHome(VolumeHome.NONE.claimedBy("node-1", "token"));
    private static final Volume LOST = HELD.withHome(HELD.home().withLost("its directory is missing"));

    @Test
    void aGroupReturnsToAnInstantOnlyIfEachVolumeHasIt() {
        Volume named = FREE.append(Snapshot.of(500, Snapshot.Cause.PERIODIC, OTHER, "", ""));
        long number = named.history().lastNumber();
        GroupOrders group = new GroupOrders(UP, named);
        Volume withTwin = HELD.append(Snapshot.of(500, Snapshot.Cause.PERIODIC, OTHER, "", ""));

        assertEquals(Optional.of(OTHER), group.restore(withTwin, "id", number, "").order().orElseThrow().content());
        assertEquals("SnapshotIncomplete", assertThrows(ApiException.class, () -> group.restore(HELD, "id", number, "")).code());
    }

    @Test
    void theStateTellsWhatMattersMost() {
        assertEquals(List.of("new", "in-use", "lost", "over-size", "moving", "unused"), Stream.of(
                UP.context().withDeclared(List.of()).getFirst(), HELD, LOST, HELD.withUsage(new Volume.Usage(101, 0, 0, "")),
                HELD.withHome(HELD.home().movingTo("node-2")), HELD.withMount(new VolumeMount("old", "old", 100)))
                .map(volume -> VolumeReplies.summary(volume, UP.context()).state()).toList());
        assertEquals(VolumeContext.State.WAITING, AWAY.context().stateOf(HELD));
    }

    @Test
    void aVolumeOfAnotherProjectIsShownOnlyIfItsDeploymentHasMoved() {
        assertFalse(UP.context().shows(FREE.withOwner(new Volume.Owner("green", 4, 1, 1))));
        assertTrue(UP.context().shows(FREE.withOwner(new Volume.Owner("green", 5, 1, 1))));
        assertFalse(UP.context().shows(FREE.withRetention(Volume.Retention.DELETED)));
    }

    @Test
    void aRepeatedOrderChangesNothing() {
        for (Volume volume : List.of(FREE, HELD)) {
            Volume saved = UP.snapshot(volume, "a", "");
            assertEquals(saved, UP.snapshot(saved, "a", ""));
            Volume restored = UP.restore(volume, "b", 1, "");
            assertEquals(restored, UP.restore(restored, "b", 1, ""));
        }
    }

    @Test
    void theRepetitionOfACancelledOrderOrdersNothing() {
        Volume cancelled = VolumeRequests.cancel(UP.restore(HELD, "a", 1, ""), "a");

        assertEquals(HELD, UP.resume(cancelled, "a"));
    }

    @Test
    void anOrderNeedsAHolderThatCanActAndReplacesOnlyOneThatFails() {
        assertRefused("VolumeUnavailable", () -> AWAY.restore(HELD, "a", 1, ""));
        assertRefused("VolumeUnavailable", () -> UP.snapshot(LOST, "a", ""));
        Volume ordered = UP.snapshot(HELD, "a", "");
        assertRefused("VolumeBusy", () -> UP.snapshot(ordered, "b", ""));
        assertEquals("b", UP.snapshot(ordered.withUsage(FAILING), "b", "").order().orElseThrow().requestId());
        assertEquals(ordered, VolumeRequests.cancel(ordered, "b"));
        assertEquals(HELD, VolumeRequests.cancel(ordered, "a"));
    }

    @Test
    void snapshotsByHandAreLimited() {
        Volume full = Stream.iterate(FREE, volume -> UP.snapshot(volume, "r" + volume.history().lastNumber(), ""))
                .skip(VolumeRequests.MAX_MANUAL_SNAPSHOTS).findFirst().orElseThrow();
        assertRefused("TooManySnapshots", () -> UP.snapshot(full, "more", ""));
    }

    @Test
    void aStrandedSnapshotIsRestoredUnlessItIsTooLarge() {
        Volume volume = FREE.append(Snapshot.of(0, Snapshot.Cause.STRANDED, OTHER, "", ""))
                .append(Snapshot.of(0, Snapshot.Cause.STRANDED, new SnapshotRoot("large", 1, 101), "", ""));
        assertEquals(OTHER, UP.restore(volume, "a", 2, "").newest().orElseThrow().root());
        assertRefused("VolumeTooSmall", () -> UP.restore(volume, "a", 3, ""));
        assertRefused("SnapshotNeeded", () -> VolumeRequests.deleteSnapshot(volume, 1));
    }

    @Test
    void anUploadBuildsOnlyOnAllOfTheVolume() {
        VolumeApi.Upload upload = new VolumeApi.Upload("wiki", "web", 0, "data", "a", "", false);
        assertRefused("UploadNotPrepared", () -> UP.beginUpload(HELD, "a", false, "u1"));
        Volume prepared = UP.prepareUpload(HELD, "a", false);
        Volume begun = UP.beginUpload(prepared.fulfil(prepared.order().orElseThrow(), 0), "a", false, "u1");
        assertEquals(Snapshot.Cause.STOP, begun.newest().orElseThrow().cause());
        assertRefused("VolumeBusy", () -> VolumeRequests.deleteSnapshot(begun, 1));
        Volume changed = begun.append(Snapshot.of(0, Snapshot.Cause.STOP, OTHER, "", ""));
        assertRefused("VolumeChanged", () -> UP.finishUpload(changed, begun, upload, "u1", OTHER));
        assertRefused("UploadExpired", () -> UP.finishUpload(VolumeRequests.endUpload(begun, "u1"), begun, upload, "u1", OTHER));
        Volume finished = UP.finishUpload(begun, begun, upload, "u1", OTHER);
        assertEquals(Optional.of(OTHER), finished.order().flatMap(VolumeOrder::content));
        assertEquals(Map.of(), finished.history().uploads());
    }

    @Test
    void aFailoverReleasesAllThatTheSeenNodeHoldsUnlessItIsWell() {
        Volume sibling = UP.snapshot(volume(2).withHome(HELD.home()), "a", "");
        Volume elsewhere = volume(3).withHome(VolumeHome.NONE.claimedBy("node-2", "other"));
        List<Volume> after = UP.failOver(List.of(LOST, sibling, elsewhere), LOST, "node-1");
        assertEquals(List.of("", "", "node-2"), after.stream().map(volume -> volume.home().node()).toList());
        assertEquals(Optional.empty(), after.get(1).order());
        assertEquals(List.of(true, true, false), after.stream().map(volume -> volume.home().isAbandonedOn("node-1")).toList());
        assertRefused("VolumeChanged", () -> AWAY.failOver(List.of(elsewhere), elsewhere, "node-1"));
        assertRefused("FailoverRefused", () -> UP.failOver(List.of(HELD.withUsage(FAILING)), HELD, "node-1"));
        VolumeContext later = new VolumeContext(DEPLOYMENT, Set.of("node-1"), VolumeContext.LASTING_PROBLEM_MILLIS);
        assertTrue(later.canFailOver(HELD.withUsage(FAILING)));
        assertFalse(later.canFailOver(HELD));
        assertTrue(AWAY.context().canFailOver(HELD));
    }

    private static Volume volume(int id) {
        return Volume.create(new UUID(0, id), INSTANCE, MOUNT, new Volume.Owner("blue", 5, 1, 1), 0)
                .append(Snapshot.of(0, Snapshot.Cause.PERIODIC, new SnapshotRoot("first", 1, 10), "", ""));
    }

    private static void assertRefused(String code, Executable change) {
        assertEquals(code, assertThrows(ApiException.class, change).code());
    }
}
