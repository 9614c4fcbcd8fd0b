package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.admin.proxy.StorageProxy;
import io.lazuli.admin.proxy.StorageTarget;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.tokens.IsolationRoutes;
import io.lazuli.admin.tokens.TokenRoutes;
import io.lazuli.api.RouteTable;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.PercentCoding;
import io.lazuli.security.QueryString;
import io.lazuli.security.SharedKeyVerifier;
import io.lazuli.security.SignableRequest;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test plays both the browser and the front end, each on a plain socket. */
class StorageProxyTest extends AdminTest {

    private static final SigningKey KEY = new SigningKey(new byte[32]);
    private static final AccountKeys KEYS = account -> account.equals("none") ? List.of() : List.of(KEY);
    private static final String CLOSING = "Connection: close\r\nContent-Length: 0\r\n\r\n";

    private final ServerSocket frontEnd = listen();
    private final List<Socket> sockets = new ArrayList<>();

    private record Head(String line, Map<String, String> fields) implements SignableRequest {

        @Override
        public String method() {
            return line.split(" ")[0];
        }

        @Override
        public String rawPath() {
            return line.split("[ ?]")[1];
        }

        @Override
        public QueryString query() {
            return QueryString.parse(line.contains("?") ? line.split("[ ?]")[2] : null);
        }

        @Override
        public String header(String name) {
            return fields.get(name);
        }

        @Override
        public Iterable<Map.Entry<String, String>> headers() {
            return fields.entrySet();
        }

        int status() {
            return Integer.parseInt(line.split(" ")[1]);
        }
    }

    @Override
    ConsoleSetup console() {
        int port = frontEnd.getLocalPort();
        return new ConsoleSetup("test", "node.example", Map.of(StorageService.BLOB, port, StorageService.QUEUE, port,
                StorageService.TABLE, port), Map.of(), KEYS, Clock.system());
    }

    @Override
    RouteTable routes() {
        RouteTable routes = cloud.routes();
        IsolationRoutes noGaps =
                new IsolationRoutes(() -> new IsolationApi.Findings(List.of()), authority.tokens(), null, store, Clock.system());
        new TokenRoutes(authority.tokens(), store, Clock.system(), new SecureRandom(), noGaps).addTo(routes);
        return routes;
    }

