package io.lazuli.fabric.controller;

import static io.lazuli.fabric.api.Samples.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Rebalancing;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.job.JobCoordinators;
import io.lazuli.fabric.job.VolumeSite;
import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.spec.agent.NodeCapacity;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.Durability;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Instances and runs follow their volumes. The tests play the part of the nodes in the records. */
class VolumePlacementTest {

    private static final InstanceKey WIKI = Samples.key("wiki/web/0");

    private final SizedCloud cloud = new SizedCloud(true);
    private final MemoryVolumes volumes = new MemoryVolumes();

    @BeforeEach
    void startThreeNodes() {
        IntStream.rangeClosed(1, 3).forEach(node -> cloud.add(node, 1_000));
        cloud.invariant = () -> {
            volumes.update("wiki", all -> VolumePlan.Change.applyAll(cloud.fleet.volumePlan().changes(), all));
            cloud.fleet.homes().replaceAll(VolumeHomes.Entry.of(volumes.all()));
        };
    }

    @Test
    void anInstanceWaitsForItsNodeAndIsTheFirstToGetRoomThere() {
        deployOnSecondNode();
        cloud.deploy("aaa", SizedCloud.role("worker", RoleKind.WORKER, 3, SizedCloud.sized(600, 0, false)));
        cloud.machines.remove(2);
        cloud.replaceController();
        cloud.tick(6);
        String why = "its volume is on node-2, which is away; start that node, or give up the writes since the snapshot of "
                + "1970-01-01T00:01:00Z with 'lazuli volume failover wiki/web/0/data'";
        assertEquals(why, line());
        assertEquals(why, cloud.fleet.webRoles().getFirst().problem());
        assertEquals(VolumeSite.nowhere(why), site());

        cloud.add(2, 1_000);
        assertRunsOn(2);
        assertMoves("NONE");
    }

    @Test
    void aDurableVolumeGetsAStandbyWhichTakesItsInstanceWhileGatewaysHoldItsRequests() {
        volumes.add(WIKI, "data", "node-2");
        RoleSpec plain = web(1, 600, "data");
        cloud.deploy("wiki", SizedCloud.role("web", RoleKind.WEB, 1,
                plain.options().with("volumes.durability", Durability.WRITES).with("volumes.automaticFailover", true)));
        assertRunsOn(2);
        assertEquals(Protection.NONE.withKeys(true, true).withStandby("node-1"), volumes.all().getFirst().protection());
        cloud.machines.remove(1);
        cloud.replaceController();
        cloud.tick(6);
        assertEquals("node-1", volumes.all().getFirst().protection().standby());

        cloud.machines.remove(2);
        cloud.replaceController();
        cloud.tick(6);
        volumes.update(volumes.all().getFirst(), volume -> volume.withProtection(now -> now.warmOn("node-3").withLease()));
        cloud.tick(2);
        assertEquals("its volume is on node-2, which is away; it goes on at node-3" + VolumePlan.FAILS_OVER_SOON, line());
        assertEquals("", cloud.fleet.webRoles().getFirst().problem());

        cloud.add(1, 1_000);
        volumes.update(volumes.all().getFirst(), Volume::failedOver);
        assertRunsOn(3);
    }

    @Test
    void aNodeThatStopsMovesNoVolume() {
        deployOnSecondNode();
        cloud.fleet.report(new NodeReport(node(2), "domain-2", 1, 64, List.of(), false, true, "", NodeCapacity.UNKNOWN));
        assertEquals(node(2), cloud.fleet.replan().placement().get(WIKI));
        assertEquals(List.of(), cloud.fleet.volumePlan().changes());
        cloud.machines.get(2).presence = Presence.LEAVING;
        assertMoves("NONE");
        assertEquals(List.of(0, 0, 0), cloud.counts());
    }

    @Test
    void rebalancingMovesNoVolume() {
        IntStream.range(0, 3).forEach(index -> volumes.add(new InstanceKey("wiki", "web", index), "data", "node-2"));
        cloud.deploy("wiki", web(3, 0, "data"));
        cloud.request();
        cloud.settle();
        assertEquals(List.of(0, 3, 0), cloud.counts());
        assertEquals(List.of(new Rebalancing.Staying("wiki/web", "it has a volume")), cloud.status().staying());
    }

