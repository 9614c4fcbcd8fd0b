package io.lazuli.fleet.upgrade;

import static io.lazuli.fleet.upgrade.SimulatedCloud.NEW;
import static io.lazuli.fleet.upgrade.SimulatedCloud.OLD;
import static io.lazuli.fleet.upgrade.SimulatedCloud.TIMEOUT_SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.fleet.upgrade.Rollout.Phase;
import io.lazuli.fleet.upgrade.Rollout.StepState;
import io.lazuli.fleet.upgrade.UpgradeState.Upgrade;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class RolloutTest {

    private static final int FAULTY_ROUNDS = 25;
    private static final int FAULT_KINDS = 16;

    private final SimulatedCloud cloud = new SimulatedCloud();
    private final SimulatedCloud.Machine second = cloud.machines.get(1);

    @Test
    void theLevelIsHeldUntilADayAfterTheLastNode() {
        upgrade();
        assertRefused("RolloutRunning", () -> finish(true));
        assertEquals(Phase.DONE, cloud.settle().phase());
        assertEquals(List.of(NEW, NEW, NEW), cloud.versions());

        cloud.clock.advanceMillis(UpgradeState.HOLD.minusMinutes(1).toMillis());
        cloud.round();
        assertEquals("2.0", cloud.read().upgrade().version());
        cloud.clock.advanceMillis(Duration.ofMinutes(1).toMillis());
        cloud.round();
        assertRefused("NoUpgrade", this::rollBack);
    }

    @Test
    void itStopsAtTheFirstNodeThatFallsBackAndTheSameArchiveGoesOn() {
        second.failsTrials = true;
        upgrade();
        assertEquals(List.of("b"), cloud.settle().nodesIn(StepState.FAILED));
        assertEquals(List.of(NEW, OLD, OLD), cloud.versions());
        cloud.clock.advanceMillis(2 * UpgradeState.HOLD.toMillis());
        cloud.round();
        assertRefused("UpgradeStopped", () -> finish(false));
        assertRefused("UpgradeOpen",
                () -> cloud.orders.begin(new UpgradeApi.BeginUpgrade(null, "other", false, 60, List.of())));

        second.failsTrials = false;
        upgrade();
        cloud.settle();
        assertEquals(List.of("a", "b", "b", "c"), cloud.restarts);
    }

    @Test
    void theRefusalOfOneNodeChangesNoNodeAndHoldsNothing() {
        second.refusal = "no room";
        upgrade();
        assertEquals("b refuses: no room", cloud.settle().detail());
        assertEquals(List.of(), cloud.restarts);
        assertNull(cloud.read().upgrade());
    }

    @Test
    void rootAndACloudThatIsNotWholeAreRefused() {
        cloud.missingCopies = List.of("the database shop is not ready");
        assertRefused(UpgradeApi.NOT_WHOLE, this::upgrade);
        assertRefused(UpgradeApi.NOT_WHOLE, () -> restart("one", null));
        assertRefused("NodeNotFound", () -> restart("one", "d"));
        cloud.ofRoot = List.of("c");
        assertRefused("NodeRunsAsRoot", this::upgrade);
    }

    @Test
    void noFurtherNodeStopsWhileCopiesAreMissing() {
        upgrade();
        cloud.runUntil(() -> !cloud.restarts.isEmpty());
        cloud.missingCopies = List.of("a lacks chunks");
        assertEquals("the cloud was not whole within 600 s: a lacks chunks", cloud.settle().detail());
        assertEquals(List.of("a"), cloud.restarts);
    }

    @Test
    void aRollbackInterruptsAnUpgradeBetweenTwoNodes() {
        upgrade();
        cloud.runUntil(second::onTrial);
        assertRefused(UpgradeApi.NODE_RESTARTING, this::rollBack);
        cloud.missingCopies = List.of("b lacks chunks");
        cloud.runUntil(() -> !second.onTrial());
        rollBack();
        cloud.missingCopies = List.of();
        cloud.settle();
        assertEquals(List.of("a", "b", "b", "a"), cloud.restarts);
        assertEquals(List.of(OLD, OLD, OLD), cloud.versions());
        assertNull(cloud.read().upgrade());
    }

    @Test
    void aForcedRollbackLeavesAVersionThatNeverBecomesWhole() {
        upgrade();
        cloud.settle();
        UpgradeState done = cloud.read();
        upgrade();
        assertEquals(done, cloud.read());
        cloud.missingCopies = List.of("the database shop is not ready");
        rollBack();
        assertEquals(Phase.STOPPED, cloud.settle().phase());
        cloud.orders.rollBack(new UpgradeApi.RollBackUpgrade(null, true, TIMEOUT_SECONDS));
        cloud.settle();

        assertEquals(List.of(OLD, OLD, OLD), cloud.versions());
    }

    @Test
    void aRestartStopsAtTheFirstNodeThatStaysAwayAndIsNotRepeated() {
        second.staysOff = true;
        restart("one", null);
        assertEquals("b did not come back within 600 s", cloud.settle().detail());
        second.on = true;
        restart("one", null);
        cloud.settle();
        assertEquals(List.of("a", "b"), cloud.restarts);
    }

    @Test
    void aRestartLeavesTheOpenUpgradeAsItIs() {
        upgrade();
        cloud.settle();
        Upgrade open = cloud.read().upgrade();
        restart("one", "b");
        assertEquals(List.of("b"), cloud.settle().nodesIn(StepState.DONE));
        assertEquals(open, cloud.read().upgrade());
    }

    @Test
    void theTimeOfAPowerCutDoesNotCount() {
        upgrade();
        cloud.round();
        cloud.clock.advanceMillis(Duration.ofDays(2).toMillis());
        cloud.machines.forEach(SimulatedCloud.Machine::boot);
        assertEquals(Phase.DONE, cloud.settle().phase());
    }

    @Test
    void crashesAndLostAnswersNeverLoseTheWayBack() {
        for (int fault = 0; fault < FAULTY_ROUNDS * FAULT_KINDS; fault++) {
            withFault(fault, this::upgrade);
            assertEquals(List.of(NEW, NEW, NEW), cloud.versions());
            withFault(fault, this::rollBack);
            assertEquals(List.of(OLD, OLD, OLD), cloud.versions());
            assertNull(cloud.read().upgrade());
        }
    }

    @Test
    void errorsForAMissingLevelNameFinish() {
        assertTrue(NodeUpgrades.namingFinish(ApiException.nodesTooOld("things", 24)).getMessage().contains("upgrade finish"));
        assertEquals("wrong", NodeUpgrades.namingFinish(ApiException.invalid("wrong")).getMessage());
    }

    /** The number selects a round, the machines that crash before it, and whether its first write loses its answer. */
    private void withFault(int fault, Runnable order) {
        for (int rounds = 0; rounds == 0 || cloud.read().rollout().phase() != Phase.DONE; rounds++) {
            assertTrue(rounds < 10_000, () -> cloud.read().toString());
            if (!cloud.read().active()) {
                order.run();
            }
            BitSet kinds = BitSet.valueOf(new long[] {rounds == fault / FAULT_KINDS ? fault % FAULT_KINDS : 0});
            kinds.get(0, cloud.machines.size()).stream().forEach(index -> cloud.machines.get(index).boot());
            cloud.losesAnswer = kinds.get(cloud.machines.size());
            try {
                cloud.round();
            } catch (CancellationException lost) {
                assertTrue(cloud.losesAnswer);
            }
            cloud.losesAnswer = false;
        }
    }

    private void upgrade() {
        cloud.orders.begin(new UpgradeApi.BeginUpgrade(null, NEW, false, TIMEOUT_SECONDS, List.of()));
    }

    private void rollBack() {
        cloud.orders.rollBack(new UpgradeApi.RollBackUpgrade(null, false, TIMEOUT_SECONDS));
    }

    private void restart(String id, String node) {
        cloud.orders.restart(new UpgradeApi.RestartNodes(id, node, TIMEOUT_SECONDS));
    }

    private void finish(boolean force) {
        cloud.orders.finish(new UpgradeApi.FinishUpgrade(force, List.of()));
    }

    private static void assertRefused(String code, Executable order) {
        assertEquals(code, assertThrows(ApiException.class, order).code());
    }
}
