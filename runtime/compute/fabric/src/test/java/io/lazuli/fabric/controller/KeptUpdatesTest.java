package io.lazuli.fabric.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which failed updates are kept while no version has come up, and which are undone all the same. */
class KeptUpdatesTest {

    private static final String GOOD = "good";
    private static final String BAD = SimulatedFleet.CRASHING;
    private static final RoleSpec RELEASE = new RoleSpec(
            "release", RoleKind.JOB, "", Isolation.PROCESS, 16, 0, Map.of(), 0, RoleOptions.NONE.withBeforeUpdate(1));

    private SimulatedFleet cloud;
    private int changes;

    /** Each call gives other settings, so that the role's instances are replaced. */
    private RoleSpec role(String name, RoleKind kind, String code) {
        return new RoleSpec(
                name, kind, "", Isolation.PROCESS, 16, 0, Map.of("code", code, "change", "" + changes++), 3, RoleOptions.NONE);
    }

    private RoleSpec web(String code) {
        return role("web", RoleKind.WEB, code);
    }

    private RoleSpec worker(String code) {
        return role("worker", RoleKind.WORKER, code);
    }

    private void deploy(RoleSpec... roles) {
        cloud = new SimulatedFleet(3, roles);
    }

    private void markFirstVersion() {
        cloud.ask(new DeploymentRequest.NoteFirstStart(cloud.state().revision(), "web/0 has failed"));
        cloud.tick(1);
    }

    private void start(String digest, RoleSpec... roles) {
        assertEquals("", cloud.start(digest.equals(cloud.state().packageDigest()) ? Cause.SET : Cause.DEPLOY, digest,
                UpdatePolicy.DEFAULT, List.of(roles)));
    }

    private void set(RoleSpec... roles) {
        start(cloud.state().packageDigest(), roles);
        cloud.settle();
    }

    private void assertFailed(int currentVersion) {
        assertEquals(Outcome.FAILED, cloud.lastEntry().shownOutcome());
        assertEquals(currentVersion, cloud.state().versions().number());
    }

    @ParameterizedTest
    @ValueSource(strings = {SimulatedFleet.CRASHING, SimulatedFleet.HANGING})
    void failuresAreKeptUntilAVersionHasComeUp(String code) {
        deploy(web(code), worker(code));
        set(web(code), worker(code));
        assertFailed(2);
        set(web(code), worker(code));
        assertFailed(3);
        set(web(GOOD), worker(GOOD));
        assertEquals(Optional.empty(), cloud.state().versions().firstStart());
        set(web(code), worker(GOOD));
        assertFailed(4);
    }

    @Test
    void aVersionThatComesUpAtOnceStoresNothingAndIsReturnedTo() {
        deploy(worker(GOOD));
        set(worker(GOOD), web(BAD));
        assertFailed(1);
        deploy(web(GOOD), worker(GOOD));
        cloud.tick(20);
        assertTrue(cloud.state().hasJustBeenCreated());
    }

    @Test
    void aHealthyRoleGetsTheKeptVersionButMustNotBreakOrGo() {
        deploy(web(BAD), worker(GOOD));
        set(web(BAD), worker(BAD));
        assertFailed(1);
        assertTrue(cloud.lastEntry().error().startsWith("worker/"), cloud.lastEntry().error());
        set(web(BAD));
        assertFailed(1);
        start("v2", web(BAD), worker(GOOD));
        cloud.settle();
        assertFailed(4);
        assertEquals(List.of("v2", "v2", "v2"), cloud.serving("worker", false));
    }

    @Test
    void aCommandWhoseUpdateWasKeptFailsAgainWhenItIsRepeated() {
        deploy(web(BAD), worker(GOOD));
        RoleSpec[] roles = {web(BAD), worker(GOOD)};
        set(roles);
        assertFailed(2);
        start("v1", roles);
        assertEquals(Set.of("web"), cloud.state().desiredCopies().stream().filter(DesiredCopy::watched)
                .map(copy -> copy.spec().key().role()).collect(Collectors.toSet()));
        cloud.settle();
        assertFailed(3);
    }

