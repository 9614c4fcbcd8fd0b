package io.lazuli.systemtest.applications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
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

/**
 * Applications that know nothing of Lazuli, on three nodes. One command deploys each, and one updates it under requests at a
 * constant rate. None may fail. Times are printed, not asserted. The long form has two instances of each, and more requests.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.WEB)
class ApplicationsIT {

    private static final int REQUESTS_PER_SECOND = LongForm.isOn() ? 100 : 10;
    private static final List<String> FIRST_OPTIONS = LongForm.isOn() ? List.of("--count", "web=2")
            : List.of("--set", "web.JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    private static final List<String> UPDATE_OPTIONS = LongForm.isOn() ? List.of() : List.of("--min-ready", "0");
    private static final Path SOURCES = Path.of("src/test/resources/applications");
    private static final String SOAP_CALL = """
            <s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>
              <t:toFahrenheit xmlns:t="urn:lazuli:samples:soap"><celsius>100</celsius></t:toFahrenheit>
            </s:Body></s:Envelope>""";

    @TempDir
    private static Path files;
    private static Cloud cloud;
    private static int gatewayPort;

    /** Writes a version of an application, and returns what {@code deploy} takes. */
    private interface Source {
        Path write(String version) throws IOException;
    }

    /** @param versionPath answers a GET with the version */
    private record Application(String name, String versionPath, Source source) {

        String host() {
            return name + ".localhost";
        }

        boolean answers(String version) {
            return get(host(), versionPath, "").equals(version);
        }

        Operation gets() {
            return new Operation(name, "GET", number ->
                    new Call(HttpMethod.GET, gateway() + versionPath, Map.of("Host", host()), "", answer -> {}));
        }

        /** They have no key, so the gateway cannot hide a failure by repeating them. */
        Operation posts(String path, String body) {
            return new Operation(name, "POST", number ->
                    Call.post(gateway() + path, Map.of("Host", host(), "Content-Type", "text/xml"), body));
        }
    }

    @BeforeAll
    static void start() {
        cloud = Clouds.start(3);
        gatewayPort = URI.create(cloud.gatewayEndpoint(Clouds.OLDEST)).getPort();
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @Test
    @Needs(Prerequisite.NODE_JS)
    void aNodeApplicationStartsByItsToolInNodeModules() throws Exception {
        Path folder = files.resolve("node");
        copy("node/package.json", folder);
        copy("node/library.js", folder.resolve("node_modules/serve-shop"));
        Files.setPosixFilePermissions(copy("node/serve.js", folder.resolve("node_modules/serve-shop/bin")),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("node_modules/.bin")).resolve("serve-shop"),
                Path.of("../serve-shop/bin/serve.js"));
        Application node = new Application("node", "/", versionIn(folder.resolve("version.txt")));
        deploy(node);
        update(node, node.gets(), node.posts("/", "text"));
    }

    @Test
    @Needs(Prerequisite.PYTHON)
    void aPythonApplicationThatChecksTheHostPassesItsHealthCheckAndIsMigrated() throws Exception {
        Path folder = files.resolve("python");
        copy("python/Procfile", folder);
        copy("python/app.py", folder);
        Application python = new Application("python", "/", versionIn(folder.resolve("version.txt")));
        deploy(python, "--health", "/up");
        update(python, python.gets(), python.posts("/", "text"));
        String log = cloud.command("jobs", "logs", "python/release/2").text();
        assertTrue(log.contains("migrated to two"), log);
    }

    @Test
    void aStaticSiteKeepsItsFallbackOverAnUpdate() throws Exception {
        Path folder = Files.createDirectory(files.resolve("site"));
        Application site = new Application("site", "/", versionIn(folder.resolve("index.html")));
        deploy(site, "--fallback", "index.html");
        update(site, site.gets());
        assertEquals("two", get(site.host(), "/orders/7", ""));
    }

    @Test
    void theSoapSampleAnswersItsGeneratedClientBeforeAndAfterAnUpdate() throws Exception {
        Path war = Files.copy(SoapClient.SAMPLE, files.resolve("soap.war"));
        Application soap = new Application("soap", "/version.txt", version -> {
            try (FileSystem archive = FileSystems.newFileSystem(war)) {
                Files.writeString(archive.getPath("version.txt"), version);
            }
            return war;
        });
        deploy(soap, "--route", "web=localhost");
        try (SoapClient client = new SoapClient(URI.create("http://localhost:" + gatewayPort + "/temperatures?wsdl"), files)) {
            assertEquals(212, client.toFahrenheit(100));
            update(soap, soap.posts("/temperatures", SOAP_CALL));
            assertEquals(32, client.toFahrenheit(0));
        }
    }

    /** It is the last, because it kills a node. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aSessionOfASpringWarOutlivesAnUpdateAndTheKillOfItsNode() throws Exception {
        ShopWar war = ShopWar.compile("javax", files);
        Application spring = new Application("spring", "/", version -> war.write(files.resolve("spring.war"), version));
        deploy(spring, "--sessions", "stored");
        String cookies = open(spring.host(), "/count").getHeaderFields().entrySet().stream()
                .filter(header -> "Set-Cookie".equalsIgnoreCase(header.getKey())).flatMap(header -> header.getValue().stream())
                .map(cookie -> cookie.split(";", 2)[0]).collect(Collectors.joining("; "));
        update(spring, spring.gets());
        String[] countAndInstance = get(spring.host(), "/count", cookies).split(" ", 2);
        assertEquals("2", countAndInstance[0]);

        String victim = cloud.command("ps", "spring", "--json").json().path("instances").valueStream()
                .filter(instance -> countAndInstance[1].endsWith("/" + instance.path("index").asInt()))
                .findFirst().orElseThrow().path("node").asText();
        gatewayPort = URI.create(cloud.gatewayEndpoint(
                cloud.nodeIds().stream().filter(node -> !node.equals(victim)).findFirst().orElseThrow())).getPort();
        long killedNanos = System.nanoTime();
        cloud.kill(victim);
        AtomicReference<String> answer = new AtomicReference<>();
        Await.until(() -> "the session answers: " + answer, Await.PATIENCE,
                () -> answer.updateAndGet(last -> get(spring.host(), "/count", cookies)).matches("\\d+ spring/web/\\d"));
        System.out.printf(Locale.ROOT, "spring: the session answers %.1f s after the kill%n", secondsSince(killedNanos));
        // A request without an answer may have been counted.
        assertTrue(Integer.parseInt(answer.get().split(" ", 2)[0]) >= 3, answer.get());
    }

    private static void deploy(Application application, String... options) throws IOException {
        String[] command = command(application, "one", Stream.concat(FIRST_OPTIONS.stream(), Stream.of(options)).toList());
        long beganNanos = System.nanoTime();
        CompletableFuture<Output> deployed = CompletableFuture.supplyAsync(() -> cloud.command(command));
        Await.until(application.name() + " answers", () -> deployed.isCompletedExceptionally() || application.answers("one"));
        double answerSeconds = secondsSince(beganNanos);
        deployed.join();
        System.out.printf(Locale.ROOT, "%s: first answer after %.1f s; the command took %.1f s%n",
                application.name(), answerSeconds, secondsSince(beganNanos));
    }

    private static void update(Application application, Operation... load) throws IOException, InterruptedException {
        String[] command = command(application, "two", UPDATE_OPTIONS);
        try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, List.of(load))) {
            client.awaitSuccesses(LongForm.isOn() ? REQUESTS_PER_SECOND : 1);
            long beganNanos = System.nanoTime();
            cloud.command(command);
            double updateSeconds = secondsSince(beganNanos);
            Await.until(application.name() + " is updated", () -> application.answers("two"));
            client.awaitSuccesses(2);
            ConstantRateClient.Report report = client.finish();
            System.out.printf(Locale.ROOT, "%s: the update took %.1f s: %s%n", application.name(), updateSeconds, report);
            assertEquals(Map.of(), report.refused());
        }
    }

    private static String[] command(Application application, String version, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of("deploy", application.source().write(version).toString()));
        command.addAll(options);
        return command.toArray(String[]::new);
    }

    private static Source versionIn(Path file) {
        return version -> Files.writeString(file, version).getParent();
    }

    private static Path copy(String source, Path folder) throws IOException {
        Path file = SOURCES.resolve(source);
        return Files.copy(file, Files.createDirectories(folder).resolve(file.getFileName()));
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private static String gateway() {
        return "http://127.0.0.1:" + gatewayPort;
    }

    /** The body of the answer, or what went wrong. */
    private static String get(String host, String path, String cookies) {
        try {
            URLConnection request = open(host, path);
            request.setRequestProperty("Cookie", cookies);
            try (InputStream answer = request.getInputStream()) {
                return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** With the gateway as a proxy, so that no name is resolved. */
    private static URLConnection open(String host, String path) throws IOException {
        Proxy gateway = new Proxy(Proxy.Type.HTTP, new InetSocketAddress(InetAddress.getLoopbackAddress(), gatewayPort));
        URLConnection request = URI.create("http://" + host + path).toURL().openConnection(gateway);
        request.setReadTimeout((int) Await.PATIENCE.toMillis());
        return request;
    }
}
