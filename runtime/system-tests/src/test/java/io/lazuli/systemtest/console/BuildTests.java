package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.lazuli.testing.Output;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The views of builds, on a role without instances. */
abstract class BuildTests extends ConsoleTests {

    @TempDir
    private Path folder;

    @Test
    void aFirstBuildIsFollowedAndStoppedAndTheHistoryHasTheCommitOfTheNext(@TempDir Path gates) throws Exception {
        String commit = commitProcfile();
        Path gate = gates.resolve("open");
        CompletableFuture<Output> first = CompletableFuture.supplyAsync(() -> deploy("echo \"<b>step $((1))</b>\"; until [ -e '"
                + gate + "' ]; do sleep 0.1; done; echo step $((2)); sleep 600"), Thread::startVirtualThread);

        open("/builds");
        assertThat(row("kiln")).containsText("Running");
        assertThat(row("kiln")).containsText(commit);
        link("kiln").click();
        assertThat(heading()).hasText("Builds of kiln");
        link("Build 1").click();
        Locator log = page.getByRole(AriaRole.LOG);
        assertThat(log).containsText("<b>step 1</b>");
        Files.createFile(gate);
        assertThat(log).containsText("step 2");
        button("Stop build 1 of kiln").click();
        dialogButton("Stop").click();
        assertThat(page.locator("main .badge")).hasText("Stopped");
        assertThat(button("Stop build 1 of kiln")).hasCount(0);
        assertNotEquals(0, first.join().status());

        Output second = deploy("true");
        assertEquals(0, second.status(), second::toString);
        open("/deployments/kiln?tab=builds");
        assertThat(row("Build 2")).containsText("Succeeded");
        link("History").click();
        assertThat(row("Version 1")).containsText("Build 2 of commit " + commit);
        api("DELETE", "/deployments/kiln", null);
    }

    private String commitProcfile() throws IOException {
        Files.writeString(folder.resolve("Procfile"), "seed: true\n");
        Process git = new ProcessBuilder("sh", "-ec", "git init -q; git add .; git -c user.name=Ada -c user.email=ada@example.com"
                + " commit -q --no-gpg-sign -m First; git rev-parse HEAD").directory(folder.toFile()).start();
        return new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).substring(0, 12);
    }

    private Output deploy(String command) {
        return cloud.run("deploy", folder.toString(), "--name", "kiln", "--build-command", command);
    }
}
