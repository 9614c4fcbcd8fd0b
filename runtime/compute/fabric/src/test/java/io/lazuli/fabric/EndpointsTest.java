package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.api.UpdateService.Difference;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Footprint;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The key {@code endpoints}, from a package to the catalog. */
class EndpointsTest {

    private static final String CONSOLE = "endpoints.console { port = 9001, routes = [/admin, console.example.org] }";
    private static final Overrides BY_HAND = new Overrides(Map.of("console.routes", "own.example.org"), true);

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private DeploymentState state = DeploymentState.absent("shop");

    @Test
    void anEndpointHasTheNamesOfARoleAndCountsForItsProject() throws InvalidPackageException {
        deploy(checked(CONSOLE, Overrides.NONE));

        assertEquals(List.of("console-shop.localhost", "shop.localhost/admin", "console.example.org"), servedEndpoints());
        Footprint footprint = Footprint.of(state, "apps.test");
        assertEquals(Set.of("console.example.org"), footprint.customHosts());
        assertTrue(footprint.hosts().containsAll(Set.of("console-shop.apps.test", "console-staging-shop.apps.test")));
    }

    @Test
    void theKeyWaitsForAllNodes() throws InvalidPackageException {
        assertEquals(FormatLevel.COMPOSE, checked(CONSOLE, Overrides.NONE).formatLevel());
        assertEquals(FormatLevel.IMAGES, checked("", Overrides.NONE).formatLevel());
    }

    @Test
    void routesThatAreSetByHandOutliveDeploysAndEndWithAWarning() throws InvalidPackageException {
        Change plain = new Change("id", Overrides.NONE, Set.of(), false, UpdatePolicy.DEFAULT);
        assertEquals(BY_HAND, RoleValues.carriedOver(BY_HAND, manifest("endpoints.console.port = 1"), plain));
        DeployablePackage routed = checked(CONSOLE, BY_HAND);
        assertEquals(List.of(new Difference("console.routes", Optional.of("/admin,console.example.org"),
                Optional.of("own.example.org"), true)),
                RoleValues.differences(checked(CONSOLE, Overrides.NONE).spec(), routed.spec()));

        assertEquals(Overrides.NONE, RoleValues.carriedOver(BY_HAND, manifest(""), plain));
        String warning = RemovedRoles.warnings("shop", routed.roles(), BY_HAND, checked("", Overrides.NONE).roles()).getFirst();
        assertTrue(warning.contains("the endpoint 'console'") && warning.endsWith("console.routes=own.example.org"), warning);
    }

    @Test
    void aNewRouteRestartsNothingButANewPortDoes() throws InvalidPackageException {
        deploy(checked(CONSOLE, Overrides.NONE));
        List<Long> generations = generations();

        start(Cause.SET, checked(CONSOLE, BY_HAND));
        finish();
        assertEquals(List.of("console-shop.localhost", "own.example.org"), servedEndpoints());
        assertEquals(generations, generations());

        start(Cause.DEPLOY, checked("endpoints.console.port = 9002", BY_HAND));
        finish();
        assertFalse(generations().containsAll(generations));
    }

    @Test
    void anUpdateKeepsTheOldEndpointsUntilItEndsAndAStagedVersionHasItsOwn() throws InvalidPackageException {
        deploy(checked("endpoints.old.port = 1", Overrides.NONE));
        start(Cause.DEPLOY, checked("endpoints.new.port = 2", Overrides.NONE));
        assertEquals(List.of("old-shop.localhost"), servedEndpoints());
        finish();
        assertEquals(List.of("new-shop.localhost"), servedEndpoints());

        start(Cause.STAGE, checked(CONSOLE, Overrides.NONE));
        finish();
        assertEquals(List.of("new-shop.localhost", "console-staging-shop.localhost", "staging-shop.localhost/admin"),
                servedEndpoints());
    }

    @Test
    void aStagedEndpointHasTheLimitsOfTheRoleThatItReplaces() throws InvalidPackageException {
        deploy(checked("}, admin { kind = web, image = a, port = 1, client-networks = [10.0.0.0/8]", Overrides.NONE));
        start(Cause.STAGE, checked("endpoints.admin.port = 1", Overrides.NONE));
        finish();
        assertEquals(List.of(List.of("10.0.0.0/8")), WebRoles.served(state).stream().filter(WebRoleInfo::staged)
                .map(role -> role.exposure().options().clientNetworks()).toList());
    }

    @Test
    void anEndpointPassesTheChecksOfARolesAddresses() {
        assertRefused("private = true, " + CONSOLE, Overrides.NONE, "is private");
        assertRefused("endpoints." + "e".repeat(60) + ".port = 1", Overrides.NONE, "63 characters");
        assertRefused("endpoints.other.port = 1", BY_HAND, "no web role 'console'");
    }

    private static void assertRefused(String keys, Overrides overrides, String cause) {
        String message = assertThrows(FabricException.class, () -> checked(keys, overrides)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    private static PackageManifest manifest(String keys) throws InvalidPackageException {
        return ImageSamples.description("minio { kind = web, image = a, port = 9000\n" + keys + " }").manifest();
    }

    private static DeployablePackage checked(String keys, Overrides overrides) throws InvalidPackageException {
        return DeployablePackage.of("shop", Samples.DIGEST, manifest(keys), overrides, Samples.settings());
    }

    private List<String> servedEndpoints() {
        return WebRoles.served(state).stream().flatMap(WebRoleInfo::endpoints).flatMap(role -> role.allRoutes("").stream())
                .map(Route::toString).toList();
    }

    private List<Long> generations() {
        return state.desiredCopies().stream().map(copy -> copy.spec().generation()).toList();
    }

    /** The event goes through its stored form. */
    private void ask(DeploymentRequest request) {
        DeploymentEvent event = state.decide(request, 9, 0).event().orElseThrow();
        state = state.apply((DeploymentEvent) serializer.fromBinary(serializer.toBinary(event), serializer.manifest(event)));
    }

    private void deploy(DeployablePackage first) {
        ask(new DeploymentRequest.Deploy("first", first.digest(), first.roles(), first.overrides()));
    }

    private void start(Cause cause, DeployablePackage next) {
        ask(new DeploymentRequest.StartUpdate("at-" + state.revision(), state.revision(), cause, next.spec(), Overrides.NONE,
                UpdatePolicy.DEFAULT));
    }

    private void finish() {
        while (state.update().isPresent()) {
            ask(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }
    }
}
