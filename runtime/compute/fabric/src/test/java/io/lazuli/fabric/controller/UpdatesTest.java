package io.lazuli.fabric.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.CallableRoles;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.EntityOptions;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.testsupport.TestSeed;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What updates promise, on a {@link SimulatedFleet} whose controller dies after every event. */
class UpdatesTest {

    private static final RoleSpec WEB = Samples.webRole("web", 3);
    private static final RoleSpec WORKER = Samples.role("worker", 7);

    private SimulatedFleet cloud = new SimulatedFleet(3, WEB, WORKER);

    private void requireAvailability() {
        cloud.checkAtEachTick(() -> {
            assertEquals(3, cloud.serving("web", false).size(), "every web instance serves");
            assertTrue(cloud.serving("worker", false).size() >= 6, "one worker at most is unavailable");
        });
    }

    private void assertRuns(String digest) {
        cloud.settle();
        assertEquals(Collections.nCopies(3, digest), cloud.serving("web", false));
        assertEquals(Collections.nCopies(7, digest), cloud.serving("worker", false));
    }

    private void updateUntilPause(int domains) {
        cloud.start(Cause.DEPLOY, "v2", new UpdatePolicy(domains, 2_000, 0), List.of(WEB, WORKER));
        cloud.settle();
    }

    private static RoleSpec withOptions(RoleSpec role, RoleKind kind, int maxUnavailable, int beforeUpdate) {
        return new RoleSpec(role.name(), kind, "", role.isolation(), 128, 0, Map.of(), role.instances(),
                new RoleOptions(List.of(), "", 0, 0, List.of(), true, maxUnavailable, beforeUpdate, JobOptions.DEFAULT));
    }

    private String restart(String requestId, String role) {
        String refusal = cloud.ask(
                new DeploymentRequest.StartRestart(HistoryEntry.FOR_RESTART + requestId, role, UpdatePolicy.DEFAULT));
        cloud.settle();
        return refusal;
    }

    @Test
    void aRestartReplacesTheInstancesOfItsRolesOnceAndKeepsThemAvailable() {
        requireAvailability();
        Set<CopyId> first = cloud.copies();
        restart("web", "web");
        Set<CopyId> second = cloud.copies();
        assertEquals(7, second.stream().filter(first::contains).count());
        restart("web", "web");
        assertEquals(second, cloud.copies());
        restart("all", "");
        assertRuns("v1");
        assertTrue(Collections.disjoint(second, cloud.copies()));
        assertEquals("deployment 'shop' has no role 'none'", restart("none", "none"));
    }

    @Test
    void restartsLeaveTheWayBackOpen() {
        cloud.start(Cause.DEPLOY, "v2");
        cloud.settle();
        for (int round = 0; round < 12; round++) {
            restart("round-" + round, "web");
        }
        assertEquals(14, cloud.state().versions().number());
        assertEquals(1, cloud.state().versions().previous());
    }

    @Test
    void theHistoryKeepsWhyAFirstVersionFailedUnlessItComesUp() {
        noteFirstStart(InstanceState.CYCLING, 3, 0);
        noteFirstStart(InstanceState.FAILED, 5, 86_400_000);
        assertEquals("", cloud.lastEntry().error());
        noteFirstStart(InstanceState.FAILED, 5, 0);
        noteFirstStart(InstanceState.READY, 5, FirstStartEvaluator.MIN_READY_MILLIS - 1);
        assertEquals("web/0 has failed: no module", cloud.lastEntry().error());
        noteFirstStart(InstanceState.READY, 5, FirstStartEvaluator.MIN_READY_MILLIS);
        assertEquals("", cloud.lastEntry().error());

        noteFirstStart(InstanceState.FAILED, 5, 0);
        cloud.start(Cause.DEPLOY, "v2");
        assertRuns("v2");
        noteFirstStart(InstanceState.READY, 0, FirstStartEvaluator.MIN_READY_MILLIS);
        assertEquals("web/0 has failed: no module", cloud.state().versions().history().getFirst().error());
    }

