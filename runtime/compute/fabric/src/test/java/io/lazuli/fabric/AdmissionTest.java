package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentPreconditions;
import io.lazuli.fabric.deployment.DeploymentReply.Refused;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Footprint;
import io.lazuli.fabric.deployment.ProjectAssignment;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.service.ReservedHosts;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules of projects for one deployment, from the admission to the entity's stored state. */
class AdmissionTest {

    private static final ProjectEntry OPEN = ProjectEntry.open("open", "open", false, new Quotas(9, 0), 1);
    private static final ProjectEntry BOXED =
            ProjectEntry.open("boxed", "boxed", true, Quotas.NONE, 1).granted(List.of("*.boxed.test"));
    private static final ProjectTable PROJECTS =
            new ProjectTable(new TreeMap<>(Map.of("default", ProjectEntry.DEFAULT, "open", OPEN, "boxed", BOXED)));
    private static final DeploymentState FREE = DeploymentState.absent("shop");
    private static final RoleSpec WEB = Samples.webRole("web", 2);
    private static final RoleSpec IN_NODE = new RoleSpec("work", RoleKind.WORKER, "a.B", Isolation.NODE, 128, 1, Map.of(), 1);
    private static final Requester TEAM = new Requester(new OperatorOf("open"), Optional.empty(), Optional.of("open"));
    private static final FabricDurableSerializer SERIALIZER = new FabricDurableSerializer();

    private record OperatorOf(String principal) implements Caller {

        @Override
        public boolean may(Permission needed, Resource resource, String project) {
            return project.equals(principal);
        }

        @Override
        public boolean mayAnywhere(Permission needed) {
            return true;
        }
    }

    @Test
    void codeInsideTheNodesNeedsTheCloudsScopeAndNoSandbox() {
        assertRefused(FabricErrorCode.FORBIDDEN, FREE, deploy(IN_NODE), TEAM);
        assertRefused(FabricErrorCode.SANDBOX_IMPOSSIBLE, FREE, deploy(IN_NODE), Requester.within("boxed"));

        DeploymentState trusted = after(FREE, deploy(IN_NODE), Requester.within("open"));
        for (Cause cause : List.of(Cause.DEPLOY, Cause.SET, Cause.ROLLBACK, Cause.STAGE)) {
            assertRefused(FabricErrorCode.FORBIDDEN, trusted, update(trusted, cause, IN_NODE), TEAM);
        }
        assertRefused(FabricErrorCode.SANDBOX_IMPOSSIBLE, trusted, moveTo(BOXED), Requester.CLOUD);
        assertEquals(3, after(trusted, new DeploymentRequest.Scale(Map.of("work", 3)), TEAM).desiredInstances().size());
    }

    @Test
    void aRequestThatWasAdmittedBeforeAMoveIsRefusedAfterIt() {
        DeploymentState moved = after(after(FREE, deploy(WEB), Requester.within("open")), moveTo(BOXED), Requester.CLOUD);
        for (DeploymentRequest request : List.of(new DeploymentRequest.Get(), new DeploymentRequest.Remove(), moveTo(OPEN))) {
            assertEquals(Optional.of(FabricErrorCode.OTHER_PROJECT),
                    ProjectAssignment.decide(moved, request, DeploymentPreconditions.within(Optional.of("open")), 9, 0).refusal()
                            .map(Refused::code));
        }
    }

    @Test
    void aDeploymentWithAWorkflowRoleMovesOnlyWhileItIsStopped() {
        RoleSpec flow = new RoleSpec("flow", RoleKind.WORKFLOW, "a.B", Isolation.SERVICE, 128, 1, Map.of(), 1);
        DeploymentState running = after(FREE, deploy(flow), Requester.CLOUD);
        assertRefused(FabricErrorCode.MOVE_REFUSED, running, moveTo(OPEN), Requester.CLOUD);
        DeploymentState stopped = after(running, new DeploymentRequest.SetStopped(true), Requester.CLOUD);
        assertEquals(OPEN.tenancy(), after(stopped, moveTo(OPEN), Requester.CLOUD).tenancy());
    }

    @Test
    void aChangeIsMadeOnlyToTheRevisionForWhichItWasAdmitted() {
        DeploymentState state = after(FREE, deploy(WEB), Requester.within("open"));
        DeploymentRequest scale = new DeploymentRequest.Scale(Map.of("web", 3));
        DeploymentPreconditions preconditions = admission(state, scale, Requester.CLOUD).terms();
        DeploymentState other = after(state, new DeploymentRequest.Scale(Map.of("web", 1)), Requester.CLOUD);
        assertEquals(Optional.of(FabricErrorCode.UNAVAILABLE),
                ProjectAssignment.decide(other, scale, preconditions, 9, 0).refusal().map(Refused::code));
    }

