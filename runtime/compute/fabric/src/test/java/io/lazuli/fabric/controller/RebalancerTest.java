package io.lazuli.fabric.controller;

import static io.lazuli.fabric.controller.SizedCloud.DELAY_TICKS;
import static io.lazuli.fabric.controller.SizedCloud.role;
import static io.lazuli.fabric.controller.SizedCloud.sized;
import static io.lazuli.spec.role.RoleKind.WEB;
import static io.lazuli.spec.role.RoleKind.WORKER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Rebalancing;
import io.lazuli.fabric.api.Rebalancing.State;
import io.lazuli.fabric.api.Rebalancing.Staying;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.WebOptions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class RebalancerTest {

    private SizedCloud cloud = new SizedCloud(true);

    /** Two nodes run the roles, and the first pass is over. */
    private void twoNodesRun(RoleSpec... roles) {
        cloud.add(1, 4_096);
        cloud.add(2, 4_096);
        cloud.deploy("shop", roles);
        cloud.settle();
    }

    @ParameterizedTest
    @EnumSource(value = RoleKind.class, names = "JOB", mode = EnumSource.Mode.EXCLUDE)
    void sixSixNoneBecomesFourFourFourAfterTheDelayAndOneAtATime(RoleKind kind) {
        twoNodesRun(role("a", kind, 12));
        cloud.add(3, 4_096);
        cloud.tick(DELAY_TICKS);
        assertEquals(List.of(6, 6, 0), cloud.counts());
        cloud.invariant = () -> {
            assertTrue(cloud.ready().size() >= (kind.overlaps() ? 12 : 11));
            assertTrue(cloud.copies().count() <= 13);
        };
        cloud.settle();
        assertEquals(List.of(4, 4, 4), cloud.counts());
        assertEquals(4, cloud.status().moves().size());
        assertEquals("node-1 ran 6 instances of the role, node-3 ran 0", cloud.status().moves().getFirst().reason());
    }

    @Test
    void aRoleStaysEvenWhenItIsScaledDownAfterwards() {
        twoNodesRun(role("a", WEB, 12));
        cloud.add(3, 4_096);
        cloud.settle();
        cloud.ask("shop", new DeploymentRequest.Scale(Map.of("a", 6)));
        cloud.settle();
        assertEquals(List.of(2, 2, 2), cloud.counts());
    }

    @Test
    void scalingAloneMovesNothing() {
        twoNodesRun(role("a", WEB, 1), role("b", WEB, 1), role("c", WEB, 1), role("d", WEB, 1));
        cloud.ask("shop", new DeploymentRequest.Scale(Map.of("a", 0, "c", 0)));
        cloud.tick(2 * DELAY_TICKS);
        assertEquals(List.of(0, 2), cloud.counts());
    }

    @Test
    void withoutTheSettingOnlyARequestMovesInstances() {
        cloud = new SizedCloud(false);
        twoNodesRun(role("a", WEB, 6));
        cloud.add(3, 4_096);
        cloud.tick(2 * DELAY_TICKS);
        assertEquals(List.of(3, 3, 0), cloud.counts());
        cloud.request();
        cloud.settle();
        assertEquals(List.of(2, 2, 2), cloud.counts());
    }

    @Test
    void rolesThatOptOutOrHaveSessionsInMemoryStay() {
        twoNodesRun(role("pinned", WORKER, 4, sized(0, 0, true)), role("sticky", WEB, 4, web(true, "", false)),
                role("stored", WEB, 4, web(true, "a.war", true)), role("war", WEB, 4, web(false, "a.war", false)));
        cloud.add(3, 4_096);
        cloud.settle();
        assertEquals(Set.of("stored"),
                cloud.status().moves().stream().map(move -> move.instance().role()).collect(Collectors.toSet()));
        assertEquals(Set.of("shop/pinned", "shop/sticky", "shop/war"),
                cloud.status().staying().stream().map(Staying::role).collect(Collectors.toSet()));
    }

    private static RoleOptions web(boolean affinity, String war, boolean stored) {
        return RoleOptions.NONE.with("web", new WebOptions(0, 0, "", affinity, false, war, stored, "", ""));
    }

    @Test
    void aDeploymentWithAStagedVersionIsEvenedOutWhenThatIsGone() {
        twoNodesRun(role("a", WEB, 6));
        cloud.update("shop", Cause.STAGE, role("a", WEB, 6));
        cloud.add(3, 4_096);
        cloud.settle();
        assertEquals(List.of(new Staying("shop/a", "its deployment has a staged version")), cloud.status().staying());
        assertEquals(List.of(6, 6, 0), cloud.counts());
        cloud.ask("shop", new DeploymentRequest.DiscardStaged());
        cloud.settle();
        assertEquals(List.of(2, 2, 2), cloud.counts());
        assertEquals(List.of(), cloud.status().staying());
    }

    @Test
    void nothingMovesWhileANodeDoesNotAnswer() {
        twoNodesRun(role("a", WEB, 6));
        cloud.add(3, 4_096);
        cloud.machines.get(2).presence = Presence.UNREACHABLE;
        cloud.request();
        cloud.tick(2 * DELAY_TICKS);
        assertEquals(List.of(3, 3, 0), cloud.counts());
        assertEquals("node-2 does not answer", cloud.status().detail());
    }

    @Test
    void aNodeThatIsDrainedAndEmptyHoldsNothingUp() {
        twoNodesRun(role("a", WEB, 6));
        cloud.add(3, 4_096);
        cloud.add(4, 4_096);
        cloud.drained.add(Samples.node(4));
        cloud.settle();
        assertEquals(List.of(2, 2, 2, 0), cloud.counts());
    }

    @Test
    void aSandboxedInstanceDoesNotMoveToANodeWithoutASandbox() {
        twoNodesRun(role("a", WEB, 6));
        cloud.ask("shop", new DeploymentRequest.SetTenancy(new Tenancy("team", "team", true), false));
        cloud.add(3, 4_096).sandboxProblem = "no bubblewrap";
        cloud.settle();
        assertEquals(List.of(3, 3, 0), cloud.counts());
        assertEquals(List.of(), cloud.status().moves());
    }

    @ParameterizedTest
    @EnumSource(value = RoleKind.class, names = {"WEB", "WORKER"})
    void aMoveWhoseCopyDoesNotBecomeReadyTurnsBackAndIsNotRepeated(RoleKind kind) {
        twoNodesRun(role("a", kind, 6));
        cloud.invariant = () -> assertTrue(cloud.ready().size() >= (kind.overlaps() ? 6 : 5));
        cloud.add(3, 4_096).crashes = true;
        cloud.settle();
        cloud.add(4, 0);
        cloud.settle();
        cloud.machines.remove(4);
        assertEquals(List.of(3, 3, 0), cloud.counts());
        assertEquals(List.of("it failed 2 times on node-3: no python"), errors());

        cloud.machines.get(3).crashes = false;
        cloud.machines.get(3).hangs = true;
        cloud.request();
        cloud.settle();
        assertEquals(List.of(3, 3, 0), cloud.counts());
        assertEquals("it was not Ready on node-3 within 60 s", errors().getLast());
    }

    private List<String> errors() {
        return cloud.status().moves().stream().map(Rebalancing.Move::error).toList();
    }

    @ParameterizedTest
    @EnumSource(value = RoleKind.class, names = {"WEB", "WORKER"})
    void aMoveSurvivesWhateverHappensAtAnyOfItsSteps(RoleKind kind) {
        List<Runnable> accidents = List.of(
                () -> cloud.replaceController(),
                () -> cloud.update("shop", Cause.DEPLOY, role("a", kind, 6)),
                () -> cloud.drained.add(Samples.node(3)),
                () -> cloud.drained.add(Samples.node(1)));
        for (Runnable accident : accidents) {
            for (int ticks = 0; ticks < 8; ticks++) {
                cloud = new SizedCloud(true);
                twoNodesRun(role("a", kind, 6));
                cloud.invariant = () -> assertTrue(!kind.overlaps() || cloud.ready().size() == 6, "an instance does not serve");
                cloud.add(3, 4_096);
                cloud.request();
                cloud.tick(ticks);
                accident.run();
                cloud.settle();
                cloud.drained.clear();
                cloud.settle();
                assertEquals(List.of(2, 2, 2), cloud.counts());
            }
        }
    }

    static LongStream seeds() {
        Long given = Long.getLong("lazuli.seed");
        return given == null ? LongStream.rangeClosed(1, 15) : LongStream.of(given);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void itEndsEvenAndASecondPassMovesNothing(long seed) {
        Random random = new Random(seed);
        boolean shared = random.nextBoolean();
        int first = 1 + random.nextInt(3);
        int all = first + 1 + random.nextInt(3);
        IntStream.rangeClosed(1, first).forEach(node -> cloud.add(node, 0).faultDomain = "rack-" + (shared ? node % 2 : node));
        List<RoleSpec> roles = IntStream.range(0, 1 + random.nextInt(6))
                .mapToObj(one -> role("r" + one, random.nextBoolean() ? WEB : WORKER, 1 + random.nextInt(9))).toList();
        cloud.deploy("shop", roles.toArray(RoleSpec[]::new));
        IntStream.rangeClosed(first + 1, all)
                .forEach(node -> cloud.add(node, 0).faultDomain = "rack-" + (shared ? node % 2 : node));
        cloud.request();
        cloud.settle();

        for (RoleSpec role : roles) {
            Map<String, List<Long>> byDomain = cloud.machines.values().stream().collect(Collectors.groupingBy(
                    machine -> machine.faultDomain, Collectors.mapping(machine -> machine.ages.keySet().stream()
                            .filter(spec -> spec.key().role().equals(role.name())).count(), Collectors.toList())));
            byDomain.values().forEach(counts -> assertEven(counts, seed));
            assertEven(byDomain.values().stream().map(counts -> counts.stream().mapToLong(one -> one).sum()).toList(), seed);
        }
        if (!shared) {
            assertEven(cloud.counts().stream().map(Integer::longValue).toList(), seed);
        }
        List<Rebalancing.Move> moves = cloud.status().moves();
        cloud.request();
        assertEquals(State.IDLE, cloud.status().state(), "seed " + seed);
        assertEquals(moves, cloud.status().moves(), "seed " + seed);
    }

    private static void assertEven(List<Long> counts, long seed) {
        assertTrue(Collections.max(counts) - Collections.min(counts) <= 1, "seed " + seed + ": " + counts);
    }
}
