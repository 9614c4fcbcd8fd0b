package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.identity.IssuerApi;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What TLS between nodes means for the instances of one node. */
@Tag(Area.TLS)
class TurningOnTest {

    @TempDir
    Path files;

    @Test
    void aCloudKeepsItsDataWhenTlsIsTurnedOnAndDoctorNamesProgramsOnAllAddresses() throws IOException {
        SecureCloud secure = SecureCloud.in(files.resolve("ca"), 1);
        try (TestCloud cloud = TestCloud.start(1, "lazuli.store.max-groups = 1")) {
            cloud.command("queue", "create", "orders");
            cloud.command("queue", "put", "orders", "before");
            cloud.stop("node-1");
            Files.writeString(cloud.data().resolve("node-1/node.conf"),
                    "\n" + secure.settings() + "\nlazuli.tls { nodes = required, identity = required }",
                    StandardOpenOption.APPEND);
            cloud.start("node-1");
            assertTrue(cloud.command("queue", "get", "orders").text().contains("before"));
            signInOverHttps(cloud);

            cloud.command("deploy", programs().toString(), "--name", "shop");
            String findings = cloud.run("doctor").text();
            assertTrue(findings.contains("shop/open/0 on node-1 listens on all addresses"), findings);
            assertFalse(findings.contains("shop/web/0"), findings);
        }
    }

    private void signInOverHttps(TestCloud cloud) {
        IssuerApi.ClientSecret made = cloud.admin().call(IssuerApi.CREATE_CLIENT,
                new IssuerApi.CreateClient("ci", new IssuerApi.NewClient("", List.of(), List.of())));
        assertTrue(made.issuer().url().startsWith("https:"), made.issuer().url());
        Map<String, String> program = Map.of("HOME", files.toString(), "LAZULI_CLIENT_SECRET", made.secret());
        cloud.command(program, "login", "--client", "ci");
        assertTrue(cloud.command(program, "whoami").text().contains("client/ci"));
    }

    /** One listens where it is told, and one everywhere. */
    private Path programs() throws IOException {
        Map<String, String> entries = Map.of("META-INF/lazuli/service.conf", """
                roles.web { kind = web, command = [java, Listen.java, "$(HOST)"] }
                roles.open { kind = web, command = [java, Listen.java, "0.0.0.0"] }""", "Listen.java", """
                import java.net.*;
                public class Listen {
                    public static void main(String[] host) throws Exception {
                        var server = new ServerSocket(Integer.parseInt(System.getenv("PORT")), 9, InetAddress.getByName(host[0]));
                        while (true) server.accept().close();
                    }
                }""");
        Path jar = files.resolve("programs.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }
}
