package io.lazuli.systemtest.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.systemtest.support.NodePackages;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real clients and servers of HTTP/2 and gRPC on one cloud. The long form has three nodes with TLS between them. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Needs(Prerequisite.NODE_JS)
@Tag(Area.GATEWAY)
@Isolated("h2load takes all that the gateway gives.")
class GatewayClientsIT {

    private static final Path SCRIPTS = Path.of("js/gateway").toAbsolutePath();
    private static final String LIVE = "version 1";
    private static final String STAGED = "version 2";

    @RegisterExtension
    static final TestWatcher KEEPS_LOGS = new TestWatcher() {
        @Override
        public void testFailed(ExtensionContext context, Throwable cause) {
            cloud.keepLogs();
        }
    };

    @AutoClose
    private static LazuliCloud cloud;
    @TempDir
    private static Path files;
    private static String ca;
    /** Of the last node, since all nodes share the port of the first. */
    private static int port;

    @BeforeAll
    static void start() {
        cloud = LazuliCloud.startWithOptionalTls(LongForm.choose(1, 3));
        ca = cloud.data().resolve("certs/ca.pem").toString();
        port = URI.create(cloud.gatewayEndpoint(cloud.nodeIds().getLast())).getPort();
        lazuli("deploy", SCRIPTS + "/site", "--name=site", "--set=web.VERSION=1");
        List.of("web", "h2").forEach(GatewayClientsIT::awaitRole);
    }

    private static void awaitRole(String role) {
        URI uri = URI.create("http://127.0.0.1:" + port + "/.lazuli/roles/site/" + role + "/");
        try (HttpClient http = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
            Await.until("the gateway serves " + role, () -> http.sendAsync(
                    HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding()).join().statusCode() == 200);
        }
    }

    private static void lazuli(String... arguments) {
        Output output = cloud.launch(arguments);
        assertEquals(0, output.status(), output::toString);
    }

    private static String run(String... command) throws IOException, InterruptedException {
        return new ClientProcess(files, command).finish();
    }

    @Nested
    @Order(1)
    @Execution(ExecutionMode.SAME_THREAD)
    @Needs(Prerequisite.NGHTTP2)
    class Nghttp2 {

        @ParameterizedTest
        @CsvSource({"http, site, 1.1", "https, site, 1.1", "http, h2-site, 2.0", "https, h2-site, 2.0"})
        void nghttpGetsAPageAndItsLargeUploadBack(String scheme, String name, String ofInstance) throws Exception {
            String frames = run("nghttp", "--verbose", "--null-out", authority(name), url(scheme));
            assertTrue(frames.contains(":status: 200") && frames.contains("x-asked-by: " + ofInstance), frames);

            String numbers = IntStream.range(0, 500_000).mapToObj(Integer::toString).collect(Collectors.joining(","));
            Path upload = Files.writeString(files.resolve("upload"), numbers);
            String echoed = run("nghttp", "--no-verify-peer", "--padding=32", "--data=" + upload, authority(name), url(scheme));
            assertTrue(numbers.equals(echoed), () -> echoed.length() + " of " + numbers.length() + " bytes, or other ones");
        }

        @ParameterizedTest
        @CsvSource({"http, site", "https, site", "http, h2-site", "https, h2-site"})
        void noRequestOfH2loadFails(String scheme, String name) throws Exception {
            int requests = LongForm.choose(3_000, 30_000);
            String report = run("h2load", "--requests=" + requests, "--clients=2", "--max-concurrent-streams=100",
                    authority(name), url(scheme));

            assertTrue(report.contains("Application protocol: h2"), report);
            assertTrue(report.contains(requests + " succeeded") && report.contains(requests + " 2xx"), report);
        }

        private static String authority(String name) {
            return "--header=:authority: " + name + ".localhost";
        }

        private static String url(String scheme) {
            return scheme + "://127.0.0.1:" + port + "/";
        }
    }