    @Test
    void aSuccessInOtherRolesDoesNotCountAsComingUp() {
        RoleSpec broken = web(BAD);
        deploy(broken, worker(GOOD));
        markFirstVersion();
        set(broken, worker(GOOD));
        assertEquals(Outcome.SUCCEEDED, cloud.lastEntry().shownOutcome());
        set(web(BAD), worker(GOOD));
        assertFailed(3);
    }

    @Test
    void aNewControllerKnowsWhichRolesWereReady() {
        deploy(web(GOOD), worker(BAD));
        DeploymentState before = cloud.state();
        markFirstVersion();
        assertTrue(cloud.state().hasOnlyNotedFirstStartSince(before));
        cloud.replaceController();
        List.of(1, 2, 3).forEach(cloud::removeNode);
        start("v1", web(BAD), worker(BAD));
        cloud.addNode(4);
        cloud.settle();
        assertFailed(1);
        set(web(GOOD), worker(BAD));
        assertFailed(3);
    }

    @Test
    void aControllerThatCannotKnowUndoes() {
        deploy(web(BAD));
        cloud.replaceController();
        set(web(BAD));
        assertFailed(1);
    }

    @Test
    void aControllerThatHasMissedTheFirstDeployGoesByTheMarkInTheHistory() {
        deploy(web(BAD), worker(BAD));
        cloud.replaceController();
        markFirstVersion();
        set(web(BAD), worker(BAD));
        assertFailed(2);
    }

    @Test
    void theMarkedRoleNeedNotBeSeenFailing() {
        deploy(web(BAD));
        List.of(1, 2, 3).forEach(cloud::removeNode);
        cloud.replaceController();
        markFirstVersion();
        start("v1", web(BAD));
        cloud.addNode(4);
        cloud.settle();
        assertFailed(2);
    }

    @Test
    void besideTheMarkARoleCountsAsReadyUntilItIsSeenFailing() {
        deploy(web(BAD), worker(GOOD));
        List.of(1, 2, 3).forEach(cloud::removeNode);
        cloud.replaceController();
        markFirstVersion();
        start("v1", web(BAD), worker(BAD));
        cloud.addNode(4);
        cloud.settle();
        assertFailed(1);
        set(web(BAD), worker(GOOD));
        assertFailed(3);
    }

    @Test
    void aControllerThatBeginsDuringAnUpdateGoesByWhatIsStored() {
        deploy(web(BAD), worker(GOOD));
        markFirstVersion();
        start("v1", web(BAD), worker(BAD));
        cloud.tick(2);
        cloud.replaceController();
        cloud.settle();
        assertFailed(1);
        start("v1", web(BAD), worker(GOOD));
        cloud.replaceController();
        cloud.settle();
        assertFailed(3);
    }

    @Test
    void whoeverAsksForAPauseOrStagesKeepsTheWayBack() {
        deploy(web(BAD));
        cloud.start(Cause.SET, "v1", new UpdatePolicy(1, 2_000, 0), List.of(web(BAD)));
        cloud.settle();
        assertFailed(1);
        cloud.start(Cause.STAGE, "v2");
        cloud.settle();
        assertFailed(1);
    }

    @Test
    void aVersionWhoseReleaseHasFailedStartsOnlyAfterAnotherOne() {
        deploy(web(BAD), RELEASE);
        cloud.failMigration();
        cloud.replaceController();
        cloud.tick(3);
        assertFailed(0);
        assertEquals(1, cloud.state().latest().number());
        assertEquals(Set.of(), cloud.copies());

        start("v1", web(BAD), RELEASE);
        assertTrue(cloud.state().migrating().isPresent());
        cloud.ask(new DeploymentRequest.AdvanceUpdate(cloud.state().revision()));
        cloud.settle();
        assertFailed(2);
        assertEquals(Optional.empty(), cloud.state().versions().unreleased());
    }

    @Test
    void aLaterReleaseThatFailsIsKeptOnlyIfNoRoleWasReady() {
        deploy(web(BAD), worker(GOOD));
        start("v2", web(GOOD), worker(GOOD), RELEASE);
        cloud.failMigration();
        assertFailed(1);

        deploy(web(BAD));
        start("v2", web(GOOD), RELEASE);
        cloud.failMigration();
        assertFailed(0);
        assertEquals(1, cloud.state().versions().previous());
        start("v2", web(GOOD), RELEASE);
        assertTrue(cloud.state().migrating().isPresent());
    }
}
