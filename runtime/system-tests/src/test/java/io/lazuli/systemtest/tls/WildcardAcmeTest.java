package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Pebble;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the grant to a request of curl, which trusts only the root of an ACME server that requires an external account. */
@Needs({Prerequisite.PEBBLE, Prerequisite.CURL})
@Tag(Area.TLS)
class WildcardAcmeTest {

    private static final String WILDCARD = "*.example.test";
    private static final String PAGE = "Welcome to the shop";
    private static final String DNS_SECRET = "given-by-the-provider";

    @TempDir
    Path files;

    @Test
    void aGrantedWildcardGetsOneCertificateForAllItsHostsAndNoSecretShows() throws Exception {
        SecureCloud secure = SecureCloud.in(files.resolve("ca"), 1);
        Path lines = Files.writeString(files.resolve("lines"), "echo \"$API is refused\"; exit 1");
        try (Pebble pebble = new Pebble(files); TestCloud cloud = TestCloud.start(1, secure.settings(), """
                lazuli { store.max-groups = 1, tls.gateway = required }
                lazuli.tls.acme { directory = "%s", retry-after = 1s, check-interval = 200ms, %s
                  dns-hook = "%s", dns-hook-secrets.API = %s, dns-propagation-delay = 100ms }""".formatted(pebble.directoryUrl(),
                Pebble.EXTERNAL_ACCOUNT, Pebble.writeHook(files.resolve("hook"), ". '" + lines + "'"), DNS_SECRET))) {
            int port = SecureCloud.port(cloud, "node-1", "gateway");
            pebble.start(secure.ca().directoryOf(new NodeId("node-1")).resolve(CaDirectory.NODE), port, true);
            cloud.command("wildcard", "grant", WILDCARD, "default");
            deploy(cloud, 0);
            String failure = WILDCARD + " (on node-1, the DNS hook has ended with 1: [hidden] is refused)";
            Await.until(() -> "the hook's failure is a warning: " + SecureCloud.warnings(cloud), Await.PATIENCE,
                    () -> SecureCloud.warnings(cloud).contains(failure));
            String diagnosis = cloud.run(Map.of(), "doctor", "--json").text();
            assertTrue(diagnosis.contains(failure), diagnosis);

            Files.writeString(lines, pebble.dnsHook());
            Await.until("the warning is gone", () -> !SecureCloud.warnings(cloud).contains("ACME"));
            Files.writeString(files.resolve("root.pem"), secure.get(pebble.rootUrl()).body());
            assertEquals(PAGE, get("anna.example.test", port));

            deploy(cloud, 249);
            assertEquals(PAGE, get("host-7.example.test", port));
            String bundle = bundle(cloud);
            assertTrue(bundle.contains("lazuli.tls.acme.eab-hmac-key = [hidden]"));
            assertFalse(bundle.contains(Pebble.HMAC_KEY) || bundle.contains(DNS_SECRET));
            assertEquals(1, pebble.issued());
        }
    }

    private void deploy(TestCloud cloud, int exactHosts) throws IOException {
        Path site = Files.createDirectories(files.resolve("site"));
        Files.writeString(site.resolve("index.html"), PAGE);
        List<String> line = new ArrayList<>(List.of("deploy", site.toString(), "--name", "shop", "--route=web=" + WILDCARD));
        IntStream.range(0, exactHosts).forEach(number -> line.add("--route=web=host-" + number + ".example.test"));
        cloud.command(line.toArray(String[]::new));
    }

    private String get(String host, int port) throws IOException {
        Process curl = new ProcessBuilder("curl", "-sS", "--noproxy", "*", "--cacert", files.resolve("root.pem").toString(),
                "--resolve", host + ":" + port + ":" + Pebble.HOST, "https://" + host + ":" + port + "/")
                .redirectErrorStream(true).start();
        return new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String bundle(TestCloud cloud) throws IOException {
        Path file = files.resolve("bundle.zip");
        cloud.command("support-bundle", file.toString());
        StringBuilder text = new StringBuilder();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                text.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return text.toString();
    }
}
