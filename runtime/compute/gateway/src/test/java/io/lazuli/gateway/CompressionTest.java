package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.policy.GzipEncoder;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.RequestLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

class CompressionTest extends GatewayFixture {

    private static final String TEXT = "All work and no play. ".repeat(50);
    private static final String ACCEPTS = "Accept-Encoding: br, gzip";
    private static final String HTML = "200 OK\nContent-Type: text/html; charset=utf-8";
    private static final String OUR_TAG = "\"v1-lazuli-gzip\"";

    private void startCompressing() throws Exception {
        start("");
        gateway.update(List.of(SHOP.withPolicy(new GatewayPolicy(true, "", Map.of(), RequestLimits.NONE, "", ""))),
                List.of(first.ready()));
    }

    /** Checks that the client can read the text, and returns the head. */
    private Wire.Head fetch(String answer, String... headers) throws IOException {
        try (Wire client = client().request("GET /", headers); Wire instance = first.asked()) {
            instance.send("HTTP/1.1 " + answer + "\nConnection: close\nContent-Length: " + TEXT.length() + "\n\n" + TEXT);
            Wire.Head head = client.head();
            String body = client.body(head);
            assertEquals(TEXT, isGzip(head) ? gunzip(body, Integer.MAX_VALUE) : body);
            return head;
        }
    }

    private static boolean isGzip(Wire.Head head) {
        return "gzip".equals(head.get("Content-Encoding"));
    }

    private static String gunzip(String body, int maxBytes) throws IOException {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body.getBytes(StandardCharsets.ISO_8859_1)))) {
            return new String(in.readNBytes(maxBytes), StandardCharsets.ISO_8859_1);
        }
    }

    @OverProtocols
    void itIsOffByDefault() throws Exception {
        start("");
        assertFalse(isGzip(fetch(HTML, ACCEPTS)));
    }

    @OverProtocols
    void cachesCanTellBothFormsApart() throws Exception {
        startCompressing();
        String answer = HTML + "\nETag: \"v1\"\nVary: Cookie\nAccept-Ranges: bytes";
        Wire.Head compressed = fetch(answer, ACCEPTS);
        assertTrue(isGzip(compressed));
        assertEquals(OUR_TAG, compressed.get("ETag"));
        assertFalse(compressed.headers().containsKey("Accept-Ranges"));
        Wire.Head plain = fetch(answer, "Accept-Encoding: *, gzip;q=0");
        assertEquals("\"v1\"", plain.get("ETag"));
        assertEquals("Cookie, Accept-Encoding", plain.get("Vary"));
        assertEquals(plain.get("Vary"), compressed.get("Vary"));
    }

    @OverProtocols
    void conditionsReachTheRoleWithItsOwnTagsExceptForRanges() throws Exception {
        startCompressing();
        Wire client = client().request("GET /", ACCEPTS, "If-None-Match: \"v0\", W/" + OUR_TAG, "If-Match: " + OUR_TAG,
                "If-Range: " + OUR_TAG);
        Wire instance = first.accept();
        Wire.Head got = instance.head();
        assertEquals(List.of("\"v0\", W/\"v1\"", "\"v1\"", OUR_TAG),
                Stream.of("If-None-Match", "If-Match", "If-Range").map(got::get).toList());
        instance.send("HTTP/1.1 304 Not Modified\nETag: \"v1\"\n\n");
        assertEquals(OUR_TAG, client.head().get("ETag"));
    }

    @OverProtocols
    void whatMustKeepItsBytesPassesAsItIs() throws Exception {
        startCompressing();
        for (String answer : List.of(HTML + "\nContent-Encoding: br", HTML + "\nCache-Control: private, No-Transform",
                HTML + "\nContent-Digest: sha-256=:AA==:", "200 OK\nContent-Type: image/png", "200 OK",
                "200 OK\nContent-Type: text/event-stream",
                "206 Partial Content\nContent-Type: text/plain\nContent-Range: bytes 0-1099/2000")) {
            assertFalse(isGzip(fetch(answer, ACCEPTS)), answer);
        }
        assertFalse(isGzip(fetch(HTML, ACCEPTS, "Range: bytes=0-")));
    }

    @OverProtocols
    void anotherSiteCannotMeasureAPageWithCookies() throws Exception {
        startCompressing();
        for (String cause : List.of("Sec-Fetch-Site: cross-site", "Sec-Fetch-Site: same-site", "Origin: null",
                "Referer: http://blog.localhost/shop.localhost")) {
            assertFalse(isGzip(fetch(HTML, ACCEPTS, cause, "Cookie: a=b")), cause);
            assertFalse(isGzip(fetch(HTML, ACCEPTS, cause, "Cookie: lazuli-auth-site=b")), cause);
            assertTrue(isGzip(fetch(HTML, ACCEPTS, cause)), cause);
        }
        assertTrue(isGzip(fetch(HTML, ACCEPTS, "Sec-Fetch-Site: same-origin", "Cookie: a=b")));
    }

    @OverProtocols
    void aStreamArrivesPartByPartAndACutOneNeverLooksWhole() throws Exception {
        startCompressing();
        Wire client = client().request("GET /", ACCEPTS);
        Wire instance = first.asked().send("HTTP/1.1 " + HTML + "\nTransfer-Encoding: chunked\n\n5\nfirst\n");
        Wire.Head head = client.head();
        StringBuilder received = new StringBuilder();
        while (!received.toString().endsWith("\0\0\377\377")) {
            received.append(client.chunk());
        }
        assertEquals("first", gunzip(received.toString(), 5));
        instance.close();
        assertThrows(IOException.class, () -> client.body(head));
    }

    @OverProtocols
    void encodersAreFreedWhenClientsLeave() throws Exception {
        startCompressing();
        for (int i = 0; i <= GzipEncoder.MAX_OPEN; i++) {
            try (Wire client = client().request("GET /", ACCEPTS); Wire instance = first.asked()) {
                instance.send("HTTP/1.1 " + HTML + "\nTransfer-Encoding: chunked\n\n");
                assertTrue(isGzip(client.head()));
            }
        }
    }
}
