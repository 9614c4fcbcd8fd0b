package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.net.tls.TlsMode;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gateway that requires TLS, with a relay before its instances. */
@Tag(Area.TLS)
class RequiredTlsTest extends GatewayFixture {

    @BeforeEach
    void useTls(@TempDir Path directory) throws Exception {
        secure(directory, TlsMode.REQUIRED);
    }

    @OverProtocols
    void theInstanceLearnsOfHttpsAndPipelinedRequestsArrive() throws Exception {
        start("");
        Wire client = client().send("GET /1 HTTP/1.1\nHost: shop.localhost\nX-Forwarded-Proto: http\n\n"
                + (protocols.http1Client() ? "GET /2 HTTP/1.1\nHost: shop.localhost\n\n" : ""));
        Wire instance = first.accept();
        Wire.Head head = instance.head();
        assertEquals(List.of("https", "443", "for=127.0.0.1;host=\"shop.localhost\";proto=https"),
                List.of(head.get("X-Forwarded-Proto"), head.get("X-Forwarded-Port"), head.get("Forwarded")));
        instance.ok("1");
        assertEquals("1", client.expect(200));
        if (protocols.http1Client()) {
            assertEquals("GET /2 HTTP/1.1", instance.head().line());
        }
    }

    @OverProtocols
    void plainRequestsAreRedirectedButProbesAndChallengesAreAnswered() throws Exception {
        start("");
        assertEquals("https://shop.localhost:8443/a%20b?c=d",
                plain("POST /a%20b?c=d", "shop.localhost:8443").head().get("Location"));
        assertEquals("https://shop.localhost/ready", plain("GET /ready", "shop.localhost:80").head().get("Location"));
        assertEquals(308, plain("GET /.well-known/acme-challenge/../../secret", "shop.localhost").head().status());
        assertEquals("ready\n", plain("GET /ready", LOOPBACK).expect(200));

        String token = "t".repeat(43);
        plain("GET /.well-known/acme-challenge/" + token, "shop.localhost");
        assertEquals("http", first.accept().head().get("X-Forwarded-Proto"));
        way.certificates().useOrdered(Map.of(), Set.of(), "thumbprint");
        assertEquals(token + ".thumbprint", plain("GET /.well-known/acme-challenge/" + token, "shop.localhost").expect(200));
    }

    @OverProtocols
    void aBrowserThatReusesItsConnectionForAForeignHostIsToldToConnectAnew() throws Exception {
        start("");
        Wire client = clientOn(way.connectByName("Other.localhost", protocols.http1Client() ? "http/1.1" : "h2"));
        client.send("GET / HTTP/1.1\nHost: console.localhost\n\n").expect(protocols.http1Client() ? 404 : 421);
        client.send("GET / HTTP/1.1\nHost: other.localhost\n\n").expect(404);
        client.send("GET /ready HTTP/1.1\nHost: console.localhost\n\n").expect(200);
        client.request("GET /");
        first.asked().ok("");
        client.expect(200);
    }

    @OverProtocols
    void onlyATrustedProxyCanSayThatARequestHasComeByHttps() throws Exception {
        start("trusted-proxies = [127.0.0.2]");
        String request = "GET / HTTP/1.1\nHost: shop.localhost\nX-Forwarded-Proto: https\n\n";
        assertEquals(308, clientOn(new Socket(LOOPBACK, port)).send(request).head().status());
        clientOn(new Socket(LOOPBACK, port, InetAddress.getByName("127.0.0.2"), 0)).send(request);
        assertEquals("https", first.accept().head().get("X-Forwarded-Proto"));
    }

    @ParameterizedTest
    @CsvSource({"close, HTTP1_TO_HTTP1", "reset, HTTP1_TO_HTTP1", "relay, HTTP1_TO_HTTP1",
        "close, HTTP2_TO_HTTP1", "reset, HTTP2_TO_HTTP1", "relay, HTTP2_TO_HTTP1"})
    void anAnswerThatEndsWithItsConnectionIsWholeOnlyAfterARegularEnd(String end, Protocols pair) throws Exception {
        protocols = pair;
        start("");
        Wire client = client().request("GET /");
        Wire instance = first.asked().send("HTTP/1.1 200 OK\n\npart");
        client.head();
        assertEquals("part", client.chunk());
        switch (end) {
            case "close" -> instance.close();
            case "reset" -> instance.reset();
            default -> way.killRelay();
        }
        if (end.equals("close")) {
            assertEquals("", client.chunk());
        } else {
            assertFalse(assertThrows(IOException.class, client::chunk) instanceof SocketTimeoutException);
        }
    }

    private Wire plain(String methodAndPath, String host) throws IOException {
        return clientOn(new Socket(LOOPBACK, port)).send(methodAndPath + " HTTP/1.1\nHost: " + host + "\n\n");
    }
}