    @Test
    void aVersionThatOutgrowsTheNodeFailsWhileTheOldOneServes() {
        deployOnSecondNode();
        cloud.add(4, 4_000);
        cloud.update("wiki", Cause.DEPLOY, web(1, 2_000, "data"));
        assertRunsOn(2);
        cloud.settle();
        assertEquals(1, state().current().number());
    }

    @Test
    void aDrainReservesATargetChoosesAgainAndSwitchesAfterTheRelease() {
        deployOnSecondNode();
        cloud.drained.add(node(2));
        assertMoves("COPYING_AHEAD node-1");
        cloud.machines.remove(1);
        assertMoves("COPYING_AHEAD node-3");
        cloud.deploy("aaa", SizedCloud.role("worker", RoleKind.WORKER, 1, SizedCloud.sized(600, 0, false)));
        assertEquals(1, cloud.whyPending().size());
        assertEquals(Optional.empty(), site().node());
        assertRunsOn(2);

        volumes.changeHomes(WIKI, VolumeHome::released);
        assertRunsOn(3);
    }

    @Test
    void theVolumeOfAnImageNeverMovesToANodeWithoutSubordinateIds() {
        volumes.add(WIKI, "data", "node-2");
        List.of(1, 3).forEach(node -> cloud.machines.get(node).images = ImageSamples.WITHOUT_IDS);
        cloud.deploy("wiki", ImageSamples.roles("web { kind = web, image = a, port = 80, volumes.data.path = /data }"));
        cloud.drained.add(node(2));
        assertMoves("NONE");
        assertEquals("no node can run the image and keep the owners of its files; node-1: install uidmap",
                cloud.fleet.plan().stuck().get(WIKI));
        cloud.machines.get(3).images = ImageSamples.ABLE;
        assertMoves("COPYING_AHEAD node-3");
    }

    @Test
    void anUnchangedDatabaseGetsItsSnapshotBeforeNewCodeUsesIt() {
        String conf = "db { kind = worker, image = a, volumes.data.path = /data }, app { kind = worker, starts-after = db }\n";
        volumes.add(Samples.key("wiki/db/0"), "data", "node-2");
        cloud.deploy("wiki", ImageSamples.roles(conf + "app.image = a"));
        cloud.settle();
        cloud.update("wiki", Cause.DEPLOY, ImageSamples.roles(conf + "app.image = b"));
        cloud.tick(6);
        assertEquals("waiting for role 'db' to get a snapshot",
                cloud.fleet.sighting(state().desiredInstances().getFirst()).whyUnplaced());
        assertEquals(2, cloud.ready().size());
        volumes.update("wiki", all -> List.of(all.getFirst().withOwner(new Volume.Owner("default", 0, 2, 2))));
        cloud.settle();
        assertEquals(2, state().current().number());
    }

    @Test
    void aReleasedVolumeForgetsATargetThatIsGone() {
        deployOnSecondNode();
        volumes.changeHomes(WIKI, home -> home.movingTo("node-9").released());
        assertMoves("NONE");
        assertRunsOn(2);
    }

    @Test
    void aVolumeStaysAfterAResumeAndWithoutATarget() {
        deployOnSecondNode();
        cloud.drained.add(node(2));
        assertMoves("COPYING_AHEAD node-1");
        cloud.drained.clear();
        assertMoves("NONE");

        cloud.drained.addAll(List.of(node(1), node(2), node(3)));
        assertMoves("NONE");
        assertTrue(line().startsWith("cannot move: all compute nodes"), line());
        assertEquals(Optional.of(node(2)), site().node());
        assertRunsOn(2);
    }

    @Test
    void aDrainReleasesVolumesWithoutAnInstance() {
        volumes.add(WIKI, "former", "node-2");
        volumes.add(Samples.key("wiki/web/1"), "data", "node-2");
        deployOnSecondNode();
        cloud.drained.add(node(2));
        assertMoves("RELEASING", "RELEASING", "COPYING_AHEAD node-1");
    }