    @Test
    void aSandboxReachesTheLiveAndTheStagedCopiesAsNewGenerations() {
        DeploymentState live = after(FREE, deploy(WEB), Requester.CLOUD);
        DeploymentState staging = after(live, update(live, Cause.STAGE, WEB), Requester.CLOUD);
        assertEquals(4, Footprint.instances(staging));
        assertRefused(FabricErrorCode.MOVE_REFUSED, staging, moveTo(OPEN), Requester.CLOUD);

        DeploymentState boxed = staging.apply(new DeploymentEvent.TenancyChanged(new Tenancy("default", "", true), 0));
        List<InstanceSpec> copies = boxed.desiredCopies().stream().map(copy -> copy.spec()).toList();
        assertEquals(4, copies.stream().map(InstanceSpec::copy).distinct().count());
        assertTrue(copies.stream().allMatch(copy -> copy.tenancy().sandbox() && copy.generation() > staging.revision()
                && copy.generation() <= boxed.revision()));
    }

    @Test
    void aRequestFromBeforeTheSandboxDoesNotTurnItOff() {
        DeploymentRequest stale = moveTo(ProjectEntry.open("boxed", "boxed", false, Quotas.NONE, 1));
        for (String from : List.of("boxed", "open")) {
            DeploymentState state = after(FREE, deploy(WEB), Requester.within(from));
            assertEquals(BOXED.tenancy(), after(state, stale, Requester.CLOUD).tenancy());
        }
    }

    @Test
    void aRouteOnAnIpAddressNeedsTheCloudsScope() {
        RoleSpec routed = new RoleSpec("web", RoleKind.WEB, "", Isolation.PROCESS, 128, 1, Map.of(), 1,
                new RoleOptions(List.of("serve"), "", 60_000, 0, List.of(Route.parse("10.0.0.1")), true));
        assertRefused(FabricErrorCode.FORBIDDEN, FREE, deploy(routed), TEAM);

        DeploymentState allowed = after(FREE, deploy(routed), Requester.within("open"));
        assertTrue(after(allowed, update(allowed, Cause.DEPLOY, routed), TEAM).update().isPresent());
    }

    @Test
    void onlyAnOwnerOfTheCloudGivesOutItsOwnNames() {
        Function<String, RoleSpec> at = route -> new RoleSpec("web", RoleKind.WEB, "", Isolation.PROCESS, 128, 1, Map.of(), 1,
                new RoleOptions(List.of("serve"), "", 60_000, 0, List.of(Route.parse(route)), true));
        RoleSpec routed = at.apply("Login.example.org/help");
        assertRefused(FabricErrorCode.FORBIDDEN, FREE, deploy(routed), TEAM);

        DeploymentState allowed = after(FREE, deploy(routed), Requester.within("open"));
        assertTrue(after(allowed, update(allowed, Cause.DEPLOY, routed), TEAM).update().isPresent());
        assertRefused(FabricErrorCode.FORBIDDEN, allowed, update(allowed, Cause.DEPLOY, at.apply("login.example.org")), TEAM);

        RoleSpec ofStorage = at.apply("shop.blob.example.org");
        assertRefused(FabricErrorCode.FORBIDDEN, FREE, deploy(ofStorage), TEAM);
        DeploymentState older = after(FREE, deploy(ofStorage), Requester.within("open"));
        assertTrue(after(older, update(older, Cause.DEPLOY, ofStorage), TEAM).update().isPresent());
    }

    @Test
    void theHostNamesOfARemovedDeploymentAreCheckedAgain() {
        DeploymentState removed = ended(after(FREE, deploy(WEB), Requester.CLOUD), Disposal.DELETE);
        assertEquals(Set.of(), admission(removed, deploy(WEB), Requester.CLOUD).growth().orElseThrow().before().hosts());
    }

    @Test
    void aNameThatWasRemovedBeforeProjectsStaysTheDefaultProjectsUntilItIsPurged() {
        DeploymentState removed = ended(after(FREE, deploy(WEB), Requester.CLOUD), Disposal.DELETE);
        assertRefused(FabricErrorCode.OTHER_PROJECT, removed, deploy(WEB), Requester.within("open"));

        DeploymentState purged = ended(removed, Disposal.PURGE);
        assertEquals(Optional.empty(), purged.tenure().project());
        InstanceSpec next = after(purged, deploy(WEB), Requester.within("open")).desiredInstances().getFirst();
        assertEquals(OPEN.tenancy(), next.tenancy());
        assertTrue(next.tenure() > removed.tenure().number());
    }

    @Test
    void theStoredFormOfATenancyStaysReadable() {
        byte[] stored = "{\"atMillis\":7,\"project\":\"boxed\",\"account\":\"boxed\",\"sandbox\":true}"
                .getBytes(StandardCharsets.UTF_8);
        assertEquals(new DeploymentEvent.TenancyChanged(BOXED.tenancy(), 7), SERIALIZER.fromBinary(stored, "tenancy-changed/1"));
    }

