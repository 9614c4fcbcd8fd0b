package io.lazuli.database.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseStatus.Health;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Report;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Single stories in the simulation's world. At first a is the primary of b and c. */
class ScenariosTest {

    private static final long SEED = World.firstSeed();
    private static final long LONG_MILLIS = 30_000;

    private final World world = new World(SEED, 3);
    private final ModelNode a = world.nodes.get("a");
    private final ModelNode b = world.nodes.get("b");
    private final ModelNode c = world.nodes.get("c");

    @Test
    void staleStandbyWaitsAndSaysForWhom() {
        leaveOnlyStaleC();
        assertWaitsFor("a or b");
        b.up = true;
        world.awaitCommits();
        assertEquals(b, world.primary());
    }

    @Test
    void acceptedLossLetsTheLastCopyServeAndTheOthersRejoin() {
        assertThrows(DatabaseException.class, () -> world.planner.acceptLoss(world.state));
        leaveOnlyStaleC();
        world.promised.retainAll(c.server.log);
        world.store(world.planner.acceptLoss(world.state));
        world.awaitCommits();
        a.up = true;
        b.up = true;
        world.awaitReady();
        assertEquals(c, world.primary());
    }

    @Test
    void databaseThatBeginsWithoutANodeSurvivesTheLossOfItsFirstDisk() {
        World begun = new World(SEED, 3, Set.of("c"));
        begun.awaitCommits();
        assertEquals(2, begun.state.voters().size());
        begun.primary().restartWith(ModelNode.Disk.EMPTY);
        begun.awaitCommits();
        begun.nodes.get("c").up = true;
        begun.awaitReady();
        assertEquals(3, begun.state.voters().size());
    }

    @Test
    void emptiedDiskHasNoVote() {
        assertBHasNoVoteAfter(() -> b.restartWith(ModelNode.Disk.EMPTY));
    }

    @Test
    void diskFromBeforeTheLastStartHasNoVote() {
        b.die(true);
        b.up = true;
        world.awaitReady();
        assertBHasNoVoteAfter(() -> b.restartWith(b.olderDisk));
    }

    @Test
    void shortenedLogHasNoVote() {
        assertBHasNoVoteAfter(() -> b.restartWith(new ModelNode.Disk(b.load(), List.copyOf(c.server.log), true, false)));
    }

    @Test
    void shortenedLogOfThePrimaryHasNoVote() {
        leaveOnlyStaleC();
        a.restartWith(new ModelNode.Disk(a.load(), List.copyOf(c.server.log), true, false));
        world.run(LONG_MILLIS);
        assertWaitsFor("the former disk of a or b");
    }

    @Test
    void lastStandbyKeepsFollowingWithADamagedPageAndAFullDisk() {
        c.die(true);
        world.run(LONG_MILLIS);
        b.server.corrupt = true;
        b.pressure = DiskPressure.FULL;
        world.run(LONG_MILLIS);
        world.awaitCommits();
        assertTrue(b.server.corrupt);
        assertEquals(DiskPressure.FULL, world.status().room());
    }

    @Test
    void twoStandbysWithDamagedPagesAreCopiedOneAfterTheOther() {
        b.server.corrupt = true;
        c.server.corrupt = true;
        world.await("the fresh copies", () -> {
            assertTrue(world.state.voters().size() >= 2);
            return !b.server.corrupt && !c.server.corrupt;
        });
        world.awaitReady();
    }

    @Test
    void twoDamagedStandbysKeepTheirVotesWhileOneLacksRoom() {
        c.pressure = DiskPressure.LOW;
        world.run(LONG_MILLIS);
        world.storeServes = false;
        b.server.corrupt = true;
        c.server.corrupt = true;
        world.run(LONG_MILLIS);
        world.storeServes = true;
        world.run(LONG_MILLIS);
        assertEquals(3, world.state.voters().size());
    }

    @Test
    void damagedStandbyWithoutRoomForAFreshCopyMovesToAnotherNode() {
        world.addNode();
        c.pressure = DiskPressure.LOW;
        c.server.corrupt = true;
        world.await("the move", () -> world.state.places().equals(List.of("a", "b", "d")));
        world.awaitReady();
    }

    @Test
    void noCopyIsDiscardedWhileAllHaveDamagedPages() {
        world.nodes.values().forEach(node -> node.server.corrupt = true);
        world.run(LONG_MILLIS);
        assertTrue(a.server.corrupt && b.server.corrupt && c.server.corrupt);
        assertEquals(3, world.state.voters().size());
    }

