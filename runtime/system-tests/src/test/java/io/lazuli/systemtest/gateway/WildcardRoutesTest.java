package io.lazuli.systemtest.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Wildcards and long lists of routes, from the command line to the gateway. Most roles need no instance for that. */
@Tag(Area.GATEWAY)
class WildcardRoutesTest {

    @AutoClose
    private static TestCloud cloud;
    @TempDir
    private static Path files;
    private static String site;

    @BeforeAll
    static void start() throws IOException {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1", "lazuli.cloud.domain = cloud.test",
                "lazuli.admin.console-origins = [\"https://console.cloud.test\"]");
        Path folder = Files.createDirectory(files.resolve("site"));
        Files.writeString(folder.resolve("index.html"), "hello");
        site = folder.toString();
        command("project create blue --no-sandbox");
    }

    @Test
    void aWildcardServesWhatNeitherTheCloudNorAnotherRoleHas() {
        String deploy = "deploy SITE --name shop --project blue --route *.cloud.test";
        refused("lazuli wildcard grant '*.cloud.test' blue", deploy);
        assertTrue(command("wildcard grant *.Cloud.test blue").error().contains("is the cloud's domain"));
        assertTrue(command(deploy).text().contains("http://*.cloud.test:"));
        command("deploy SITE --name blog --count web=0");

        awaitAnswer("customer.cloud.test", "/", "hello");
        awaitAnswer("blog.cloud.test", "/", "The role web of blog");
        awaitAnswer("console.cloud.test", "/", "No web role has");
        refused("is granted to project 'blue'", "set blog web.routes=customer.cloud.test");
        refused("is granted to project 'blue'", "project move deployment/shop default");
        refused("deployment 'shop'", "wildcard revoke cloud.test");
        assertTrue(command("wildcard list --json").json().findValuesAsText("wildcard").contains("*.cloud.test"));
        assertTrue(command("project show blue").text().contains("*.cloud.test"));
        Await.until("the audit log has the grant", () -> command("audit --json").text().contains("*.cloud.test"));
    }

    @Test
    void neitherARollbackNorARestoreGetsAroundARevocation() {
        command("wildcard grant old.test blue");
        command("deploy SITE --name old --project blue --count web=0 --route *.old.test");
        command("backup BACKUPS/old");
        command("set old web.routes=www.old.test");
        command("wildcard revoke old.test");

        refused("is not granted", "rollback old");
        refused("is not granted", "restore BACKUPS/old --deployment old --replace");
        refused("has a route on www.old.test", "wildcard grant old.test default");
    }

    @Test
    void aGrantEndsWithItsProjectAndComesBackWithIt() {
        command("project create saved --no-sandbox");
        command("wildcard grant saved.test saved");
        command("deploy SITE --name kept --project saved --count web=0 --route *.saved.test");
        command("backup BACKUPS/saved");
        command("rm kept --purge");
        command("project rm saved");
        assertFalse(command("wildcard list").text().contains("saved.test"));

        Await.until("the name of the project is free", () -> {
            Output restored = cloud.run(words("restore BACKUPS/saved --deployment kept"));
            assertTrue(restored.status() == 0 || (restored.text() + restored.error()).contains("deleted"), restored.toString());
            return restored.status() == 0;
        });

        assertTrue(command("wildcard list").text().contains("*.saved.test"));
        awaitAnswer("a.saved.test", "/", "The role web of kept");
    }

    @Test
    void aRoleKeeps250LongRoutesThroughAnUpdateASwapAndARestore() {
        String path = "/" + "p".repeat(200);
        String deploy = "deploy SITE --name many --count web=0";
        refused("at most 250 routes", deploy + routes(251, ""));
        refused("service.conf", deploy + routes(250, path + "p".repeat(55)));
        refused("service.conf", deploy + routes(1_100, ""));

        assertTrue(command(deploy + routes(249, path)).text().contains("241 more addresses"));
        assertFalse(command("diff many SITE" + routes(250, path)).text().contains("host-1.many"));
        command(deploy + routes(250, path));
        command(deploy + " --staged --set COLOUR=red");
        command("swap many");
        command("backup BACKUPS/many");
        command("restore BACKUPS/many --deployment many --replace");

        awaitAnswer("host-250.many.test", path, "The role web of many");
    }

    private static String routes(int count, String path) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> " --route host-" + i + ".many.test" + path)
                .collect(Collectors.joining());
    }

    private static String[] words(String line) {
        return Stream.of(line.split(" ")).map(word -> word.replace("SITE", site).replace("BACKUPS", files.toString()))
                .toArray(String[]::new);
    }

    private static Output command(String line) {
        return cloud.command(words(line));
    }

    private static void refused(String cause, String line) {
        Output output = cloud.run(words(line));
        assertNotEquals(0, output.status(), output.text());
        assertTrue((output.error() + output.text()).contains(cause), output.error());
    }

    private static void awaitAnswer(String host, String path, String part) {
        URI gateway = URI.create(cloud.gatewayEndpoint("node-1"));
        Await.until(host + " answers " + part, () -> {
            try (Socket socket = new Socket(gateway.getHost(), gateway.getPort())) {
                socket.setSoTimeout((int) Await.PATIENCE.toMillis());
                socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
                return new String(socket.getInputStream().readAllBytes(), UTF_8).contains(part);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
