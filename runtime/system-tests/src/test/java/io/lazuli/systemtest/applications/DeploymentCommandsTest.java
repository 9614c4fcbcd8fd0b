package io.lazuli.systemtest.applications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say of programs that come up or do not, and what they do with those that run. */
@Tag(Area.COMMANDS)
@Needs(Prerequisite.NODE_JS)
class DeploymentCommandsTest {

    private static final String SERVER = """
            for (let line = 1; line <= 3000; line++) console.log('.'.repeat(40) + line)
            require('http').createServer((q, r) => r.end('' + process.pid)).listen(process.env.PORT, process.env.HOST)
            """;
    private static final String WEB = "roles.web { kind = web, command = [node, s.js], settings.COLOR = red }\n";

    @TempDir
    private static Path folders;
    private static TestCloud cloud;

    @BeforeAll
    static void start() throws IOException {
        cloud = TestCloud.start(1, "lazuli.host.restart.min-backoff = 20 ms");
        cloud.command("deploy", folder("shop", WEB, SERVER));
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    private static String folder(String name, String roles, String script) throws IOException {
        Path folder = Files.createDirectories(folders.resolve(name));
        Files.writeString(folder.resolve("service.conf"), roles);
        Files.writeString(folder.resolve("s.js"), script);
        return folder.toString();
    }

    private static void assertHas(String wanted, String text) {
        assertTrue(text.contains(wanted), text);
    }

    @Test
    void aFirstDeployThatCrashesShowsItsLastLinesAndKeepsTheCause() throws IOException {
        Path secret = Files.writeString(folders.resolve("secret"), "open-sesame");
        cloud.command("secret", "set", "key", "--file", secret.toString());
        Output failed = cloud.run("deploy", "--secret", "KEY=key",
                folder("crash", WEB, "console.log('key ' + process.env.KEY); require('left-out')"));

        String cause = "cause: Error: Cannot find module 'left-out'";
        assertEquals(1, failed.status());
        assertFalse(failed.text().contains("Deployed") || failed.text().contains("http://"), failed.text());
        assertHas("Last lines of web/0:\n  key [hidden]\n", failed.error());
        assertHas(cause, failed.error().lines().toList().getLast());
        assertHas(cause, cloud.command("ps", "crash").text());
        Await.until("the history has the cause", () -> cloud.command("history", "crash").text().contains(cause));
        assertEquals("failed", cloud.command("history", "crash", "--json").json().at("/versions/0/outcome").asText());
    }

    @Test
    void aFirstDeployEndsWithTheStartTimeoutOfItsRole() throws IOException {
        Output failed = cloud.run("deploy", folder("slow", WEB + "roles.web.start-timeout = 1 s", "setInterval(() => 0, 999)"));
        assertEquals(1, failed.status());
        assertHas("web/0 has failed: exceeded 'start-timeout' (1 s)", failed.error());
    }

    @Test
    void aFailedUpdateShowsTheLastLinesOfItsInstanceOrItsJob() throws IOException {
        Output crashed = cloud.run("deploy", folder("shop-2", WEB, "console.log('two'); throw 'bad'"), "--name", "shop");
        assertHas("Last lines of web/0:\n  two\n", crashed.error());
        Output migrated = cloud.run("deploy", "--name", "shop", folder("shop-3",
                WEB + "before-update = [move], roles.move { kind = job, command = [sh, s.js] }", "echo three; exit 1"));
        assertTrue(migrated.error().matches("(?s).*Last lines of shop/move/\\d+:\n  three\n.*"), migrated.error());
    }

    @Test
    void aRestartReplacesTheInstancesAndFailsNoRequest() throws IOException {
        String before = get();
        CompletableFuture<Output> restart =
                CompletableFuture.supplyAsync(() -> cloud.command("restart", "shop/web", "--min-ready", "0"));
        Set<String> processes = new HashSet<>(Set.of(before));
        while (!restart.isDone()) {
            processes.add(get());
        }
        assertHas("shop runs version", restart.join().text());
        Await.until("the old instance has gone", () -> cloud.command("ps", "shop", "--json").json().get("instances").size() == 1);
        assertNotEquals(before, get());
        assertTrue(processes.size() <= 2, processes.toString());
        assertHas("restart", cloud.command("history", "shop").text());
    }

    private static String get() throws IOException {
        int port = URI.create(cloud.gatewayEndpoint("node-1")).getPort();
        Proxy gateway = new Proxy(Proxy.Type.HTTP, new InetSocketAddress("127.0.0.1", port));
        try (InputStream body = URI.create("http://shop.localhost/").toURL().openConnection(gateway).getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aCommandRunsInThePackageOfAWebRoleAndItsWordsStayWords() {
        Output run = cloud.run(
                "run", "shop/web", "--", "sh", "-c", "ls s.js; echo \"$COLOR <$0> <$1>\"; exit 7", "a b", "$(COLOR)");
        assertEquals(7, run.status(), run.error());
        assertEquals("s.js\nred <a b> <$(COLOR)>\n", run.text());
        assertEquals("sh", cloud.command("jobs", "shop/web", "--json").json().at("/runs/0/arguments/0").asText());
        assertHas("-- COMMAND", cloud.run("run", "shop/web").error());
    }

    @Test
    void logsOfARoleBeginWithTheLastLinesOrAtATime() {
        String all = cloud.command("logs", "shop/web/0").text();
        for (int count : new int[] {0, 2, 2_500, 99_999}) {
            assertEquals(all.lines().skip(Math.max(0, all.lines().count() - count)).toList(),
                    cloud.command("logs", "shop/web", "-n", "" + count).text().lines().toList());
        }
        assertEquals(all, cloud.command("logs", "shop", "--since", "1h").text());
        String last = all.lines().toList().getLast();
        assertEquals(all.lines().dropWhile(line -> line.compareTo(last.split(" ")[0]) < 0).toList(),
                cloud.command("logs", "shop", "--since", last.split(" ")[0]).text().lines().toList());
        assertHas("has no role 'wep'", cloud.run("logs", "shop/wep").error());
    }

    @Test
    void aRoleAtZeroShowsWhatItsLastInstanceWrote() throws IOException {
        cloud.command("deploy", folder("nap", WEB, SERVER + "console.log('good night')"));
        cloud.command("scale", "nap", "web=0");
        Await.until("the instance has gone", () -> cloud.command("ps", "nap", "--json").json().get("instances").isEmpty());
        assertHas("good night", cloud.command("logs", "nap").text());
        assertHas("good night", cloud.command("logs", "nap/web/0").text());
    }
}