    @Test
    void theVolumesOfAnInstanceComeTogether() {
        volumes.add(WIKI, "a", "node-2");
        volumes.add(WIKI, "b", "node-3");
        cloud.deploy("wiki", web(1, 0, "a", "b"));
        assertMoves("NONE", "COPYING_AHEAD node-2");
        assertRunsOn(2);
    }

    @Test
    void onlyAFailoverTakesAnInstanceFromANodeThatDoesNotAnswer() {
        deployOnSecondNode();
        cloud.machines.get(2).presence = Presence.UNREACHABLE;
        assertRunsOn(2);
        volumes.changeHomes(WIKI, VolumeHome::released);
        assertRunsOn(1);
        volumes.changeHomes(WIKI, home -> home.claimedBy("node-1", "second"));
        cloud.tick(2);

        cloud.machines.get(2).presence = Presence.AVAILABLE;
        cloud.tick(1);
        assertEquals(Set.of(), cloud.machines.get(1).stopping);
        assertEquals(1, cloud.machines.get(2).stopping.size());
    }

    @Test
    void aMoveThatWasPlannedForAFormerHolderIsNotStored() {
        deployOnSecondNode();
        VolumePlan.Change late = new VolumePlan.Change(VolumeHomes.Entry.of(volumes.all()).getFirst(), Optional.of("node-1"));
        volumes.changeHomes(WIKI, home -> home.claimedBy("node-3", "second"));
        assertEquals(volumes.all(), VolumePlan.Change.applyAll(List.of(late), volumes.all()));
    }

    @Test
    void theFirstVolumeIsMadeWhereTheFilesAreAndNoCopiesOverlap() {
        cloud.deploy("wiki", web(1, 600));
        assertEquals(0, cloud.fleet.webRoles().getFirst().gapMillis());
        cloud.update("wiki", Cause.DEPLOY, web(1, 600, "data"));
        cloud.drained.add(node(1));
        assertCopies("0 v2");
        cloud.tick(1);
        volumes.add(WIKI, "data", "node-1");
        cloud.tick(2);
        assertEquals(List.of("NONE"), volumes.moves());
        assertEquals(List.of(1, 0, 0), cloud.counts());
        assertEquals(130_000, cloud.fleet.webRoles().getFirst().gapMillis());
        cloud.ask("wiki", new DeploymentRequest.AbortUpdate(2, "bad"));
        assertCopies("0 v1");
    }

    @Test
    void aMigrationRunsBetweenStopAndStartAndOnlyAnUndoBringsOldCodeBack() {
        cloud.deploy("wiki", web(3, 0, "data"));
        cloud.update("wiki", Cause.DEPLOY, web(2, 0, "data"), migration());
        assertCopies("0 v2 waits", "1 v2 waits");
        cloud.tick(1);
        assertEquals("waiting until wiki/web/0 has stopped", site().obstacle());
        cloud.tick(4);
        assertEquals(new VolumeSite(Optional.of(node(1)), "", true), site());

        cloud.ask("wiki", new DeploymentRequest.AdvanceUpdate(state().revision()));
        assertCopies("0 v2", "1 v2");
        cloud.ask("wiki", new DeploymentRequest.AbortUpdate(2, "bad"));
        assertCopies("0 v1", "1 v1", "2 v1");
    }

    @Test
    void aVolumeIsInUseUntilItsInstanceHasStopped() {
        deployOnSecondNode();
        cloud.ask("wiki", new DeploymentRequest.SetStopped(true));
        cloud.tick(1);
        assertEquals(new VolumeSite(Optional.of(node(2)), "", true), site());
        cloud.tick(6);
        assertEquals(new VolumeSite(Optional.of(node(2)), "", false), site());
    }

    @Test
    void aFirstDeployPlacesTheInstanceForItsMigration() {
        cloud.deploy("wiki", web(1, 0, "data"), migration());
        assertCopies("0 v1 waits");
        assertEquals(new VolumeSite(Optional.of(node(1)), "", true), site());
    }

    @Test
    void aRunGetsRoomOnlyOnTheNodeOfItsVolume() {
        deployOnSecondNode();
        InstanceKey run = Samples.key("wiki/job/1");
        cloud.fleet.claimed("wiki",
                List.of(new JobCoordinators.Claim(run, new Resources(100, 0), Optional.empty(), Optional.of(WIKI), false)));
        cloud.tick(1);
        assertEquals(Map.of(run, node(2)), cloud.fleet.forJobs(1, Map.of()).grants().nodes());
    }

