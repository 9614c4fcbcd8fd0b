package io.lazuli.fabric.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.fabric.volume.Regrouping;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The roles that share a volume are placed, moved and updated as a whole. The tests play the part of the nodes' keepers. */
class GroupPlacementTest {

    private static final InstanceKey GROUP = InstanceKey.ofGroup("wiki");
    private static final String SHARED = "volumes.data { path = /data, shared = true }";

    private final SizedCloud cloud = new SizedCloud(true);
    private final MemoryVolumes volumes = new MemoryVolumes();

    @BeforeEach
    void startThreeNodes() {
        IntStream.rangeClosed(1, 3).forEach(node -> cloud.add(node, 1_000));
        cloud.invariant = () -> {
            cloud.fleet.volumePlan().regroupings()
                    .forEach(layout -> volumes.update("wiki", all -> Regrouping.of(layout, all).volumes()));
            volumes.update("wiki", all -> VolumePlan.Change.applyAll(cloud.fleet.volumePlan().changes(), all));
            cloud.fleet.homes().replaceAll(VolumeHomes.Entry.of(volumes.all()));
        };
    }

    @Test
    void noMemberStartsUntilOneNodeHasRoomForAll() {
        cloud.deploy("wiki", pair(400, 400));
        assertEquals(List.of(0, 0, 0), cloud.counts());
        assertEquals(3, cloud.whyPending().size());

        cloud.add(4, 1_200);
        cloud.tick(4);
        assertEquals(List.of(0, 0, 0, 3), cloud.counts());
    }

    @Test
    void neitherAFurtherInstanceNorAVersionThatDoesNotFitStopsTheGroup() {
        deployOnSecondNode();
        Set<InstanceKey> ready = cloud.ready();

        cloud.update("wiki", Cause.DEPLOY, pair(600, 300));
        cloud.tick(6);
        assertEquals(ready, cloud.ready());
        cloud.settle();
        assertEquals(1, state().current().number());

        cloud.ask("wiki", new DeploymentRequest.Scale(Map.of("worker", 3)));
        cloud.tick(6);
        assertEquals(ready, cloud.ready());
        assertEquals(1, cloud.whyPending().size());
    }

    @Test
    void aDrainChoosesANodeWithRoomForAll() {
        deployOnSecondNode();
        cloud.deploy("aaa", SizedCloud.role("worker", RoleKind.WORKER, 1, SizedCloud.sized(500, 0, false)));
        cloud.drained.add(Samples.node(2));
        cloud.tick(4);
        assertEquals(List.of("COPYING_AHEAD node-3"), volumes.moves());

        volumes.changeHomes(GROUP, VolumeHome::released);
        cloud.tick(8);
        assertEquals(List.of(1, 0, 3), cloud.counts());
    }

    @Test
    void aJobRunsBetweenTheMembersThatItNeedsAndThoseThatNeedIt() {
        String conf = "db { kind = worker, image = a, %1$s }\n migrate { kind = job, image = a, depends-on = [db], %1$s }\n"
                + "app { kind = worker, depends-on = [migrate], %1$s }\n";
        cloud.deploy("wiki", ImageSamples.roles(conf.formatted(SHARED) + "app.image = a"));

        assertEquals(List.of("app waits", "db"), state().desiredInstances().stream()
                .map(spec -> spec.key().role() + (spec.volumeVersion().awaitsJobs() ? " waits" : "")).sorted().toList());
    }

    @Test
    void aRenamedMemberEndsAtOnceAndReturnsWithTheUndo() {
        deployOnSecondNode();
        List<InstanceSpec> before = state().desiredInstances();

        cloud.update("wiki", Cause.DEPLOY, ImageSamples.roles(conf("app", 300, 300)));
        assertEquals(List.of("app", "worker", "worker"),
                state().desiredInstances().stream().map(spec -> spec.key().role()).toList());
        assertTrue(state().desiredInstances().stream().noneMatch(
                next -> before.stream().anyMatch(old -> old.copy().equals(next.copy()))));
        assertEquals(List.of("app"), WebRoles.served(state()).stream().map(WebRoleInfo::role).toList());

        cloud.ask("wiki", new DeploymentRequest.AbortUpdate(2, "bad"));
        assertEquals(before, state().desiredInstances());
    }

    private void deployOnSecondNode() {
        volumes.add(GROUP, "data", "node-2");
        cloud.deploy("wiki", pair(300, 300));
        cloud.tick(4);
        assertEquals(List.of(0, 3, 0), cloud.counts());
    }

    private static RoleSpec[] pair(int webMib, int workerMib) {
        return ImageSamples.roles(conf("web", webMib, workerMib));
    }

    private static String conf(String web, int webMib, int workerMib) {
        return web + " { kind = web, image = a, port = 80, resources.memory = " + webMib + "M, " + SHARED + " }\n"
                + "worker { kind = worker, instances = 2, image = a, resources.memory = " + workerMib + "M, " + SHARED + " }";
    }

    private DeploymentState state() {
        return cloud.deployments.get("wiki");
    }
}
