package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

@AlsoHttp2Instances
class ForwardingTest extends GatewayFixture {

    @OverProtocols
    void theInstanceGetsTheRequestAsSentWithTrueForwardedHeaders() throws Exception {
        start("");
        String hopByHop = """
                Connection: Upgrade, HTTP2-Settings, X-Hop, Content-Length, Host
                Upgrade: h2c
                HTTP2-Settings: AAEA
                X-Hop: 1
                """;
        Wire client = client().send("""
                POST /a%2Fb/../\u00c3\u00a4?q=1 HTTP/1.1
                Host: Shop.LOCALHOST.:8080
                """ + (protocols.http1Client() ? hopByHop : "") + """
                X-Forwarded-For: 192.0.2.1
                X_Forwarded_Proto: https
                X-Real-IP: 192.0.2.1
                Forwarded: for=192.0.2.1
                X-Request-Id: mine
                Content-Length: 2

                hi""");
        Wire instance = first.accept();
        Wire.Head request = instance.head();
        String id = request.get("X-Request-Id");
        assertEquals("POST /a%2Fb/../\u00c3\u00a4?q=1 HTTP/1.1", request.line());
        assertEquals(Map.of(
                "Host", "Shop.LOCALHOST.:8080", "Content-Length", "2", "X-Forwarded-For", LOOPBACK, "X-Forwarded-Proto", "http",
                "X-Forwarded-Host", "Shop.LOCALHOST.:8080", "X-Forwarded-Port", "8080", "X-Request-Id", id,
                "Forwarded", "for=127.0.0.1;host=\"Shop.LOCALHOST.:8080\";proto=http"), request.headers());
        assertNotEquals("mine", id);
        assertEquals("hi", instance.body(request));

        passMillis(7);
        instance.send("HTTP/1.1 201 Made\nSet-Cookie: a\nSet-Cookie: b\n"
                + (protocols.http1Instance() ? "Connection: close, Hop\nHop: 1\n" : "") + "Content-Length: 0\n\n");
        // HTTP/2 has no reason phrases.
        String line = switch (protocols) {
            case HTTP1_TO_HTTP1 -> "HTTP/1.1 201 Made";
            case HTTP1_TO_HTTP2 -> "HTTP/1.1 201 Created";
            case HTTP2_TO_HTTP1, HTTP2_TO_HTTP2 -> "HTTP/1.1 201";
        };
        assertEquals(new Wire.Head(line, Map.of("Set-Cookie", "a|b", "Content-Length", "0", "X-Request-Id", id)),
                client.head());
        assertEquals(new LoggedRequest(1_000_007, "POST", "/a%2Fb/../%C3%A4", 201, 7000, "web", "web/0", id), lastLogged());
    }

    @OverProtocols
    void anObserverAddsHeadersAndHearsWhereTheTimeWent() throws Exception {
        start("");
        CompletableFuture<RequestObserver.Times> heard = new CompletableFuture<>();
        gateway.observe((deployment, headers) -> {
            headers.set("traceparent", deployment);
            return (request, times) -> heard.complete(times);
        });
        Wire client = get("shop.localhost", "/");
        Wire instance = first.accept();
        assertEquals("shop", instance.head().get("traceparent"));
        passMillis(7);
        instance.send("HTTP/1.1 200 OK\nContent-Length: 2\n\nh");
        client.head();
        passMillis(3);
        instance.send("i");

        assertEquals(new RequestObserver.Times(0, 7_000_000, 3_000_000, 1), await(heard));
    }

    @OverProtocols
    void aTrustedProxySpeaksForItsClient() throws Exception {
        start("trusted-proxies = [\"127.0.0.0/8\"]");
        client().request("GET /", "X-Forwarded-For: 2001:db8::1", "X-Forwarded-Proto: https", "X-Request-Id: abc");
        Wire.Head request = first.accept().head();
        assertEquals("2001:db8::1, 127.0.0.1", request.get("X-Forwarded-For"));
        assertEquals("https", request.get("X-Forwarded-Proto"));
        assertNull(request.get("X-Forwarded-Port"));
        assertEquals("abc", request.get("X-Request-Id"));
        assertTrue(request.get("Forwarded").startsWith("for=\"[2001:db8::1]\";host=\"shop.localhost\";proto=https, for=127"));
    }

    @OverProtocols
    void aRoleIsReachedByPath() throws Exception {
        start("");
        get(LOOPBACK, "/.lazuli/roles/shop/web/cart?x");
        Wire.Head byPath = first.accept().head();
        assertEquals("GET /cart?x HTTP/1.1", byPath.line());
        assertEquals("/.lazuli/roles/shop/web", byPath.get("X-Forwarded-Prefix"));
    }

