package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.Exposure;
import io.lazuli.host.NetworkOptions;
import io.lazuli.host.WebRoleInfo;
import io.lazuli.net.listen.SandboxClients;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class PrivateWebTest extends NetworkFixture {

    private static final String BY_NAME = "GET /.lazuli/roles/shop/web/ HTTP/1.1\nHost: 127.0.0.1\n";

    @Test
    void anInstanceWithItsOwnNetworkIsNeverSoughtAtAPortOfTheMachine() throws Exception {
        start("instance-wait = 0", PUBLIC_WEB);
        Wire client = client().request("GET /");
        first.asked().ok("inside");
        assertEquals("inside", client.expect(200));

        list(PUBLIC_WEB, at(second.ready().port(), second.ready(), PUBLIC_WEB));
        client.request("GET /").expect(503);
    }

    @Test
    void strangersNeitherReachNorSeeAPrivateRoleOrOneWithoutHttp() throws Exception {
        start("", PRIVATE_WEB);
        for (Exposure hidden : List.of(PRIVATE_WEB, TCP)) {
            WebRoleInfo staged = new WebRoleInfo("shop", "web", List.of(), "", true, List.of(0L), false, List.of());
            gateway.update(List.of(SHOP.withExposure(hidden), staged.withExposure(hidden)), List.of(ready(first, hidden)));
            assertTrue(client().request("GET /").expect(404).contains("No web role is deployed"));
            client().send(BY_NAME + "\n").expect(404);
            get(LOOPBACK, "/.lazuli/roles/shop~0/web/").expect(404);
            byUrl("other").expect(404);
            assertReset(call("other", OptionalInt.empty(), 80));
        }
        byUrl(TEAM).expect(404);
    }

    @Test
    void itsProjectReachesAPrivateRoleAndIsNoTrustedProxy() throws Exception {
        start("trusted-proxies = [\"0.0.0.0/0\"]", PRIVATE_WEB);
        Wire byUrl = byUrl(TEAM);
        first.asked().ok("by url");
        assertEquals("by url", byUrl.expect(200));

        list(PRIVATE_WEB, ready(first, PRIVATE_WEB), ready(second, PRIVATE_WEB));
        call(TEAM, OptionalInt.of(1), 80).send("GET /ready HTTP/1.1\nHost: any\nX-Forwarded-For: 10.0.0.1\n\n");
        assertEquals("240.176.64.7", second.accept().head().get("X-Forwarded-For"));
    }

    @Test
    void aMarkedConnectionAtTheOrdinaryPortIsNoTrustedProxy() throws Exception {
        start("trusted-proxies = [\"0.0.0.0/0\"]", PUBLIC_WEB);
        closedLater(new Wire(new Socket(LOOPBACK, port, SandboxClients.sourceOf(3), 0)))
                .request("GET /", "X-Forwarded-For: 10.0.0.1");
        assertEquals("240.176.64.3", first.accept().head().get("X-Forwarded-For"));
    }

    @Test
    void anInstanceGetsNoRequestThatItsOwnVersionForbids() throws Exception {
        start("instance-wait = 0", PUBLIC_WEB);
        list(PUBLIC_WEB, ready(first, PRIVATE_WEB), ready(second, TCP));
        client().request("GET /").expect(503);
    }

    @Test
    void clientNetworksJudgeTheAddressThatTrustedProxiesHaveSeen() throws Exception {
        start("trusted-proxies = [\"127.0.0.1\"]",
                new Exposure(TEAM, true, new NetworkOptions(Map.of(), List.of(), false, List.of("10.0.0.0/8"))));
        for (String header : List.of("A: b", "X-Forwarded-For: 10.0.0.1, 192.0.2.1", "X-Forwarded-For: 10.0.0.1, unknown")) {
            client().request("GET /", header).expect(403);
        }
        for (String header : List.of("X-Forwarded-For: 192.0.2.1, 10.0.0.1:5, 127.0.0.1", "Forwarded: by=a;for=\"10.0.0.1\"")) {
            client().request("GET /", header);
            first.asked();
        }
        byUrl(TEAM);
        first.asked();
    }

    @Test
    void underTheSharedPathARoleGetsOnlyItsOwnCookies() throws Exception {
        start("", PUBLIC_WEB);
        Wire browser = client().send(BY_NAME + "Cookie: id=foreign; id~shop=own; id~my-shop=other\n\n");
        Wire instance = first.accept();
        assertEquals("id=own", instance.head().get("Cookie"));
        instance.send("HTTP/1.1 204 No Content\nSet-Cookie: id=new; Path=/\nSet-Cookie: =id=foreign\n\n");
        assertEquals("id~shop=new; Path=/", browser.head().get("Set-Cookie"));
    }

    private Wire byUrl(String project) throws IOException {
        return fromSandbox(channel -> gateway.privatePorts().accept(channel, caller(project))).send(BY_NAME + "\n");
    }
}
