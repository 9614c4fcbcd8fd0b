package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.client.Trust;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Pebble;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against Pebble, the test server of Let's Encrypt. It and its DNS server listen on loopback, and every name leads there. */
@Needs(Prerequisite.PEBBLE)
@Tag(Area.TLS)
class AcmeTest {

    private static final String HOST = SecureCloud.HOST;
    private static final String SHOP = "shop.apps.example.test";

    @TempDir
    Path files;

    @Test
    void oneNodeOrdersAndRenewsAndAllEdgesServe() throws Exception {
        SecureCloud secure = SecureCloud.in(files.resolve("ca"), 2);
        try (Pebble pebble = new Pebble(files);
                TestCloud cloud = TestCloud.start(2, secure.settings(), "lazuli.store.max-groups = 1",
                "lazuli.cloud.domain = apps.example.test", "lazuli.tls.gateway = required",
                "lazuli.tls.acme { directory = \"" + pebble.directoryUrl() + "\", contact = \"ops@example.test\"",
                "retry-after = 1s, check-interval = 200ms }")) {
            cloud.command("deploy", site().toString(), "--name", "shop");
            Await.until("the missing server is a warning", () -> SecureCloud.warnings(cloud).contains("certificate for " + SHOP));

            pebble.start(secure.ca().directoryOf(new NodeId("node-1")).resolve(CaDirectory.NODE),
                    SecureCloud.port(cloud, "node-2", "gateway"), false);
            X509Certificate first = awaitCertificate(cloud, Optional.empty());
            assertEquals(List.of(SHOP), Certificates.names(first));
            Await.until("the warning is gone", () -> !SecureCloud.warnings(cloud).contains("ACME"));
            Path root = Files.writeString(files.resolve("root.pem"), secure.get(pebble.rootUrl()).body());
            assertEquals(first, shown(cloud, "node-1", new Trust(List.of(root))));
            assertEquals(1, pebble.issued());

            cloud.stop("node-2");
            cloud.start("node-2");
            Await.until("the gateway listens again", () -> Pebble.isListening(SecureCloud.port(cloud, "node-2", "gateway")));
            assertEquals(first, shown(cloud, "node-2", new Trust(List.of(root))));

            cloud.advance(Duration.ofDays(Pebble.CERTIFICATE_LIFE.toDays() * 2 / 3 + 1));
            assertEquals(List.of(SHOP), Certificates.names(awaitCertificate(cloud, Optional.of(first))));
            assertEquals(2, pebble.issued());
        }
    }

    /** One of the server, and the same on all edges. */
    private X509Certificate awaitCertificate(TestCloud cloud, Optional<X509Certificate> former) {
        Set<X509Certificate> seen = new HashSet<>();
        Await.until(() -> "all edges have a new certificate: " + SecureCloud.warnings(cloud), Await.PATIENCE, () -> {
            seen.clear();
            cloud.nodeIds().forEach(node -> seen.add(shown(cloud, node, new TrustingAll())));
            return seen.size() == 1 && Certificates.covers(seen.iterator().next(), SHOP)
                    && former.filter(seen::contains).isEmpty();
        });
        return seen.iterator().next();
    }

    private static X509Certificate shown(TestCloud cloud, String node, TrustManager trust) {
        int port = SecureCloud.port(cloud, node, "gateway");
        try (Socket plain = new Socket(HOST, port); SSLSocket socket =
                (SSLSocket) KeyStores.context(Optional.empty(), trust).getSocketFactory().createSocket(plain, SHOP, port, true)) {
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A web role that needs no instance. */
    private Path site() throws IOException {
        Path jar = files.resolve("site.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("META-INF/lazuli/service.conf"));
            out.write("roles.web { kind = web, command = [sleep, \"999\"], instances = 0 }".getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    /** For a look at whatever a server shows. */
    private static final class TrustingAll implements X509TrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
