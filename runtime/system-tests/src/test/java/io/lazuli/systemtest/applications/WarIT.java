package io.lazuli.systemtest.applications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** WARs of both servlet APIs in a cloud, called through its gateway. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.WEB)
class WarIT {

    private static final Pattern SESSION = Pattern.compile("JSESSIONID=(\\w+)");

    @TempDir
    static Path scratch;
    private static TestCloud cloud;
    private static ShopWar javax;
    private static int port;

    private record Answer(int status, String head, String body) {

        String cookie() {
            return "Cookie: " + SESSION.matcher(head).results().findFirst().orElseThrow().group();
        }
    }

    @BeforeAll
    static void deploy() throws IOException {
        cloud = TestCloud.start(1, "lazuli.gateway.trusted-proxies = [\"127.0.0.1\"]");
        port = URI.create(cloud.gatewayEndpoint(cloud.nodeIds().getFirst())).getPort();
        javax = ShopWar.compile("javax", scratch);
        deploy("javax", javax.write(scratch.resolve("javax.war"), "one"), "--sessions", "stored");
        // This one is a file in a folder.
        ShopWar.compile("jakarta", scratch).write(scratch.resolve("project/target/shop.war"), "one");
        deploy("jakarta", scratch.resolve("project"), "--sessions", "stored");
    }