    @AfterEach
    void closeSockets() throws IOException {
        frontEnd.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void aRequestIsSignedAndOnlyListedHeadersPass() throws Exception {
        get(api.stop());
        api = start(settings(Optional.of("a-long-enough-token"), 30_000));
        Socket client = ask("PUT shop/blob/c/a%20b?comp=block&blockid=QQ%3D%3D", "Authorization: Bearer a-long-enough-token",
                "Cookie: a=b", "X-Forwarded-Host: other.blob.example", "Origin: null", "Cache-Control: no-cache",
                "x-ms-meta-a: 1", "x-ms-date: yesterday", "If-Match: \"1\"", "Content-Length: 2");
        write(client, "hi");
        Socket served = accept();
        Head request = head(served);
        assertEquals("PUT /shop/c/a%20b?comp=block&blockid=QQ%3D%3D HTTP/1.1", request.line());
        assertEquals("[authorization, content-length, host, if-match, x-ms-date, x-ms-meta-a, x-ms-version]",
                request.fields().keySet().toString().toLowerCase(Locale.ROOT));
        assertEquals(KEY, new SharedKeyVerifier(KEYS, Clock.system()).verify(StorageService.BLOB, "shop", request));
        assertEquals("hi", read(served, 2));
        write(served, "HTTP/1.1 412 No\r\nx-ms-error-code: ConditionNotMet\r\nSet-Cookie: a=b\r\n"
                + "Access-Control-Allow-Origin: *\r\nCache-Control: max-age=9\r\nContent-Length: 4\r\n\r\n<E/>");
        Head answer = head(client);
        assertEquals(412, answer.status());
        assertEquals("ConditionNotMet", answer.header("x-ms-error-code"));
        assertNull(answer.header("Set-Cookie"));
        assertNull(answer.header("Access-Control-Allow-Origin"));
        assertEquals("no-store", answer.header("Cache-Control"));
        assertEquals("max-age=9", answer.header("x-ms-blob-cache-control"));
        assertEquals("<E/>", read(client, 4));
    }

    @Test
    void namesArriveAsTheyWereMeant() throws Exception {
        assertEquals("/shop/c/../../../../../../ready", passed("GET shop/blob/c/../../../../../../ready").rawPath());
        assertEquals("/shop/c/../a%3Fb", passed("GET shop/blob/?lazuli-path=c%2F..%2Fa%253Fb&lazuli-download=1").rawPath());
        Head query = passed("GET shop/table/t()?$filter=a+eq+'%2B[|]'");
        assertEquals("a eq '+[|]'", query.query().first("$filter"));
        assertEquals(KEY, new SharedKeyVerifier(KEYS, Clock.system()).verify(StorageService.TABLE, "shop", query));
    }

    @Test
    void whatIsNotForTheConsoleReachesNoFrontEnd() throws Exception {
        assertEquals(400, head(ask("GET lazuli-system/blob/packages/p")).status());
        assertEquals(404, head(ask("GET none/blob/c/b")).status());
        assertEquals(404, head(ask("GET shop/file/c/b")).status());
        assertEquals(400, head(ask("GET shop/blob/?lazuli-path=%25zz")).status());
        assertEquals(400, head(ask("GET shop/queue/q/messages")).status());
        assertEquals(400, head(ask("GET shop/queue/q/messages?peekonly=false&peekonly=true")).status());
        assertEquals(403, head(ask("GET shop/blob/c/b.js", "Sec-Fetch-Dest: script")).status());
        String own = "http://127.0.0.1:" + frontEnd.getLocalPort();
        for (String source : List.of(own + "/other/c/b", "/api/v1/storage/other/blob/c/b", "/api/v1/storage/shop/queue/q")) {
            assertEquals(400, head(ask("PUT shop/blob/c/b", "x-ms-copy-source: " + source)).status());
        }
        assertEquals("/shop/q/messages", passed("GET shop/queue/q/messages?peekonly=true").rawPath());
        assertEquals(own + "/shop/c/a?versionid=1",
                passed("PUT shop/blob/c/b", "x-ms-copy-source: /api/v1/storage/shop/blob/c/a?versionid=1")
                        .header("x-ms-copy-source"));
    }

    @Test
    void onlyPlainTextAndRasterImagesAreShown() throws Exception {
        for (String type : List.of("text/plain", "TEXT/plain; charset=UTF-8", "image/png", "image/jpeg")) {
            assertTrue(download("c/b", type).startsWith("inline;"), type);
        }
        for (String type : List.of("text/html", "image/svg+xml", "application/pdf", "text/plain;a=b, text/html", "")) {
            assertTrue(download("c/b", type).startsWith("attachment;"), type);
        }
        assertEquals("attachment; filename=\"_a_____.txt\"; filename*=UTF-8''%22a%3B___%C3%A4.txt",
                download("c/d/" + PercentCoding.encode("\"a;\r\n\u202eä.txt") + "?lazuli-download=1", "text/plain"));
    }

    @Test
    void aResumedDownloadFailsIfTheBlobHasChanged() throws Exception {
        assertEquals("\"1\"", passed("GET shop/blob/c/b", "Range: bytes=5-", "If-Range: \"1\"").header("If-Match"));
    }

    @Test
    void bodiesMoveBeforeTheyAreWholeAndABrokenOneIsNotPassedAsWhole() throws Exception {
        Socket uploader = ask("PUT shop/blob/c/b", "Transfer-Encoding: chunked");
        write(uploader, "2\r\nhi\r\n");
        Socket served = accept();
        head(served);
        assertEquals("2\r\nhi\r\n", read(served, 7));
        uploader.close();
        assertEquals(-1, served.getInputStream().read());

        Socket downloader = ask("GET shop/blob/c/b");
        served = accept();
        head(served);
        write(served, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n");
        head(downloader);
        assertEquals("2\r\nhi\r\n", read(downloader, 7));
        served.close();
        assertEquals(-1, downloader.getInputStream().read());
    }

    @Test
    void aDownloadWaitsForItsClientAndEndsWithIt() throws Exception {
        Socket client = ask("GET shop/blob/c/b");
        Socket served = accept();
        head(served);
        write(served, "HTTP/1.1 200 OK\r\nContent-Length: " + (1L << 40) + "\r\n\r\n");
        CompletableFuture<Long> writtenMib = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            for (long mib = 0; !writtenMib.isDone(); mib++) {
                try {
                    served.getOutputStream().write(new byte[1 << 20]);
                } catch (IOException closed) {
                    writtenMib.complete(mib);
                }
            }
        });
        head(client);
        client.getInputStream().skipNBytes(4 << 20);
        for (int i = 0; i < 50; i++) {
            assertEquals(200, call("GET", "/status").statusCode());
        }
        client.close();
        assertTrue(get(writtenMib) < 128, "more than the sockets' buffers hold");
    }

