package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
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

/** The volume is on another node than the one that serves the backup. No periodic snapshot comes in between. */
@EnabledOnOs(OS.LINUX)
@Tag(Area.SNAPSHOTS)
class LastWritesBackupTest {

    private static final String HOLDER = "node-2";
    private static final String NAME = "wiki/work/0/data";

    @TempDir
    private Path program;
    @TempDir
    private Path files;

    @Test
    void aBackupHasTheLastWriteOrNamesTheVolumeAsStale() throws IOException {
        String backups = files.resolve("backups").toString();
        Files.writeString(program.resolve("service.conf"), "roles.work { kind = worker, command = [sleep, \"3600\"] }");
        try (TestCloud cloud =
                TestCloud.start(1, "lazuli.node.roles = [storage, edge]", "lazuli.volumes.snapshot-interval = 1d")) {
            cloud.addNode("lazuli.node.roles = [compute, edge]");
            cloud.command("deploy", program.toString(), "--name", "wiki", "--volume", "data");
            Await.until("its first snapshot is stored", () -> !volume(cloud).path("snapshots").isEmpty());
            Path page = cloud.data().resolve(Path.of(HOLDER, "volumes", volume(cloud).at("/volume/id").asText(), "data", "page"));

            Files.writeString(page, "final");
            cloud.command("backup", backups);
            JsonNode snapshots = volume(cloud).path("snapshots");
            assertEquals("periodic", snapshots.get(snapshots.size() - 1).path("cause").asText());
            String whole = cloud.command("backup", backups, "--json").json().at("/backup/generation/id").asText();
            assertEquals(snapshots.size(), volume(cloud).path("snapshots").size());
            assertRestoresFinalPage(cloud, backups, "has its state of");

            cloud.command("start", "wiki");
            cloud.stop(HOLDER);
            Output stale = cloud.run("backup", backups, "--keep", "1", "--json");
            assertEquals(1, stale.status());
            assertHas("STALE volume " + NAME + " (its node " + HOLDER + " is away", stale.error());
            assertHas("its newest snapshot is of", stale.json().at("/backup/generation/staleVolumes").path(NAME).asText());
            String listed = cloud.command("backup", "list", backups).text();
            assertHas(whole, listed);
            assertHas("stale volume " + NAME, listed);
            JsonNode status = cloud.command("backup", "status", "--json").json();
            assertEquals(whole, status.at("/last/id").asText());
            assertEquals("incomplete", status.at("/health/problems/0/kind").asText());
            assertRestoresFinalPage(cloud, backups, "before the backup; it is STALE");
        }
    }

    private void assertRestoresFinalPage(TestCloud cloud, String backups, String told) throws IOException {
        cloud.command("rm", "wiki", "--purge", "--yes");
        assertHas(told, cloud.command("restore", backups, "--deployment", "wiki").text());
        Path fetched = Files.createTempDirectory(files, "fetched");
        cloud.command("volume", "get", NAME, "page", "--to", fetched.toString());
        assertEquals("final", Files.readString(fetched.resolve("page")));
    }

    private static JsonNode volume(TestCloud cloud) {
        return cloud.command("volume", "show", NAME, "--json").json();
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }
}
