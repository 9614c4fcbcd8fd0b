package io.lazuli.fabric.controller;

import static io.lazuli.fabric.controller.SizedCloud.role;
import static io.lazuli.fabric.controller.SizedCloud.sized;
import static io.lazuli.spec.role.RoleKind.JOB;
import static io.lazuli.spec.role.RoleKind.WEB;
import static io.lazuli.spec.role.RoleKind.WORKER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.job.JobCoordinators;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Placement by resources. {@link SizedCloud} checks at each tick that no node runs more than it offers. */
class CapacityLedgerTest {

    private final SizedCloud cloud = new SizedCloud(true);

    @Test
    void whatDoesNotFitIsPendingWithWhatIsMissingUntilANodeJoins() {
        cloud.add(1, 1_000);
        cloud.add(2, 700);
        cloud.deploy("shop", role("a", WEB, 4, sized(400, 0, false)), role("b", WEB, 1, sized(100, 4_500, false)),
                role("plain", WORKER, 2));
        assertEquals(List.of(
                "no room for 400 MiB of memory: node-2 has 300 of 700 MiB free, and no other node has enough",
                "no room for 4.5 CPU: node-1 has 4 of 4 CPU free, and no other node has enough"), cloud.whyPending());
        assertEquals(List.of("", cloud.whyPending().getLast()),
                cloud.fleet.webRoles().stream().map(web -> web.problem()).toList());
        cloud.add(3, 400);
        cloud.tick(4);
        assertEquals(6, cloud.ready().size());
    }

    @Test
    void aCopyThatStillStopsKeepsItsRoomAlsoUnderANewController() {
        cloud.add(1, 1_000);
        cloud.deploy("shop", role("a", WEB, 1, sized(600, 0, false)), role("b", WEB, 0, sized(600, 0, false)));
        cloud.ask("shop", new DeploymentRequest.Scale(Map.of("a", 0, "b", 1)));
        cloud.tick(1);
        cloud.replaceController();
        cloud.tick(1);
        assertEquals(1, cloud.whyPending().size());
        cloud.tick(6);
        assertEquals(Set.of(Samples.key("shop/b/0")), cloud.ready());
    }

    @Test
    void aWorkerIsUpdatedOnAFullNode() {
        cloud.add(1, 1_000);
        cloud.deploy("shop", role("a", WORKER, 2, sized(500, 0, false)));
        cloud.update("shop", Cause.DEPLOY, role("a", WORKER, 2, sized(500, 0, false)));
        cloud.settle();
        assertEquals(Outcome.SUCCEEDED, lastEntry().outcome());
    }

    @ParameterizedTest
    @EnumSource(value = RoleKind.class, names = {"WEB", "WORKER"})
    void anInstanceThatOutgrowsItsNodeMovesToOneWithRoom(RoleKind kind) {
        cloud.add(1, 500);
        cloud.deploy("shop", role("a", kind, 1, sized(400, 0, false)));
        cloud.add(2, 2_000);
        cloud.invariant = () -> assertTrue(!kind.overlaps() || !cloud.ready().isEmpty());
        cloud.update("shop", Cause.DEPLOY, role("a", kind, 1, sized(800, 0, false)));
        cloud.settle();
        assertEquals(Outcome.SUCCEEDED, lastEntry().outcome());
        assertEquals(List.of(0, 1), cloud.counts());
    }

    @ParameterizedTest
    @EnumSource(value = RoleKind.class, names = {"WEB", "WORKER"})
    void anUpdateThatFitsNowhereIsUndoneWhileTheOldCopyRuns(RoleKind kind) {
        cloud.add(1, 1_000);
        cloud.deploy("shop", role("a", kind, 1, sized(400, 0, false)));
        cloud.invariant = () -> assertFalse(cloud.ready().isEmpty());
        cloud.update("shop", Cause.DEPLOY, role("a", kind, 1, sized(2_000, 0, false)));
        cloud.settle();
        assertEquals(Outcome.FAILED, lastEntry().outcome());
        assertEquals("a/0 could not be started: no room for " + (kind.overlaps() ? 2_000 : 1_600)
                + " MiB of memory beside its other copy: node-1 has 600 of 1000 MiB free", lastEntry().error());
    }

    @ParameterizedTest
    @EnumSource(value = RoleKind.class, names = {"WEB", "WORKER"})
    void aNodeThatAnswersAgainHasNoMoreRoomBeforeItsNextReport(RoleKind kind) {
        cloud.add(1, 1_000);
        cloud.deploy("shop", role("a", kind, 1, sized(400, 0, false)));
        cloud.invariant = () -> assertFalse(cloud.ready().isEmpty());
        cloud.update("shop", Cause.DEPLOY, role("a", kind, 1, sized(2_000, 0, false)));
        cloud.tick(2);
        cloud.fleet.forgetReport(Samples.node(1));
        cloud.fleet.replan();
        cloud.settle();
        assertEquals(Outcome.FAILED, lastEntry().outcome());
    }

    @Test
    void aWorkerThatOutgrowsItsNodeWaitsForItsOldCopyAlsoWhileTheReportIsMissing() {
        cloud.add(1, 500);
        cloud.deploy("shop", role("a", WORKER, 1, sized(400, 0, false)));
        cloud.add(2, 2_000);
        cloud.update("shop", Cause.DEPLOY, role("a", WORKER, 1, sized(800, 0, false)));
        cloud.tick(2);
        cloud.fleet.forgetReport(Samples.node(1));
        assertEquals(List.of(), cloud.fleet.replan().assignments().get(Samples.node(2)));
        cloud.settle();
        assertEquals(List.of(0, 1), cloud.counts());
    }

