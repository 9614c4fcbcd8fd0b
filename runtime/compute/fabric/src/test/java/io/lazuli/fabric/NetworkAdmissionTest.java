package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.ProjectAssignment;
import io.lazuli.fabric.project.CloudNetwork;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.service.ReservedHosts;
import io.lazuli.service.network.PortRange;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys of ports, from a package to the entity's state. */
class NetworkAdmissionTest {

    private static final ProjectEntry OWN = ProjectEntry.open("own", "own", true, Quotas.NONE, 1).withNetwork(true);
    private static final DeploymentState FREE = DeploymentState.absent("shop");
    private static final String SSH = "web { kind = web, ports.ssh = 22, publish.ssh.port = 2222 }, ";
    private static final String PLAIN = "web.kind = web, ";

    private ProjectTable projects =
            ProjectTable.INITIAL.added(OWN).withNetwork(new CloudNetwork(List.of(new PortRange(2200, 2299)), List.of()));

    @ParameterizedTest
    @ValueSource(strings = {"web.ports.a = 1", "web.private = true", "web.client-networks = \"::1\""})
    void noWayLeadsTheseKeysToTheSharedNetwork(String key) throws InvalidPackageException {
        DeployablePackage keyed = checked(PLAIN + key);
        assertEquals(FormatLevel.NETWORKS, keyed.formatLevel());
        String remedy = "'lazuli project set default --network'";
        assertRefused(remedy, () -> deployed(keyed, "default"));
        DeploymentState shared = deployed(checked(PLAIN), "default");
        for (Cause cause : List.of(Cause.DEPLOY, Cause.SET, Cause.ROLLBACK, Cause.STAGE)) {
            assertRefused(remedy, () -> updated(shared, cause, keyed));
        }
        DeploymentState own = deployed(keyed, "own");
        assertRefused(remedy, () -> after(own, new DeploymentRequest.SetTenancy(Tenancy.DEFAULT, false), "own"));
        assertRefused(remedy, () -> after(
                FREE, new DeploymentRequest.Restore("id", keyed.roles(), 1, own.versions().history(), List.of()), "default"));
        DeploymentState staged = updated(deployed(checked(PLAIN), "own"), Cause.STAGE, keyed);
        projects = projects.changed("own", entry -> entry.withNetwork(false));
        assertRefused("its own network", () -> after(staged, new DeploymentRequest.SetTenancy(OWN.tenancy(), false), "own"));
    }

    private Optional<StandardPorts> standardPorts = Optional.empty();

    @Test
    void aNewNetworkRestartsTheInstancesAndNoneIsAddedBefore() throws InvalidPackageException {
        DeploymentState shared = deployed(checked(PLAIN), "default");
        projects = projects.changed("default", entry -> entry.withNetwork(true));
        assertRefused("try again", () -> after(shared, new DeploymentRequest.Scale(Map.of("web", 2)), "default"));
        InstanceSpec next =
                after(shared, new DeploymentRequest.SetTenancy(Tenancy.DEFAULT, false), "default").desiredInstances().getFirst();
        assertTrue(next.tenancy().network());
        assertNotEquals(shared.desiredInstances().getFirst().generation(), next.generation());
    }

    @Test
    void aNewPublicPortLiesInTheRange() throws InvalidPackageException {
        DeploymentState state = deployed(checked(SSH), "own");
        assertRefused("'lazuli network public-ports 2200-2299 25'",
                () -> updated(state, Cause.STAGE, checked(SSH + "web.publish.ssh = 25")));
        projects = projects.withNetwork(CloudNetwork.INITIAL);
        assertRefused("no public ports", () -> deployed(checked(SSH), "own"));
        assertEquals(List.of(2222), updated(state, Cause.SET, checked(SSH + "web.health = /up")).publicPorts());
    }

    @Test
    void aGrantTakesItsPortsOutOfTheRangeOfAllButNotFromADeploymentThatHasThem() throws InvalidPackageException {
        DeploymentState state = deployed(checked(SSH), "own");
        projects = projects.changed("default", entry -> entry.withPublicPorts(List.of(new PortRange(2220, 2229))));
        assertRefused("granted to project 'default'", () -> deployed(checked(SSH), "own"));
        assertEquals(List.of(2230), deployed(checked(SSH + "web.publish.ssh = 2230"), "own").publicPorts());
        assertEquals(List.of(2222), updated(state, Cause.SET, checked(SSH + "web.health = /up")).publicPorts());
    }

