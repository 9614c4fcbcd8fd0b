package io.lazuli.fleet.upgrade;

import static io.lazuli.fleet.upgrade.SimulatedCloud.NEW;
import static io.lazuli.fleet.upgrade.SimulatedCloud.OLD;
import static io.lazuli.fleet.upgrade.SimulatedCloud.TIMEOUT_SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.fleet.upgrade.Rollout.Phase;
import io.lazuli.service.DeploymentInstances.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** How upgrades, their end, rollbacks and restarts treat the applications. */
class UpgradeApplicationsTest {

    private static final String NOT_READY = "the deployment shop is not Ready";

    private final SimulatedCloud cloud = new SimulatedCloud();

    UpgradeApplicationsTest() {
        cloud.clock.advanceMillis(Duration.ofHours(1).toMillis());
        shopRuns("a", () -> "Ready");
    }

    @Test
    void anUpgradeStopsAtTheNodeThatBreaksADeploymentUntilItIsIgnored() {
        shopFailsWithTheNewVersionOf(1);
        long beganMillis = cloud.clock.epochMillis();
        upgrade();
        assertStoppedAt(List.of(NEW, NEW, OLD));
        assertTrue(cloud.clock.epochMillis() - beganMillis < TIMEOUT_SECONDS * 1_000L, "a Failed instance ends the wait early");
        assertTrue(problem().contains("(web/0 is Failed)") && problem().contains("--ignore shop"), problem());

        upgrade("other");
        assertStoppedAt(List.of(NEW, NEW, OLD));

        upgrade("shop");
        assertEquals(Phase.DONE, cloud.settle().phase());
        assertEquals(List.of("a", "b", "c"), cloud.restarts);
        assertEquals(List.of("other", "shop"), cloud.orders.status().upgrade().ignored());
        finish(false);
        assertEquals(ApplicationBaseline.empty(NEW), cloud.baseline(NEW));
    }

    @Test
    void theLastNodeIsCheckedTooAndTheBaselineOutlivesAllProcesses() {
        shopFailsWithTheNewVersionOf(2);
        upgrade();
        cloud.runUntil(this::waitsForShop);
        cloud.machines.forEach(SimulatedCloud.Machine::boot);
        assertStoppedAt(List.of(NEW, NEW, NEW));
        assertTrue(problem().contains("is not Ready again"), problem());
        assertEquals("UpgradeStopped", assertThrows(ApiException.class, () -> finish(false)).code());
    }

    @Test
    void aRunningUpgradeTakesDeploymentsToIgnore() {
        shopFailsWithTheNewVersionOf(0);
        upgrade();
        cloud.runUntil(this::waitsForShop);
        upgrade("shop");
        assertEquals(Phase.DONE, cloud.settle().phase());
    }

    @Test
    void aSlowStarterHasTheWholeTimeout() {
        long readyAtMillis = cloud.clock.epochMillis() + (TIMEOUT_SECONDS - 60) * 1_000L;
        shopRuns("a", () -> cloud.restarts.isEmpty() || cloud.clock.epochMillis() > readyAtMillis ? "Ready" : "Starting");
        upgrade();
        assertEquals(Phase.DONE, cloud.settle().phase());
        assertTrue(cloud.clock.epochMillis() > readyAtMillis);
    }

    @Test
    void aDeploymentThatHadFailedBeforeHoldsNothingUp() {
        shopRuns("a", () -> "Failed");
        upgrade();
        assertEquals(Phase.DONE, cloud.settle().phase());
        finish(false);
    }

    @Test
    void applicationsOfUnknownStateHoldTheUpgradeUp() {
        upgrade();
        cloud.runUntil(() -> !cloud.restarts.isEmpty());
        cloud.instances = () -> {
            throw new IllegalStateException("the controller does not answer");
        };
        cloud.runUntil(() -> cloud.read().rollout().detail().equals("the state of the applications is not known"));
        assertEquals(List.of("a"), cloud.restarts);
        rollBack();
    }

    @Test
    void neitherARestartNorARollbackWaitsForApplications() {
        shopFailsWithTheNewVersionOf(0);
        upgrade();
        cloud.settle();
        cloud.orders.restart(new UpgradeApi.RestartNodes(null, null, TIMEOUT_SECONDS));
        assertEquals(Phase.DONE, cloud.settle().phase());

        upgrade("other");
        cloud.runUntil(this::waitsForShop);
        shopRuns("a", () -> "Failed");
        rollBack();
        assertEquals(ApplicationBaseline.empty(NEW), cloud.baseline(NEW));
    }

    @Test
    void finishIsRefusedUntilTheDeploymentIsReadyOrIgnored() {
        upgrade();
        cloud.settle();
        shopRuns("a", () -> "Starting");
        assertEquals(UpgradeApi.APPLICATION_NOT_READY, assertThrows(ApiException.class, () -> finish(false)).code());
        shopRuns("a", () -> "Failed");
        ApiException refusal = assertThrows(ApiException.class, () -> finish(false, "other"));
        assertEquals(UpgradeApi.APPLICATION_FAILED, refusal.code());
        assertTrue(refusal.getMessage().contains(NOT_READY), refusal.getMessage());
        finish(false, "shop");
    }

