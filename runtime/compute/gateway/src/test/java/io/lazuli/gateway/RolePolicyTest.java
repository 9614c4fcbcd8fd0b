package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.TrafficState;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

class RolePolicyTest extends SignInFixture {

    private static final String HSTS = "Strict-Transport-Security";
    private static final String BY_PATH = "/.lazuli/roles/shop/web/";
    private static final String CHALLENGE = "/.well-known/acme-challenge/token";
    private static final String BEHIND_PROXY = "trusted-proxies = [\"127.0.0.1\"]";
    private static final WebRoleInfo CLOSED = SHOP.withTraffic(new TrafficState(true, 0));

    private void serve(WebRoleInfo role) {
        gateway.update(List.of(role), List.of(first.ready()));
    }

    private void limit(RequestLimits limits) {
        serve(SHOP.withPolicy(new GatewayPolicy(false, "", Map.of(), limits, "", "")));
    }

    private Wire byPathFrom(String address) throws IOException {
        return client().send("GET " + BY_PATH + " HTTP/1.1\nHost: 127.0.0.1\nX-Forwarded-For: " + address + "\n\n");
    }

    @OverProtocols
    void eachAddressHasItsOwnRateAcrossUpdates() throws Exception {
        start(BEHIND_PROXY);
        RequestLimits limits = new RequestLimits(0, 0, 0, 6, 60_000, 2);
        limit(limits);
        passes("GET /", "X-Forwarded-For: 2001:db8::1");
        passes("GET /", "X-Forwarded-For: 2001:db8::2");
        limit(limits);
        assertEquals("10", answer(429, "GET /", "X-Forwarded-For: 2001:db8::3").get("Retry-After"));
        assertEquals(429, lastLogged().status());
        byPathFrom("2001:db8::1").expect(429);
        passes("GET /", "X-Forwarded-For: 192.0.2.1");
        passMillis(10_000);
        passes("GET /", "X-Forwarded-For: 2001:db8::1");
        answer(429, "GET /", "X-Forwarded-For: 2001:db8::1");
    }

    @OverProtocols
    void aClaimedAddressGivesNoNewRateAndRolesHaveNone() throws Exception {
        start("");
        limit(new RequestLimits(0, 0, 0, 1, 60_000, 1));
        passes("GET /");
        answer(429, "GET /", "X-Forwarded-For: 192.0.2.1");
        served(get(LOOPBACK, BY_PATH));
    }

    @OverProtocols
    void aRoleLowersTheBodyLimitButCannotRaiseIt() throws Exception {
        start("max-body-size = 100");
        limit(new RequestLimits(0, 0, 4, 0, 0, 0));
        assertTrue(client().request("POST /", "Content-Length: 5").expect(413).contains("at most 4 bytes"));
        client().request("POST /", "Transfer-Encoding: chunked").send("5\n12345\n").expect(413);
        limit(new RequestLimits(0, 0, 1_000, 0, 0, 0));
        assertTrue(client().request("POST /", "Content-Length: 101").expect(413).contains("at most 100 bytes"));
    }

    @OverProtocols
    void aRoleRaisesItsTimeoutUpToTheMaximum() throws Exception {
        start("max-silence-timeout = 5m");
        limit(new RequestLimits(3_600_000, 0, 0, 0, 0, 0));
        Wire client = client().request("GET /");
        first.asked();
        passMillis(299_000);
        list(first.ready());
        settle();
        assertEquals(List.of(), gateway.requests("shop", -1, 1).requests());
        passMillis(1_000);
        client.expect(504);
    }

    @OverProtocols
    void otherHostsRedirectToTheCanonicalOne() throws Exception {
        start(BEHIND_PROXY);
        List<Route> routes = Stream.of("example.org", "www.example.org").map(Route::parse).toList();
        WebRoleInfo site = new WebRoleInfo("shop", "web", routes, "")
                .withPolicy(new GatewayPolicy(false, "example.org", Map.of(HSTS, "max-age=1"), RequestLimits.NONE, "", ""));
        WebRoleInfo other = new WebRoleInfo("blog", "web", List.of(Route.parse("example.org/blog")), "");
        gateway.update(List.of(site, other), List.of(first.ready()));
        Wire.Head moved = get("WWW.example.org:8080", "//a%20b?c=[d]").head();
        assertEquals(308, moved.status());
        assertEquals("http://example.org:8080//a%20b?c=[d]", moved.get("Location"));
        assertEquals("max-age=1", moved.get(HSTS));
        assertEquals("https://example.org/",
                client().send("GET / HTTP/1.1\nHost: shop.example.test\nX-Forwarded-Proto: https\n\n").head().get("Location"));
        served(get("example.org", "/"));
        served(get("shop.localhost", "/"));
        served(get("www.example.org", CHALLENGE));
        served(get("www.example.org", "/blog"));
        served(byPathFrom("192.0.2.1"));
    }

    @OverProtocols
    void headersReplaceThoseOfTheRoleButMakeNoPageOrPrivateAnswerPublic() throws Exception {
        start(STAFF);
        Map<String, String> headers = Map.of(HSTS, "max-age=1", "server", "", "Cache-Control", "public, max-age=9");
        serve(SHOP.withSignIn(STAFF).withPolicy(new GatewayPolicy(false, "", headers, RequestLimits.NONE, "", "")));
        Wire client = client().request("GET /", bearer("alice"));
        first.asked().send("HTTP/1.1 204 No Content\nServer: old\nstrict-transport-security: max-age=0\n\n");
        Wire.Head passed = client.head();
        assertEquals("max-age=1", passed.get(HSTS));
        assertFalse(passed.headers().containsKey("Server"));
        assertEquals("private, max-age=9", passed.get("Cache-Control"));
        Wire.Head refused = answer(401, "GET /");
        assertEquals("max-age=1", refused.get(HSTS));
        assertEquals("no-store", refused.get("Cache-Control"));
    }

    @OverProtocols
    void maintenanceSparesChallengesAndCallsBetweenRoles() throws Exception {
        start(BEHIND_PROXY);
        serve(CLOSED);
        assertEquals("60", answer(503, "GET /").get("Retry-After"));
        answer(503, "GET " + CHALLENGE + "/../../../admin");
        passes("GET " + CHALLENGE);
        served(get(LOOPBACK, BY_PATH));
        byPathFrom("192.0.2.1").expect(503);
        await(gateway.setNodeHosts(Set.of("192.0.2.1")));
        served(byPathFrom("192.0.2.1"));
    }

    @OverProtocols
    void maintenanceEndsStreamsAndWaitsButLetsAnswersFinish() throws Exception {
        start("");
        Wire events = client().request("GET /events");
        first.asked().send("HTTP/1.1 200 OK\nContent-Type: text/event-stream\nTransfer-Encoding: chunked\n\n");
        Wire.Head head = events.head();
        Wire underWay = client().request("GET /");
        Wire instance = first.asked();
        list(first.as(InstanceState.STOPPING));
        Wire waiting = client().request("GET /");
        settle();
        serve(CLOSED);
        assertEquals("", events.body(head));
        assertTrue(waiting.expect(503).contains("maintenance"));
        instance.ok("done");
        assertEquals("done", underWay.expect(200));
    }
}
