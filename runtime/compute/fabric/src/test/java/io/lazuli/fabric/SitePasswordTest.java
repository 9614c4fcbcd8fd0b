package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.api.backup.Item;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.backup.DeploymentJson;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.SecretRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a deployment's password holds, and what keeps it. */
class SitePasswordTest {

    private static final FabricSettings LIMITS = FabricSettings.of(ConfigFactory.load());
    private static final PackageManifest PACKAGE = new PackageManifest(List.of(
            new RoleManifest("api", RoleKind.WEB, "", 1, Isolation.PROCESS, 128, 0, Map.of(), Set.of()),
            new RoleManifest("web", RoleKind.WEB, "", 1, Isolation.PROCESS, 128, 0, Map.of(), Set.of())), "");

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private DeploymentState state = DeploymentState.absent("shop");

    /** @param version of the secret; 0 for no password */
    private static DeployablePackage with(int version) {
        return DeployablePackage.of("shop", "ab", PACKAGE,
                Overrides.NONE.withPassword(Optional.of(new SecretRef("door", version)).filter(any -> version > 0)), LIMITS);
    }

    /** The state goes through its stored form, as after a crash. */
    private void ask(DeploymentRequest request) {
        DeploymentSnapshot next = new DeploymentSnapshot(state.apply(state.decide(request, 10, 0).event().orElseThrow()));
        state = ((DeploymentSnapshot) serializer.fromBinary(serializer.toBinary(next), serializer.manifest(next))).state();
    }

    private void deploy(int version) {
        ask(new DeploymentRequest.Deploy("first", "ab", with(version).roles(), with(version).overrides()));
    }

    private void begin(Cause cause, int version) {
        ask(new DeploymentRequest.StartUpdate("at-" + state.revision(), state.revision(), cause, with(version).spec(),
                state.versions().overrides(), UpdatePolicy.DEFAULT));
    }

    private void finish() {
        while (state.update().isPresent()) {
            ask(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }
    }

    private List<Integer> served() {
        return WebRoles.served(state).stream()
                .map(role -> role.password().map(password -> password.secret().version()).orElse(0)).toList();
    }

    @Test
    void aFirstPasswordHoldsAtOnceAndGivesAllRolesTheRoleSecret() {
        deploy(0);
        long generation = state.desiredInstances().getFirst().generation();
        begin(Cause.SET, 1);
        assertEquals(List.of(1, 1), served());
        finish();
        assertTrue(state.desiredInstances().stream()
                .allMatch(spec -> spec.roleSecret() && spec.generation() != generation && spec.secrets().isEmpty()));
    }

    @Test
    void aNewValueRestartsNothingAndTheSiteOpensOnlyWhenItsUpdateEnds() {
        deploy(1);
        List<InstanceSpec> before = state.desiredInstances();
        assertTrue(SecretPins.use(state).needs("door"));
        assertEquals(Optional.empty(), SecretPins.standing(state, Map.of("door", 2)));
        begin(Cause.SET, 2);
        finish();
        assertEquals(List.of(2, 2), served());
        assertEquals(before, state.desiredInstances());
        begin(Cause.SET, 0);
        assertEquals(List.of(2, 2), served());
        finish();
        assertEquals(List.of(0, 0), served());
    }

    @Test
    void aStagedVersionHasThePasswordOfTheLiveOne() {
        deploy(1);
        begin(Cause.STAGE, 2);
        finish();
        assertEquals(List.of(1, 1, 1, 1), served());
    }

    @Test
    void onlyItsOwnUnsetTakesThePasswordOffAndMayBeRepeated() {
        Overrides locked = with(1).overrides();
        assertEquals(locked,
                RoleValues.carriedOver(locked, PACKAGE, new Change("", Overrides.NONE, Set.of(), true, UpdatePolicy.DEFAULT)));
        Change off = new Change("", Overrides.NONE, Set.of(Overrides.PASSWORD), false, UpdatePolicy.DEFAULT);
        assertEquals(Overrides.NONE, RoleValues.carriedOver(locked, PACKAGE, off));
        assertEquals(Overrides.NONE, RoleValues.carriedOver(Overrides.NONE, PACKAGE, off));
    }

    @Test
    void earlierReleasesNeitherRunNorRestoreTheSite() {
        assertEquals(FormatLevel.RECIPES, with(1).formatLevel());
        deploy(1);
        Item item = DeploymentJson.item("shop", SavedDeployments.of(state));
        assertFalse(item.properties().get("versions").get(0).has("values"));
        assertEquals("[\"door\"]", item.properties().get(Item.SECRETS).toString());
    }
}
