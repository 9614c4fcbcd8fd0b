package io.lazuli.fabric.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.RoleScaling;
import io.lazuli.fabric.api.RoleScaling.Mode;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentRequest.AutoScale;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who decides the count of a role with a rule. Each state and event also passes through its stored form. */
class AutoCountsTest {
    private static final RoleSpec WEB = Samples.ruledRole("web", 1, "kind = web, scale { min = 0, max = 10 }");

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private DeploymentState state = DeploymentState.absent("shop");

    AutoCountsTest() {
        ask(new DeploymentRequest.Deploy("first", Samples.DIGEST, List.of(WEB), Overrides.NONE));
    }

    private boolean ask(DeploymentRequest request) {
        return state.decide(request, 200, 5).event().map(event -> {
            assertEquals(event, stored(event));
            state = state.apply(event);
            assertEquals(new DeploymentSnapshot(state), stored(new DeploymentSnapshot(state)));
            return true;
        }).orElse(false);
    }

    private Object stored(Object record) {
        return serializer.fromBinary(serializer.toBinary(record), serializer.manifest(record));
    }

    private boolean scaleTo(int count) {
        return ask(new AutoScale("web", state.roles().getFirst().instances(), count, "why"));
    }

    private DeploymentRequest update(Cause cause, String digest, RoleSpec role) {
        return new DeploymentRequest.StartUpdate("at-" + state.revision(), state.revision(), cause,
                new VersionSpec(digest, List.of(role), Overrides.NONE), state.versions().overrides(), UpdatePolicy.DEFAULT);
    }

    private void finishUpdate() {
        while (state.update().isPresent()) {
            assertTrue(ask(new DeploymentRequest.AdvanceUpdate(state.revision())));
        }
    }

    private void assertClaimState(int instances, Mode mode) {
        assertEquals(instances, state.desiredInstances().size());
        assertEquals(mode, scaling().mode());
        assertEquals(mode == Mode.FOLLOWING, WebRoles.served(state).getFirst().onDemand());
    }

    private RoleScaling scaling() {
        return DeploymentInfos.withNothingReady(state).roles().getFirst().scaling().orElseThrow();
    }

    @Test
    void aDecisionForAnotherCountOrBeyondTheMaxChangesNothing() {
        assertTrue(scaleTo(4));
        assertFalse(ask(new AutoScale("web", 1, 2, "late")));
        assertFalse(scaleTo(11));
        assertClaimState(4, Mode.FOLLOWING);
    }

    @Test
    void aCountOfAPersonPausesTheRuleUntilAnUpdateDropsItAndNoInstanceRestarts() {
        ask(new DeploymentRequest.Scale(Map.of("web", 12)));
        assertFalse(scaleTo(2));
        assertClaimState(12, Mode.PAUSED);
        List<?> before = state.desiredInstances().subList(0, 10);
        ask(update(Cause.SET, Samples.DIGEST, WEB));
        finishUpdate();
        assertClaimState(10, Mode.FOLLOWING);
        assertEquals(before, state.desiredInstances());
    }

    @Test
    void aBudgetKeepsTheRoleAtZeroThroughUpdatesAndStartsAndPausesNothing() {
        scaleTo(4);
        ask(new DeploymentRequest.SetHeld(true));
        assertFalse(scaleTo(1));
        ask(update(Cause.DEPLOY, Samples.OTHER_DIGEST, WEB));
        finishUpdate();
        ask(new DeploymentRequest.SetStopped(true));
        ask(new DeploymentRequest.SetStopped(false));
        assertClaimState(0, Mode.HELD);
        ask(new DeploymentRequest.SetHeld(false));
        assertTrue(scaleTo(1));
        assertClaimState(1, Mode.FOLLOWING);
    }

    @Test
    void aRuleCanBeResumedDuringAnUpdateAndThatMakesNoVersion() {
        ask(update(Cause.DEPLOY, Samples.OTHER_DIGEST, WEB));
        ask(new DeploymentRequest.Scale(Map.of("web", 12)));
        assertTrue(ask(new DeploymentRequest.FollowRule("web")));
        assertFalse(ask(new DeploymentRequest.FollowRule("web")));
        finishUpdate();
        assertClaimState(10, Mode.FOLLOWING);
        assertEquals(2, state.versions().number());
    }

    @Test
    void aBudgetAlsoStopsTheVersionThatLacksTheRuleWhileAnUpdateStands() {
        ask(update(Cause.DEPLOY, Samples.OTHER_DIGEST, Samples.webRole("web", 5)));
        ask(new DeploymentRequest.SetHeld(true));
        assertEquals(List.of(), state.desiredCopies());
    }

    @Test
    void aStoppedRoleIsNotWokenAndStartsWithOneInstance() {
        scaleTo(4);
        ask(new DeploymentRequest.SetStopped(true));
        assertFalse(scaleTo(5));
        assertClaimState(0, Mode.STOPPED);
        ask(new DeploymentRequest.SetStopped(false));
        assertClaimState(1, Mode.FOLLOWING);
    }

    @Test
    void anUpdateOfARoleAtZeroIsProvedByOneInstanceAndMayOnlyGrow() {
        scaleTo(0);
        assertFalse(ask(update(Cause.DEPLOY, Samples.DIGEST, WEB)), "the same version is no update");
        ask(update(Cause.DEPLOY, Samples.OTHER_DIGEST, WEB));
        assertEquals(1, state.desiredCopies().stream().filter(DesiredCopy::watched).count());
        assertTrue(scaleTo(3));
        assertFalse(scaleTo(2));
        finishUpdate();
        assertClaimState(3, Mode.FOLLOWING);
    }

    @Test
    void decisionsMadeWhileAnUpdateIsPreparedDoNotRefuseItButOtherChangesDo() {
        DeploymentRequest overtaken = update(Cause.DEPLOY, Samples.OTHER_DIGEST, WEB);
        scaleTo(2);
        ask(new DeploymentRequest.RestartInstance("web", 0));
        DeploymentRequest prepared = update(Cause.DEPLOY, Samples.OTHER_DIGEST, WEB);
        scaleTo(3);
        scaleTo(7);
        assertFalse(ask(overtaken));
        assertTrue(ask(prepared));
        finishUpdate();
        assertClaimState(7, Mode.FOLLOWING);
    }

    @Test
    void aStagedVersionFollowsTheCountAndKeepsOneInstance() {
        ask(update(Cause.STAGE, Samples.OTHER_DIGEST, WEB));
        finishUpdate();
        scaleTo(3);
        assertEquals(6, state.desiredCopies().size());
        scaleTo(0);
        assertEquals(List.of(DesiredCopy.Use.STAGED), state.desiredCopies().stream().map(DesiredCopy::use).toList());
        ask(new DeploymentRequest.Swap("swap", 2, UpdatePolicy.DEFAULT));
        finishUpdate();
        scaleTo(2);
        scaleTo(0);
        assertEquals(List.of(), state.desiredCopies(), "the version before the swap goes to zero too");
    }

    @Test
    void onlyTheLastDecisionsAreKept() {
        for (int round = 0; round < 100; round++) {
            scaleTo(2 + round % 2);
        }
        assertEquals(RoleScaling.MAX_DECISIONS, scaling().decisions().size());
        assertEquals(state.revision(), scaling().decisions().getLast().revision());
    }
}
