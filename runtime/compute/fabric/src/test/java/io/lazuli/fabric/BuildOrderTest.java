package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOptions.Source;
import io.lazuli.fabric.api.BuildOptions.Variable;
import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.BuildLedger;
import io.lazuli.fabric.deployment.BuildOrder;
import io.lazuli.fabric.deployment.DeploymentPreconditions;
import io.lazuli.fabric.deployment.DeploymentReply.Refused;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.ProjectAssignment;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.testsupport.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BuildOrderTest {

    private static final List<RoleSpec> ROLES =
            List.of(new RoleSpec("web", RoleKind.WEB, "t.T", Isolation.SERVICE, 128, 0, Map.of(), 1, RoleOptions.NONE));
    private static final Optional<FabricErrorCode> TAKEN = Optional.empty();
    private static final Optional<FabricErrorCode> OUTDATED = Optional.of(FabricErrorCode.BUILD_OUTDATED);
    private static final BuildOptions OPTIONS =
            new BuildOptions(true, "make", true, Map.of("TOKEN", new Variable(Source.SECRET, "npm")));

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private DeploymentState state = DeploymentState.absent("shop");
    private int requests;
    private int builds;

    @Test
    void aResultIsRefusedExactlyIfOtherCodeWasChosenLater() {
        Random random = new Random(TestSeed.get());
        List<BuildChange> started = new ArrayList<>(List.of(open()));
        int lowestValid = 1;
        for (int step = 0; step < 600; step++) {
            // With so few packages many deploys change nothing.
            String digest = "p" + random.nextInt(2);
            switch (random.nextInt(state.phase() == DeploymentState.Phase.ACTIVE ? 9 : 6)) {
                case 0, 1 -> started.add(open());
                case 2, 3, 4 -> {
                    BuildChange build = started.get(Math.max(0, started.size() - 1 - random.nextInt(3)));
                    assertEquals(build.origin().number() < lowestValid ? OUTDATED : TAKEN, change(Cause.DEPLOY, digest, build));
                    lowestValid = Math.max(lowestValid, build.origin().number());
                }
                case 5 -> {
                    assertEquals(TAKEN, change(random.nextBoolean() ? Cause.DEPLOY : Cause.ROLLBACK, digest, BuildChange.NONE));
                    lowestValid = builds + 1;
                }
                case 6 -> ask(new DeploymentRequest.Scale(Map.of("web", 2)));
                case 7 -> change(Cause.SET, state.packageDigest(), BuildChange.NONE);
                default -> {
                    ask(new DeploymentRequest.Remove());
                    ask(new DeploymentRequest.ConfirmRemoved(state.revision()));
                    lowestValid = builds + 1;
                }
            }
        }
    }

    @Test
    void aSwapACancellationAndAMoveOutdateABuildButARepeatedRequestDoesNot() {
        change(Cause.DEPLOY, "a", BuildChange.NONE);
        change(Cause.STAGE, "b", BuildChange.NONE);
        for (DeploymentRequest request : List.of(new DeploymentRequest.Swap("swap", 2, UpdatePolicy.DEFAULT),
                new DeploymentRequest.CancelUpdate("cancel", 3), move())) {
            if (request instanceof DeploymentRequest.SetTenancy) {
                finish();
            }
            BuildChange earlier = open();
            assertEquals(TAKEN, ask(request));
            BuildChange later = open();
            assertEquals(TAKEN, ask(request));
            assertEquals(OUTDATED, BuildOrder.objection(state, earlier).map(Refused::code));
            assertEquals(Optional.empty(), BuildOrder.objection(state, later));
        }
    }

    @Test
    void theCommitFollowsItsPackage() {
        BuildChange first = open();
        change(Cause.DEPLOY, "a", first);
        change(Cause.STAGE, "b", open());
        ask(new DeploymentRequest.Swap("swap", 2, UpdatePolicy.DEFAULT));
        finish();
        ask(new DeploymentRequest.StartRestart("restart", "", UpdatePolicy.DEFAULT));
        finish();
        change(Cause.ROLLBACK, "a", first);
        change(Cause.DEPLOY, "c", BuildChange.NONE);
        assertEquals(List.of("c1", "c2", "c2", "c2", "c1", ""),
                state.versions().history().stream().map(entry -> entry.origin().commit()).toList());
    }

    @Test
    void eachCopyGetsTheCommitOfItsOwnCode() {
        BuildChange first = open();
        change(Cause.DEPLOY, "a", first);
        assertEquals(Set.of("a c1"), commitsOfCopies());
        change(Cause.STAGE, "b", open());
        assertEquals(Set.of("a c1", "b c2"), commitsOfCopies());
        ask(new DeploymentRequest.Swap("swap", 2, UpdatePolicy.DEFAULT));
        finish();
        assertEquals(Set.of("a c1", "b c2"), commitsOfCopies());
        ask(new DeploymentRequest.StartRestart("restart", "", UpdatePolicy.DEFAULT));
        finish();
        assertEquals(Set.of("b c2"), commitsOfCopies());
        change(Cause.ROLLBACK, "a", first);
        assertEquals(Set.of("a c1"), commitsOfCopies());
        List<HistoryEntry> history = state.versions().history();
        change(Cause.DEPLOY, "c", BuildChange.NONE);
        assertEquals(Set.of("c null"), commitsOfCopies());
        state = DeploymentState.absent("shop");
        ask(new DeploymentRequest.Restore("restore", ROLES, 0, history, List.of(), BuildChange.NONE, false, List.of()));
        ask(new DeploymentRequest.SetStopped(false));
        assertEquals(Set.of("a c1"), commitsOfCopies());
    }

    private Set<String> commitsOfCopies() {
        return state.desiredCopies().stream().map(DesiredCopy::spec)
                .map(spec -> spec.packageDigest() + " " + spec.settings().get("LAZULI_COMMIT")).collect(Collectors.toSet());
    }

    @Test
    void optionsRestartNothingOutliveVersionsAndHoldTheirSecrets() {
        change(Cause.DEPLOY, "a", BuildChange.NONE);
        List<DesiredCopy> copies = state.desiredCopies();
        change(Cause.DEPLOY, "a", BuildChange.of(OPTIONS.asEdit()));
        assertEquals(copies, state.desiredCopies());
        change(Cause.ROLLBACK, "b", BuildChange.NONE);
        assertEquals(Optional.of(FabricErrorCode.INVALID_PACKAGE),
                ask(new DeploymentRequest.ChangeBuilds(new BuildOptions(true, "x".repeat(40_000), true, Map.of()).asEdit())));
        assertEquals(OPTIONS, SavedDeployments.of(state).orElseThrow().buildOptions());
        assertTrue(SecretPins.use(state).needs("npm") && SecretPins.use(state).running().isEmpty());
        assertEquals(Optional.of(FabricErrorCode.MOVE_REFUSED), ask(move()));
    }

    @Test
    void aDeploymentWithoutBuildsStoresNothingOfThem() {
        change(Cause.DEPLOY, "a", BuildChange.NONE);
        change(Cause.DEPLOY, "a", BuildChange.NONE);
        assertEquals(1, state.revision());
        change(Cause.DEPLOY, "b", BuildChange.NONE);
        assertFalse(new String(serializer.toBinary(new DeploymentSnapshot(state)), StandardCharsets.UTF_8).contains("build"));
    }

    @Test
    void aRestoreKeepsTheNumbersAndOutdatesBuilds() {
        builds = 56;
        change(Cause.DEPLOY, "a", open());
        List<HistoryEntry> history = state.versions().history();
        state = DeploymentState.absent("shop");
        BuildChange earlier = open();
        ask(new DeploymentRequest.Restore("restore", ROLES, 0, history, List.of(), BuildChange.of(OPTIONS.asEdit()), false,
                List.of()));
        assertEquals(57, BuildLedger.of(state).highestBuild());
        assertEquals(OUTDATED, change(Cause.DEPLOY, "b", earlier));
    }

    private static DeploymentRequest move() {
        return new DeploymentRequest.SetTenancy(new Tenancy("other", "", false), false);
    }

    private BuildChange open() {
        ask(new DeploymentRequest.ChangeBuilds(BuildOptions.Edit.NONE));
        builds++;
        return new BuildChange(BuildOptions.Edit.NONE, new BuildOrigin(builds, "c" + builds), state.revision());
    }

    private Optional<FabricErrorCode> change(Cause cause, String digest, BuildChange build) {
        String id = "r" + requests++;
        Optional<FabricErrorCode> refusal = ask(state.phase() == DeploymentState.Phase.ABSENT
                ? new DeploymentRequest.Deploy(id, digest, ROLES, Overrides.NONE, build)
                : new DeploymentRequest.StartUpdate(id, state.revision(), cause, new VersionSpec(digest, ROLES, Overrides.NONE),
                        state.current().overrides(), UpdatePolicy.DEFAULT, 0, build));
        finish();
        return refusal;
    }

    private void finish() {
        while (state.update().isPresent()) {
            ask(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }
    }

    /** Events and state go through their stored forms, as after a crash. */
    private Optional<FabricErrorCode> ask(DeploymentRequest request) {
        ProjectAssignment.Outcome outcome = ProjectAssignment.decide(state, request, DeploymentPreconditions.NONE, 9, 0);
        outcome.events().forEach(event -> assertEquals(event, stored(event)));
        state = ((DeploymentSnapshot) stored(new DeploymentSnapshot(outcome.appliedTo(state)))).state();
        return outcome.refusal().map(Refused::code);
    }

    private Object stored(Object record) {
        return serializer.fromBinary(serializer.toBinary(record), serializer.manifest(record));
    }
}
