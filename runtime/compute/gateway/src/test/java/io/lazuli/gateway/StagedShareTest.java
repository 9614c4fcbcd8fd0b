package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.web.TrafficState;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.util.List;
import java.util.Map;

class StagedShareTest extends SignInFixture {

    private static final WebRoleInfo LIVE = new WebRoleInfo("shop", "web", List.of(), "", false, List.of(0L));
    private static final WebRoleInfo STAGED = new WebRoleInfo("shop", "web", List.of(), "", true, List.of(1L));

    private void share(WebRoleInfo live, int percent, WebInstance staged) {
        gateway.update(List.of(live.withTraffic(new TrafficState(false, percent)), STAGED), List.of(first.ready(), staged));
    }

    private WebInstance staged(int instancePort, InstanceState state) {
        return new WebInstance(second.ready().key(), second.ready().host(), instancePort, state, "", 1);
    }

    private static String bucket(int number) {
        return "Cookie: lazuli-traffic-shop=" + number;
    }

    private Wire.Head ask(Origin expected, String... headers) throws IOException {
        Wire client = client().request("GET /", headers);
        expected.asked().send("HTTP/1.1 204 No Content\nConnection: close\nCache-Control: public, max-age=9\n\n");
        return client.head();
    }

    @OverProtocols
    void aBrowserStaysOnItsSideAndOnlyLiveAnswersAreShared() throws Exception {
        start("");
        share(LIVE, 100, second.ready(Trait.NEXT_VERSION));
        String cookie = ask(second).get("Set-Cookie").split(";", 2)[0];
        assertFalse(ask(second, "Cookie: " + cookie).headers().containsKey("Set-Cookie"));
        served(get(LOOPBACK, "/.lazuli/roles/shop/web/"));
        share(LIVE, 10, second.ready(Trait.NEXT_VERSION));
        assertEquals("private, max-age=9", ask(second, bucket(9)).get("Cache-Control"));
        assertEquals("public, max-age=9", ask(first, bucket(10)).get("Cache-Control"));
        share(LIVE, 0, second.ready(Trait.NEXT_VERSION));
        ask(first, bucket(0));
        assertFalse(ask(first).headers().containsKey("Set-Cookie"));
    }

    @OverProtocols
    void allGoesToTheLiveVersionWithoutAStagedInstanceThatServes() throws Exception {
        start("");
        share(LIVE, 100, staged(second.ready().port(), InstanceState.STARTING));
        ask(first);
        share(LIVE, 100, staged(reservePort(), InstanceState.READY));
        passes("POST /", "Content-Length: 0");
        gateway.update(List.of(LIVE.withTraffic(new TrafficState(false, 100))), List.of(first.ready()));
        ask(first);
    }

    @OverProtocols
    void aStaticSiteGetsMissingAssetsButNoPagesFromTheOtherSide() throws Exception {
        start("");
        gateway.update(List.of(LIVE.withTraffic(new TrafficState(false, 50)), STAGED),
                List.of(first.ready(Trait.SITE), second.ready(Trait.SITE, Trait.NEXT_VERSION)));
        String missing = "HTTP/1.1 404 Not Found\nContent-Length: 2\nConnection: close\n\nno";
        for (boolean staged : List.of(true, false)) {
            for (int status : List.of(200, 404)) {
                Wire client = client().request("GET /main.3f9a01bc.js", bucket(staged ? 0 : 99));
                (staged ? second : first).asked().send(missing);
                (staged ? first : second).asked().send(missing.replace("404", Integer.toString(status)));
                client.expect(status);
            }
        }
        for (String page : List.of("/new", "/v1.2/", "/new.html")) {
            Wire client = client().request("GET " + page, bucket(99));
            first.asked().send(missing);
            client.expect(404);
        }
    }

    @OverProtocols
    void affinityOnTheStagedSideOutlastsTheStartOfTheLiveRole() throws Exception {
        start("");
        List<WebRoleInfo> roles = List.of(LIVE.withOnDemand(true).withTraffic(new TrafficState(false, 100)), STAGED);
        WebInstance staged = second.ready(Trait.AFFINITY, Trait.NEXT_VERSION);
        gateway.update(roles, List.of(staged));
        String cookie = ask(second, bucket(0)).get("Set-Cookie").split(";", 2)[0];
        gateway.update(roles, List.of(first.ready(Trait.AFFINITY), staged));
        assertFalse(ask(second, bucket(0) + "; " + cookie).headers().containsKey("Set-Cookie"));
    }

    @OverProtocols
    void aStagedEntityRoleGetsNoShare() throws Exception {
        start("");
        WebRoleInfo entities = new WebRoleInfo("shop", "web", List.of(), "", true, List.of(1L), true, List.of());
        gateway.update(List.of(LIVE.withTraffic(new TrafficState(false, 100)), entities),
                List.of(first.ready(), second.ready(Trait.NEXT_VERSION)));
        ask(first);
    }

    @OverProtocols
    void theLiveSignInAndLimitsHoldOnBothSides() throws Exception {
        start(STAFF);
        GatewayPolicy limited = new GatewayPolicy(false, "", Map.of(), new RequestLimits(0, 0, 4, 5, 60_000, 5), "", "");
        share(LIVE.withSignIn(STAFF).withPolicy(limited), 50, second.ready(Trait.NEXT_VERSION));
        answer(401, "GET /", bucket(0));
        answer(403, "GET /", bucket(0), bearer("bob"));
        answer(413, "POST /", bucket(0), bearer("alice"), "Content-Length: 5");
        ask(second, bucket(0), bearer("alice"));
        ask(first, bucket(99), bearer("alice"));
        answer(429, "GET /", bucket(0), bearer("alice"));
    }
}
