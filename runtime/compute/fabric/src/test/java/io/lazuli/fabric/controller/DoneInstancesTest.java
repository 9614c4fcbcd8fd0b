package io.lazuli.fabric.controller;

import static io.lazuli.fabric.api.ImageSamples.roles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.DeclaredVolumes.Declaration;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VolumeDeclarations;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When an instance with {@code restart = on-failure} is done, and what makes it run again. */
class DoneInstancesTest {

    private static final String SHOP = """
            db { kind = worker, image = a, restart = on-failure }
            seed { kind = worker, image = a, restart = on-failure, depends-on = db, settings.ENDS = yes }
            web { kind = web, image = a, port = 80, depends-on = seed }
            """;
    private static final String GROUP = SHOP + """
            db.volumes.data { path = /data, shared = true }
            seed.volumes.data { path = /data, shared = true }
            """;
    private static final InstanceKey SEED = new InstanceKey("shop", "seed", 0);

    private final SizedCloud cloud = new SizedCloud(true);
    private final SizedCloud.Machine first = cloud.add(1, 1_000);
    private final Set<InstanceSpec> running = new HashSet<>();
    private int runs;

    @BeforeEach
    void countTheRunsOfTheSeed() {
        cloud.invariant = () -> {
            cloud.fleet.homes().replaceAll(List.of());
            running.retainAll(cloud.copies().toList());
            runs += (int) cloud.copies().filter(spec -> spec.key().equals(SEED)).filter(running::add).count();
        };
    }

    @Test
    void aDoneInstanceHoldsNoPlaceCountsAsReadyAndReleasesItsDependents() {
        deploy(SHOP);
        assertEquals(List.of(InstancePhase.READY, InstancePhase.DONE, InstancePhase.READY), phases());
        assertEquals(List.of(2), cloud.counts());
        assertTrue(cloud.fleet.deploymentInfos().getFirst().roles().stream().allMatch(role -> role.ready() == 1));
        assertEquals(1, runs);
    }

    @Test
    void anInstanceIsShownAsDoneOnlyWhenThatIsStored() {
        Runnable counting = cloud.invariant;
        cloud.invariant = () -> {
            counting.run();
            assertTrue(!phases().contains(InstancePhase.DONE) || !state().versions().done().isEmpty());
        };
        deploy(SHOP);
    }

    @Test
    void itStaysDoneThroughANewControllerADrainAndTheLossOfItsNode() {
        deploy(SHOP);
        cloud.add(2, 1_000);
        cloud.replaceController();
        cloud.drained.add(new NodeId("node-1"));
        cloud.tick(20);
        assertEquals(Optional.of(new NodeId("node-1")), cloud.fleet.nodeOfLog(SEED));
        cloud.machines.remove(1);
        cloud.settle();
        assertEquals(1, runs);
    }

    @Test
    void doneIsInTheJournalAndInItsSnapshots() {
        deploy(SHOP);
        FabricDurableSerializer serializer = new FabricDurableSerializer();
        for (Object stored : List.of(
                new DeploymentSnapshot(state()), new DeploymentEvent.CopyDone(state().versions().done().getFirst()))) {
            assertEquals(stored, serializer.fromBinary(serializer.toBinary(stored), serializer.manifest(stored)));
        }
    }

    @Test
    void aDeployRunsItOnceMoreAfterTheRolesThatItDependsOn() {
        deploy(SHOP);
        first.hangs = true;
        cloud.update("shop", Cause.DEPLOY, roles(SHOP + "db.image = b"));
        cloud.tick(10);
        assertEquals(1, runs);
        first.hangs = false;
        cloud.settle();
        assertEquals(List.of(2, 2), List.of(runs, state().current().number()));
    }

    @Test
    void aDeployThatChangesNothingRunsOnlyWhatIsDone() {
        deploy(SHOP);
        List<CopyId> db = copies("db");
        update(Cause.DEPLOY, SHOP);
        assertEquals(2, runs);
        assertEquals(db, copies("db"));
    }

    @Test
    void anUpdateWhoseWebRoleEndsBeforeItHasProvedHealthyIsUndone() {
        deploy(SHOP);
        cloud.update("shop", Cause.DEPLOY, roles(SHOP + "web.restart = on-failure, web.settings.ENDS = yes"));
        cloud.settle();
        assertEquals(Outcome.FAILED, state().versions().history().getLast().outcome());
        assertEquals(InstancePhase.READY, phases().getLast());
    }

