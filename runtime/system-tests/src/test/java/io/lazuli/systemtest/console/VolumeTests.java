package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The views of volumes, on one that {@code put} has filled. */
abstract class VolumeTests extends ConsoleTests {

    private static final String FILE = "<img src=x onerror=alert(1)> +&#?.txt";
    private static final String VOLUME = "/deployments/notes/volumes/work/0/data";

    @AfterEach
    void removeTheDeployment() {
        api("DELETE", "/deployments/notes", null);
    }

    @Test
    void aSnapshotIsTakenRestoredBrowsedAndDownloaded(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("Procfile"), "work: sleep 600\n");
        cloud.command("deploy", folder.toString(), "--name", "notes", "--volume", "data", "--count", "work=0");
        Files.writeString(Files.createDirectory(folder.resolve("pages")).resolve(FILE), "hello");
        cloud.command("volume", "put", "notes", folder.toString());

        open("/deployments/notes");
        link("notes/work/0/data").click();
        button("Take snapshot").click();
        dialog().getByLabel("Note").fill(FILE);
        dialogButton("Take snapshot").click();
        assertThat(row(FILE)).containsText("By hand");
        button("Restore snapshot 1").click();
        dialogButton("Restore").click();
        assertThat(toasts()).containsText("Snapshot 3 has what the volume held before.");

        link("Browse snapshot 2").click();
        link("pages/").click();
        Download download = page.waitForDownload(button("Download " + FILE)::click);
        assertEquals("hello", Files.readString(download.path()));
        failOverFromAnOutdatedPage();
    }

    /** The page is told of a node that does not hold the volume any more. */
    private void failOverFromAnOutdatedPage() {
        JsonNode detail = api("GET", VOLUME, null);
        detail.withObjectProperty("volume").put("state", "waiting").put("node", "node-9").put("canFailOver", true);
        page.route("**" + VOLUME, route -> route.fulfill(new Route.FulfillOptions().setBody(detail.toString())));
        page.route(url -> url.endsWith("/volumes?deployment=notes"),
                route -> route.fulfill(new Route.FulfillOptions().setBody("{\"volumes\":[" + detail.get("volume") + "]}")));
        open("/volumes");
        assertThat(row("notes/work/0/data")).containsText("Unused");
        link("notes/work/0/data").click();
        button("Fail over").click();
        assertThat(dialog()).containsText("data goes on from snapshot 4");
        dialog().getByLabel("to confirm").fill("notes");
        dialogButton("Fail over").click();
        assertThat(dialog()).containsText("is not held by that node");
    }
}
