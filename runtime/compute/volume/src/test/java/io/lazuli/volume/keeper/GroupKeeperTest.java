package io.lazuli.volume.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.volume.Regrouping;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.agent.ProgramSearch.Program;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.volume.store.StoredVolumes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node, with the keeper of an instance and that of its group. */
class GroupKeeperTest {

    private static final InstanceKey GROUP = InstanceKey.ofGroup("wiki");
    private static final VolumeMount SHARED = new VolumeMount("data", "data", 1_000, true, false);
    private static final VolumeMount QUIET = new VolumeMount("quiet", "quiet", 1_000, true, false);

    @AutoClose
    private KeeperCloud cloud;
    private KeeperCloud.Node node;
    private VolumeUsers users;
    @AutoClose
    private VolumeKeeper keeper;

    @BeforeEach
    void start(@TempDir Path directory) {
        cloud = new KeeperCloud(directory);
        node = cloud.node("node-1");
        users = new VolumeUsers(node.context(), () -> { });
        keeper = new VolumeKeeper(node.context(), GROUP, users, () -> { });
    }

    @Test
    void theGroupGetsAVolumeWithItsLastWritesOnlyAfterItsFormerUserHasEnded() throws Exception {
        node.run(KeeperCloud.version(1));
        InstanceSpec worker = member("worker", 2, SHARED);
        assign(worker);
        assertEquals(List.of(), cloud.catalog.of(GROUP));

        cloud.catalog.update("wiki", all -> Regrouping.of(cloud.layout, all).volumes());
        keeper.pass(true, true);
        assertTrue(users.obstacle(worker).orElseThrow().reason().contains("former users"));
        node.program.write("last");
        // Its assignment is outdated, and must not bring an empty volume.
        node.settle();
        keeper.pass(true, true);

        assertEquals("last", attach(worker).read());
        assertEquals(List.of("wiki/_shared/0/data"), cloud.catalog.all().stream().map(Volume::fullName).toList());
        assertEquals("last", cloud.textOf(cloud.catalog.all().getFirst().newest().orElseThrow()));
    }

    @Test
    void anUpdateWaitsForAllMembersAndTakesOneSnapshotOfAllVolumes() throws Exception {
        assign(member("web", 1, SHARED), member("worker", 1, SHARED, QUIET));
        KeeperCloud.Program web = attach(member("web", 1, SHARED));
        KeeperCloud.Program worker = attach(member("worker", 1, SHARED, QUIET));
        keeper.pass(true, true);
        InstanceSpec next = member("web", 2, SHARED);

        web.attachment.close();
        assign(next, member("worker", 2, SHARED, QUIET));
        assertTrue(users.obstacle(next).isPresent());
        worker.write("last");
        worker.attachment.close();
        cloud.advance(Duration.ofSeconds(1));
        keeper.pass(true, true);

        assertEquals("last", attach(next).read());
        for (Volume volume : cloud.catalog.all()) {
            assertEquals(List.of(Snapshot.Cause.PERIODIC, Snapshot.Cause.UPDATE),
                    volume.history().snapshots().stream().map(Snapshot::cause).toList());
            assertEquals(cloud.epochMillis(), volume.newest().orElseThrow().atMillis());
        }
    }

    @Test
    void aRecordWithoutSharingHasNoFieldThatEarlierReleasesRefuse() throws Exception {
        node.run(KeeperCloud.version(1));

        String row = new String(StoredVolumes.rowOf(cloud.volume()).value(), StandardCharsets.UTF_8);
        assertFalse(row.contains("shar") || row.contains("readOnly"), row);
    }

    private void assign(InstanceSpec... members) throws InterruptedException {
        cloud.layout = new VolumeLayout("wiki", "default", 1, Stream.of(members).map(spec ->
                new RoleSpec(spec.key().role(), spec.kind(), "", Isolation.PROCESS, 1, 1, Map.of(), 1, spec.options())).toList(),
                false);
        users.assign(List.of(members));
        keeper.pass(true, true);
    }

    private KeeperCloud.Program attach(InstanceSpec spec) throws IOException, InterruptedException {
        KeeperCloud.Program program = cloud.new Program();
        program.attachment = users.attach(spec, program);
        return program;
    }

    private static InstanceSpec member(String role, int version, VolumeMount... mounts) {
        return new InstanceSpec(new InstanceKey("wiki", role, 0), version, "digest", RoleKind.WORKER, "", Isolation.PROCESS,
                Map.of(), 1, 1, RoleOptions.NONE.withVolumes(new VolumeOptions(List.of(mounts), false, "", 0)))
                .withVolumeVersion(new VolumeVersion(version, 0, false)).ofDeployment(1, false);
    }
}
