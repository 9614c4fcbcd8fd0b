package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.InstanceState;
import java.io.IOException;

@AlsoHttp2Instances
class AffinityTest extends GatewayFixture {

    private static final String CLOSING = "HTTP/1.1 204 OK\nConnection: close\n\n";

    /** Begins a session with the first instance, and then lists both. Returns what the browser sends back. */
    private String begin() throws Exception {
        start("trusted-proxies = [\"127.0.0.1\"]");
        list(first.ready(Trait.AFFINITY));
        String cookie = ask(first, "Accept: */*").get("Set-Cookie");
        assertTrue(cookie.matches("lazuli-affinity-\\w+=\\w+; Path=/; HttpOnly; SameSite=Lax"), cookie);
        list(first.ready(Trait.AFFINITY), second.ready(Trait.AFFINITY));
        return sentBack(cookie);
    }

    private static String sentBack(String setCookie) {
        return "Cookie: a=b; " + setCookie.split(";")[0];
    }

    private Wire.Head ask(Origin expected, String... headers) throws IOException {
        Wire client = client().request("GET /", headers);
        expected.asked().send(CLOSING);
        return client.head();
    }

    @OverProtocols
    void aBrowserStaysWithItsInstanceAndMovesForGoodWhenThatStops() throws Exception {
        String cookie = begin();
        for (int i = 0; i < 4; i++) {
            assertNull(ask(first, cookie).get("Set-Cookie"));
        }
        list(first.as(InstanceState.STOPPING), second.ready(Trait.AFFINITY));
        String moved = sentBack(ask(second, cookie).get("Set-Cookie"));
        assertNotEquals(cookie, moved);
        list(first.ready(Trait.AFFINITY), second.ready(Trait.AFFINITY));
        for (int i = 0; i < 4; i++) {
            assertNull(ask(second, moved).get("Set-Cookie"));
        }
    }

    @OverProtocols
    void theCookieNamesTheInstanceThatAnswered() throws Exception {
        String cookie = begin();
        Wire client = client().request("GET /", cookie);
        first.asked().close();
        second.asked().send(CLOSING);
        assertNull(ask(second, sentBack(client.head().get("Set-Cookie"))).get("Set-Cookie"));
        assertNull(ask(first, cookie).get("Set-Cookie"));
    }

    @OverProtocols
    void aKeptConnectionThatBreaksDoesNotMoveTheBrowser() throws Exception {
        String cookie = begin();
        Wire client = client().request("GET /", cookie);
        Wire kept = first.asked().ok("");
        client.expect(200);
        client.request("GET /", cookie);
        kept.head();
        kept.close();
        first.asked().send(CLOSING);
        assertNull(client.head().get("Set-Cookie"));
    }

    @OverProtocols
    void aBrowserKeepsItsInstanceWhenItTurnsToHttps() throws Exception {
        String cookie = begin();
        String secure = ask(first, cookie, "X-Forwarded-Proto: https").get("Set-Cookie");
        assertTrue(secure.endsWith("; HttpOnly; SameSite=None; Secure"), secure);
        assertNull(ask(first, sentBack(secure), "X-Forwarded-Proto: https").get("Set-Cookie"));
    }

    @OverHttp1(OverHttp1.WEBSOCKET)
    void aWebSocketGetsTheCookie() throws Exception {
        start("");
        list(first.ready(Trait.AFFINITY));
        Wire client = client().request("GET /", "Connection: Upgrade", "Upgrade: websocket");
        first.asked().send("HTTP/1.1 101 Switching Protocols\nConnection: Upgrade\nUpgrade: websocket\n\n");
        assertTrue(client.head().get("Set-Cookie").startsWith("lazuli-affinity-"));
    }

    @OverProtocols
    void aRoleWithoutAffinitySetsNothing() throws Exception {
        start("");
        Wire.Head answer = ask(first, "Accept: */*");
        assertNull(answer.get("Set-Cookie"));
        assertNull(answer.get("Cache-Control"));
    }
}