    private HistoryEntry lastEntry() {
        return cloud.deployments.get("shop").versions().history().getLast();
    }

    @Test
    void anInstanceThatCannotLeaveADrainedNodeSaysWhy() {
        cloud.add(1, 1_000);
        cloud.add(2, 100);
        cloud.deploy("shop", role("a", WORKER, 1, sized(400, 0, false)));
        cloud.drained.add(Samples.node(1));
        cloud.tick(5);
        assertEquals(1, cloud.ready().size());
        assertEquals("cannot move: no room for 400 MiB of memory: node-2 has 100 of 100 MiB free",
                cloud.fleet.instanceInfos(Optional.empty()).getFirst().lastError());
    }

    @Test
    void runsOfJobsAndInstancesShareTheRoom() {
        cloud.add(1, 1_000);
        cloud.deploy("shop", role("a", WORKER, 1, sized(300, 0, false)), role("job", JOB, 0, sized(600, 0, false)));
        assertEquals(Set.of(), cloud.ready(), "the runs are not known yet");
        cloud.fleet.claimed("shop", List.of(claim(1, Optional.empty()), claim(2, Optional.empty())));
        cloud.tick(4);
        assertEquals(new JobCoordinators.Grants(Map.of(Samples.key("shop/job/1"), Samples.node(1)),
                Map.of(Samples.key("shop/job/2"), "no room for 600 MiB of memory: node-1 has 100 of 1000 MiB free")), grants());

        cloud.fleet.claimed("shop", List.of(claim(1, Optional.of(Samples.node(1)))));
        cloud.ask("shop", new DeploymentRequest.Scale(Map.of("a", 2)));
        cloud.tick(4);
        assertEquals(1, cloud.whyPending().size());
        cloud.fleet.claimed("shop", List.of());
        cloud.tick(4);
        assertEquals(2, cloud.ready().size());
    }

    private static JobCoordinators.Claim claim(int number, Optional<NodeId> node) {
        return new JobCoordinators.Claim(Samples.key("shop/job/" + number), new Resources(600, 0), node, Optional.empty(), false);
    }

    private JobCoordinators.Grants grants() {
        return cloud.fleet.forJobs(1, Map.of()).grants();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("io.lazuli.fabric.controller.RebalancerTest#seeds")
    void noNodeEverRunsMoreThanItOffersAndNothingWaitsThatFits(long seed) {
        Random random = new Random(seed);
        IntStream.rangeClosed(1, 3).forEach(node -> cloud.add(node, 500 + random.nextInt(2_000)));
        List<String> names = List.of("shop", "mail");
        names.forEach(name -> cloud.deploy(name, roles(random)));
        for (int step = 0; step < 40; step++) {
            String name = names.get(random.nextInt(2));
            int node = 1 + random.nextInt(5);
            switch (random.nextInt(8)) {
                case 0 -> cloud.ask(name, new DeploymentRequest.Scale(Map.of("a", random.nextInt(6), "b", random.nextInt(6))));
                case 1 -> cloud.update(name, Cause.DEPLOY, roles(random));
                case 2 -> cloud.update(name, Cause.STAGE, roles(random));
                case 3 -> cloud.ask(name, new DeploymentRequest.DiscardStaged());
                case 4 -> {
                    if (node == 1 || cloud.machines.remove(node) == null) {
                        cloud.machines.computeIfAbsent(node, any -> new SizedCloud(true).add(node, 500 + random.nextInt(2_000)));
                    }
                }
                case 5 -> {
                    if (node > 1 && !cloud.drained.remove(Samples.node(node))) {
                        cloud.drained.add(Samples.node(node));
                    }
                }
                default -> cloud.request();
            }
            cloud.tick(1 + random.nextInt(12));
        }
        cloud.drained.clear();
        cloud.settle();
        for (InstanceKey key : cloud.fleet.plan().unplaced().keySet()) {
            List<Resources> copies = cloud.deployments.get(key.deployment()).desiredCopies().stream().map(copy -> copy.spec())
                    .filter(spec -> spec.key().equals(key)).map(spec -> spec.options().sizing().resources()).toList();
            int memoryMib = copies.stream().mapToInt(Resources::memoryMib).sum();
            int cpu = copies.stream().mapToInt(Resources::cpuMillicores).sum();
            assertTrue(cloud.machines.values().stream().noneMatch(machine ->
                    machine.uses(Resources::memoryMib) + memoryMib <= machine.capacity.memoryMib()
                            && machine.uses(Resources::cpuMillicores) + cpu <= machine.capacity.cpuMillicores()),
                    "seed " + seed + ": " + key + " would fit");
        }
    }

    private static RoleSpec[] roles(Random random) {
        return new RoleSpec[] {
            role("a", WEB, 1 + random.nextInt(4), sized(100 * random.nextInt(6), 300 * random.nextInt(4), false)),
            role("b", WORKER, 1 + random.nextInt(4), sized(100 * random.nextInt(6), 300 * random.nextInt(4), false))};
    }
}
