package io.lazuli.gateway;

import static io.lazuli.gateway.PrivatePortTest.joined;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.net.listen.SandboxClients;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.service.network.PortTunnels;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebInstance;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class AnyPortTest extends NetworkFixture {

    private static final Exposure ANY = new Exposure(TEAM, true, NetworkOptions.NONE, true, List.of("My_Shop.local"));
    private static final int UNDECLARED = 9_000;

    private int number;

    @BeforeEach
    void startRole() throws Exception {
        start("", ANY);
        number = ready(first, ANY).port();
    }

    @Test
    void onlyItsDeploymentAndTunnelsReachAnUndeclaredPort() throws Exception {
        sandboxes.serve(number, UNDECLARED, first.ready().port());

        joined(callFrom("shop", "job", UNDECLARED), first);
        assertReset(callFrom("neighbour", "job", UNDECLARED));
        await(gateway.tunnels().open(tunnelTo("9000"), InetAddress.getLoopbackAddress())).close();
        assertTrue(gateway.tunnels().problem(tunnelTo("70000")).isPresent());
        assertTrue(gateway.tunnels().problem(tunnelTo("redis")).isPresent());
    }

    @Test
    void port80AndTheNumberOfTheInstanceArePortsLikeOthers() throws Exception {
        sandboxes.serve(number, 80, second.ready().port());
        sandboxes.serve(number, SandboxConnector.OWN_NUMBER, second.ready().port());

        joined(callFrom("shop", "job", 80), second);
        joined(callFrom("shop", "job", number), second);

        Wire neighbour = callFrom("neighbour", "job", 80).request("GET /");
        first.asked().ok("by the gateway");
        assertEquals("by the gateway", neighbour.expect(200));
    }

    @Test
    void aStartingRoleReachesItselfAndOthersPreferAReadyInstance() throws Exception {
        sandboxes.serve(number, UNDECLARED, first.ready().port());
        sandboxes.serve(ready(second, ANY).port(), UNDECLARED, second.ready().port());
        WebInstance starting = listed(first, InstanceState.STARTING, ANY);
        list(ANY, starting);

        joined(callFrom("shop", "web", UNDECLARED), first);
        Wire patient = callFrom("shop", "job", UNDECLARED);
        passMillis(10_000);
        joined(patient, first);

        Wire other = callFrom("shop", "job", UNDECLARED);
        settle();
        list(ANY, starting, ready(second, ANY));
        joined(other, second);
    }

    @Test
    void aConnectionWaitsForTheFirstInstanceAndThenForItsPort() throws Exception {
        list(ANY);
        passMillis(60_000);
        Wire client = callFrom("shop", "job", UNDECLARED);
        passMillis(15_000);
        list(ANY, ready(first, ANY));
        passMillis(1_000);
        settle();

        sandboxes.serve(number, UNDECLARED, first.ready().port());
        passMillis(1_000);

        joined(client, first);
    }

    @Test
    void aClosedPortOfAReadyRoleIsResetSoonEvenIfItsRequestsAreHeld() throws Exception {
        gateway.update(List.of(SHOP.withExposure(ANY).withOnDemand(true)), List.of(ready(first, ANY)));
        passMillis(60_000);
        Wire client = callFrom("shop", "job", UNDECLARED);
        passMillis(1_000);
        passMillis(10_000);
        assertReset(client);
    }

    @Test
    void anAliasNeedsNoInstanceAndHoldsOnlyInItsDeployment() {
        list(ANY);

        assertEquals(Optional.of("web"), gateway.privatePorts().roleOfAlias("shop", "my_shop.local"));
        assertEquals(Optional.empty(), gateway.privatePorts().roleOfAlias("neighbour", "my_shop.local"));
    }

    private static PortTunnels.Target tunnelTo(String port) {
        return new PortTunnels.Target(TEAM, "shop", "web", OptionalInt.empty(), port);
    }

    private Wire callFrom(String deployment, String role, int privatePort) throws IOException {
        PrivateGateway.Caller caller = new PrivateGateway.Caller(TEAM, deployment, role, 0, SandboxClients.shownOf(7));
        return fromSandbox(channel -> gateway.privatePorts()
                .accept(channel, caller, new PrivateGateway.Target(TEAM, "shop", "web", OptionalInt.empty(), privatePort)));
    }
}