    @OverProtocols(http1Client = "a :path is never a whole URL")
    void aRoleIsReachedByAWholeUrl() throws Exception {
        start("");
        get("other", "HTTP://shop.example.test:81?x");
        Wire.Head byUrl = first.accept().head();
        assertEquals("GET /?x HTTP/1.1", byUrl.line());
        assertEquals("shop.example.test:81", byUrl.get("Host"));
    }

    @OverProtocols
    void anInstanceMayHaveAHostName() throws Exception {
        start("");
        list(new WebInstance(first.ready().key(), "localhost", first.ready().port(), InstanceState.READY, "")
                .withProtocol(first.ready().protocol(), 0));
        client().request("GET /ready");
        assertEquals("GET /ready HTTP/1.1", first.accept().head().line());
    }

    @OverProtocols(http1Client = "streams do not wait for each other")
    void pipelinedRequestsAndAnswersWithoutABodyKeepBothConnectionsInStep() throws Exception {
        start("");
        Wire client = client().send("HEAD / HTTP/1.1\nHost: nobody\n\nHEAD / HTTP/1.1\nHost: shop.localhost\n\n");
        client.request("GET /1").request("GET /2").request("GET /3");
        Wire instance = first.asked().send("HTTP/1.1 200 OK\nContent-Length: 9\n\n");
        assertEquals("GET /1 HTTP/1.1", instance.head().line());
        instance.send("HTTP/1.1 204 No Content\n\n").head();
        instance.send("HTTP/1.1 304 Not Modified\nContent-Length: 9\n\n").head();
        instance.send("HTTP/1.1 100 Continue\n\nHTTP/1.1 102 Processing\n\nHTTP/1.1 103 Early Hints\n\n").ok("last");
        assertEquals(404, client.head().status());
        assertEquals("9", client.head().get("Content-Length"));
        for (int status : List.of(204, 304, 102, 103)) {
            assertEquals(status, client.head().status());
        }
        assertEquals("last", client.expect(200));
    }

    @OverProtocols
    void interimAnswersAndAnswersWithoutABodyPass() throws Exception {
        start("");
        Wire client = client().request("HEAD /");
        Wire instance = first.asked().send("HTTP/1.1 200 OK\nContent-Length: 9\n\n");
        assertEquals("9", client.head().get("Content-Length"));
        client.request("GET /");
        instance.head();
        instance.send("HTTP/1.1 103 Early Hints\nLink: </a.css>\n\nHTTP/1.1 304 Not Modified\nContent-Length: 9\n\n");
        assertEquals("</a.css>", client.head().get("Link"));
        assertEquals(304, client.head().status());
        assertEquals(404, client.send("HEAD / HTTP/1.1\nHost: nobody\n\n").head().status());
        assertFalse(client.hasInput());
    }

    @OverProtocols(http1Instance = "frames leave no stray bytes")
    void aConnectionWithStrayBytesIsNotUsedAgain() throws Exception {
        start("");
        client().request("HEAD /");
        assertEquals("", first.asked().ok("a body after all").rest());
    }

    @OverProtocols(http1Instance = "an ignored body ends with its stream")
    void aConnectionIsNotUsedAgainAfterABodyThatTheInstanceMayIgnore() throws Exception {
        start("");
        Wire client = client().send("GET / HTTP/1.1\nHost: shop.localhost\nContent-Length: 2\n\nhi");
        assertEquals("hi", first.asked().ok("").rest());
        client.expect(200);
    }

    @OverProtocols(http1Client = "streams do not wait for each other")
    void pipelinedUploadsArriveOneByOne() throws Exception {
        start("");
        String body = "a".repeat(3000);
        Wire client = client().send(("POST / HTTP/1.1\nHost: shop.localhost\nContent-Length: 3000\n\n" + body).repeat(5));
        for (int i = 0; i < 5; i++) {
            Wire instance = first.asked();
            assertEquals(body, instance.read(body.length()));
            assertEquals("", instance.send("HTTP/1.1 204 OK\nConnection: close\n\n").rest());
            client.expect(204);
        }
    }

    @OverHttp1("it is about HTTP/1.0")
    void http10WorksOnBothSides() throws Exception {
        start("");
        Wire client = client().request("GET /");
        first.asked().send("HTTP/1.0 200 OK\n\nuntil the end".getBytes(StandardCharsets.US_ASCII)).close();
        assertEquals("until the end", client.expect(200));

        client.send("GET /.lazuli/roles/shop/web HTTP/1.0\nConnection: keep-alive\n\n");
        Wire instance = first.asked().ok("");
        assertEquals("keep-alive", client.head().get("Connection"));
        client.send("GET / HTTP/1.0\nHost: shop.localhost\nConnection: keep-alive\n\n");
        instance.head();
        instance.send("HTTP/1.1 200 OK\nTransfer-Encoding: chunked\nContent-Length: 1\n\n2\nab\n0\n\n");
        assertEquals("close", client.head().get("Connection"));
        assertEquals("ab", client.rest());
    }

