package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say of files that a program has written outside volumes. */
@Tag(Area.SNAPSHOTS)
@EnabledOnOs(OS.LINUX)
class DeletedFilesTest {

    private static final String FLAG = "--fail-on-loss";
    private static final String WRITE = """
            mkdir -p data/pages __pycache__
            echo a | tee data/pages/start db.sqlite3 __pycache__/a app.pid
            echo "written $WORD."
            exec sleep 3600
            """;

    @TempDir
    Path app;

    @Test
    void anUpdateWarnsOfTheProgramsThatItReplacesAndEveryEndLeavesAnEvent() throws IOException {
        Files.writeString(app.resolve("Procfile"), "pages: sh write.sh\nidle: sleep 3600\n");
        Files.writeString(app.resolve("write.sh"), WRITE);
        try (TestCloud cloud = TestCloud.start(1, "lazuli.store.max-groups = 1")) {
            assertSilent(cloud.command("deploy", app.toString(), "--name=wiki", "--min-ready=0"));
            awaitLog(cloud, "written .");
            assertSilent(cloud.command("deploy", app.toString(), "--name=wiki", "--min-ready=0"));
            assertSilent(cloud.command("set", "wiki", "idle.WORD=one", "--min-ready=0"));

            Output set = cloud.command("set", "wiki", "pages.WORD=two", "--min-ready=0", "--json");
            assertEquals("wiki", set.json().path("name").asText());
            assertTrue(set.error().contains("  pages: data/ (--volume pages.data keeps it)\n  pages: db.sqlite3 ("), set.error());
            awaitLog(cloud, "is deleted: data/, db.sqlite3");
            awaitLog(cloud, "written two.");

            Output deploy = cloud.command("deploy", app.toString(), "--name=wiki", "--min-ready=0", "--volume=pages.data",
                    "--set=pages.WORD=three", "--yes", "--no-wait");
            assertTrue(deploy.error().contains("db.sqlite3") && !deploy.error().contains("data/"), deploy.error());
            awaitLog(cloud, "is deleted: db.sqlite3");

            cloud.command("deploy", app.toString(), "--name=other", "--min-ready=0");
            Await.until("it has written", () -> cloud.command("logs", "other/pages/0").text().contains("written ."));
            cloud.command("rm", "other");
            Await.until("each end has its event", () ->
                    cloud.command("events").text().lines().filter(line -> line.contains("outside volumes")).count() == 3);
        }
    }

    @Test
    void everyCommandThatEndsInstancesNamesTheirFilesAndRefusesWithTheFlag() throws IOException {
        Files.writeString(app.resolve("Procfile"), "pages: sh write.sh\nidle: sleep 3600\n");
        Files.writeString(app.resolve("write.sh"), "echo a > own-${LAZULI_INSTANCE_ID##*/}.db\n" + WRITE);
        try (TestCloud cloud = TestCloud.start(1, "lazuli.store.max-groups = 1")) {
            cloud.command("deploy", app.toString(), "--name=wiki", "--min-ready=0", "--count=pages=2", FLAG);
            awaitLog(cloud, "written .");
            cloud.command("set", "wiki", "pages.WORD=two", "--min-ready=0");
            awaitLog(cloud, "written two.");
            Await.until("both have written", () -> cloud.command("logs", "wiki/pages/1").text().contains("written two."));

            JsonNode before = cloud.command("history", "wiki", "--json").json();
            for (String command : List.of("restart wiki", "restart wiki/pages", "restart wiki/pages/1", "rollback wiki",
                    "stop wiki", "scale wiki pages=1", "set wiki pages.WORD=three",
                    "deploy " + app + " --name=wiki --set=WORD=four --reset", "rm wiki", "node drain node-1")) {
                Output refused = cloud.run(Map.of(), (command + " " + FLAG).split(" "));
                assertEquals(1, refused.status(), command);
                assertTrue(refused.error().contains("nothing was changed") && refused.error().contains("pages: own-1.db ("),
                        command + ": " + refused.error());
            }
            assertEquals(before, cloud.command("history", "wiki", "--json").json());

            assertSilent(cloud.command("restart", "wiki/idle", "--min-ready=0", FLAG));
            assertSilent(cloud.command("scale", "wiki", "pages=2", "idle=0", FLAG));
            String scaled = cloud.command("scale", "wiki", "pages=1").error();
            assertTrue(scaled.contains("what pages/1 of wiki has written") && scaled.contains("own-1.db"), scaled);
            assertFalse(scaled.contains("own-0.db"), scaled);
            for (String command : List.of("rollback wiki --to=1 --min-ready=0", "restart wiki --min-ready=0", "stop wiki")) {
                Await.until("it has written", () -> cloud.admin().call(ConfigApi.COMMAND_LOSSES,
                        ConfigApi.EndingCommand.of("wiki", "stop")).losses().size() == 3);
                String error = cloud.command(command.split(" ")).error();
                assertTrue(error.contains("  pages: data/ (--volume pages.data keeps it)\n"), command + ": " + error);
            }
        }
    }

    private static void assertSilent(Output output) {
        assertFalse(output.error().contains("outside volumes"), output.error());
    }

    private static void awaitLog(TestCloud cloud, String text) {
        Await.until("the log has " + text, () -> cloud.command("logs", "wiki/pages/0").text().contains(text));
    }
}
