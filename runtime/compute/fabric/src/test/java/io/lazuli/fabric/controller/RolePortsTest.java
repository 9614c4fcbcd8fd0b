package io.lazuli.fabric.controller;

import static io.lazuli.fabric.api.Samples.ruledRole;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.network.PortRange;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebRoleInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How the controller updates, stages and places roles with ports, and who gets a public port. */
class RolePortsTest {

    private static final Tenancy OWN = new Tenancy("team", "team", true, true);
    private static final RoleSpec WEB = ruledRole("web", 1, "kind = web");

    @ParameterizedTest
    @EnumSource(names = {"DEPLOY", "STAGE"})
    void eachInstanceOfAWorkerServesItsPortsThroughAnUpdateOrASwap(Cause cause) {
        SimulatedFleet cloud = cloud(echo(7, 2207), WEB);
        cloud.checkAtEachTick(() -> {
            List<WebRoleInfo> listed = served(cloud, "echo").toList();
            assertEquals(1, listed.size());
            NetworkOptions offered = listed.getFirst().exposure().options();
            List<InstanceSpec> serving = cloud.readyCopies().stream().filter(copy -> copy.key().role().equals("echo")
                    && listed.getFirst().roleGenerations().contains(copy.roleGeneration())).toList();
            assertEquals(2, serving.stream().map(InstanceSpec::key).distinct().count());
            serving.stream().map(copy -> copy.options().network()).forEach(own -> {
                assertTrue(offered.ports().values().containsAll(own.ports().values()));
                assertTrue(offered.published().containsAll(own.published()));
            });
        });
        cloud.start(cause, "v2", UpdatePolicy.DEFAULT, List.of(echo(8, 2208), WEB));
        assertEquals(List.of(2207, 2208), ProjectAdmission.holding(cloud.state()).publicPorts());
        cloud.settle();
        cloud.swap();
        cloud.settle();
        assertEquals(List.of(new Exposure("team", false, echo(8, 2208).options().network())),
                served(cloud, "echo").map(WebRoleInfo::exposure).toList());
    }

    @ParameterizedTest
    @CsvSource({"api, private = true", "renamed, private = true", "echo, private = true", "renamed, client-networks = 10.0.0.1"})
    void aStagedRoleHasTheLimitsOfProductionAndNoPublicPort(String name, String limit) {
        RoleSpec api = ruledRole("api", 1, "kind = web, ports.ssh = 22, " + limit);
        SimulatedFleet cloud = cloud(api, echo(7, 2207), WEB);
        cloud.start(Cause.STAGE, "v2", UpdatePolicy.DEFAULT,
                List.of(ruledRole(name, 1, "kind = web, ports.ssh = 22, publish.ssh = 2222")));
        cloud.settle();
        assertEquals(List.of(api.options().network()),
                served(cloud, name).filter(WebRoleInfo::staged).map(role -> role.exposure().options()).toList());
    }

    @Test
    void aRoleStaysPrivateWhileItsOpeningMayBeUndone() {
        SimulatedFleet cloud = cloud(ruledRole("web", 1, "kind = web, private = true"));
        cloud.checkAtEachTick(() -> assertTrue(served(cloud, "web").noneMatch(role -> role.exposure().isRouted())));
        cloud.start(Cause.DEPLOY, SimulatedFleet.CRASHING, UpdatePolicy.DEFAULT, List.of(WEB));
        cloud.settle();
    }

    @Test
    void aPublicPortBelongsToOneDeploymentFromItsClaimOn() {
        RouteClaims claims = new RouteClaims("", Duration.ofMinutes(1));
        List<WebRoleInfo> first = WebRoles.claimed(Samples.deployed("first", echo(7, 2207)));
        List<WebRoleInfo> second = WebRoles.claimed(Samples.deployed("second", echo(8, 2207)));
        assertEquals(Optional.empty(), claims.claim("first", first, first, 0));
        assertEquals(FabricErrorCode.PORT_REFUSED, claims.claim("second", second, List.of(), 0).orElseThrow().code());
        claims.release("first");
        assertEquals(FabricErrorCode.PORT_REFUSED, claims.claim("second", second, first, 0).orElseThrow().code());
        assertEquals(Optional.empty(), claims.claim("second", second, List.of(), 0));
    }