    @Test
    void primaryThatRefusesAChangeStillProtectsItsDisk() {
        a.server.refusesChanges = true;
        world.define(Life.LIVE, NodeOrders.NONE);
        world.run(LONG_MILLIS);
        world.nodes.values().forEach(node -> node.pressure = DiskPressure.FULL);
        world.await("the limit", () -> a.server.writeLimit == DiskPressure.FULL);
    }

    @Test
    void copyThatHasNoRoomMovesToAnotherNode() {
        world.addNode();
        c.pressure = DiskPressure.LOW;
        c.restartWith(ModelNode.Disk.EMPTY);
        world.awaitReady();
        assertEquals(List.of("a", "b", "d"), world.state.places());
    }

    @Test
    void copyThatCannotFollowMovesToAnotherNode() {
        world.addNode();
        c.server.walledIn = true;
        world.awaitReady();
        assertEquals(List.of("a", "b", "d"), world.state.places());
    }

    @Test
    void copyWhoseBaseBackupsFailMovesToAnotherNode() {
        world.addNode();
        c.server.walledIn = true;
        c.restartWith(ModelNode.Disk.EMPTY);
        world.awaitReady();
        assertEquals(List.of("a", "b", "d"), world.state.places());
    }

    @Test
    void copyThatCrashesInEachReplayIsWaitedForAndBlocksNoAcceptedLoss() {
        c.server.crashesInReplay = true;
        a.die(true);
        world.run(LONG_MILLIS);
        assertWaitsFor("a or c");
        world.promised.retainAll(b.server.log);
        world.store(world.planner.acceptLoss(world.state));
        world.awaitCommits();
        assertEquals(b, world.primary());
    }

    @Test
    void electedCopyWhoseDiskTurnsReadOnlyIsReplaced() {
        world.store(world.planner.switchOver(world.state, "c"));
        world.await("the election", () -> world.status().primary().equals("c"));
        c.readOnly = true;
        world.awaitCommits();
        assertNotEquals(c, world.primary());
        c.readOnly = false;
        world.awaitReady();
    }

    @Test
    void storeThatIsOlderThanTheCopiesDecidesNothingUntilAPersonAgrees() {
        DatabaseState older = world.state;
        a.server.kill();
        world.awaitReady();
        world.nodes.values().forEach(node -> node.die(true));
        world.run(LONG_MILLIS);
        world.state = older;
        world.nodes.values().forEach(node -> node.up = true);
        world.run(LONG_MILLIS);
        assertEquals(Health.WAITING, world.status().health());
        world.store(world.planner.acceptLoss(world.state));
        world.awaitReady();
    }

    @Test
    void primaryWithAStandbyServesWithoutTheStore() {
        world.storeServes = false;
        c.die(true);
        world.run(LONG_MILLIS);
        world.awaitCommits();
        assertEquals(1, world.state.term().epoch());
    }

    @Test
    void primaryWithoutStandbysNeverCommitsAlone() {
        b.die(true);
        c.die(true);
        world.run(3 * World.REBUILD_AFTER_MILLIS);
        assertFalse(a.server.commitsAlone());
        assertWaitsFor("b or c");
    }

    @Test
    void stopOfTheCloudKeepsThePrimary() {
        world.nodes.values().forEach(node -> node.intent = Report.Intent.STOPS_WITH_CLOUD);
        for (ModelNode node : List.of(a, b, c)) {
            world.run(8_000);
            node.server.stop();
            node.die(true);
        }
        for (ModelNode node : List.of(c, b, a)) {
            world.run(8_000);
            node.up = true;
        }
        world.awaitReady();
        assertEquals(a, world.primary());
        assertEquals(0, world.state.failovers());
    }

    @Test
    void nodeMayLeaveWhenItsSuccessorServes() {
        a.intent = Report.Intent.LEAVES;
        world.await("the leave", () -> world.planner.orders(world.state).get("a").mayLeave());
        assertTrue(world.status().serves());
        assertNotEquals(a, world.primary());
        assertEquals(0, world.state.failovers());
    }

    @Test
    void switchoverTakesTheNamedStandbyButNoDrainedOne() {
        world.define(Life.LIVE, new NodeOrders(List.of("b"), List.of(), List.of()));
        assertThrows(DatabaseException.class, () -> world.planner.switchOver(world.state, "b"));
        world.store(world.planner.switchOver(world.state, "c"));
        world.awaitReady();
        assertEquals(c, world.primary());
    }

