package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.http.RequestDecoder;
import io.lazuli.kernel.SettingsException;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LimitsAndPagesTest extends GatewayFixture {

    @OverProtocols
    void invalidAndOversizedRequestsAreRefusedAndTheirConnectionOrStreamEnds() throws Exception {
        start("max-head-size = 1 KiB, max-body-size = 4");
        assertRefused(400, client().send("GET / HTTP/1.1\n\n"));
        assertRefused(400, client().request("GET /", "Host: second"));
        assertRefused(400, get("a\";for=b", "/"));
        assertRefused(413, client().request("POST /", "Content-Length: 5", "Expect: 100-continue"));
        assertRefused(413, client().request("POST /", "Transfer-Encoding: chunked").send("5\n12345\n"));
        assertRefused(414, client().request("GET /" + "a".repeat(1024)));
        assertRefused(431, client().request("GET /", "Cookie: " + "a".repeat(1024)));
        assertRefused(431, client().request("GET /", "a:\n".repeat(RequestDecoder.MAX_HEADERS) + "b:"));
        assertRefused(501, client().request("CONNECT shop.localhost:" + port));
    }

    @OverHttp1("these are faults of its request line and framing")
    void malformedRequestsAreRefusedAndTheirConnectionEnds() throws Exception {
        start("max-head-size = 1 KiB, max-body-size = 4");
        assertRefused(400, client().send("nonsense\n\n"));
        assertRefused(400, client().request("POST /", "Content-Length: 1", "Transfer-Encoding: chunked"));
        assertRefused(400, client().request("POST /", "Content-Length: 1", "Content-Length: 2"));
        assertRefused(400, client().request("POST /", "Transfer-Encoding: chunked, gzip"));
        assertRefused(400, client().request("POST /", "Transfer-Encoding: chunked").send("xyz\n"));
        assertRefused(505, client().send("GET / HTTP/2.0\n\n"));
    }

    @OverHttp1("HTTP/2 has no chunks")
    void aChunkLengthBeyond32BitsIsNotTakenForItsLowBits() throws Exception {
        start("max-body-size = 16");
        // 4 GiB + 57 bytes. Read as 57 bytes, this would be a body that is too large, with the answer 413.
        assertRefused(400, client().request("POST /", "Transfer-Encoding: chunked")
                .send("100000039\n" + "x".repeat(57) + "\n0\n\n"));
    }

    private static void assertRefused(int status, Wire client) throws IOException {
        client.expect(status);
        assertEquals("", client.rest());
    }

    @OverProtocols
    void nobodyIsWaitedForWithoutEnd() throws Exception {
        start("");
        Wire unused = client().send("\n");
        Wire slowHead = http1Client().send("GET / HT");
        Wire slowBody = client().request("POST /", "Content-Length: 2").send("a");
        first.asked().read(1);
        Wire unanswered = client().request("GET /");
        first.asked();
        passMillis(20_000);
        slowHead.send("TP/1.1\n");
        passMillis(10_000);
        assertRefused(408, slowHead);
        assertFalse(unanswered.hasInput());
        passMillis(30_000);
        assertRefused(408, slowBody);
        unanswered.expect(504);
        passMillis(15_000);
        assertEquals("", unused.rest());
    }

    @OverHttp1("the refusal is written before the client has shown its protocol")
    void connectionsAboveTheLimitAreToldSo() throws Exception {
        start("max-connections = 1");
        Wire only = get(LOOPBACK, "/ready");
        only.expect(200);
        assertRefused(503, get(LOOPBACK, "/ready"));
        only.send("GET /ready HTTP/1.0\n\n").rest();
        get(LOOPBACK, "/ready").expect(200);
    }

    @OverProtocols
    void pagesTellDetailsInDevelopmentOnly() throws Exception {
        for (boolean development : List.of(true, false)) {
            start("", development, clock);
            gateway.update(List.of(new WebRoleInfo("shop", "web", List.of(), "no room")),
                    List.of(new WebInstance(first.ready().key(), LOOPBACK, 0, InstanceState.FAILED, "<b>exit 3")));
            Wire client = client().request("GET /");
            Wire.Head head = client.head();
            String page = client.body(head);
            assertEquals(503, head.status());
            assertTrue(head.get("Content-Type").startsWith("text/plain"));
            assertTrue(page.contains("role web of shop") && page.contains("Failed"), page);
            assertEquals(development, page.contains("no room"));
            assertEquals(development, page.contains("<b>exit 3"));
            assertEquals(development, get("nobody:81", "/").expect(404).contains("http://shop.localhost:81/"));
        }
    }

    @OverProtocols
    void theGatewaySpeaksForItsNode() throws Exception {
        start("");
        assertEquals("cloud node-1", get("[::1]:1", "/.lazuli/gateway").expect(200));
        get(LOOPBACK, "/ready").expect(200);
        nodeReady.set(false);
        get(LOOPBACK, "/ready").expect(503);
        gateway.update(List.of(new WebRoleInfo("shop", "web", List.of(Route.parse(LOOPBACK)), "")), List.of());
        assertEquals("cloud node-1", get(LOOPBACK, "/.lazuli/gateway").expect(200));
    }

    @Test
    void aWrongProxyAddressIsNamed() {
        String message = assertThrows(SettingsException.class, () -> start("trusted-proxies = [balancer]")).getMessage();
        assertTrue(message.contains("lazuli.gateway.trusted-proxies") && message.contains("'balancer'"), message);
    }
}
