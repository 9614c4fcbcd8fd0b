package io.lazuli.fabric;

import static io.lazuli.fabric.api.Samples.ruledRole;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.TrafficState;
import io.lazuli.spec.web.WebRoleInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What gateways are told about policies, maintenance and the staged share through the life of a deployment. */
class TrafficStateTest {

    private static final TrafficState CLOSED = new TrafficState(true, 0);
    private static final RoleSpec WEB = ruledRole("web", 2, "kind = web");
    private static final RoleSpec GUARDED = ruledRole("web", 2, "kind = web, sign-in = required");

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();
    private DeploymentState state = DeploymentState.absent("shop");

    @Test
    void maintenanceRestartsNothingAndLastsUntilTheRemoval() {
        deploy(WEB);
        List<DesiredCopy> copies = state.desiredCopies();
        ask(new DeploymentRequest.SetMaintenance(true));
        assertEquals(copies, state.desiredCopies());
        assertTrue(state.decide(new DeploymentRequest.SetMaintenance(true), 9, 0).event().isEmpty());
        start(Cause.DEPLOY, WEB, ruledRole("api", 1, "kind = web"));
        assertServed(CLOSED, CLOSED);
        finish();
        ask(new DeploymentRequest.SetStopped(true));
        assertServed(CLOSED, CLOSED);
        ask(new DeploymentRequest.Remove());
        ask(new DeploymentRequest.ConfirmRemoved(state.revision()));
        deploy(WEB);
        assertServed(TrafficState.LIVE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"swap", "cancelled swap", "discard", "stage"})
    void aShareEndsWithItsStagedVersionAndMaintenanceStays(String end) {
        deploy(WEB);
        stage(WEB);
        ask(new DeploymentRequest.SetMaintenance(true));
        ask(share(10));
        ask(new DeploymentRequest.Scale(Map.of("web", 3)));
        assertServed(new TrafficState(true, 10), TrafficState.LIVE);
        switch (end) {
            case "discard" -> ask(new DeploymentRequest.DiscardStaged());
            case "stage" -> start(Cause.STAGE, WEB);
            default -> ask(new DeploymentRequest.Swap("swap", 2, UpdatePolicy.DEFAULT));
        }
        assertEquals(CLOSED, state.traffic());
        if (end.startsWith("cancelled")) {
            ask(new DeploymentRequest.CancelUpdate("cancel", 3));
        }
        finish();
        assertEquals(CLOSED, WebRoles.served(state).getFirst().traffic());
    }

    @Test
    void whatWouldHaveNoEffectIsRefused() {
        deploy(ruledRole("mail", 1, "kind = worker"));
        assertRefused(new DeploymentRequest.SetMaintenance(true), "no public web role");
        assertRefused(share(10), "no staged version");
        assertTrue(state.decide(share(0), 9, 0).refusal().isEmpty());
        start(Cause.STAGE, WEB);
        assertRefused(share(10), "has not ended");
        finish();
        assertRefused(share(10), "of the same name");
        assertRefused(new DeploymentRequest.SetStagedShare(7, 10), "is 2, not 7");
    }

    @Test
    void aShareLocksNobodyOut() {
        deploy(GUARDED);
        stage(ruledRole("web", 2, "kind = web, sign-in = required, sign-in-groups = [testers]"));
        assertTrue(assertThrows(FabricException.class, () -> share(10)).getMessage().contains("lets all local users in"));
        for (RoleSpec staged : List.of(WEB, GUARDED)) {
            stage(staged);
            ask(share(10));
            assertEquals(10, state.traffic().stagedPercent());
        }
    }

    @Test
    void aPolicyHoldsWhenItsUpdateEndsAndRestartsNoLiveInstance() {
        deploy(WEB);
        start(Cause.DEPLOY, WEB);
        finish();
        List<InstanceSpec> before = instances();
        start(Cause.SET, ruledRole("web", 2, "kind = web, compression = on"));
        assertEquals(before, instances());
        assertEquals(List.of(false), compressions());
        finish();
        assertEquals(before, instances());
        stage(WEB);
        assertTrue(instances().containsAll(before));
        assertEquals(List.of(true, false), compressions());
    }

    @Test
    void theStoredFormStaysReadable() {
        assertEquals(new DeploymentEvent.TrafficChanged(new TrafficState(true, 10), 5), serializer.fromBinary(
                "{\"atMillis\":5,\"maintenance\":true,\"stagedPercent\":10}".getBytes(StandardCharsets.UTF_8),
                "traffic-changed/1"));
    }

    private List<InstanceSpec> instances() {
        return state.desiredCopies().stream().map(DesiredCopy::spec).toList();
    }

    private List<Boolean> compressions() {
        return WebRoles.served(state).stream().map(role -> role.policy().compression()).toList();
    }

    private DeploymentRequest share(int percent) {
        return ClusterTrafficService.checkedShare(state, 0, percent);
    }

    private void assertServed(TrafficState... expected) {
        assertEquals(List.of(expected), WebRoles.served(state).stream().map(WebRoleInfo::traffic).toList());
    }

    private void assertRefused(DeploymentRequest request, String reason) {
        String message = state.decide(request, 9, 0).refusal().orElseThrow().message();
        assertTrue(message.contains(reason), message);
    }

    /** Event and state go through their stored forms, as after a crash. */
    private void ask(DeploymentRequest request) {
        DeploymentEvent event = (DeploymentEvent) stored(state.decide(request, 9, 0).event().orElseThrow());
        state = ((DeploymentSnapshot) stored(new DeploymentSnapshot(state.apply(event)))).state();
    }

    private Object stored(Object value) {
        return serializer.fromBinary(serializer.toBinary(value), serializer.manifest(value));
    }

    private void deploy(RoleSpec role) {
        ask(new DeploymentRequest.Deploy("first", "ab", List.of(role), Overrides.NONE));
    }

    private void stage(RoleSpec role) {
        start(Cause.STAGE, role);
        finish();
    }

    private void start(Cause cause, RoleSpec... roles) {
        ask(new DeploymentRequest.StartUpdate("at-" + state.revision(), state.revision(), cause,
                new VersionSpec("cd", List.of(roles), Overrides.NONE), Overrides.NONE, UpdatePolicy.DEFAULT));
    }

    private void finish() {
        while (state.update().isPresent()) {
            ask(new DeploymentRequest.AdvanceUpdate(state.revision()));
        }
    }
}
