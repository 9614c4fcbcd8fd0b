package io.lazuli.systemtest.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.image.PullApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.Pem;
import io.lazuli.packing.image.Digests;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node pulls from a real registry with a private CA and passwords, to which skopeo has pushed. */
@Tag(Area.CONTAINERS)
@Needs(Prerequisite.IMAGE_TOOLS)
class RegistryPullTest {

    private static final String LOGIN = "ada:sesame";
    private static final String HTPASSWD = "ada:$2b$04$H4Wc5pJuSL2Tgfp1d46d7e5BEyuwitI6wd2Z5i1CHu4rOFKRGNyuy";
    private static final Pattern LISTENING = Pattern.compile("listening on (127\\.0\\.0\\.1:[0-9]+),");

    @TempDir
    private Path directory;
    private Process registry;
    private final TestImage image = new TestImage().layer(new TestTar().file("page", "text")).command("serve");

    @AfterEach
    void stopRegistry() throws InterruptedException {
        if (registry != null) {
            registry.destroyForcibly().waitFor();
        }
    }

    @Test
    void eachRefusalNamesTheNextStepAndTheListComesBackFromABackup() throws Exception {
        String address = startRegistry();
        push(address + "/shop:zstd", "--dest-compress-format", "zstd");
        push(address + "/plain:docker", "--format", "v2s2");
        try (TestCloud cloud = TestCloud.start(1, "lazuli.store.max-groups = 1")) {
            assertRefused(cloud, address + "/shop:zstd", "lazuli registry add " + address);
            cloud.command("registry", "add", address, "--http");
            assertRefused(cloud, address + "/shop:zstd", "without --http");
            cloud.command("registry", "add", address);
            assertRefused(cloud, address + "/shop:zstd", "--ca-file FILE");
            String listed = cloud.command("registry", "add", address, "--ca-file", file("ca.crt")).text();
            String secret = "registry-auth." + address.replace(':', '_');
            assertRefused(cloud, address + "/shop:zstd", "lazuli secret set " + secret);
            cloud.command("secret", "set", secret, "--file", write("login", LOGIN + "\n"));
            assertRefused(cloud, address + "/shop:none", "does not have shop:none");
            PullApi.Progress zstd = pull(cloud, address + "/shop:zstd", "");
            assertEquals(Set.of(TestImage.ARCHITECTURE), zstd.manifests().keySet());
            assertNotEquals(image.digest(), zstd.manifests().get(TestImage.ARCHITECTURE));

            cloud.command("backup", file("backup"));
            assertEquals("No registry is listed.", cloud.command("registry", "remove", address).text().strip());
            cloud.command("restore", file("backup"), "--replace");
            assertEquals(listed, cloud.command("registry", "list").text());
            assertEquals(1, pull(cloud, address + "/plain:docker", "").layers());
            assertEquals(0, pull(cloud, address + "/shop:zstd", "").missingBytes());

            stopRegistry();
            assertEquals(zstd.manifests(), pull(cloud, address + "/shop@" + zstd.digest(), "").manifests());
        }
    }

    private static PullApi.Progress pull(TestCloud cloud, String reference, String digest) {
        PullApi.Progress progress =
                cloud.admin().patient().call(PullApi.PULL, new PullApi.Pull("shop", reference, digest, "", false));
        return progress.done() ? progress : pull(cloud, reference, progress.digest());
    }

    private static void assertRefused(TestCloud cloud, String reference, String part) {
        String message = assertThrows(AdminException.class, () -> pull(cloud, reference, "")).getMessage();
        assertTrue(message.contains(part), message);
    }

    private String startRegistry() throws IOException {
        Issuer.Founded ca = Issuer.found(Issuer.THIS_MACHINE, Instant.now());
        write("ca.crt", Pem.of(List.of(ca.root())));
        String identity = write("server.pem", ca.issuer().issueToServer("127.0.0.1", Instant.now()).pem());
        Path log = directory.resolve("registry.log");
        registry = new ProcessBuilder("docker-registry", "serve", write("registry.yml", """
                version: 0.1
                storage: {inmemory: {}}
                auth: {htpasswd: {realm: shops, path: "%s"}}
                http: {addr: "127.0.0.1:0", tls: {certificate: "%s", key: "%s"}}
                """.formatted(write("htpasswd", HTPASSWD), identity, identity)))
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        Supplier<String> output = () -> assertDoesNotThrow(() -> Files.readString(log));
        Await.until("the registry listens", () -> !registry.isAlive() || LISTENING.matcher(output.get()).find());
        return LISTENING.matcher(output.get()).results().findFirst().orElseThrow(() -> new AssertionError(output.get())).group(1);
    }

    /** Pushes an index of two platforms. */
    private void push(String reference, String option, String value) throws Exception {
        TestImage other = new TestImage().architecture("s390x").layer(new TestTar().file("page", "other"));
        Path layout = other.writeLayout(image.writeLayout(directory.resolve("layout"), "one"), "one");
        byte[] index = TestImage.index(other.descriptor(), image.descriptor());
        Files.write(layout.resolve("blobs/" + Digests.of(index).replace(':', '/')), index);
        Files.write(layout.resolve("index.json"),
                TestImage.index(TestImage.descriptor("application/vnd.oci.image.index.v1+json", index, "")));
        Process skopeo = new ProcessBuilder("skopeo", "copy", "--all", option, value, "--dest-creds", LOGIN,
                "--dest-cert-dir", directory.toString(), "oci:" + layout, "docker://" + reference)
                .redirectErrorStream(true).start();
        String output = new String(skopeo.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, skopeo.waitFor(), output);
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }
}
