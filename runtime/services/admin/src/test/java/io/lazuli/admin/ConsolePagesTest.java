package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class ConsolePagesTest extends AdminTest {

    private static final String UPLOT = "/console/lib/uplot/uPlot.esm.js";

    @Test
    void pagesComeWithTheirTypesAndNeedNoToken() throws Exception {
        get(api.stop());
        api = start(settings(Optional.of("a-long-enough-token"), 30_000));
        assertEquals("text/html; charset=utf-8", header(page("/"), "Content-Type"));
        assertEquals("text/javascript; charset=utf-8", header(page("/console/api.js"), "Content-Type"));
        assertEquals("image/png", header(page("/console/manual/runtime/docs/console.png"), "Content-Type"));
        assertEquals("text/css; charset=utf-8", header(page("/console/lib/uplot/uPlot.min.css"), "Content-Type"));
    }

    @Test
    void aFileIsCompressedAndRevalidated() throws Exception {
        HttpResponse<byte[]> plain = page(UPLOT);
        HttpResponse<byte[]> gzipped = page(UPLOT, "Accept-Encoding", "br, gzip;q=0.5");
        assertEquals("gzip", header(gzipped, "Content-Encoding"));
        assertArrayEquals(plain.body(), new GZIPInputStream(new ByteArrayInputStream(gzipped.body())).readAllBytes());
        assertArrayEquals(plain.body(), page(UPLOT, "Accept-Encoding", "gzip;q=0").body());
        assertEquals("no-cache", header(plain, "Cache-Control"));
        assertEquals(304, page(UPLOT, "If-None-Match", header(plain, "ETag")).statusCode());
        assertEquals(200, page("/", "If-None-Match", header(plain, "ETag")).statusCode());
        assertTrue(raw("HEAD " + UPLOT, "localhost").endsWith("\r\n\r\n"));
    }

    @Test
    void noPathLeavesTheFolder() throws Exception {
        for (String path : List.of("/console/none.js", "/console/ui", "/console/ui/", "/console/ui/../api.js",
                "/console/lib/uplot/../package.json", "/console/lib/uplot/%2e%2e/package.json",
                "/console/lib/uplot/..%2fpackage.json", "/console/../ConsoleFiles.class")) {
            assertTrue(raw("GET " + path, "localhost").startsWith("HTTP/1.1 404"), path);
        }
    }

    @Test
    void noAnswerMayBeFramedOrEmbedded() throws Exception {
        for (String path : List.of("/", UPLOT, "/api/v1/status", "/api/v1/session", "/none", "/metrics", "/ready")) {
            HttpResponse<byte[]> answer = page(path);
            String policy = header(answer, "Content-Security-Policy");
            assertTrue(policy.contains("frame-ancestors 'none'") && policy.contains("default-src 'none'"), path);
            assertFalse(policy.contains("unsafe"), path);
            assertEquals("DENY", header(answer, "X-Frame-Options"));
            assertEquals("nosniff", header(answer, "X-Content-Type-Options"));
            assertEquals("same-origin", header(answer, "Cross-Origin-Resource-Policy"));
        }
    }

    @Test
    void withoutATokenOnlyLocalNamesAreServed() throws Exception {
        for (String path : List.of("/", UPLOT, "/api/v1/session", "/api/v1/storage/shop/blob/c/b")) {
            assertTrue(raw("GET " + path, "cloud.example\r\nX-Forwarded-Host: localhost").startsWith("HTTP/1.1 403"), path);
        }
    }

    @Test
    void otherSitesMayLinkToThePagesButNotToTheApi() throws Exception {
        assertEquals(200, page("/", "Sec-Fetch-Site", "cross-site").statusCode());
        assertEquals(403, page("/api/v1/status", "Sec-Fetch-Site", "same-site").statusCode());
        assertEquals(200, page("/api/v1/status", "Sec-Fetch-Site", "same-origin").statusCode());
    }

    @Test
    void aSecondPortServesTheSame() throws Exception {
        URI second = URI.create("http://127.0.0.1:" + get(api.listenAlso(0)) + "/");
        assertArrayEquals(page("/").body(), HTTP.send(request("").uri(second).build(), BodyHandlers.ofByteArray()).body());
        assertEquals(200, HTTP.send(request("").uri(second.resolve("api/v1/status")).build(), BodyHandlers.discarding())
                .statusCode());
    }

    private HttpResponse<byte[]> page(String path, String... headers) throws Exception {
        HttpRequest.Builder request = request("").uri(URI.create("http://127.0.0.1:" + api.port() + path));
        return HTTP.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofByteArray());
    }

    private String raw(String line, String host) throws Exception {
        try (Socket socket = new Socket("127.0.0.1", api.port())) {
            String request = line + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String header(HttpResponse<?> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }
}