    @Test
    void copyWaitsForItsNodeBeforeItIsRebuiltElsewhere() {
        world.addNode();
        c.die(true);
        world.run(World.REBUILD_AFTER_MILLIS - 1_000);
        assertEquals(List.of("a", "b", "c"), world.state.places());
        world.awaitReady();
        assertEquals(List.of("a", "b", "d"), world.state.places());
        c.up = true;
        world.await("the erasure", () -> !c.server.hasData);
    }

    @Test
    void retiredPrimaryMovesWithoutEverHavingFewerThanThreeVoters() {
        world.addNode();
        world.define(Life.LIVE, new NodeOrders(List.of(), List.of("a"), List.of()));
        world.await("the move", () -> {
            assertTrue(world.state.voters().size() >= 3);
            return !a.server.hasData;
        });
        world.awaitReady();
        assertEquals(List.of("b", "c", "d"), world.state.places());
    }

    @Test
    void copiesGoWithoutSuccessorsOnlyIfAPersonAcceptsFewer() {
        List<String> two = List.of("a", "b");
        world.define(Life.LIVE, new NodeOrders(List.of(), two, List.of()));
        world.run(LONG_MILLIS);
        assertEquals(3, world.state.voters().size());
        world.define(Life.LIVE, new NodeOrders(List.of(), two, two));
        world.awaitReady();
        assertEquals(List.of("c"), world.state.places());
    }

    @Test
    void databaseThatBeginsWithoutANodeStopsWaitingWhenThatIsRemoved() {
        World begun = new World(SEED, 3, Set.of("c"));
        begun.awaitCommits();
        begun.define(Life.LIVE, new NodeOrders(List.of(), List.of("c"), List.of("c")));
        begun.awaitReady();
        assertEquals(2, begun.state.voters().size());
    }

    @Test
    void singleCopyGetsStandbysWithTheThirdNode() {
        World small = new World(SEED, 2);
        assertEquals(List.of("a"), small.state.places());
        small.addNode();
        small.awaitReady();
        assertEquals(3, small.state.voters().size());
    }

    @Test
    void primaryWithADamagedPageHandsOverAndIsCopiedAfresh() {
        a.server.corrupt = true;
        world.await("a sound copy", () -> !a.server.corrupt);
        world.awaitReady();
        assertNotEquals(a, world.primary());
    }

    @Test
    void pageThatIsBadOnAllCopiesIsNamedAndCausesNoEndlessSwitchovers() {
        for (int reads = 0; reads < 10; reads++) {
            world.primary().server.corrupt = true;
            world.run(LONG_MILLIS);
        }
        assertTrue(world.state.term().epoch() <= 4);
        assertTrue(world.status().problems().getFirst().contains("even after a fresh copy"));
    }

    @Test
    void oneFullDiskStopsItsCopyAndTwoStopTheWrites() {
        a.pressure = DiskPressure.FULL;
        world.run(LONG_MILLIS);
        assertEquals(Health.DEGRADED, world.status().health());
        assertEquals(DiskPressure.AMPLE, world.status().room());
        b.pressure = DiskPressure.LOW;
        world.run(LONG_MILLIS);
        assertEquals(DiskPressure.LOW, world.status().room());
    }

    @Test
    void deletedDatabaseIsErasedAlsoOnANodeThatComesBack() {
        c.die(true);
        world.define(Life.DELETED, NodeOrders.NONE);
        world.define(Life.LIVE, NodeOrders.NONE);
        world.run(LONG_MILLIS);
        c.up = true;
        world.await("the erasure", () -> world.nodes.values().stream().noneMatch(node -> node.server.hasData));
        assertEquals(Health.DELETED, world.status().health());
    }

    private void leaveOnlyStaleC() {
        c.die(true);
        world.run(LONG_MILLIS);
        a.die(true);
        b.die(true);
        c.up = true;
        world.run(LONG_MILLIS);
    }

    private void assertBHasNoVoteAfter(Runnable damage) {
        leaveOnlyStaleC();
        damage.run();
        world.run(LONG_MILLIS);
        assertWaitsFor("a or the former disk of b");
        a.up = true;
        world.awaitReady();
    }

    private void assertWaitsFor(String whom) {
        assertEquals(Health.WAITING, world.status().health(), () -> world.describe("it does not wait"));
        assertTrue(world.status().problems().getFirst().startsWith("It waits for " + whom + ","), world.status()::toString);
    }
}