    @Test
    void aForcedFinishChecksNothing() {
        upgrade();
        cloud.settle();
        shopRuns("a", () -> "Failed");
        finish(true);
    }

    @Test
    void theEndOfTheHoldStopsTheUpgradeAndKeepsTheWayBackAlsoAfterARestart() {
        upgrade();
        cloud.settle();
        cloud.orders.restart(new UpgradeApi.RestartNodes(null, "b", TIMEOUT_SECONDS));
        cloud.settle();
        shopRuns("a", () -> "Failed");
        cloud.clock.advanceMillis(UpgradeState.HOLD.toMillis());
        cloud.runUntil(() -> !problem().isEmpty());
        assertTrue(problem().contains(NOT_READY), problem());

        shopRuns("a", () -> "Ready");
        cloud.round();
        rollBack();
    }

    @Test
    void theEndOfTheHoldWaitsForApplicationsThatStart() {
        upgrade();
        cloud.settle();
        shopRuns("a", () -> "Starting");
        cloud.clock.advanceMillis(2 * UpgradeState.HOLD.toMillis());
        cloud.round();
        cloud.round();
        assertEquals("", problem());

        shopRuns("a", () -> "Ready");
        cloud.round();
        assertNull(cloud.read().upgrade());
    }

    @Test
    void theFirstNewNodeHoldsBackOldOnesThatCheckNothing() {
        cloud.oldIgnoresApplications = true;
        shopFailsWithTheNewVersionOf(0);
        upgrade();
        assertStoppedAt(List.of(NEW, OLD, OLD));
        assertTrue(problem().contains("has not recorded what was Ready"), problem());
        upgrade();
        assertStoppedAt(List.of(NEW, OLD, OLD));

        cloud.failures = epochMillis -> Set.of("shop/web/0");
        upgrade();
        assertEquals(Phase.DONE, cloud.settle().phase());
    }

    @Test
    void aFailureFromBeforeAVersionThatRecordsNothingHoldsNothingUp() {
        cloud.oldIgnoresApplications = true;
        cloud.failures = epochMillis -> epochMillis == SimulatedCloud.STAGED_AT_MILLIS ? Set.of("shop/web/0") : Set.of();
        // Its first start with the new version is Ready for a moment.
        cloud.instances = () -> List.of(new Instance("shop", 1, 1, "web", 0, "a",
                cloud.restarts.size() == 1 ? "Ready" : "Failed", cloud.clock.epochMillis(), 0, false));
        upgrade();
        assertEquals(Phase.DONE, cloud.settle().phase());
        finish(false);
    }

    @Test
    void anEarlierFailureExcusesNoOtherRole() {
        cloud.oldIgnoresApplications = true;
        cloud.failures = epochMillis -> Set.of("shop/work/0");
        shopFailsWithTheNewVersionOf(0);
        upgrade();
        assertStoppedAt(List.of(NEW, OLD, OLD));
    }

    @Test
    void aNewNodeRecordsTheBaselineForAnOldSuccessor() {
        cloud.oldIgnoresApplications = true;
        shopFailsWithTheNewVersionOf(2);
        upgrade();
        assertStoppedAt(List.of(NEW, NEW, NEW));
        assertTrue(problem().contains("is not Ready again"), problem());
    }

    private void shopRuns(String node, Supplier<String> state) {
        cloud.instances = () -> List.of(new Instance("shop", 1, 1, "web", 0, node, state.get(), 0, 0, false));
    }

    private void shopFailsWithTheNewVersionOf(int machine) {
        String node = cloud.machines.getFirst().nodes().get(machine);
        shopRuns(node, () -> cloud.versions().get(machine).equals(NEW) ? "Failed" : "Ready");
    }

    private boolean waitsForShop() {
        return cloud.read().active() && cloud.read().rollout().detail().contains(NOT_READY);
    }

    private void assertStoppedAt(List<String> versions) {
        assertEquals(Phase.STOPPED, cloud.settle().phase());
        assertEquals(versions, cloud.versions());
        assertTrue(problem().contains(NOT_READY), problem());
    }

    private String problem() {
        assertNotNull(cloud.read().upgrade(), "the level is held");
        return cloud.read().upgrade().problem();
    }

    private void upgrade(String... ignored) {
        cloud.orders.begin(new UpgradeApi.BeginUpgrade(null, NEW, false, TIMEOUT_SECONDS, List.of(ignored)));
    }

    private void finish(boolean force, String... ignored) {
        assertNull(cloud.orders.finish(new UpgradeApi.FinishUpgrade(force, List.of(ignored))).upgrade());
    }

    private void rollBack() {
        cloud.orders.rollBack(new UpgradeApi.RollBackUpgrade(null, false, TIMEOUT_SECONDS));
        assertEquals(Phase.DONE, cloud.settle().phase());
        assertEquals(List.of(OLD, OLD, OLD), cloud.versions());
    }
}
