package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.api.VolumeShare;
import io.lazuli.fabric.volume.Regrouping;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The files of a volume outlast every change of the roles that share it. */
class SharedVolumesTest {

    private static final String OWN = "volumes.data.path = /data";
    private static final String SHARED = "volumes.data { path = /data, shared = true }";

    private List<RoleSpec> roles = List.of();
    private List<Volume> records = new ArrayList<>();

    @Test
    void theFilesFollowTheirNameThroughJoinsRenamesAndRemovals() {
        start("web", OWN, "db", OWN);
        Volume files = add("web", 1);
        add("db", 1);

        update("web", SHARED, "worker", SHARED, "db", OWN);
        assertEquals("wiki/_shared/0/data", nameOf(files));
        update("app", SHARED, "worker", SHARED, "db", OWN);
        assertEquals(List.of("app", "worker"), find(files).users());
        update("worker", OWN, "db", OWN);
        assertEquals("wiki/worker/0/data", nameOf(files));
        update("mailer", OWN, "db", OWN);
        assertEquals("wiki/mailer/0/data", nameOf(files));
        assertEquals(files.home(), find(files).home());
        assertEquals(files.history(), find(files).history());
    }

    @Test
    void twoVolumesWithFilesAreNeitherMergedNorHidden() {
        start("web", OWN, "worker", OWN);
        add("web", 1);
        add("worker", 1);

        assertRefused("wiki/web/0/data or wiki/worker/0/data", "web", SHARED, "worker", SHARED);
        assertRefused("--no-volume web.data", "app", SHARED, "worker", SHARED);
        assertRefused("would take its place", "web", "volumes.other { path = /data, shared = true }", "worker", OWN);
    }

    @Test
    void aVolumeThatLooksEmptyGoesOnlyAfterItsLastSnapshot() {
        start("web", OWN, "worker", OWN);
        Volume files = add("web", 1);
        Volume empty = add("worker", 0);

        update("web", SHARED, "worker", SHARED);
        assertEquals("wiki/web/0/data", nameOf(files));
        assertEquals(VolumeHome.Move.RELEASING, find(empty).home().move());

        Volume released = find(empty).withHome(empty.home().released());
        assertTrue(Regrouping.of(layout(roles), List.of(files, released.append(snapshot(1)))).conflict().isPresent());
        records = Regrouping.of(layout(roles), List.of(files, released)).volumes();
        assertEquals("wiki/_shared/0/data", nameOf(files));
        assertTrue(find(empty).isDeleted());
    }

    @Test
    void anUndoReturnsTheFilesToTheirOwnerButAnUpdateDoesNotGuess() {
        start("web", OWN);
        Volume files = add("web", 1);
        update("web", SHARED, "worker", SHARED);

        assertRefused("wiki/web/0 or wiki/worker/0", "web", OWN, "worker", OWN);
        records = Regrouping.of(layout(rolesOf("web", OWN, "worker", OWN)), records).volumes();
        assertEquals("wiki/web/0/data", nameOf(files));
    }

    @Test
    void anUndoSetsAsideTheVolumeThatTheFailedVersionGaveToAMember() {
        start("web", OWN);
        Volume files = add("web", 1);
        update("web", SHARED, "worker", SHARED);
        records = new ArrayList<>(records);
        Volume later = add("worker", 1);

        Regrouping.Result undone = Regrouping.of(new VolumeLayout("wiki", "default", 1, roles, 0, false), records);
        records = undone.volumes();
        assertEquals(Map.of(), undone.unsettled());
        assertEquals("wiki/_shared/0/data", nameOf(files));
        assertTrue(nameOf(later).startsWith("wiki/worker/0/replaced-"));
    }

    @Test
    void aVolumeThatNobodyUsesGoesToNoLaterRole() {
        start("web", OWN);
        Volume files = add("web", 1);
        update("web", SHARED, "worker", SHARED);
        update("web", "", "worker", "");

        update("web", "", "cache", OWN);
        assertEquals("wiki/_shared/0/data", nameOf(files));
        update("web", OWN, "cache", OWN);
        assertEquals("wiki/web/0/data", nameOf(files));
    }

    @Test
    void aRollbackKeepsTheSharing() {
        KeptVolumes kept =
                new KeptVolumes(rolesOf("web", SHARED, "worker", SHARED), rolesOf("app", OWN, "worker", ""), List.of());

        assertEquals("on", kept.keeping().keys().get("app").get("volumes.data.shared"));
        assertEquals("on", kept.keeping().keys().get("worker").get("volumes.data.shared"));
    }

    @Test
    void theQuotaCountsAVolumeOnceWhileItChangesHands() {
        VolumeMount mount = rolesOf("web", SHARED).getFirst().ownVolumes().getFirst();

        assertEquals(10_240,
                VolumeShare.totalMib(List.of(VolumeShare.shared(mount, "web")), List.of(VolumeShare.of("web", mount, 0, 1))));
    }

    private void start(String... namesAndKeys) {
        roles = rolesOf(namesAndKeys);
    }

    private void update(String... namesAndKeys) {
        List<RoleSpec> next = rolesOf(namesAndKeys);
        new SharingAdmission(roles, layout(next), Overrides.NONE, records).check(false);
        roles = next;
        records = Regrouping.of(layout(next), records).volumes();
    }

    private void assertRefused(String text, String... namesAndKeys) {
        String message = assertThrows(FabricException.class, () -> update(namesAndKeys)).getMessage();
        assertTrue(message.contains(text), message);
    }

    private static List<RoleSpec> rolesOf(String... namesAndKeys) {
        return List.of(ImageSamples.roles(IntStream.range(0, namesAndKeys.length / 2)
                .mapToObj(at -> namesAndKeys[2 * at] + " { kind = worker, image = a\n" + namesAndKeys[2 * at + 1] + " }")
                .collect(Collectors.joining("\n"))));
    }

    private static VolumeLayout layout(List<RoleSpec> version) {
        return new VolumeLayout("wiki", "default", 1, version, false);
    }

    private Volume add(String role, int entries) {
        records.add(Volume.create(new UUID(0, records.size()), new InstanceKey("wiki", role, 0),
                        new VolumeMount("data", "/data", 1 << 20), new Volume.Owner("default", 1, 1, 1), 0)
                .withHome(VolumeHome.NONE.claimedBy("node-1", role)).append(snapshot(entries)));
        return records.getLast();
    }

    private static Snapshot snapshot(int entries) {
        return Snapshot.of(1, Snapshot.Cause.STOP, new SnapshotRoot("root", entries, 0), "", "");
    }

    private Volume find(Volume volume) {
        return records.stream().filter(one -> one.id().equals(volume.id())).findAny().orElseThrow();
    }

    private String nameOf(Volume volume) {
        return find(volume).fullName();
    }
}