    @OverProtocols
    void aTruncatedAnswerNeverLooksComplete() throws Exception {
        start("");
        for (String rest : List.of("Content-Length: 9\n\nab", "Transfer-Encoding: chunked\n\n2\nab\n", "\nab")) {
            Wire client = client().request("GET /");
            Wire instance = first.asked().send("HTTP/1.1 200 OK\n" + rest);
            Wire.Head head = client.head();
            if (rest.startsWith("\n")) {
                instance.reset();
            }
            instance.close();
            assertThrows(EOFException.class, () -> client.body(head), rest);
            assertEquals(502, lastLogged().status());
        }
    }

    @OverProtocols(http1Client = "it is about HTTP/1.0")
    void aTruncatedAnswerResetsAClientThatKnowsNoChunks() throws Exception {
        start("");
        Wire old = client().send("GET / HTTP/1.0\nHost: shop.localhost\n\n");
        first.asked().send("HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\n2\nab\n").close();
        assertThrows(SocketException.class, old::rest);
    }

    @OverProtocols(http1Instance = "these answers have no form as frames")
    void whatIsNoAnswerGives502() throws Exception {
        start("");
        for (String answer : List.of("hello\n", "HTTP/1.1 101 Unasked\n\n", "HTTP/1.1 200 OK\nTransfer-Encoding: gzip\n\n")) {
            Wire client = client().request("GET /");
            first.asked().send(answer);
            assertTrue(client.expect(502).contains("no valid HTTP"), answer);
        }
    }

    @OverProtocols
    void eachInstanceGetsTheTargetInTheFormOfItsOwnVersion() throws Exception {
        start("");
        String sent = "/a|b/100%?q={a}|[b]";
        String encoded = "/a%7Cb/100%?q=%7Ba%7D%7C%5Bb%5D";
        assertEquals(encoded, passed(first.ready(), sent).line().split(" ")[1]);
        assertEquals(sent, passed(first.ready(Trait.RAW_TARGET), "/.lazuli/roles/shop/web" + sent).line().split(" ")[1]);
        Wire malformed = client().request("GET /a\u0001");
        if (protocols.http1Client()) {
            malformed.expect(400);
        } else {
            assertThrows(EOFException.class, malformed::head, "the stream is reset");
        }

        Wire.Head ofHandler = passed(first.ready(Trait.RAW_TARGET, Trait.HANDLER), sent);
        assertEquals(encoded.replace("100%", "100%25"), ofHandler.line().split(" ")[1]);
        assertEquals(sent, ofHandler.get("X-Forwarded-Uri"));
    }

    private Wire.Head passed(WebInstance only, String target) throws IOException {
        list(only);
        Wire client = get(target.startsWith("/.lazuli") ? LOOPBACK : "shop.localhost", target);
        Wire instance = first.accept();
        Wire.Head head = instance.head();
        instance.send("HTTP/1.1 204 OK\nConnection: close\n\n");
        client.expect(204);
        return head;
    }

    @OverProtocols
    void aFileThatOneVersionOfASiteLacksIsAskedOfTheOtherOnce() throws Exception {
        start("");
        List<Route> docs = List.of(Route.parse("/docs"));
        String missing = "HTTP/1.1 404 Not Found\nContent-Length: 2\nConnection: close\n\nno";
        for (boolean found : List.of(true, false)) {
            gateway.update(List.of(new WebRoleInfo("shop", "web", docs, "")), List.of(first.ready(Trait.SITE)));
            Wire client = client().request("GET /docs/app.js");
            Wire old = first.accept();
            assertEquals("/docs", old.head().get(Route.PREFIX_HEADER));
            list(first.ready(Trait.SITE), second.ready(Trait.SITE, Trait.NEXT_VERSION));
            old.send(missing);
            second.asked().send(found ? missing.replace("404 Not Found", "200 OK") : missing);
            client.expect(found ? 200 : 404);
        }
    }

    @OverProtocols(http1Instance = "HTTP/2 has no Keep-Alive header")
    void unusedConnectionsAreDroppedBeforeTheInstanceDoesIt() throws Exception {
        start("");
        Wire client = client().request("GET /");
        Wire instance = first.asked().send("HTTP/1.1 204 OK\nKeep-Alive: max=9, timeout=5\n\n");
        client.expect(204);
        passMillis(2000);
        client.request("GET /");
        instance.head();
        instance.ok("");
        client.expect(200);
        passMillis(1000);
        assertEquals("", instance.rest());
    }

    @OverProtocols
    void aClientThatLeavesFreesItsInstance() throws Exception {
        start("");
        Wire client = client().request("POST /", "Transfer-Encoding: chunked").send("1\na\n");
        Wire instance = first.asked();
        assertEquals("a", instance.chunk());
        client.close();
        assertEquals("", instance.rest());
        assertEquals(499, lastLogged().status());
        list();
        await(gateway.idle(first.ready()));
    }
}
