package io.lazuli.systemtest.builds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands around builds, with a shell line as the build. */
@Tag(Area.BUILDS)
class BuildCommandsTest {

    @AutoClose
    private static TestCloud cloud;
    @TempDir
    Path root;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
    }

    private String folder(String name) throws IOException {
        Path folder = Files.createDirectory(root.resolve(name));
        Files.writeString(folder.resolve("Procfile"), "seed: true\n");
        return folder.toString();
    }

    private static void assertHas(String part, Output output) {
        assertTrue((output.text() + output.error()).contains(part), output::toString);
    }

    @Test
    void aDeploymentIsBuiltWithItsOptionsUntilNoBuild() throws IOException {
        String shop = folder("shop");
        Output first = cloud.command("deploy", shop, "--build-command=echo made $A $B | tee made", "--build-set=A=1",
                "--build-set=B", "--set=B=2", "--json");
        assertEquals("shop", first.json().path("name").asText());
        assertHas("made 1 2\n", first);
        assertHas("--build-set B", cloud.command("config", "shop"));
        assertHas("(new build)", cloud.command("diff", "shop", shop));
        assertHas("made 2\n", cloud.command("deploy", shop, "--build-unset=A"));
        assertHas("VERSION  BUILD  COMMIT", cloud.command("history", "shop"));
        assertHas("made 1 2\n", cloud.command("builds", "logs", "shop", "1", "-f"));

        cloud.command("deploy", shop, "--no-build", "--heroku");
        assertHas("Nothing would change", cloud.command("diff", "shop", shop));
        assertHas("Nothing changes", cloud.command("deploy", shop));
        assertEquals(2, cloud.command("builds", "shop", "--json").json().path("builds").size());
    }

    @Test
    void aStoppedBuildFailsItsDeploy() throws IOException {
        String slow = folder("slow");
        CompletableFuture<Output> deploy =
                CompletableFuture.supplyAsync(() -> cloud.run("deploy", slow, "--build-command=sleep 300"));
        Await.until("the build runs", () -> cloud.command("builds", "slow").text().contains("Running"));
        cloud.command("builds", "stop", "slow");

        assertHas("build 1 of slow was stopped", deploy.join());
        assertEquals(1, deploy.join().status());
        assertEquals(1, cloud.run("builds", "logs", "slow", "-f").status());
        assertHas("DeploymentNotFound", cloud.run("history", "slow"));
    }

    @Test
    void aBuiltApplicationGetsTheSetupOfItsSource() throws IOException {
        String office = folder("office");
        Files.writeString(Files.createDirectories(Path.of(office, "META-INF/lazuli")).resolve("setup.conf"),
                "grants = [directory-reader]");
        cloud.command("project", "create", "blue", "--no-sandbox");
        assertHas("Gave office the role", cloud.command("deploy", office, "--build-command=true", "--setup", "--project=blue"));
    }
}
