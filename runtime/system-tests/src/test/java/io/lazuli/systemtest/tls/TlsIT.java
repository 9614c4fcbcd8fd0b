package io.lazuli.systemtest.tls;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.http.HttpClient;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.core.util.BinaryData;
import com.azure.data.tables.TableClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.data.tables.models.TableEntity;
import com.azure.storage.blob.BlobClientBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.common.sas.AccountSasPermission;
import com.azure.storage.common.sas.AccountSasResourceType;
import com.azure.storage.common.sas.AccountSasService;
import com.azure.storage.common.sas.AccountSasSignatureValues;
import com.azure.storage.common.sas.SasProtocol;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.lazuli.api.certs.CertificateApi;
import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.certificate.Pem;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.io.TempDir;

/** Real clients on three nodes that require TLS of them and of each other. All tests share the cloud. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Needs(Prerequisite.CURL)
@Tag(Area.TLS)
class TlsIT {

    private static final String SITE = "site";
    private static final String CONTAINER = "sealed";
    private static final String GREETING = "Hello over TLS";
    private static final String OF_THE_ROLE = "asked by https";
    private static final int CURL_UNKNOWN_CA = 60;
    private static final String CONF = """
            roles.web { kind = web, class = "%s" }
            roles.curl {
              kind = worker
              command = [sh, "-c", "curl -sS --noproxy localhost $0; echo , status $?; exec sleep 86400", "%s"]
            }
            """;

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
    private static Path ca;
    private static String connectionString;
    /** For the whole account, with {@code spr=https}. */
    private static String sas;

    @BeforeAll
    static void start() throws IOException {
        cloud = LazuliCloud.startWithTls(3);
        ca = cloud.data().resolve("certs/ca.pem");
        connectionString = cloud.command("account", "connection-string", Cloud.ACCOUNT).text().strip();
        BlobServiceClient blobs = blobs();
        sas = blobs.generateAccountSas(new AccountSasSignatureValues(OffsetDateTime.now(ZoneOffset.UTC).plusDays(1),
                AccountSasPermission.parse("rwdlacup"), AccountSasService.parse("bq"), AccountSasResourceType.parse("sco"))
                .setProtocol(SasProtocol.HTTPS_ONLY));
        blobs.createBlobContainer(CONTAINER).getBlobClient("greeting").upload(BinaryData.fromString(GREETING));
        String conf = CONF.formatted(FetchingRole.class.getName(), greetingAt("node-2"));
        cloud.command("deploy", TestPackage.of(conf, FetchingRole.class).write(files.resolve("site.jar")), "--name", SITE);
        cloud.nodeIds().forEach(TlsIT::awaitSite);
    }

    @Test
    void theJavaSdkUsesBlobsQueuesAndTablesWithThePrintedConnectionString() throws IOException {
        assertTrue(connectionString.startsWith("DefaultEndpointsProtocol=https;"), connectionString);
        assertFalse(connectionString.contains("http://"), connectionString);
        // Too large for the store, so that it passes the ports of chunks.
        String large = "0123456789".repeat(30_000);
        BlobContainerClient container = blobs().getBlobContainerClient(CONTAINER);
        container.getBlobClient("large").upload(BinaryData.fromString(large));
        assertEquals(large, container.getBlobClient("large").downloadContent().toString());

        QueueClient queue = queue("letters");
        queue.create();
        queue.sendMessage(GREETING);
        assertEquals(GREETING, queue.receiveMessage().getBody().toString());

        TableClient table = new TableServiceClientBuilder().connectionString(connectionString).httpClient(http()).buildClient()
                .createTable("people");
        table.createEntity(new TableEntity("p", "r").addProperty("Text", GREETING));
        assertEquals(GREETING, table.getEntity("p", "r").getProperty("Text"));
    }

    @Test
    void aSignatureForHttpsAloneIsHonouredByEveryNode() throws IOException {
        assertTrue(sas.contains("spr=https&"), sas);
        for (String node : cloud.nodeIds()) {
            assertEquals(GREETING, new BlobClientBuilder()
                    .endpoint(account(cloud.blobEndpoint(node)) + "/" + CONTAINER + "/greeting")
                    .sasToken(sas).httpClient(http()).buildClient().downloadContent().toString());
        }
    }

    @Test
    void curlNeedsTheCaAndReachesStorageAdminAndGateway() {
        assertEquals(CURL_UNKNOWN_CA, run("curl", "-sS", greetingAt("node-1")).status());
        assertEquals(GREETING, curl("--tlsv1.3", greetingAt("node-1")));
        assertEquals(GREETING, curl("--tls-max", "1.2", greetingAt("node-1")));
        assertTrue(curl(cloud.adminEndpoint("node-3") + "/api/v1/status").contains("node-2"));
        assertEquals(OF_THE_ROLE, curl(site("node-2")));
    }

    @Test
    void plainHttpIsRefusedByStorageAndRedirectedByTheGateway() {
        String refusal = run("curl", "-sS", "-i", plain(greetingAt("node-1"))).text();
        assertTrue(refusal.startsWith("HTTP/1.1 4"), refusal);
        assertEquals(OF_THE_ROLE, curl("--location", plain(site("node-2"))));
        curl(plain(cloud.adminEndpoint("node-1")) + "/ready");
    }

    @Test
    @Needs(Prerequisite.RCLONE)
    void rcloneCopiesADirectoryThereAndBack() throws IOException {
        Path tree = Files.createDirectories(files.resolve("tree/my dir"));
        Files.writeString(tree.resolve("a b.txt"), GREETING);
        rclone("sync", "tree", ":azureblob:mirror");
        rclone("sync", ":azureblob:mirror", "back");
        assertEquals(GREETING, Files.readString(files.resolve("back/my dir/a b.txt")));
    }

    @Test
    @Needs({Prerequisite.CHROMIUM, Prerequisite.CERTUTIL})
    void chromiumTrustsTheConsoleAndAWebRoleByTheCaAlone(@TempDir Path home) throws IOException {
        String database = "sql:" + Files.createDirectories(home.resolve(".pki/nssdb"));
        succeed("certutil", "-d", database, "-N", "--empty-password");
        succeed("certutil", "-d", database, "-A", "-n", "lazuli", "-t", "C,,", "-i", ca.toString());
        try (Chromium chromium = Chromium.launchIn(home)) {
            Page page = chromium.newPage();
            assertEquals(OF_THE_ROLE, page.navigate(site("node-1")).text());

            page.navigate(cloud.adminEndpoint("node-1") + "/#/storage/" + Cloud.ACCOUNT + "/containers");
            page.getByRole(AriaRole.LINK, named(CONTAINER)).click();
            Download download = page.waitForDownload(() -> page.getByRole(AriaRole.LINK, named("Download greeting")).click());
            assertEquals(GREETING, Files.readString(download.path()));

            page.getByRole(AriaRole.BUTTON, named("Upload")).first().click();
            page.waitForFileChooser(() -> page.getByRole(AriaRole.BUTTON, named("Choose files")).click())
                    .setFiles(new FilePayload("uploaded", "text/plain", GREETING.getBytes(StandardCharsets.UTF_8)));
            assertThat(page.getByRole(AriaRole.LINK, named("Download uploaded"))).isAttached();
        }
    }

    @Test
    @Tag("long")
    @Needs(Prerequisite.CHROMIUM)
    void chromiumWithoutTheCaRefusesTheCloud(@TempDir Path home) {
        try (Chromium chromium = Chromium.launchIn(home)) {
            String refusal = assertThrows(PlaywrightException.class, () -> chromium.newPage().navigate(site("node-1")))
                    .getMessage();
            assertTrue(refusal.contains("ERR_CERT_AUTHORITY_INVALID"), refusal);
        }
    }

    @Test
    void aJavaRoleTrustsTheCloudWithoutASetting() {
        assertEquals(GREETING, fetchedByTheRole());
    }

    @Test
    void curlInAProgramTrustsTheCloudWithoutASetting() {
        Await.until("curl has ended", () -> cloud.command("logs", SITE).text().contains(", status "));
        String log = cloud.command("logs", SITE).text();
        assertTrue(log.contains(GREETING + ", status 0"), log);
    }

    /** Last, since roles that run keep the CA with which they have started. */
    @Test
    @Order(Integer.MAX_VALUE)
    void noRequestFailsWhileTheCaIsReplacedAndAKilledNodeRejoinsUnderTheNewOne() throws IOException {
        queue("load").create();
        List<URI> targets = cloud.nodeIds().stream()
                .flatMap(node -> Stream.of(account(cloud.queueEndpoint(node)) + "/load/messages?" + sas, site(node)))
                .map(URI::create).toList();
        try (TlsTraffic traffic = new TlsTraffic(ca, targets, LongForm.choose(12, 60))) {
            for (int left = LongForm.choose(1, 2); left > 0; left--) {
                replaceCa(traffic);
            }
            assertEquals(List.of(), traffic.finish());
        }

        String victim = cloud.admin().get("/instances").path("instances").valueStream()
                .filter(instance -> instance.path("role").asText().equals("web")).findFirst().orElseThrow().path("node").asText();
        cloud.kill(victim);
        cloud.awaitWhole();
        cloud.nodeIds().forEach(TlsIT::awaitSite);
        String large = "9876543210".repeat(30_000);
        blobs().getBlobContainerClient(CONTAINER).getBlobClient("later").upload(BinaryData.fromString(large));
        assertEquals(large, curl(account(cloud.blobEndpoint(victim)) + "/" + CONTAINER + "/later?" + sas));
        assertEquals(GREETING, fetchedByTheRole(), "a role that starts now trusts the new CA");
    }

    private static void replaceCa(TlsTraffic traffic) throws IOException {
        List<X509Certificate> formerRoots = Pem.certificatesOf(ca);
        traffic.awaitRound();
        Set<X509Certificate> former = traffic.certificatesSeen();
        cloud.command("certs", "renew", "--new-ca");
        traffic.awaitRound();
        cloud.command("certs", "renew");
        cloud.command("certs", "renew", "--drop-old-ca");

        List<X509Certificate> roots = Pem.certificatesOf(ca);
        assertEquals(1, roots.size());
        assertFalse(formerRoots.contains(roots.getFirst()));
        for (String node : cloud.nodeIds()) {
            Await.until(node + " trusts the new CA alone",
                    () -> authoritiesOf(node).equals(List.of(Certificates.serial(roots.getFirst()))));
        }
        traffic.awaitRound();
        assertTrue(traffic.meetsNoneOf(former), "a port still serves its former certificate");
    }

    private static List<String> authoritiesOf(String node) {
        JsonNode report = cloud.admin().call(DiagnosisApi.ASK, new DiagnosisApi.Question(node, CertificateApi.TLS_TOPIC, "", 0L));
        return report.path("certificates").valueStream()
                .filter(certificate -> certificate.path("use").asText().equals("authority"))
                .map(certificate -> certificate.path("serial").asText()).toList();
    }

    private static void awaitSite(String node) {
        Await.until("the gateway of " + node + " reaches the web role",
                () -> run("curl", "-sS", "--cacert", ca.toString(), site(node)).text().equals(OF_THE_ROLE));
    }

    private static String fetchedByTheRole() {
        return curl("--data-raw", greetingAt("node-3"), site("node-1") + "fetch");
    }

    private static String account(String endpoint) {
        return endpoint + "/" + Cloud.ACCOUNT;
    }

    /** Under a name, where the other addresses of storage have a number. */
    private static String greetingAt(String node) {
        return account("https://localhost:" + URI.create(cloud.blobEndpoint(node)).getPort())
                + "/" + CONTAINER + "/greeting?" + sas;
    }

    private static String site(String node) {
        return "https://" + SITE + ".localhost:" + URI.create(cloud.gatewayEndpoint(node)).getPort() + "/";
    }

    private static String plain(String url) {
        return url.replace("https://", "http://");
    }

    private static Page.GetByRoleOptions named(String name) {
        return new Page.GetByRoleOptions().setName(name).setExact(true);
    }

    private static HttpClient http() throws IOException {
        return new JdkHttpClientBuilder(java.net.http.HttpClient.newBuilder()
                .sslContext(KeyStores.context(Optional.empty(), KeyStores.trusting(Pem.certificatesOf(ca))))).build();
    }

    private static BlobServiceClient blobs() throws IOException {
        return new BlobServiceClientBuilder().connectionString(connectionString).httpClient(http()).buildClient();
    }

    private static QueueClient queue(String name) throws IOException {
        return new QueueClientBuilder().connectionString(connectionString).queueName(name).httpClient(http()).buildClient();
    }

    private static String curl(String... arguments) {
        return succeed(Stream.concat(Stream.of("curl", "-sS", "--fail", "--cacert", ca.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    /** Version 1.60 takes a whole URL only with a signature. */
    private static void rclone(String command, String from, String to) {
        succeed("rclone", command, from, to, "--ca-cert", ca.toString(), "--retries", "1", "--low-level-retries", "1",
                "--azureblob-sas-url", account(cloud.blobEndpoint("node-2")) + "?" + sas);
    }

    private static String succeed(String... line) {
        Output output = run(line);
        assertEquals(0, output.status(), () -> String.join(" ", line) + ": " + output);
        return output.text();
    }

    /** The program gets none of the user's settings, proxies or roots. */
    private static Output run(String... line) {
        Path out = files.resolve("out");
        Path error = files.resolve("error");
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(files.toFile()).redirectOutput(out.toFile()).redirectError(error.toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().put("HOME", files.toString());
        try {
            Process process = builder.start();
            if (!process.waitFor(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(String.join(" ", line) + " did not end");
            }
            return new Output(process.exitValue(), Files.readString(out), Files.readString(error));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
