package io.lazuli.systemtest.builds;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node builds in an image of BusyBox, in which scripts stand for Node.js and Java. */
@Tag(Area.BUILDS)
@Needs({Prerequisite.RUNC, Prerequisite.BUSYBOX, Prerequisite.BUBBLEWRAP, Prerequisite.USER_NAMESPACES, Prerequisite.ROUTER})
class ToolchainBuildTest {

    @AutoClose
    private static TestCloud cloud;
    private static HttpServer registry;
    private static String reference;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws IOException {
        TestTar tools = new TestTar().file("app/stale", "of the image");
        Map.of("node", "echo v22.4.1", "javac", "echo javac 21.0.2",
                "java", "[ -s \"$LAZULI_PACKAGE\" ] && echo \"java $*\" && exec httpd -f -p $SERVER_ADDRESS:$SERVER_PORT")
                .forEach((name, line) -> tools.file("opt/" + name, 0755, ("#!/bin/sh\n" + line).getBytes(UTF_8)));
        String address = serve(TestImage.busybox("sh", "mkdir", "dirname", "rm", "cp", "ln", "cat", "httpd").layer(tools)
                .environment("PATH=/opt:/bin").user("1000").entrypoint("/absent").set("Volumes", "{\"/unwanted\":{}}"));
        reference = address + "/tools:1";
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
        cloud.command("registry", "add", address, "--http");
        cloud.command("toolchain", "add", "node", "22", reference);
        cloud.command("toolchain", "add", "java", "21", reference);
    }

    private static String serve(TestImage image) throws IOException {
        Map<String, byte[]> blobs = image.blobs();
        registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/v2/", exchange -> {
            try (exchange) {
                byte[] body = blobs.getOrDefault(exchange.getRequestURI().getPath().replaceFirst(".*/", ""), image.manifest());
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        registry.start();
        return "127.0.0.1:" + registry.getAddress().getPort();
    }

    @AfterAll
    static void stopRegistry() {
        registry.stop(0);
    }

    @Test
    void aFolderRunsInTheImageAsItWouldOnANode() throws IOException {
        write("package.json", "{}");
        write(".profile", "export GREETING=hello");
        write("Procfile", """
                web: echo "$DYNO $HOST:$PORT" >data/web && httpd -f -p $HOST:$PORT
                release: cat built >>data/released
                seed: echo "seeded $GREETING"
                """);
        cloud.command("deploy", folder.toString(), "--name", "shop", "--volume", "web.data", "--set", "PORT=3000",
                "--build-command", "echo \"$PWD\" >>$LAZULI_CACHE_DIR/builds; cp $LAZULI_CACHE_DIR/builds built");
        cloud.command("deploy", folder.toString(), "--name", "shop");

        assertHas("/app /app /app web.1 0.0.0.0:8080 v22.4.1", cloud.command("run", "shop/web", "--", "sh", "-ec",
                "[ ! -e stale ]; node >built; echo `cat data/released data/web built`"));
        assertHas("seeded hello", cloud.command("run", "shop/seed"));
        cloud.command("jobs", "add", "shop", "tidy", "--role", "seed", "--", "sh", "-c", "echo $PWD $(node --version)");
        assertHas("/app v22.4.1", cloud.command("run", "shop/tidy"));
        cloud.command("jobs", "rm", "shop", "tidy");
        assertEquals(1, cloud.admin().get("/instances?deployment=shop").path("instances").size());
        assertFalse(cloud.command("volume", "list").text().contains("unwanted"));
        assertHas("built in " + reference, cloud.command("image", "list"));
    }

    @Test
    void aVolumeBelowAppKeepsItsPlaceWhenTheApplicationLeavesTheToolchain() throws IOException {
        write("package.json", "{}");
        write("Procfile", "worker: httpd -f -p 127.0.0.1:8099\nrelease: node >storage/version");
        cloud.command("project", "create", "dokku");
        cloud.command("deploy", folder.toString(), "--name", "app", "--project", "dokku", "--volume", "/app/storage",
                "--build-command", "mkdir storage", "--count", "worker=1", "--min-ready", "0");
        write("Procfile", "worker: sleep 3600");
        Files.delete(folder.resolve("package.json"));
        cloud.command("deploy", folder.toString(), "--name", "app", "--min-ready", "0");

        assertFalse(cloud.command("config", "app").text().contains("built in"));
        Output found = cloud.run("exec", "app/worker/0", "--", "grep", "v22.4.1", "storage/version");
        assertEquals(0, found.status(), found::toString);
    }

    @Test
    void anExecutableJarGetsItsHeapItsOptionsAndItsPort() throws IOException {
        write("pom.xml", "<project/>");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(folder.resolve("made")))) {
            jar.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
            jar.write("Main-Class: Main\n".getBytes(UTF_8));
            jar.putNextEntry(new ZipEntry("Main.class"));
        }
        cloud.command("deploy", folder.toString(), "--name", "boot", "--set", "JAVA_OPTS=-Da=b",
                "--build-command", "mkdir target; cp made target/boot.jar");

        assertHas("java -Xmx512m -XX:+ExitOnOutOfMemoryError -Da=b -jar /app/app.jar", cloud.command("logs", "boot"));
    }

    @Test
    void aSiteIsBuiltInTheImageAndRunsWithoutIt() throws IOException {
        write("package.json", "{\"scripts\": {\"build\": \"vite build\"}}");
        cloud.command("deploy", folder.toString(), "--name", "pages", "--build-command", "mkdir dist; node >dist/index.html");

        assertEquals("site", cloud.admin().get("/deployments/pages").findPath("runs").asText());
    }

    @Test
    void theRealVersionOfTheImageIsCheckedBeforeAnythingIsBuilt() throws IOException {
        write("package.json", "{\"engines\": {\"node\": \">=22.9\"}}");
        Output refused = cloud.run("deploy", folder.toString(), "--name", "newer", "--build-command", "echo $((6 * 7))nd");

        assertNotEquals(0, refused.status());
        assertHas("the image " + reference + " has 22.4.1", refused);
        assertFalse(refused.toString().contains("42nd"));
    }

    @Test
    void bothListsComeBackFromABackupAndNoPasswordIsShown() {
        cloud.command("toolchain", "add", "go", "1.23", reference);
        String mirrors = cloud.command("mirror", "set", "go", "http://ada:sesame@" + reference).text();
        Map<String, String> passphrase = Map.of("LAZULI_BACKUP_PASSPHRASE", "the passphrase of this backup");
        cloud.command(passphrase, "backup", folder.toString());
        cloud.command("toolchain", "remove", "go", "1.23");
        cloud.command("mirror", "remove", "go");
        cloud.command(passphrase, "restore", folder.toString(), "--replace");

        assertEquals(mirrors, cloud.command("mirror", "list").text());
        Output toolchains = cloud.command("toolchain", "list", "--json");
        assertEquals("1.23", toolchains.json().at("/images/0/version").asText());
        assertTrue(toolchains.json().path("nodes").findValuesAsText("language").contains("java"), toolchains::text);
        assertFalse((mirrors + cloud.command("audit").text()).contains("sesame"));
    }

    private static void assertHas(String part, Output output) {
        assertTrue((output.text() + output.error()).contains(part), output::toString);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }
}
