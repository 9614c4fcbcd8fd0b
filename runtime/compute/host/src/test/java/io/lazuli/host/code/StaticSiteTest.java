package io.lazuli.host.code;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.site.SiteZip;
import io.lazuli.host.site.StaticSite;
import io.lazuli.spec.role.WebOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a gateway sees of a static site. */
class StaticSiteTest {

    private static final String LONG = IntStream.range(0, 20_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));
    private static final String GZIP = "Accept-Encoding: gzip";

    @TempDir
    static Path directory;
    private static Path zip;
    private static InstanceLog log;
    private static HandlerServer server;
    private static volatile StaticSite site;

    private record Answer(int status, Map<String, String> headers, byte[] body) {
        String text() {
            return new String(body, UTF_8);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        zip = new SiteZip().file("index.html", "top").file("service.conf", "secret").file("META-INF/lazuli/packed", "secret")
                .file(".env", "secret").file("shared/a.txt", "shared").file("dist/index.html", "home")
                .file("dist/404.html", "lost").file("dist/docs/index.html", "docs").file("dist/about.html", "about")
                .file("dist/long.js", LONG).stored("dist/stored.js", LONG).file("dist/photo.JPG", LONG).file("dist/empty.css", "")
                .file("dist/pre.css", "plain").file("dist/pre.css.br", "brotli").file("dist/pre.css.gz", "gzipped")
                .file("dist/main.3f9a01bc.js", "").file("dist/log-20261227.js", "").file("dist/a b+100%.txt", "odd")
                .file("dist/docs/face2face.js", "").file("dist/docs/0123456789abcdef.css", "")
                .file("dist/gru\u0308\u00dfe.txt", "accents").file("dist/old.html", "<meta charset=windows-1250>")
                .file("dist/.git/config", "secret").file("dist/.well-known/security.txt", "known")
                .link("dist/latest", "docs").link("dist/shared", "../shared").link("dist/env.txt", "../.env")
                .link("dist/out", "../../secret").link("dist/rooted", "/dist/about.html").link("dist/loop", "loop")
                .link("public", "dist").write(directory.resolve("site.zip"));
        log = new InstanceLog(directory.resolve("log"), 1 << 20);
        server = HandlerServer.start(new InetSocketAddress("127.0.0.1", 0), "test", exchange -> site.handle(exchange), log);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.stop(60_000);
        log.close();
        assertFalse(Files.exists(directory.resolve("log")), "no request fails");
    }

    @BeforeEach
    void serveDist() throws IOException {
        serve("dist", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /                         | home    | text/html; charset=utf-8
            /docs/?a=b                | docs    | text/html; charset=utf-8
            //docs//index.html        | docs    | text/html; charset=utf-8
            /about                    | about   | text/html; charset=utf-8
            /latest/                  | docs    | text/html; charset=utf-8
            /shared/a.txt             | shared  | text/plain; charset=utf-8
            /a%20b+100%25.txt         | odd     | text/plain; charset=utf-8
            /gr%C3%BC%C3%9Fe.txt      | accents | text/plain; charset=utf-8
            /.well-known/security.txt | known   | text/plain; charset=utf-8
            /empty.css                | ''      | text/css; charset=utf-8
            /old.html                 | <meta charset=windows-1250> | text/html
            """)
    void aFileIsFoundWithItsType(String path, String text, String type) throws IOException {
        Answer answer = get(path);
        assertEquals(200, answer.status());
        assertEquals(text, answer.text());
        assertEquals(type, answer.headers().get("Content-Type"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "/missing", "/.git/config", "/%2egit/config", "/docs%2F..%2F.git/config", "/../index.html", "/%2e%2e/service.conf",
        "/env.txt", "/out", "/rooted", "/loop", "/about.html/", "/a%00", "/%ff", "/shared/"})
    void whatIsMissingOrHiddenGetsThe404Page(String path) throws IOException {
        Answer answer = get(path);
        assertEquals(404, answer.status());
        assertEquals("lost", answer.text());
    }

    @Test
    void aWholePackageDoesNotShowItsDefinition() throws IOException {
        serve(WebOptions.WHOLE_PACKAGE, "");
        assertEquals("top", get("/").text());
        for (String path : new String[] {"/service.conf", "/META-INF/lazuli/packed", "/.env"}) {
            assertEquals(404, get(path).status());
        }
    }

    @Test
    void aFolderIsRedirectedToItsSlashAlsoAtThePrefixOfARoute() throws IOException {
        assertEquals("./docs/?a=b", get("/docs?a=b").headers().get("Location"));
        assertEquals("./help/", get("/help", "X-Forwarded-Route: /help").headers().get("Location"));
        assertEquals("home", get("/help/", "X-Forwarded-Route: /help").text());
        assertEquals("docs", get("/docs/", "X-Forwarded-Route: /docs").text());
        assertEquals(404, get("//example.com/..").status());
    }

    @Test
    void theFallbackAnswersForPagesButNotForAssets() throws IOException {
        serve("public", "index.html");
        assertEquals("home", get("/orders/7", "Accept: */*").text());
        assertEquals("home", get("/users/j.doe", "Accept: text/html,*/*").text());
        assertEquals(404, get("/gone.js", "Accept: text/html,*/*").status());
        assertEquals(404, get("/gone.bin", "Accept: */*").status());
        assertEquals(404, get("/api/orders", "Accept: application/json").status());
        assertEquals(404, get("/.git/config", "Accept: text/html").status());
    }

    @Test
    void aSiteDoesNotStartWithoutItsFallback() {
        assertTrue(assertThrows(IOException.class, () -> serve("dist", "index.htm"))
                .getMessage().contains("no file 'index.htm'"));
    }

    @Test
    void theEtagFollowsTheContentAndDecidesConditions() throws IOException {
        String etag = get("/long.js").headers().get("ETag");
        assertEquals(etag, get("/stored.js").headers().get("ETag"));
        assertNotEquals(etag, get("/long.js", GZIP).headers().get("ETag"));
        assertEquals(304, get("/long.js", "If-None-Match: \"other\", W/" + etag).status());
        assertEquals(200, get("/about", "If-None-Match: " + etag).status());
        assertEquals(412, get("/about", "If-Match: " + etag).status());
        assertEquals(206, get("/long.js", "Range: bytes=1-2", "If-Range: " + etag).status());
        assertEquals(200, get("/about", "Range: bytes=1-2", "If-Range: " + etag).status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/long.js", "/stored.js"})
    void aFileComesInRangesAndCompressed(String path) throws IOException {
        Answer part = get(path, "Range: bytes=50000-50009", GZIP);
        assertEquals(LONG.substring(50_000, 50_010), part.text());
        assertEquals("bytes 50000-50009/" + LONG.length(), part.headers().get("Content-Range"));
        assertEquals("19999", get(path, "Range: bytes=-5").text());
        assertEquals(416, get(path, "Range: bytes=" + LONG.length() + "-").status());
        assertEquals(LONG, get(path, "Range: bytes=0-1,5-6").text());

        Answer gzipped = get(path, GZIP);
        assertEquals("Accept-Encoding", gzipped.headers().get("Vary"));
        assertTrue(gzipped.body().length < LONG.length() / 2);
        assertEquals(LONG, new String(new GZIPInputStream(new ByteArrayInputStream(gzipped.body())).readAllBytes(), UTF_8));
        assertEquals(LONG, get(path, "Accept-Encoding: *, gzip;q=0").text());
        assertEquals(gzipped.headers().get("ETag"), ask("HEAD", path, GZIP).headers().get("ETag"));
    }

    @Test
    void precompressedFilesArePreferredAndImagesStayAsTheyAre() throws IOException {
        assertEquals("brotli", get("/pre.css", "Accept-Encoding: gzip, br").text());
        assertEquals("gzipped", get("/pre.css", GZIP).text());
        assertEquals("plain", get("/pre.css").text());
        Answer photo = ask("HEAD", "/photo.JPG", GZIP);
        assertNull(photo.headers().get("Content-Encoding"));
        assertEquals("image/jpeg", photo.headers().get("Content-Type"));
        assertEquals(Integer.toString(LONG.length()), photo.headers().get("Content-Length"));
    }

    @Test
    void onlyANameWithAHashIsCachedWithoutAsking() throws IOException {
        assertTrue(get("/main.3f9a01bc.js").headers().get("Cache-Control").contains("immutable"));
        assertTrue(get("/docs/0123456789abcdef.css").headers().get("Cache-Control").contains("immutable"));
        assertEquals("no-cache", get("/docs/face2face.js").headers().get("Cache-Control"));
        assertEquals("no-cache", get("/log-20261227.js").headers().get("Cache-Control"));
        assertEquals("GET, HEAD", ask("DELETE", "/").headers().get("Allow"));
    }

    private static void serve(String folder, String fallback) throws IOException {
        site = new StaticSite(zip, new WebOptions(0, 0, "", false, false, "", false, folder, fallback));
    }

    private static Answer get(String path, String... headers) throws IOException {
        return ask("GET", path, headers);
    }

    /** In HTTP/1.0, where the end of the connection ends each answer. */
    private static Answer ask(String method, String path, String... headers) throws IOException {
        try (Socket client = new Socket("127.0.0.1", server.port())) {
            client.setSoTimeout(120_000);
            String lines = Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining());
            client.getOutputStream().write((method + " " + path + " HTTP/1.0\r\n" + lines + "\r\n").getBytes(UTF_8));
            String[] answer = new String(client.getInputStream().readAllBytes(), ISO_8859_1).split("\r\n\r\n", 2);
            Map<String, String> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            answer[0].lines().skip(1).map(line -> line.split(": ", 2)).forEach(header -> byName.put(header[0], header[1]));
            return new Answer(Integer.parseInt(answer[0].split(" ")[1]), byName, answer[1].getBytes(ISO_8859_1));
        }
    }
}
