package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.TrafficState;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The first origin plays the own port of an image, and the second its endpoint {@code console}. */
@EnabledOnOs(OS.LINUX)
class EndpointTest extends NetworkFixture {

    private static final int CONSOLE_PORT = 9001;
    private static final String CONSOLE = "console-shop.localhost";
    private static final Exposure WITH_CONSOLE = exposure(CONSOLE_PORT, false);
    private static final WebRoleInfo ROLE = SHOP.withExposure(WITH_CONSOLE);

    private WebInstance instance;

    private static Exposure exposure(int port, boolean isPrivate, String... clientNetworks) {
        return new Exposure(TEAM, true, new NetworkOptions(Map.of(), List.of(), isPrivate, List.of(clientNetworks),
                Map.of("console", port), Map.of("console", List.of(Route.parse("/admin"), Route.parse("console.example.org")))));
    }

    private void startWithConsole(String settings) throws Exception {
        start(settings, WITH_CONSOLE);
        instance = ready(first, WITH_CONSOLE);
        sandboxes.serveEndpoint(instance.port(), CONSOLE_PORT, second.ready().port());
    }

    private void serve(WebRoleInfo... roles) {
        gateway.update(List.of(roles), List.of(instance));
    }

    private static void answer(Wire server, Wire client, String path) throws IOException {
        assertEquals("GET " + path + " HTTP/1.1", server.head().line());
        server.ok(path);
        assertEquals(path, client.expect(200));
    }

    @OverProtocols
    void eachAddressReachesItsOwnPortAlsoByKeptConnections() throws Exception {
        startWithConsole("");
        Wire client = get("shop.localhost", "/");
        Wire own = first.accept();
        answer(own, client, "/");
        client = get(CONSOLE, "/");
        Wire console = second.accept();
        answer(console, client, "/");
        assertEquals("web/0", lastLogged().instance());

        if (protocols.http1Instance()) {
            answer(console, get("console-shop.example.test", "/a"), "/a");
            answer(console, get("console.example.org", "/b"), "/b");
            answer(console, get("shop.localhost", "/admin/c"), "/admin/c");
            answer(own, get("shop.localhost", "/administer"), "/administer");
            answer(console, get(LOOPBACK, "/.lazuli/roles/shop/console/d"), "/d");
            answer(own, get(LOOPBACK, "/.lazuli/roles/shop/web/e"), "/e");
        }
    }

    @OverProtocols(http1Instance = "only there an answer ends with its connection")
    void anAnswerMayEndWithItsConnectionButNotByAReset() throws Exception {
        startWithConsole("");
        Wire client = client().request("GET /admin");
        second.asked().send("HTTP/1.1 200 OK\n\nwhole").close();
        assertEquals("whole", client.expect(200));

        client.request("GET /admin");
        Wire server = second.asked().send("HTTP/1.1 200 OK\n\npart");
        client.head();
        assertEquals("part", client.chunk());
        server.reset();
        assertThrows(IOException.class, client::chunk);
    }

    @OverProtocols(http1Client = "a WebSocket", http1Instance = "a WebSocket")
    void aWebSocketReachesTheEndpoint() throws Exception {
        startWithConsole("");
        Wire client = client().request("GET /admin", "Connection: Upgrade", "Upgrade: websocket");
        Wire server = second.asked().send("HTTP/1.1 101 Switching Protocols\nConnection: Upgrade\nUpgrade: websocket\n\n");
        assertEquals(101, client.head().status());
        client.send("ping");
        assertEquals("ping", server.read(4));
        server.send("pong").close();
        assertEquals("pong", client.rest());
    }

    @OverProtocols
    void noRuleOfTheRoleIsBypassedByAnEndpoint() throws Exception {
        startWithConsole("");
        serve(SHOP.withExposure(exposure(CONSOLE_PORT, true)));
        get(CONSOLE, "/").expect(404);
        get(LOOPBACK, "/.lazuli/roles/shop/console/").expect(404);
        serve(SHOP.withExposure(exposure(CONSOLE_PORT, false, "192.0.2.0/24")));
        get(CONSOLE, "/").expect(403);
        serve(ROLE.withSignIn(new SignInRule(SignInRule.Mode.REQUIRED, List.of(), List.of(), 0)));
        assertEquals(Pages.NO_SIGN_IN.text(), get(CONSOLE, "/").expect(Pages.NO_SIGN_IN.status().code()));
        serve(ROLE.withTraffic(new TrafficState(true, 0)));
        assertEquals(Pages.MAINTENANCE.text(), get(CONSOLE, "/").expect(503));

        serve(ROLE.withPolicy(new GatewayPolicy(false, "", Map.of(), new RequestLimits(0, 0, 0, 1, 60_000, 1), "", "")));
        Wire client = get("shop.localhost", "/");
        answer(first.accept(), client, "/");
        get(CONSOLE, "/").expect(429);
    }

    @OverProtocols
    void aRequestIsHeldForTheRoleAndItsDrainWaitsForIt() throws Exception {
        startWithConsole("");
        gateway.update(List.of(ROLE.withOnDemand(true)), List.of());
        Wire client = get(CONSOLE, "/");
        do {
            settle();
        } while (gateway.loads().getFirst().requests().held() == 0);
        serve(ROLE.withOnDemand(true));
        Wire server = second.asked();

        WebInstance stopping = listed(first, InstanceState.STOPPING, WITH_CONSOLE);
        list(WITH_CONSOLE, stopping);
        CompletableFuture<Void> idle = gateway.idle(stopping).toCompletableFuture();
        assertFalse(idle.isDone());
        server.ok("late");
        assertEquals("late", client.expect(200));
        await(idle);
    }

    @OverProtocols
    void eachInstanceHasTheEndpointsOfItsOwnVersion() throws Exception {
        startWithConsole("instance-wait = 0");
        list(WITH_CONSOLE, ready(first, PUBLIC_WEB));
        get(CONSOLE, "/").expect(503);

        WebInstance moved = ready(second, exposure(CONSOLE_PORT + 1, false));
        sandboxes.serveEndpoint(moved.port(), CONSOLE_PORT + 1, first.ready().port());
        list(WITH_CONSOLE, ready(first, PUBLIC_WEB), moved);
        Wire client = get(CONSOLE, "/");
        answer(first.accept(), client, "/");
    }

    @OverProtocols
    void theCanonicalHostOfTheRoleDoesNotLeadAwayFromAnEndpoint() throws Exception {
        startWithConsole("");
        serve(ROLE.withPolicy(new GatewayPolicy(false, "shop.example.test", Map.of(), RequestLimits.NONE, "", "")));
        Wire client = get("console.example.org", "/");
        answer(second.accept(), client, "/");
    }

    @OverProtocols
    void aStagedEndpointHasOnlyItsStagedNames() throws Exception {
        startWithConsole("");
        serve(ROLE.asStaged());
        get(CONSOLE, "/").expect(404);
        get("console.example.org", "/").expect(404);
        Wire client = get("console-staging-shop.localhost", "/");
        answer(second.accept(), client, "/");
    }
}