    @Test
    void tlsEndsOnlyForAHostOfTheDeployment() throws InvalidPackageException {
        String tls = SSH + "web.publish.ssh.tls = ";
        assertEquals("shop.localhost", tlsHost(tls + "on"));
        assertEquals("a.example.org", tlsHost(tls + "on, www { kind = web, routes = [a.example.org/x] }"));
        assertRefused("which has shop.localhost", () -> tlsHost(tls + "other.localhost"));
        assertRefused("which has none", () -> tlsHost(tls + "on, web.private = true"));
        assertRefused("a name of the cloud itself", () -> tlsHost(tls + "on, web.routes = [login.example.org/x]"));
    }

    @Test
    void aPortKeepsTheCertificateOfANameThatStandardPortsReserveLater() throws InvalidPackageException {
        DeployablePackage code = checked(SSH + "web.publish.ssh.tls = on, web.routes = [shop.web.example.org]");
        DeploymentState older = deployed(code, "own");
        standardPorts =
                StandardPorts.of(ConfigFactory.parseString("lazuli.cloud { standard-ports = true, domain = example.org }"));
        assertRefused("a name of the cloud itself", () -> deployed(code, "own"));
        assertEquals(List.of(2222), updated(older, Cause.SET,
                checked(SSH + "web.publish.ssh.tls = on, web.routes = [shop.web.example.org], web.health = /up")).publicPorts());
    }

    @Test
    void aPrivateRoleHasNoRoute() throws InvalidPackageException {
        assertRefused("is private", () -> checked(PLAIN + "web { private = true, routes = [/api] }"));
        checked("cart { kind = entity, http = [Add], private = true }, cache { kind = worker, ports.a = 80 }").webRoles("shop")
                .forEach(role -> assertEquals(List.of(), role.allRoutes("example.org")));
    }

    @Test
    void onlyAChangeThatOpensARoleWarns() throws InvalidPackageException {
        List<List<RoleSpec>> widening = new ArrayList<>();
        for (String key : List.of("private = true", "client-networks = 10.1.0.0/16", "client-networks = 10.0.0.0/8", "")) {
            widening.add(checked(PLAIN + "web { " + key + " }").roles());
        }
        for (int from = 0; from < widening.size(); from++) {
            for (int to = 0; to < widening.size(); to++) {
                assertEquals(to > from ? 1 : 0, NetworkChanges.warnings(widening.get(from), widening.get(to)).size());
            }
        }
    }

    private String tlsHost(String roles) throws InvalidPackageException {
        return deployed(checked(roles), "own").roles().getFirst().options().network().published().getFirst().tlsHost();
    }

    private static DeployablePackage checked(String roles) throws InvalidPackageException {
        return DeployablePackage.of("shop", Samples.DIGEST,
                new PackageDescription("roles { " + roles + " }", Optional.of("a.Role"), false).manifest(), Overrides.NONE,
                Samples.settings());
    }

    private DeploymentState deployed(DeployablePackage code, String project) {
        return after(FREE, new DeploymentRequest.Deploy("first", code.digest(), code.roles(), Overrides.NONE), project);
    }

    private DeploymentState updated(DeploymentState state, Cause cause, DeployablePackage code) {
        return after(state, new DeploymentRequest.StartUpdate(
                "next", state.revision(), cause, code.spec(), Overrides.NONE, UpdatePolicy.DEFAULT), state.tenancy().project());
    }

    private DeploymentState after(DeploymentState state, DeploymentRequest request, String project) {
        Admission admitted = Admission.of(state, request, Requester.within(project), projects, Samples.settings(),
                Optional.empty(), new ReservedHosts(Set.of("login.example.org"), standardPorts));
        ProjectAssignment.Outcome outcome = ProjectAssignment.decide(state, admitted.request(), admitted.terms(), 9, 0);
        assertEquals(Optional.empty(), outcome.refusal());
        return outcome.appliedTo(state);
    }

    private static void assertRefused(String cause, Executable request) {
        String message = assertThrows(FabricException.class, request).getMessage();
        assertTrue(message.contains(cause), message);
    }
}