    @Test
    void aDownloadBreaksOffWhenItsTokenIsRevoked() throws Exception {
        HttpResponse<String> created = send("PUT", "/tokens/ci",
                BodyPublishers.ofString(JsonObject.of("role", "operator", "scope", "account/shop").encode()));
        Socket client = ask("GET shop/blob/c/b", "Authorization: Bearer " + new JsonObject(created.body()).getString("secret"));
        Socket served = accept();
        head(served);
        write(served, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n");
        head(client);
        assertEquals("2\r\nhi\r\n", read(client, 7));
        assertEquals(200, call("DELETE", "/tokens/ci").statusCode());
        assertEquals(-1, client.getInputStream().read());
        assertEquals(-1, served.getInputStream().read());
    }

    @Test
    void anEarlyRefusalReachesAClientThatStillSends() throws Exception {
        Socket client = ask("PUT shop/blob/c/b", "Content-Length: " + (2 + (8 << 20)));
        write(client, "hi");
        Socket served = accept();
        head(served);
        write(served, "HTTP/1.1 404 No\r\n" + CLOSING);
        assertEquals(404, head(client).status());
        client.getOutputStream().write(new byte[8 << 20]);
        write(client, "GET /api/v1/status HTTP/1.1\r\nHost: localhost\r\n\r\n");
        assertEquals(200, head(client).status());
    }

    @Test
    void transfersHaveALimitOfTheirOwnAndGiveTheirPlacesBack() throws Exception {
        Socket client = null;
        Socket served = null;
        for (int i = 0; i < StorageProxy.MAX_TRANSFERS; i++) {
            client = ask("GET shop/blob/c/b");
            served = accept();
            head(served);
        }
        assertEquals(503, head(ask("GET shop/blob/c/b")).status());
        assertEquals(200, call("GET", "/status").statusCode());
        passed("GET shop/blob/c?restype=container&comp=changes&cursor=AQ&wait=60");
        client.close();
        assertEquals(-1, served.getInputStream().read());
        ask("GET shop/blob/c/next");
        assertEquals("/shop/c/next", head(accept()).rawPath());
        assertEquals(503, head(ask("GET shop/blob/c/b")).status());
    }

    @Test
    void aFrontEndThatDoesNotAnswerIsNamed() throws Exception {
        Socket client = ask("GET shop/table/Tables");
        Socket served = accept();
        head(served);
        served.close();
        Head answer = head(client);
        assertEquals(503, answer.status());
        assertTrue(read(client, Integer.parseInt(answer.header("Content-Length"))).contains("table service"));
    }

    private Head passed(String line, String... headers) throws IOException {
        Socket client = ask(line, headers);
        Socket served = accept();
        Head request = head(served);
        write(served, "HTTP/1.1 200 OK\r\n" + CLOSING);
        assertEquals(200, head(client).status());
        return request;
    }

    private String download(String path, String type) throws IOException {
        Socket client = ask("GET shop/blob/" + path);
        Socket served = accept();
        assertFalse(head(served).line().contains("lazuli-"));
        write(served, "HTTP/1.1 200 OK\r\nContent-Disposition: inline\r\nContent-Type: " + type + "\r\n" + CLOSING);
        Head answer = head(client);
        assertTrue(answer.header("Content-Security-Policy").startsWith("sandbox;"));
        assertEquals("nosniff", answer.header("X-Content-Type-Options"));
        return answer.header("Content-Disposition");
    }

    private Socket ask(String line, String... headers) throws IOException {
        Socket client = new Socket("127.0.0.1", api.port());
        sockets.add(client);
        write(client, line.replace(" ", " " + StorageTarget.PREFIX) + " HTTP/1.1\r\nHost: localhost\r\n"
                + String.join("\r\n", headers) + (headers.length == 0 ? "\r\n" : "\r\n\r\n"));
        return client;
    }

    private Socket accept() throws IOException {
        sockets.add(frontEnd.accept());
        return sockets.getLast();
    }

    private static Head head(Socket socket) throws IOException {
        socket.setSoTimeout(60_000);
        StringBuilder text = new StringBuilder();
        while (text.indexOf("\r\n\r\n", text.length() - 4) < 0) {
            text.append(read(socket, 1));
        }
        List<String> lines = text.toString().strip().lines().toList();
        Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        lines.stream().skip(1).map(line -> line.split(":", 2)).forEach(field -> fields.put(field[0], field[1].strip()));
        return new Head(lines.getFirst(), fields);
    }

    private static String read(Socket socket, int length) throws IOException {
        byte[] bytes = socket.getInputStream().readNBytes(length);
        assertEquals(length, bytes.length, "the connection has ended");
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static ServerSocket listen() {
        try {
            ServerSocket socket = new ServerSocket(0, StorageProxy.MAX_TRANSFERS, InetAddress.getByName("127.0.0.1"));
            socket.setSoTimeout(60_000);
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