    @Test
    void aWildcardNeedsItsGrantOnEveryWayInAlsoFromAnOwner() {
        RoleSpec wild = routed("*.other.test");
        DeploymentState plain = after(FREE, deploy(WEB), TEAM);

        assertRefused(FabricErrorCode.WILDCARD_NOT_GRANTED, FREE, deploy(wild), Requester.CLOUD);
        assertRefused(FabricErrorCode.WILDCARD_NOT_GRANTED, FREE, deploy(routed("*.deeper.boxed.test")),
                Requester.within("boxed"));
        for (Cause cause : List.of(Cause.DEPLOY, Cause.SET, Cause.ROLLBACK, Cause.STAGE)) {
            assertRefused(FabricErrorCode.WILDCARD_NOT_GRANTED, plain, update(plain, cause, wild), Requester.CLOUD);
        }
    }

    @Test
    void noRouteBelowAGrantComesIntoAnotherProject() {
        for (String route : List.of("*.boxed.test/api", "a.boxed.test", "a.b.boxed.test/c")) {
            assertRefused(FabricErrorCode.ROUTE_TAKEN, FREE, deploy(routed(route)), Requester.CLOUD);
            DeploymentState granted = after(FREE, deploy(routed(route)), Requester.within("boxed"));
            assertRefused(FabricErrorCode.ROUTE_TAKEN, granted, moveTo(OPEN), Requester.CLOUD);
            assertEquals(Set.of(), Footprint.of(ended(granted, Disposal.DELETE), "").customHosts());
        }
        DeploymentState beside = after(FREE, deploy(routed("boxed.test", "unboxed.test", "shop.cloud.test/a", "/b")), TEAM);
        assertEquals(Set.of("boxed.test", "unboxed.test"), Footprint.of(beside, "cloud.test").customHosts());
    }

    @Test
    void manyRoutesAndWildcardsWaitForAllNodesAndDoNotTravelWithEachInstance() {
        RoleSpec many = routed(IntStream.range(0, Route.MAX_PER_ROLE).mapToObj(i -> "/p" + i).toArray(String[]::new));

        for (RoleSpec role : List.of(many, routed("*.boxed.test"))) {
            assertEquals(FormatLevel.GATEWAY, new DeployablePackage(Samples.DIGEST, List.of(role), Overrides.NONE).formatLevel());
        }
        assertEquals(Route.MAX_PER_INSTANCE,
                after(FREE, deploy(many), TEAM).desiredInstances().getFirst().options().routes().size());
    }

    private static RoleSpec routed(String... routes) {
        return new RoleSpec("web", RoleKind.WEB, "", Isolation.PROCESS, 128, 1, Map.of(), 1,
                WEB.options().withRoutes(Stream.of(routes).map(Route::parse).toList()));
    }

    private static DeploymentRequest deploy(RoleSpec role) {
        return new DeploymentRequest.Deploy("request", Samples.DIGEST, List.of(role), Overrides.NONE);
    }

    private static DeploymentRequest update(DeploymentState state, Cause cause, RoleSpec role) {
        return new DeploymentRequest.StartUpdate("update", state.revision(), cause,
                new VersionSpec(Samples.OTHER_DIGEST, List.of(role), Overrides.NONE), Overrides.NONE, UpdatePolicy.DEFAULT);
    }

    private static DeploymentRequest moveTo(ProjectEntry project) {
        return new DeploymentRequest.SetTenancy(project.tenancy(), false);
    }

    private static DeploymentState ended(DeploymentState state, Disposal disposal) {
        DeploymentState removing = after(state, new DeploymentRequest.Remove(disposal), Requester.CLOUD);
        return after(removing, new DeploymentRequest.ConfirmRemoved(removing.revision()), Requester.CLOUD);
    }

    private static Admission admission(DeploymentState state, DeploymentRequest request, Requester requester) {
        return Admission.of(state, request, requester, PROJECTS, Samples.settings(), Optional.empty(),
                new ReservedHosts(Set.of("login.example.org"), StandardPorts.of(ConfigFactory.parseString(
                        "lazuli.cloud { standard-ports = true, domain = example.org }"))));
    }

    /** The state as a restarted entity reads it from its snapshot. */
    private static DeploymentState after(DeploymentState state, DeploymentRequest request, Requester requester) {
        Admission admitted = admission(state, request, requester);
        ProjectAssignment.Outcome outcome = ProjectAssignment.decide(state, admitted.request(), admitted.terms(), 9, 0);
        outcome.refusal().ifPresent(refused -> {
            throw new FabricException(refused.code(), refused.message());
        });
        DeploymentSnapshot snapshot = new DeploymentSnapshot(outcome.appliedTo(state));
        assertEquals(snapshot, SERIALIZER.fromBinary(SERIALIZER.toBinary(snapshot), SERIALIZER.manifest(snapshot)));
        return snapshot.state();
    }

    private static void assertRefused(FabricErrorCode code, DeploymentState state, DeploymentRequest request, Requester by) {
        assertEquals(code, assertThrows(FabricException.class, () -> after(state, request, by)).code());
    }
}