    /** The assertions are in {@code client.mjs}. */
    @Nested
    @Order(2)
    @Execution(ExecutionMode.SAME_THREAD)
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    class Grpc {

        @BeforeAll
        static void deploy() throws IOException, InterruptedException {
            lazuli("deploy", NodePackages.installed(SCRIPTS, "@grpc/grpc-js").toString(), "--name=rpc", "--set=web.VERSION=1");
        }

        @Test
        void allFourKindsOfCallsPassWithAndWithoutTls() throws Exception {
            client("kinds", ca).finish();
            client("kinds", "").finish();
        }

        @Test
        void metadataTrailersAndRefusalsReachTheClient() throws Exception {
            client("trailers", "").finish();
        }

        @Test
        void deadlinesAndCancellationsReachTheServer() throws Exception {
            client("deadline", ca).finish();
        }

        @Test
        void inAnUpdateNoUnaryCallFailsAndAStreamGetsItsStopTimeout() throws Exception {
            try (ClientProcess load = client("update", ca)) {
                load.awaitOutput("loading");
                lazuli("set", "rpc", "web.VERSION=2");
                System.out.println(load.finish());
            }
        }

        @Test
        void aKilledInstanceEndsOnlyItsOwnCalls() throws Exception {
            client("kill", ca).finish();
        }

        /** Last, since it leaves one instance ill. */
        @Test
        @Order(Integer.MAX_VALUE)
        void anInstanceThatSaysNotServingGetsNoCalls() throws Exception {
            client("health", ca).finish();
            Await.until("ps tells the reason", () -> cloud.command("ps", "rpc", "--json").text().contains("NOT_SERVING"));
        }

        /** @param caFile empty for calls without TLS */
        private static ClientProcess client(String scenario, String caFile) throws IOException {
            return new ClientProcess(files, "node", SCRIPTS + "/client.mjs", scenario, Integer.toString(port), caFile);
        }
    }

    @Nested
    @Order(3)
    @Execution(ExecutionMode.SAME_THREAD)
    @Needs({Prerequisite.CHROMIUM, Prerequisite.CERTUTIL})
    class Browsers {

        private static final String GREETING_OF_WEBSOCKET = """
                new Promise((resolve, reject) => Object.assign(new WebSocket('wss://' + location.host),
                    { onopen() { this.send('hello'); }, onmessage: message => resolve(message.data), onerror: reject }))""";
        private static final String VERSIONS_OF_MANY_REQUESTS = """
                Promise.all(Array.from({ length: 30 }, (_, path) => fetch('/' + path)))
                    .then(answers => [...new Set(answers.map(answer => answer.headers.get('x-version')))])""";

        @AutoClose
        private static Chromium chromium;
        @AutoClose
        private final Page page = chromium.newPage();

        @BeforeAll
        static void launch() throws IOException, InterruptedException {
            String database = "sql:" + Files.createDirectories(files.resolve(".pki/nssdb"));
            run("certutil", "-d", database, "-N", "--empty-password");
            run("certutil", "-d", database, "-A", "-n", "lazuli", "-t", "C,,", "-i", ca);
            chromium = Chromium.launchIn(files);
        }

        @Test
        void aPageComesCompressedByHttp2AndOpensAWebSocket() {
            assertEquals("gzip", visit().headerValue("content-encoding"));
            assertEquals(LIVE, page.textContent("h1"));
            assertEquals("h2", page.evaluate("performance.getEntriesByType('navigation')[0].nextHopProtocol"));
            assertEquals(LIVE, page.evaluate(GREETING_OF_WEBSOCKET));
        }

        @Test
        void maintenanceShowsThePageOfTheDeployment() {
            lazuli("maintenance", "site", "on");
            Await.until("the site is closed", () -> visit().status() == 503);
            assertEquals("Back after tea", page.textContent("h1"));

            lazuli("maintenance", "site", "off");
            Await.until("the site is open", () -> visit().status() == 200);
        }

        @Test
        void aBrowserStaysOnItsSideOfAShareUntilTheStagedVersionGoes() {
            lazuli("deploy", SCRIPTS + "/site", "--name=site", "--set=web.VERSION=2", "--staged");
            lazuli("traffic", "site", "--staged=50");
            for (String side : List.of(LIVE, STAGED)) {
                Await.until("a new browser gets " + side, () -> {
                    page.navigate("about:blank");
                    page.context().clearCookies();
                    return side.equals(visit().headerValue("x-version")) && !page.context().cookies().isEmpty();
                });
                assertEquals(List.of(side), page.evaluate(VERSIONS_OF_MANY_REQUESTS));
                assertEquals(side, page.evaluate(GREETING_OF_WEBSOCKET));
            }

            lazuli("swap", "site", "--discard");
            Await.until("the browser is back", () -> LIVE.equals(visit().headerValue("x-version")));
        }

        private Response visit() {
            return page.navigate("https://site.localhost:" + port + "/");
        }
    }
}