    @Test
    void aNoteOfTheFirstStartIsToldFromOtherChanges() {
        DeploymentState before = cloud.state();
        assertFalse(before.hasOnlyNotedFirstStartSince(before));
        noteFirstStart(InstanceState.FAILED, 5, 0);
        DeploymentState noted = cloud.state();
        assertTrue(noted.hasOnlyNotedFirstStartSince(before));
        cloud.ask(new DeploymentRequest.RestartInstance("web", 0));
        assertFalse(cloud.state().hasOnlyNotedFirstStartSince(noted));
    }

    private void noteFirstStart(InstanceState state, int failures, long nowMillis) {
        new FirstStartEvaluator(300_000)
                .judge(cloud.state(), spec -> new CopyObservation(Optional.of(Samples.node(1)), true, Optional.of(
                new InstanceStatus(spec.key(), spec.generation(), state, failures, 0, "no module", 0, 0, failures)), ""),
                nowMillis).ifPresent(cloud::ask);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anUpdateKeepsAllWebInstancesServingAndStopsOneWorkerAtATime(int nodes) {
        cloud = new SimulatedFleet(nodes, WEB, WORKER);
        requireAvailability();
        cloud.start(Cause.DEPLOY, "v2");
        assertRuns("v2");
        assertEquals(10, cloud.copies().size());
        assertEquals(Outcome.SUCCEEDED, cloud.lastEntry().outcome());
    }

    @Test
    void maxUnavailableSaysHowManyWorkersOfADomainStopTogether() {
        cloud.start(Cause.DEPLOY, "v2", UpdatePolicy.DEFAULT, List.of(WEB, withOptions(WORKER, RoleKind.WORKER, 2, 0)));
        cloud.tick(1);
        assertEquals(5, cloud.serving("worker", false).size());
        assertRuns("v2");
    }

    @ParameterizedTest
    @CsvSource({"crashing, failed 3 times", "hanging, not healthy within 60 s", "unfetchable, could not be started"})
    void aBadVersionPutsItselfBackWithItsOwnError(String digest, String finding) {
        Set<CopyId> before = cloud.copies();
        requireAvailability();
        cloud.start(Cause.DEPLOY, digest);
        assertRuns("v1");
        assertEquals(before, cloud.copies());
        assertEquals(Outcome.FAILED, cloud.lastEntry().outcome());
        assertTrue(cloud.lastEntry().error().matches("web/0 .*" + finding + ".*: " + digest), cloud.lastEntry().error());
        assertEquals(Set.of("v1"), cloud.state().packagesNeeded());
    }

    @Test
    void anUpdateThatHasStoredANewEventStopsAndCanBeReplaced() {
        RoleSpec carts = withOptions(Samples.role("cart", 2), RoleKind.ENTITY, 0, 0);
        cloud = new SimulatedFleet(3, carts);
        cloud.start(Cause.DEPLOY, SimulatedFleet.CRASHING);
        assertEquals("", cloud.ask(new DeploymentRequest.NoteNewEventType(SimulatedFleet.CRASHING, "shop.Paid")));
        cloud.settle();
        assertTrue(cloud.lastEntry().error().matches(".*failed 3 times.*cannot read the stored shop.Paid.*"));
        assertEquals(List.of("v1", "v1"), cloud.serving("cart", false));
        CallableRole role = CallableRoles.of(cloud.state()).iterator().next();
        assertFalse(role.mayServe(0, OptionalLong.of(role.generation())), "a key goes back to old code");
        assertTrue(role.mayServe(role.generation(), OptionalLong.of(0)));
        assertTrue(cloud.start(Cause.DEPLOY, "v1").contains("cannot be undone"));
        assertEquals("", cloud.start(Cause.DEPLOY, "v3"));
        cloud.settle();
        assertEquals(List.of("v3", "v3"), cloud.serving("cart", false));
        assertEquals(Outcome.FAILED, cloud.state().versions().history().get(1).outcome());
    }

    @Test
    void anUpdateThatIsBeingUndoneMayStoreNoNewEvent() {
        updateUntilPause(1);
        cloud.cancel();
        assertTrue(cloud.ask(new DeploymentRequest.NoteNewEventType("v2", "shop.Paid")).contains("lacks shop.Paid"));
        assertRuns("v1");
    }

    @Test
    void aDeadNodeDoesNotCondemnAGoodVersion() {
        cloud.start(Cause.DEPLOY, "v2", new UpdatePolicy(0, 2_000, 5_000), List.of(WEB, WORKER));
        cloud.tick(1);
        cloud.silence(1);
        cloud.tick(60);
        assertEquals(Outcome.RUNNING, cloud.lastEntry().outcome());
        cloud.removeNode(1);
        assertRuns("v2");
    }

    @Test
    void newCodeThatEndsItsNodeIsBadAtOnce() {
        cloud.start(Cause.DEPLOY, "v2");
        cloud.ask(new DeploymentRequest.NoteNodeEnded("worker", 0, cloud.state().revision(), "node-2", 5));
        assertRuns("v1");
        assertEquals("worker/0 ended node-2 by System.exit", cloud.lastEntry().error());
    }

    @Test
    void instancesForWhichThereIsNoRoomDoNotCondemnAVersion() {
        cloud = new SimulatedFleet(1, WEB.withInstances(66));
        cloud.start(Cause.DEPLOY, "v2");
        cloud.settle();
        assertEquals(Collections.nCopies(64, "v2"), cloud.serving("web", false));
    }

    @Test
    void aNewRoleTakesItsRoutesOnlyWhenTheUpdateHasSucceeded() {
        RoleSpec api = Samples.webRole("api", 1);
        cloud.start(Cause.DEPLOY, "v2", UpdatePolicy.DEFAULT, List.of(WEB, api));
        assertEquals(List.of(), WebRoles.served(cloud.state()).getLast().routes());
        cloud.settle();
        assertEquals(api.options().routes(), WebRoles.served(cloud.state()).getLast().routes());
    }

    @ParameterizedTest
    @EnumSource(names = {"DEPLOY", "STAGE"})
    void gatewaysPassOnOnlyCommandsThatEveryRunningVersionAllows(Cause cause) {
        cloud = new SimulatedFleet(3, WEB, entity("Get", "Old"));
        cloud.start(cause, "v2", UpdatePolicy.DEFAULT, List.of(WEB, entity("Get", "New")));
        if (cause == Cause.STAGE) {
            cloud.settle();
            assertEquals(List.of("Get", "Old"), commands());
            cloud.swap();
        }
        assertEquals(cause == Cause.STAGE ? List.of() : List.of("Get"), commands());
        cloud.settle();
        assertEquals(List.of("Get", "New"), commands());
    }

    private static RoleSpec entity(String... http) {
        return new RoleSpec("cart", RoleKind.ENTITY, "", WEB.isolation(), 128, 0, Map.of(), 2,
                RoleOptions.NONE.with("entity", new EntityOptions(List.of(http), "", 1_000, 1, false)));
    }

    private List<String> commands() {
        return WebRoles.served(cloud.state()).stream().flatMap(role -> role.commands().stream()).toList();
    }

    @Test
    void aPausedUpdateWaitsUntilItIsResumed() {
        updateUntilPause(1);
        cloud.tick(20);
        assertEquals(List.of("v2", "v1", "v1", "v1", "v1", "v2", "v1"), cloud.serving("worker", false));
        assertTrue(cloud.start(Cause.DEPLOY, "v3").contains("lazuli resume shop"));
        assertEquals("", cloud.start(Cause.DEPLOY, "v2"), "the same command follows its update");
        cloud.ask(new DeploymentRequest.ResumeUpdate(2));
        assertRuns("v2");
    }

    @Test
    void aCancelledUpdateGoesBackAsGentlyAsItCame() {
        requireAvailability();
        updateUntilPause(4);
        cloud.cancel();
        assertRuns("v1");
        assertEquals(Outcome.CANCELLED, cloud.lastEntry().outcome());
    }

    @Test
    void aCountGivenDuringAnUpdateOutlivesItsUndoing() {
        updateUntilPause(1);
        cloud.ask(new DeploymentRequest.Scale(Map.of("web", 6)));
        cloud.cancel();
        cloud.settle();
        assertEquals(Collections.nCopies(6, "v1"), cloud.serving("web", false));
        assertEquals(Map.of("web", 6), cloud.state().current().overrides().counts());
    }

    @Test
    void onlyRolesThatChangeAreRestarted() {
        Set<CopyId> kept = new HashSet<>(cloud.copies());
        cloud.start(Cause.SET, "v1", UpdatePolicy.DEFAULT, List.of(WEB, withOptions(WORKER, RoleKind.WORKER, 0, 0)));
        cloud.settle();
        kept.retainAll(cloud.copies());
        assertEquals(List.of("web", "web", "web"), kept.stream().map(copy -> copy.key().role()).toList());
    }

    @Test
    void aStagedVersionHasNoWorkersAndSwapsAtOnceInBothDirections() {
        requireAvailability();
        cloud.start(Cause.STAGE, "v2");
        assertRuns("v1");
        assertEquals(13, cloud.copies().size());
        assertTrue(cloud.start(Cause.DEPLOY, "v3").contains("--discard"));
        for (String digest : List.of("v2", "v1")) {
            assertEquals(Collections.nCopies(3, digest), cloud.serving("web", true));
            cloud.swap();
            assertEquals(Collections.nCopies(3, digest), cloud.serving("web", false));
            assertRuns(digest);
        }
        cloud.swap();
        cloud.tick(12);
        cloud.cancel();
        assertEquals(Collections.nCopies(3, "v1"), cloud.serving("web", false));
        assertRuns("v1");
    }

    @Test
    void nothingNewStartsBeforeItsMigrationHasSucceededAlsoAtTheFirstDeploy() {
        cloud = new SimulatedFleet(3, withOptions(Samples.role("migrate", 0), RoleKind.JOB, 0, 1), WEB, WORKER);
        assertEquals(Set.of(), cloud.copies());
        cloud.ask(new DeploymentRequest.AdvanceUpdate(cloud.state().revision()));
        assertRuns("v1");
        Set<CopyId> before = cloud.copies();
        cloud.checkAtEachTick(() -> assertEquals(before, cloud.copies()));
        cloud.start(Cause.DEPLOY, "v2");
        cloud.tick(10);
        cloud.ask(new DeploymentRequest.AbortUpdate(2, "no such table"));
        assertRuns("v1");
    }

    @Test
    void failedUpdatesNeverPushTheWayBackOutOfTheHistory() {
        for (int version = 2; version < 20; version++) {
            cloud.start(Cause.DEPLOY, version < 4 ? "v" + version : SimulatedFleet.CRASHING);
            cloud.settle();
        }
        assertEquals(10, cloud.state().versions().history().size());
        assertEquals(Set.of("v2", "v3"), cloud.state().packagesNeeded());
    }

    @Test
    void whateverHappensIdsStayUniqueAndInTheEndOneGoodVersionRuns() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 30; round++) {
            for (int event = 0; event < 10; event++) {
                disturb(random);
                cloud.tick(random.nextInt(8));
            }
            cloud.settle();
            assertEquals(cloud.state().desiredCopies().stream().map(copy -> copy.spec().copy()).collect(Collectors.toSet()),
                    cloud.copies());
            cloud.state().roles().forEach(role -> assertEquals(
                    Collections.nCopies(role.instances(), cloud.state().packageDigest()), cloud.serving(role.name(), false)));
        }
    }

    private void disturb(Random random) {
        String digest = random.nextInt(4) == 0 ? SimulatedFleet.CRASHING : "v" + random.nextInt(3);
        String role = random.nextBoolean() ? "web" : "worker";
        switch (random.nextInt(8)) {
            case 0, 1 -> cloud.start(random.nextBoolean() ? Cause.DEPLOY : Cause.STAGE, digest, UpdatePolicy.DEFAULT,
                    List.of(WEB, Samples.role(random.nextBoolean() ? "worker" : "other", random.nextInt(8))));
            case 2 -> cloud.swap();
            case 3 -> cloud.cancel();
            case 4 -> cloud.ask(new DeploymentRequest.Scale(Map.of(role, 1 + random.nextInt(8))));
            case 5 -> cloud.ask(new DeploymentRequest.RestartInstance(role, random.nextInt(3)));
            case 6 -> cloud.ask(new DeploymentRequest.DiscardStaged());
            default -> {
                int node = 1 + random.nextInt(3);
                cloud.removeNode(node);
                cloud.addNode(node);
            }
        }
    }
}