    @Test
    void thePortsOfAllNodesAreReserved() {
        ReservedPorts reserved = new ReservedPorts(ConfigFactory.parseString(
                "lazuli { ports { queue = 10001, metrics = 9100 }, host.ports { first = 20000, last = 24999 } }"),
                Set.of(0, 100));
        assertEquals(List.of(100, 2222, 10_288), Stream.of(100, 2222, 9100, 10_081, 10_090, 10_188, 10_288, 20_000, 26_152)
                .filter(port -> reserved.settingOf(port).isEmpty()).toList());
    }

    @Test
    void theStandardPortsAreReservedOnlyWhileTheyAreOn() {
        for (boolean on : List.of(false, true)) {
            ReservedPorts reserved = new ReservedPorts(ConfigFactory.parseString(
                    "lazuli { ports.queue = 10001, cloud.standard-ports = " + on + " }"), Set.of(0, 100));
            assertEquals(on ? List.of(80, 443, 10_089, 10_189) : List.of(), Stream.of(80, 180, 443, 10_089, 10_189)
                    .filter(port -> reserved.settingOf(port).isPresent()).toList());
            assertEquals(on, reserved.firstIn(new PortRange(400, 500)).isPresent());
        }
    }

    @Test
    void onlyCodeWithItsOwnNetworkAvoidsANodeThatCannotMakeOne() {
        InstanceSpec shared = Samples.deployed("shop", WEB).desiredInstances().getFirst();
        List<InstanceSpec> own = List.of(shared.withTenancy(OWN));
        ComputeNode unable = new ComputeNode(Samples.node(1), "a", ComputeNode.Presence.AVAILABLE, 64, "", "no nft");
        Map<InstanceKey, NodeId> before = Map.of(shared.key(), unable.node());
        assertEquals(before, Reconciler.plan(List.of(shared), before, List.of(unable)).placement());
        assertEquals(Map.of(shared.key(), Samples.node(2)),
                Reconciler.plan(own, before, List.of(unable, Samples.computeNode(2))).placement());
        assertEquals(Map.of(shared.key(), "no node can run a sandbox with its own network; node-1: no nft"),
                Reconciler.plan(own, before, List.of(unable)).unplaced());
    }

    @Test
    void gatewaysCountTheConnectionsOfAWorkerWithAScaleRule() {
        RoleSpec cache = ruledRole("cache", 0, "kind = worker, ports.redis = 6379, scale { min = 0, max = 1 }");
        assertTrue(cache.scaleRule().requestsPerInstance() > 0);
        assertTrue(WebRoles.served(Samples.deployed("shop", cache)).getFirst().onDemand());
    }

    @Test
    void aRenamedStagedRoleIsPrivateIfProductionHasDifferentClientNetworks() {
        SimulatedFleet cloud = cloud(ruledRole("api", 1, "kind = web, client-networks = 10.0.0.1"),
                ruledRole("admin", 1, "kind = web, client-networks = 10.0.0.2"));
        cloud.start(Cause.STAGE, "v2", UpdatePolicy.DEFAULT, List.of(WEB));
        cloud.settle();
        assertEquals(List.of(true), served(cloud, "web").map(role -> role.exposure().options().isPrivate()).toList());
    }

    private static RoleSpec echo(int port, int publicPort) {
        return ruledRole("echo", 2, "kind = worker, ports.echo = " + port + ", publish.echo { port = " + publicPort
                + ", tls = a.example.org, proxy-protocol = v1, client-networks = 10.0.0.1 }");
    }

    private static SimulatedFleet cloud(RoleSpec... roles) {
        SimulatedFleet cloud = new SimulatedFleet(2, roles);
        cloud.ask(new DeploymentRequest.SetTenancy(OWN, false));
        cloud.tick(6);
        return cloud;
    }

    private static Stream<WebRoleInfo> served(SimulatedFleet cloud, String name) {
        return WebRoles.served(cloud.state()).stream().filter(role -> role.role().equals(name));
    }
}
