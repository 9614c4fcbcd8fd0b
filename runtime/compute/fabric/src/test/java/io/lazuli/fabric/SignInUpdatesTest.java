package io.lazuli.fabric;

import static io.lazuli.fabric.api.Samples.ruledRole;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What gateways and instances are told while a sign-in is turned on and off. */
class SignInUpdatesTest {

    private static final long CREATED_MILLIS = 7_000;
    private static final SignInRule RULE =
            new SignInRule(SignInRule.Mode.REQUIRED, List.of("staff"), List.of("/up"), CREATED_MILLIS);
    private static final String KEYS = ", sign-in = required, sign-in-groups = [staff], sign-in-exempt = [\"/up\"]";
    private static final RoleSpec WORKER = ruledRole("worker", 3, "kind = worker, identity = on");
    private static final List<RoleSpec> OPEN = List.of(ruledRole("web", 2, "kind = web"), WORKER);
    private static final List<RoleSpec> GUARDED = List.of(ruledRole("web", 2, "kind = web" + KEYS), WORKER);

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private DeploymentState state = DeploymentState.absent("app");

    /** The state goes through its stored form, as after a crash. */
    private void ask(DeploymentRequest request) {
        DeploymentSnapshot next =
                new DeploymentSnapshot(state.apply(state.decide(request, 10, CREATED_MILLIS).event().orElseThrow()));
        state = ((DeploymentSnapshot) serializer.fromBinary(serializer.toBinary(next), serializer.manifest(next))).state();
    }

    private void deploy(List<RoleSpec> roles) {
        ask(new DeploymentRequest.Deploy("first", "ab", roles, Overrides.NONE));
    }

    private void start(Cause cause, List<RoleSpec> roles) {
        ask(new DeploymentRequest.StartUpdate("at-" + state.revision(), state.revision(), cause,
                new VersionSpec("ab", roles, Overrides.NONE), Overrides.NONE, UpdatePolicy.DEFAULT));
    }

    private void finish(Runnable atEachStep) {
        while (state.update().isPresent()) {
            atEachStep.run();
            ask(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }
    }

    private List<InstanceSpec> copies() {
        return state.desiredCopies().stream().map(DesiredCopy::spec).toList();
    }

    private List<SignInRule> served() {
        return WebRoles.served(state).stream().map(WebRoleInfo::signIn).toList();
    }

    @Test
    void theCatalogAndEachInstanceHaveTheRule() {
        deploy(GUARDED);
        assertEquals(GUARDED, state.roles());
        assertEquals(List.of(RULE), served());
        assertEquals(List.of(RULE, RULE, SignInRule.OFF, SignInRule.OFF, SignInRule.OFF),
                copies().stream().map(InstanceSpec::signIn).toList());
        assertTrue(copies().stream().allMatch(InstanceSpec::roleSecret));
    }

    @Test
    void aRoleWithoutInstancesKeepsItsRule() {
        deploy(List.of(ruledRole("web", 0, "kind = web, scale { min = 0, max = 2, requests-per-instance = 5 }" + KEYS)));
        assertTrue(WebRoles.served(state).getFirst().onDemand());
        assertEquals(List.of(RULE), served());
    }

    @Test
    void allCallersHaveStartedAnewBeforeTheFirstSignInServes() {
        deploy(OPEN);
        List<InstanceSpec> old = copies();
        assertFalse(old.stream().anyMatch(InstanceSpec::roleSecret));
        start(Cause.SET, GUARDED);
        finish(() -> {
            long guarded = copies().stream().filter(copy -> copy.signIn().equals(RULE)).count();
            long oldWorkers = copies().stream().filter(copy -> copy.key().role().equals("worker"))
                    .filter(copy -> copy.generation() == old.getFirst().generation()).count();
            assertTrue(guarded == 0 || (guarded == 2 && oldWorkers == 0), copies().toString());
        });
        assertEquals(List.of(RULE), served());
    }

    @Test
    void aSignInThatIsTurnedOffHoldsUntilTheUpdateEnds() {
        deploy(GUARDED);
        start(Cause.ROLLBACK, OPEN);
        finish(() -> {
            assertEquals(List.of(RULE), served());
            assertTrue(copies().stream().allMatch(InstanceSpec::roleSecret));
        });
        assertEquals(List.of(SignInRule.OFF), served());
    }

    @Test
    void theVersionThatASwapLeavesStagedIsNoWayRoundTheSignIn() {
        deploy(OPEN);
        start(Cause.STAGE, GUARDED);
        finish(() -> assertEquals(List.of(SignInRule.OFF, RULE), served()));
        ask(new DeploymentRequest.Swap("swap", 2, UpdatePolicy.DEFAULT));
        finish(() -> assertEquals(List.of(RULE, RULE), served()));
        assertEquals(List.of(RULE, RULE), served());
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "former"})
    void aSwapLeavesNoLenientRuleOfTheSameModeStaged(String oldName) {
        deploy(List.of(ruledRole(oldName, 1, "kind = web, sign-in = required")));
        start(Cause.STAGE, GUARDED);
        finish(() -> assertEquals(SignInRule.Mode.REQUIRED, served().getLast().mode()));
        ask(new DeploymentRequest.Swap("swap", 2, UpdatePolicy.DEFAULT));
        finish(() -> assertEquals(List.of(RULE, RULE), served()));
        assertEquals(List.of(RULE, RULE), served());
    }

    @Test
    void aStagedEntityRoleKeepsItsRuleBecauseNoInstanceHasIt() {
        deploy(List.of(ruledRole("cart", 1, "kind = entity, http = [Add], sign-in = required")));
        start(Cause.STAGE, List.of(ruledRole("cart", 1, "kind = entity, http = [Add]" + KEYS)));
        finish(() -> assertEquals(RULE, served().getLast()));
        assertEquals(RULE, served().getLast());
    }

    @Test
    void theInstancesOfALoneRoleGetTheirFirstSignInTogetherBecauseTheyMayCallEachOther() {
        deploy(OPEN.subList(0, 1));
        start(Cause.SET, GUARDED.subList(0, 1));
        assertEquals(2, copies().stream().filter(copy -> copy.signIn().equals(RULE)).count());
    }

    @Test
    void noGatewayPassesCommandsOnByItselfWhileTheirSignInChanges() {
        deploy(List.of(ruledRole("cart", 1, "kind = entity, http = [Add]")));
        start(Cause.SET, List.of(ruledRole("cart", 1, "kind = entity, http = [Add]" + KEYS)));
        finish(() -> assertEquals(List.of(), WebRoles.served(state).getFirst().commands()));
        assertEquals(List.of("Add"), WebRoles.served(state).getFirst().commands());
        assertEquals(List.of(RULE), served());
    }

    @Test
    void theKeysWaitForTheirFormatLevel() {
        for (DeployablePackage checked : List.of(new DeployablePackage("ab", GUARDED.subList(0, 1), Overrides.NONE),
                new DeployablePackage("ab", List.of(WORKER), Overrides.NONE),
                new DeployablePackage("ab", List.of(), Overrides.ofKeys(Map.of("web", Map.of("sign-in", "off")))))) {
            assertEquals(FormatLevel.IDENTITIES, checked.formatLevel());
        }
    }
}
