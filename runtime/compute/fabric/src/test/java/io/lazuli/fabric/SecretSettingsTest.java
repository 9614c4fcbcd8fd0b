package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.SecretRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which settings roles get, and when a deployment takes new versions of its secrets. */
class SecretSettingsTest {

    private static final FabricSettings LIMITS = FabricSettings.of(ConfigFactory.load());
    private static final PackageManifest PACKAGE = new PackageManifest(List.of(
            new RoleManifest("mail", RoleKind.WORKER, "t.T", 1, Isolation.SERVICE, 128, 0, Map.of("a", "0", "b", "0"), Set.of()),
            new RoleManifest("web", RoleKind.WEB, "", 1, Isolation.PROCESS, 128, 0, Map.of(), Set.of("DB"))), "");

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private DeploymentState state = DeploymentState.absent("shop");

    private static DeployablePackage deployed(Map<String, String> overrides) {
        return DeployablePackage.of("shop", "ab", PACKAGE, new Overrides(overrides, true), LIMITS);
    }

    private static DeployablePackage withDb(int version) {
        return deployed(Map.of("web.secrets.DB", "db@" + version));
    }

    /** The state goes through its stored form, as after a crash. */
    private void ask(DeploymentRequest request) {
        DeploymentSnapshot next = new DeploymentSnapshot(state.apply(state.decide(request, 10, 0).event().orElseThrow()));
        state = ((DeploymentSnapshot) serializer.fromBinary(serializer.toBinary(next), serializer.manifest(next))).state();
    }

    private void begin(String idPrefix, Cause cause, int dbVersion) {
        ask(new DeploymentRequest.StartUpdate(idPrefix + state.revision(), state.revision(), cause, withDb(dbVersion).spec(),
                state.versions().overrides(), UpdatePolicy.DEFAULT));
    }

    private void finish() {
        while (state.update().isPresent()) {
            ask(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }
    }

    private void fail() {
        ask(new DeploymentRequest.AbortUpdate(state.update().orElseThrow().target().number(), "bad"));
    }

    /** Empty if an update is due. */
    private Optional<Roll.State> standing(int newest) {
        return SecretPins.standing(state, Map.of("db", newest)).map(Roll::state);
    }

    @BeforeEach
    void deploy() {
        ask(new DeploymentRequest.Deploy("first", "ab", withDb(1).roles(), withDb(1).overrides()));
    }

    @Test
    void aRolesOwnSettingGoesBeforeTheDeploymentsAndThatBeforeThePackages() {
        DeployablePackage checked = deployed(Map.of(
                "*.settings.b", "1", "*.secrets.DB", "db@2", "*.settings.PORT", "3000", "mail.settings.DB", "plain"));
        assertEquals(List.of("mail DB ROLE plain", "mail PORT DEPLOYMENT 3000", "mail a PACKAGE 0", "mail b DEPLOYMENT 1",
                "web DB DEPLOYMENT db", "web b DEPLOYMENT 1"),
                AppliedSettings.list(checked.roles(), checked.overrides()).stream().map(one -> String.join(" ",
                        one.role(), one.key(), one.source().name(), one.secret().map(SecretRef::name).orElse(one.value())))
                        .toList());
        assertEquals(FormatLevel.TEAMS, deployed(Map.of("*.settings.DB", "x")).formatLevel());
        assertThrows(FabricException.class, () -> deployed(Map.of("*.secrets.DB", "db@1", "web.secrets.PORT", "db@1")));
    }

    @Test
    void aSecretReplacesAPlainValueAndIsUnsetLikeOne() {
        Overrides plain = new Overrides(Map.of("*.settings.DB", "x"), true);
        Overrides secret = new Overrides(Map.of("*.secrets.DB", "db@1"), true);
        assertEquals(secret, RoleValues.carriedOver(
                plain, PACKAGE, new Change("", secret, Set.of(), false, UpdatePolicy.DEFAULT)));
        assertEquals(Overrides.NONE, RoleValues.carriedOver(
                secret, PACKAGE, new Change("", Overrides.NONE, Set.of("*.settings.DB"), false, UpdatePolicy.DEFAULT)));
    }

    @Test
    void aNewVersionRestartsOnlyTheRolesThatUseIt() {
        long mailGeneration = state.desiredInstances().getFirst().generation();
        assertEquals(Optional.empty(), standing(2));
        begin(HistoryEntry.FOR_SECRETS, Cause.SET, 2);
        assertEquals(Optional.of(Roll.State.UPDATING), standing(2));
        assertEquals(Optional.of(Roll.State.WAITING), standing(3));
        finish();
        assertEquals(Optional.of(Roll.State.CURRENT), standing(2));
        assertEquals(Optional.empty(), standing(3));
        assertEquals(mailGeneration, state.desiredInstances().getFirst().generation());
        assertEquals(Map.of("DB", new SecretRef("db", 2)), state.desiredInstances().getLast().secrets());
        assertEquals(Set.of(new SecretRef("db", 2)), SecretPins.use(state).running());
        assertTrue(SecretPins.use(state).kept().contains(new SecretRef("db", 1)));
    }

    @Test
    void aVersionThatHasFailedIsNotTriedAgain() {
        begin(HistoryEntry.FOR_SECRETS, Cause.SET, 2);
        fail();
        assertEquals(Optional.of(Roll.State.HELD), standing(2));
        finish();
        assertEquals(Optional.of(Roll.State.HELD), standing(2));
        assertEquals(Optional.empty(), standing(3));
    }

    @Test
    void aRollbackIsNotUndone() {
        begin(HistoryEntry.FOR_SECRETS, Cause.SET, 2);
        finish();
        begin("r", Cause.ROLLBACK, 1);
        finish();
        assertEquals(Optional.of(Roll.State.HELD), standing(2));
    }

    @Test
    void whoOperatesOnlyTheDeploymentGetsNoSecretBackThatWasTakenFromIt() {
        SecretPins.requireInUse(state, withDb(2).overrides(), "team");
        ask(new DeploymentRequest.StartUpdate("taken", state.revision(), Cause.SET,
                deployed(Map.of("web.settings.DB", "none")).spec(), state.versions().overrides(), UpdatePolicy.DEFAULT));
        finish();
        assertEquals(FabricErrorCode.FORBIDDEN,
                assertThrows(FabricException.class, () -> SecretPins.requireInUse(state, withDb(1).overrides(), "team")).code());
    }

    @Test
    void aStartNeedsTheVeryVersionsThatTheDeploymentHas() {
        Set<SecretRef> used = Set.of(new SecretRef("db", 3));
        SecretPins.requireValues("shop", used, used, Map.of());
        assertTrue(assertThrows(FabricException.class, () -> SecretPins.requireValues("shop", used, Set.of(), Map.of("db", 1)))
                .getMessage().contains("--secret KEY=db"));
    }

    @Test
    void aDeployThatFailsOrIsOnlyStagedLeavesTheUpdateDue() {
        begin("d", Cause.DEPLOY, 2);
        fail();
        finish();
        begin("s", Cause.STAGE, 2);
        finish();
        assertEquals(Optional.empty(), standing(2));
    }
}
