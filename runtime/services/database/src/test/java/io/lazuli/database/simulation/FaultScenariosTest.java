package io.lazuli.database.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus.Health;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.ServerHealth.Cause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stories of copies that somebody promotes, that cannot serve, or that restart. At first a is the primary of b and c. */
class FaultScenariosTest {

    private static final long SEED = World.firstSeed();
    private static final long LONG_MILLIS = 30_000;

    private final World world = new World(SEED, 3);
    private final ModelNode a = world.nodes.get("a");
    private final ModelNode b = world.nodes.get("b");
    private final ModelNode c = world.nodes.get("c");

    private static void spoil(Cause cause, ModelNode... nodes) {
        for (ModelNode node : nodes) {
            node.server.defect = Optional.of(new ServerHealth.Fault(cause, "is spoiled"));
        }
    }

    @Test
    void promotedStandbyLosesItsVoteAndIsCopiedAfresh() {
        b.server.promoteByHand();
        world.await("a new copy", () -> !b.server.foreign);
        world.awaitReady();
        world.store(world.planner.switchOver(world.state, "b"));
        world.awaitReady();
        assertEquals(b, world.primary());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void standbyThatWasPromotedBehindTheBackOfItsNodeWinsNoElection(boolean marked) {
        b.die(false);
        b.server.promoteByHand();
        b.server.foreign = marked;
        world.awaitCommits();
        a.die(true);
        b.up = true;
        world.run(LONG_MILLIS);
        assertEquals(Health.WAITING, world.status().health());
        a.up = true;
        world.awaitReady();
    }

    @Test
    void promotedStandbyComesLastWhereALossIsAcceptedButCanBeTheLastCopy() {
        a.die(true);
        b.server.promoteByHand();
        world.run(LONG_MILLIS);
        c.die(true);
        world.run(LONG_MILLIS);
        world.promised.retainAll(b.server.log);
        c.up = true;
        world.run(2_000);
        world.store(world.planner.acceptLoss(world.state));
        world.await("an election", () -> world.status().serves());
        assertEquals(c, world.primary());

        world.awaitCommits();
        world.await("a standby", () -> world.state.voters().size() == 2 && world.status().serves());
        c.die(true);
        b.server.promoteByHand();
        world.promised.retainAll(b.server.log);
        world.run(LONG_MILLIS);
        world.store(world.planner.acceptLoss(world.state));
        world.await("the last copy", () -> world.status().serves() && world.primary() == b);
    }

    @ParameterizedTest
    @EnumSource(names = {"MACHINE", "FILES"})
    void primaryThatCannotServeIsNotReadyAndYields(Cause cause) {
        spoil(cause, a);
        world.await("its fault", () -> world.status().problems().contains("The copy on a is spoiled."));
        world.await("a successor", () -> {
            assertNotEquals(Health.READY, world.status().health());
            return world.primary() != a;
        });
        world.awaitCommits();
        if (cause == Cause.FILES) {
            world.awaitReady();
        }
        assertEquals(1, world.state.failovers());
    }

    @Test
    void standbyThatCrashesWheneverItFollowsIsCopiedAfresh() {
        b.server.crashesWhenItFollows = true;
        b.server.kill();
        world.await("a new copy", () -> !b.server.crashesWhenItFollows);
        world.awaitReady();
        assertEquals(0, world.state.failovers());
    }

    @Test
    void standbyThatCrashesWheneverItFollowsKeepsItsDataWhileThePrimaryCannotServe() {
        spoil(Cause.MACHINE, a, b, c);
        world.run(LONG_MILLIS);
        b.server.crashesWhenItFollows = true;
        b.server.kill();
        world.run(LONG_MILLIS);
        int starts = b.server.starts;
        world.await("another start", () -> b.server.starts > starts);
        assertTrue(b.server.crashesWhenItFollows, "it was copied afresh");
    }

    @Test
    void primaryThatLacksFilesYieldsWithoutACheckpointAmidCommits() {
        spoil(Cause.FILES, a);
        world.await("a successor", () -> world.primary() != a);
        assertEquals(0, a.server.checkpoints);
    }

    @Test
    void primaryThatCannotServeYieldsToTheOnlyStandbyThatCan() {
        spoil(Cause.MACHINE, a, b);
        world.await("a successor", () -> world.primary() == c);
        world.awaitCommits();
    }

    @ParameterizedTest
    @EnumSource(names = {"MACHINE", "FILES", "OWNER"})
    void faultOfAllCopiesCausesNoFailoverAndCostsNoCopy(Cause cause) {
        long epoch = world.status().epoch();
        spoil(cause, a, b, c);
        world.run(2 * World.REBUILD_AFTER_MILLIS);
        assertEquals(Health.DEGRADED, world.status().health());
        assertEquals(epoch, world.status().epoch());
        assertEquals(3, world.state.voters().size());
    }

    @Test
    void restartTakesTheStandbysOneByOneAndThenThePrimaryWithoutAFailover() {
        List<Integer> before = starts();
        world.define(DatabaseOptions.NONE.restarted());
        world.await("both standbys", () -> {
            assertTrue(world.status().serves() && a.server.starts == before.getFirst());
            return b.server.starts > before.get(1) && c.server.starts > before.get(2);
        });
        world.await("the primary", () -> a.server.starts > before.getFirst());
        world.awaitReady();
        List<Integer> after = starts();
        world.run(LONG_MILLIS);
        assertEquals(after, starts());
        assertEquals(0, world.state.failovers());
    }

    @Test
    void singleCopyRestartsByItself() {
        World small = new World(SEED, 1);
        small.define(DatabaseOptions.NONE.restarted());
        small.await("its restart", () -> small.primary().server.checkup().started().restarts() == 1);
        small.awaitReady();
    }

    @Test
    void valueWithWhichAStandbyDoesNotStartReachesNoOtherServer() {
        List<Integer> before = starts();
        b.server.startsWith = settings -> settings.values().isEmpty();
        world.define(DatabaseOptions.NONE.withSettings(Map.of("shared_buffers", "1TB"), ""));
        world.run(3 * LONG_MILLIS);
        assertEquals(List.of(before.getFirst(), before.get(1) + 1, before.get(2)), starts());
        assertEquals(Health.READY, world.status().health());
    }

    @Test
    void copiesGoToNodesThatHaveTheExtensions() {
        world.addNode();
        world.addNode();
        List.of("b", "c", "e").forEach(name -> world.nodes.get(name).extensions = List.of("vector"));
        world.define(DatabaseOptions.NONE.withExtensions(List.of("vector")));
        world.await("a word", () -> world.status().problems().toString().contains("on a lacks extensions"));
        world.await("the move", () -> {
            assertTrue(world.state.voters().size() >= 3);
            return world.state.places().equals(List.of("b", "c", "e"));
        });
        world.awaitReady();
    }

    private List<Integer> starts() {
        return List.of(a.server.starts, b.server.starts, c.server.starts);
    }
}