    @Test
    void onlyAMigrationSharesTheRoomOfItsInstance() {
        deployOnSecondNode();
        cloud.update("wiki", Cause.DEPLOY, web(1, 600, "data"), migration());
        for (boolean migration : List.of(false, true)) {
            cloud.fleet.claimed("wiki", List.of(new JobCoordinators.Claim(
                    Samples.key("wiki/release/1"), new Resources(700, 0), Optional.empty(), Optional.of(WIKI), migration)));
            cloud.tick(6);
            assertEquals(migration, cloud.fleet.forJobs(1, Map.of()).grants().nodes().containsValue(node(2)));
        }
        assertEquals(300, cloud.fleet.room().freeMemoryMib(node(2)));
    }

    @Test
    void aVolumeThatFailsItsInstanceHoldsUpNeitherTheUpdateNorItsUndo() {
        deployOnSecondNode();
        cloud.update("wiki", Cause.DEPLOY, web(1, 500, "data"));
        assertEquals(Optional.empty(), judgeFailed(false, UpdateEvaluator.MAX_UNPLACED_MILLIS));
        DeploymentRequest abort = judgeFailed(true, UpdateEvaluator.MAX_VOLUME_FAILURE_MILLIS).orElseThrow();
        assertEquals(new DeploymentRequest.AbortUpdate(2, "web/0 could not be started: too large"), abort);

        cloud.ask("wiki", abort);
        Optional<DeploymentRequest> advance = Optional.of(new DeploymentRequest.AdvanceUpdate(state().revision()));
        assertEquals(advance, judgeFailed(true, UpdateEvaluator.MAX_UNPLACED_MILLIS));
        assertEquals(advance, judgeFailed(false, UpdateEvaluator.MAX_UNPLACED_MILLIS));
    }

    private Optional<DeploymentRequest> judgeFailed(boolean reachable, long afterMillis) {
        UpdateEvaluator evaluator = new UpdateEvaluator(300_000);
        CopyObservation seen = new CopyObservation(Optional.of(node(2)), reachable,
                Optional.of(new InstanceStatus(WIKI, 1, InstanceState.FAILED, 0, 0, "too large", 0)), "");
        assertEquals(Optional.empty(), evaluator.judge(state(), spec -> seen, Optional.empty(), 0));
        return evaluator.judge(state(), spec -> seen, Optional.empty(), afterMillis);
    }

    private void deployOnSecondNode() {
        volumes.add(WIKI, "data", "node-2");
        cloud.deploy("wiki", web(1, 600, "data"));
        assertRunsOn(2);
    }

    private static RoleSpec web(int instances, int memoryMib, String... names) {
        return MemoryVolumes.role(RoleKind.WEB, instances, memoryMib, names);
    }

    private static RoleSpec migration() {
        return SizedCloud.role("release", RoleKind.JOB, 0,
                RoleOptions.NONE.withBeforeUpdate(1).withVolumes(web(1, 0, "data").options().volumes().ownedBy("web", 0)));
    }

    private DeploymentState state() {
        return cloud.deployments.get("wiki");
    }

    private String line() {
        return cloud.fleet.instanceInfos(Optional.of("wiki")).getFirst().lastError();
    }

    private VolumeSite site() {
        return VolumeSites.of(cloud.fleet).get(WIKI);
    }

    private void assertRunsOn(int number) {
        cloud.tick(6);
        assertEquals(node(number), cloud.fleet.plan().placement().get(WIKI));
        assertEquals(List.of(InstanceState.READY), cloud.fleet.copiesOn(node(number), WIKI).map(InstanceStatus::state).toList());
    }

    private void assertMoves(String... expected) {
        cloud.tick(4);
        assertEquals(List.of(expected), volumes.moves());
        assertEquals(List.of(), cloud.fleet.volumePlan().changes());
    }

    private void assertCopies(String... expected) {
        assertEquals(List.of(expected), state().desiredCopies().stream().map(copy -> copy.spec().key().index() + " v"
                + copy.version() + (copy.spec().volumeVersion().awaitsJobs() ? " waits" : "")).toList());
    }
}