    private static void deploy(String name, Path what, String... more) {
        cloud.command(Stream.concat(Stream.of("deploy", what.toString(), "--name", name,
                "--set", "web.JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"), Stream.of(more)).toArray(String[]::new));
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"javax", "jakarta"})
    void runsSpringMvcWithPagesAndTagLibraries(String name) throws IOException {
        assertEquals("one", get(name, "/").body());
        assertEquals("[a&lt;b][c]/x!", get(name, "/page").body().strip());
    }

    @ParameterizedTest
    @ValueSource(strings = {"javax", "jakarta"})
    void servletsOfAnnotationsDescriptorsAndFragmentsKnowTheGatewaysAddress(String name) throws IOException {
        String host = name + ".localhost:" + port;
        for (String path : List.of("/where", "/declared", "/fragment")) {
            assertEquals("http://" + host + path + " false null",
                    get(name, path, "X-Proxied-Https: on", "Proxy-ssl-id: 1").body());
        }
        assertEquals("https://" + host + "/where true null", get(name, "/where", "X-Forwarded-Proto: https").body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"javax", "jakarta"})
    void oddPathsPassButNotAroundAConstraint(String name) throws IOException {
        assertTrue(get(name, "//where//a/100%25?q=%E4").body().endsWith(" /a/100%"));
        for (String path : List.of("/where/admin/a", "//where//admin/a", "/where/;x/admin/a")) {
            assertTrue(Set.of(400, 401).contains(get(name, path).status()), path);
        }
        for (String path : List.of("/WEB-INF/web.xml", "//WEB-INF/web.xml", "/%2557EB-INF/web.xml")) {
            Answer refusal = get(name, path);
            assertEquals(404, refusal.status(), path);
            assertFalse((refusal.head() + refusal.body()).contains("Jetty"), refusal.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"javax", "jakarta"})
    void theApplicationSeesNeitherJettyNorLazuliNorTheirLogging(String name) throws IOException {
        assertEquals("true", get(name, "/sees?file=" + name + "/servlet/Servlet.class").body());
        for (String file : List.of("org/eclipse/jetty/server/Server.class", "io/lazuli/servlet/WarServer.class",
                "io/lazuli/kernel/Clock.class", "org/slf4j/Logger.class", "reference.conf",
                "META-INF/services/org.slf4j.spi.SLF4JServiceProvider")) {
            assertEquals("false", get(name, "/sees?file=" + file).body(), file);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"javax", "jakarta"})
    void aWebSocketPassesTheGatewayAndMayStayQuiet(String name) throws Exception {
        CompletableFuture<String> echo = new CompletableFuture<>();
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI address = URI.create("ws://127.0.0.1:" + port + "/.lazuli/roles/" + name + "/web/echo");
            WebSocket socket = http.newWebSocketBuilder().buildAsync(address, new WebSocket.Listener() {
                @Override
                public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
                    echo.complete(text.toString());
                    return null;
                }
            }).get();
            try {
                socket.sendText("hello", true).get();
                assertEquals("hello, idle for 0", echo.get(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS));
            } finally {
                socket.abort();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"javax", "jakarta"})
    void withoutASignInNoHeaderNamesAUser(String name) throws IOException {
        assertEquals("null null null false",
                get(name, "/who", "X-MS-CLIENT-PRINCIPAL-NAME: root", "X-MS-CLIENT-PRINCIPAL: e30=").body());
    }

    @Test
    void runsJaxRs() throws IOException {
        assertEquals("from JAX-RS", get("jakarta", "/rest/hello").body());
    }

    /** It is the last, because it removes a deployment. */
    @Test
    @Order(Integer.MAX_VALUE)
    void storedSessionsOutliveTheirInstanceAndGoWithTheirDeployment() throws IOException {
        String first = get("javax", "/count").cookie();
        assertEquals("2 javax/web/0", get("javax", "/count", first).body());
        assertEquals("1 jakarta/web/0", get("jakarta", "/count", first).body());
        String renamed = get("javax", "/login", first).cookie();
        String ended = get("javax", "/count").cookie();
        assertEquals("gone", get("javax", "/logout", ended).body());

        deploy("javax", javax.write(scratch.resolve("javax.war"), "two"));
        assertEquals("two", get("javax", "/").body());
        assertEquals("3 javax/web/0", get("javax", "/count", renamed).body());
        assertEquals("1 javax/web/0", get("javax", "/count", first).body());
        assertEquals("1 javax/web/0", get("javax", "/count", ended).body());

        assertEquals(0, cloud.run("blob", "list", "lazuli-sessions-javax").status());
        cloud.command("rm", "javax");
        Await.until("the sessions are deleted", () -> cloud.run("blob", "list", "lazuli-sessions-javax").status() != 0);
        assertEquals(0, cloud.run("blob", "list", "lazuli-sessions-jakarta").status());
    }

    @Test
    void aClientThatIsGeneratedFromTheSamplesWsdlCallsItThroughTheGateway() throws Exception {
        deploy("soap", SoapClient.SAMPLE, "--route", "web=localhost");
        assertTrue(get("soap", "/temperatures?wsdl").body().contains("\"http://soap.localhost:" + port + "/temperatures\""));
        assertTrue(get("soap", "/?celsius=100").body().contains("That is 212 degrees"));
        try (SoapClient client = new SoapClient(URI.create("http://localhost:" + port + "/temperatures?wsdl"), scratch)) {
            assertEquals(-40, client.toFahrenheit(-40));
            Exception fault = assertThrows(Exception.class, () -> client.toFahrenheit(-300));
            assertEquals("-300.0 degrees Celsius is below absolute zero", fault.getMessage());
        }
    }

    @Test
    void aWarThatCannotStartEndsWithTheCauseAsItsLastLine() throws Exception {
        ProcessBuilder java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + scratch, "-cp", ShopWar.DISTRIBUTION + "/servlet/javax/*",
                "io.lazuli.servlet.javax.Main", scratch.resolve("javax.war").toString(), "1000").redirectErrorStream(true);
        java.environment().putAll(Map.of("HOST", "127.0.0.1", "PORT", "0", "BROKEN", "no\ndatabase"));
        Process process = java.start();
        try {
            assertEquals("Error: the WAR cannot start: java.lang.IllegalArgumentException: no database",
                    process.inputReader().lines().toList().getLast());
            assertEquals(1, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }

    /** By hand, because the JDK's client sets no {@code Host} and resolves no name below {@code localhost}. */
    private static Answer get(String deployment, String target, String... headers) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout((int) Await.PATIENCE.toMillis());
            socket.getOutputStream().write(("GET " + target + " HTTP/1.0\r\nHost: " + deployment + ".localhost:" + port + "\r\n"
                    + Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining()) + "\r\n")
                    .getBytes(StandardCharsets.UTF_8));
            String[] parts = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\r\n\r\n", 2);
            return new Answer(Integer.parseInt(parts[0].split(" ", 3)[1]), parts[0], parts[1]);
        }
    }
}