    @Test
    void aSetOrARollbackRunsItOnlyIfItsRoleChanges() {
        deploy(SHOP);
        update(Cause.SET, SHOP + "db.settings.A = 1");
        update(Cause.ROLLBACK, SHOP);
        assertEquals(1, runs);
        update(Cause.SET, SHOP + "seed.settings.A = 1");
        assertEquals(2, runs);
    }

    @Test
    void aRestartAndAStartRunItAgain() {
        deploy(SHOP);
        cloud.ask("shop", new DeploymentRequest.StartRestart("restart", "", UpdatePolicy.DEFAULT));
        cloud.settle();
        cloud.ask("shop", new DeploymentRequest.RestartInstance("seed", 0));
        cloud.settle();
        assertEquals(3, runs);
        cloud.ask("shop", new DeploymentRequest.SetStopped(true));
        cloud.settle();
        cloud.ask("shop", new DeploymentRequest.SetStopped(false));
        cloud.settle();
        assertEquals(4, runs);
    }

    @Test
    void undoingAnUpdateLeavesTheOldCopyDone() {
        deploy(SHOP);
        first.crashes = true;
        cloud.update("shop", Cause.DEPLOY, roles(SHOP + "db.image = b"));
        cloud.settle();
        assertEquals(Outcome.FAILED, state().versions().history().getLast().outcome());
        assertEquals(InstancePhase.DONE, phases().get(1));
        assertEquals(1, runs);
    }

    @Test
    void aStagedVersionRunsItAtTheSwap() {
        deploy(SHOP);
        update(Cause.STAGE, SHOP + "web.image = b");
        assertEquals(1, runs);
        cloud.ask("shop", new DeploymentRequest.Swap("swap", 2, UpdatePolicy.DEFAULT));
        cloud.settle();
        assertEquals(2, runs);
    }

    @Test
    void inAGroupItNeitherRestartsTheOthersNorRunsForTheirChange() {
        deploy(GROUP);
        List<CopyId> db = copies("db");
        update(Cause.DEPLOY, GROUP + "web.image = b");
        assertEquals(db, copies("db"));
        assertEquals(2, runs);
        update(Cause.SET, GROUP + "web.image = b, db.settings.A = 1");
        assertNotEquals(db, copies("db"));
        assertEquals(2, runs);
    }

    @Test
    void aVolumeThatOnlyADoneInstanceHasIsUnusedSoThatNoDrainWaitsForIt() {
        deploy(GROUP + "seed.volumes.own.path = /own");
        assertEquals(Set.of("data"), VolumeDeclarations.of(state()).declarations().stream().filter(Declaration::wanted)
                .map(declared -> declared.mount().name()).collect(Collectors.toSet()));
    }

    @Test
    void aChangeOfTheKeyRestartsNothingButRunsWhatWasDone() {
        deploy(SHOP);
        List<CopyId> db = copies("db");
        update(Cause.SET, SHOP + "db.restart = always, seed.restart = always");
        assertEquals(db, copies("db"));
        assertEquals(1, copies("seed").size());
        assertEquals(List.of(), state().versions().done());
    }

    @Test
    void anEndWhileAChangeIsPreparedIsNoConflict() {
        cloud.deploy("shop", roles(SHOP));
        DeploymentState before = state();
        assertFalse(before.hasOnlyNotedFirstStartSince(before));
        cloud.settle();
        assertTrue(state().hasOnlyNotedFirstStartSince(before));
    }

    private void deploy(String conf) {
        cloud.deploy("shop", roles(conf));
        cloud.tick(10);
    }

    private void update(Cause cause, String conf) {
        cloud.update("shop", cause, roles(conf));
        cloud.settle();
        assertEquals(Outcome.SUCCEEDED, state().versions().history().getLast().outcome());
    }

    private DeploymentState state() {
        return cloud.deployments.get("shop");
    }

    private List<InstancePhase> phases() {
        return cloud.fleet.instanceInfos(Optional.empty()).stream().map(InstanceInfo::phase).toList();
    }

    private List<CopyId> copies(String role) {
        return cloud.copies().filter(spec -> spec.key().role().equals(role)).map(InstanceSpec::copy).toList();
    }
}
