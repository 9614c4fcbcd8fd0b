package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SavedDeploymentsTest {

    private static final RoleSpec WORKER = Samples.role("worker", 2);
    private static final RoleSpec MIGRATION = new RoleSpec(
            "migrate", RoleKind.JOB, "sample.Job", Isolation.SERVICE, 16, 0, Map.of(), 0,
            new RoleOptions(List.of(), "", 0, 0, List.of(), true, 0, 1, new JobOptions("", "UTC", 0, false, 0)));

    private DeploymentState state = DeploymentState.absent("shop");

    @Test
    void anUpdateUnderWayIsSavedAsBeforeUnlessItCannotBeUndone() {
        ask(new DeploymentRequest.Deploy("first", Samples.DIGEST, List.of(WORKER), Overrides.NONE));
        ask(new DeploymentRequest.StartUpdate("second", state.revision(), HistoryEntry.Cause.DEPLOY,
                new VersionSpec(Samples.OTHER_DIGEST, List.of(WORKER), Overrides.NONE), Overrides.NONE, UpdatePolicy.DEFAULT));
        assertEquals(List.of(Samples.DIGEST), savedPackages());
        assertTrue(state.decide(new DeploymentRequest.SetStopped(true), 9, 0).refusal().isPresent());

        ask(new DeploymentRequest.NoteNewEventType(Samples.OTHER_DIGEST, "NewEvent"));

        assertEquals(List.of(Samples.DIGEST, Samples.OTHER_DIGEST), savedPackages());
    }

    @Test
    void aRestartIsSavedInPlaceOfTheVersionThatItRestarted() {
        ask(new DeploymentRequest.Deploy("first", Samples.DIGEST, List.of(WORKER), Overrides.NONE));
        ask(new DeploymentRequest.StartRestart(HistoryEntry.FOR_RESTART + "again", "", UpdatePolicy.DEFAULT));
        while (state.update().isPresent()) {
            ask(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }
        List<HistoryEntry> saved = SavedDeployments.of(state).orElseThrow().versions();
        assertEquals(List.of(2), saved.stream().map(HistoryEntry::version).toList());
    }

    @Test
    void aFirstVersionIsSavedDuringItsMigrationButNotAfterThatHasFailed() {
        ask(new DeploymentRequest.Deploy("first", Samples.DIGEST, List.of(WORKER, MIGRATION), Overrides.NONE));
        assertEquals(List.of(Samples.DIGEST), savedPackages());
        ask(new DeploymentRequest.AbortUpdate(1, "failed"));
        assertEquals(Optional.empty(), SavedDeployments.of(state));
    }

    @Test
    void aVersionWhoseMigrationHasFailedIsRestoredWithThatStillDue() {
        List<RoleSpec> roles = List.of(WORKER, MIGRATION);
        Overrides given = new Overrides(Map.of("migrate.settings.password", "given"), true);
        ask(new DeploymentRequest.Deploy("first", Samples.DIGEST, roles, Overrides.NONE));
        ask(new DeploymentRequest.KeepUpdate(state.revision(), "failed", List.of()));
        SavedDeployment saved = SavedDeployments.of(state).orElseThrow();
        ask(deploy(roles, given));
        assertEquals(saved, SavedDeployments.of(state).orElseThrow());
        state = DeploymentState.absent("shop");

        ask(new DeploymentRequest.Restore("restore", roles, 5, saved.versions(), List.of("migrate.settings.password")));
        assertEquals(0, state.versions().number());
        assertEquals(roles, state.latest().roles());
        assertEquals(List.of("migrate.settings.password"), state.missingSettings());

        ask(new DeploymentRequest.StartUpdate("second", state.revision(), HistoryEntry.Cause.SET,
                new VersionSpec(Samples.DIGEST, roles, given), Overrides.NONE, UpdatePolicy.DEFAULT));
        assertTrue(state.migrating().isPresent());
        ask(new DeploymentRequest.CancelUpdate("cancel", 2));
        assertEquals(List.of("migrate.settings.password"), state.missingSettings());
    }

    @Test
    void aRestoredDeploymentRunsNothingAndNoMigration() {
        ask(new DeploymentRequest.Deploy("first", Samples.DIGEST, List.of(WORKER, MIGRATION), Overrides.NONE));
        SavedDeployment saved = SavedDeployments.of(state).orElseThrow();
        state = DeploymentState.absent("shop");

        ask(new DeploymentRequest.Restore("restore", List.of(WORKER, MIGRATION), 5, saved.versions(), List.of()));
        ask(new DeploymentRequest.Scale(Map.of("worker", 3)));
        assertEquals(List.of(), state.desiredCopies());

        ask(new DeploymentRequest.SetStopped(false));
        assertEquals(3, state.desiredCopies().size());
        assertEquals(Optional.empty(), state.migrating());
    }

    @Test
    void noMigrationRunsWithoutTheSecretsThatWereLeftOut() {
        List<RoleSpec> roles = List.of(WORKER, MIGRATION);
        ask(new DeploymentRequest.Deploy("first", Samples.DIGEST, roles, Overrides.NONE));
        SavedDeployment saved = SavedDeployments.of(state).orElseThrow();
        state = DeploymentState.absent("shop");
        ask(new DeploymentRequest.Restore("restore", roles, 5, saved.versions(), List.of("migrate.settings.password")));

        assertTrue(state.decide(deploy(roles, Overrides.NONE), 9, 0).refusal().isPresent());

        ask(deploy(roles, new Overrides(Map.of("migrate.settings.password", "new"), true)));
        assertTrue(state.migrating().isPresent());
    }

    private DeploymentRequest deploy(List<RoleSpec> roles, Overrides overrides) {
        return new DeploymentRequest.StartUpdate("second", state.revision(), HistoryEntry.Cause.DEPLOY,
                new VersionSpec(Samples.OTHER_DIGEST, roles, overrides), Overrides.NONE, UpdatePolicy.DEFAULT);
    }

    @Test
    void aDeploymentOfAnEarlierReleaseIsSavedWithAllItsValues() {
        state = Samples.deployed("shop", WORKER);
        assertEquals(new Overrides(Map.of("worker.instances", "2", "worker.routes", "", "worker.settings.queue", "lines"), false),
                SavedDeployments.of(state).orElseThrow().current().overrides());
    }

    private void ask(DeploymentRequest request) {
        state = state.apply(state.decide(request, 9, 1).event().orElseThrow());
    }

    private List<String> savedPackages() {
        return SavedDeployments.of(state).orElseThrow().versions().stream().map(HistoryEntry::packageDigest).toList();
    }
}
