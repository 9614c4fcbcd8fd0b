package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say of files that a program has written outside volumes. */
@Tag(Area.SNAPSHOTS)
@EnabledOnOs(OS.LINUX)
class DeletedFilesTest {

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

    private static void assertSilent(Output output) {
        assertFalse(output.error().contains("outside volumes"), output.error());
    }

    private static void awaitLog(TestCloud cloud, String text) {
        Await.until("the log has " + text, () -> cloud.command("logs", "wiki/pages/0").text().contains(text));
    }
}
