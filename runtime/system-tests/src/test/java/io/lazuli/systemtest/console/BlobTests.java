package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlockListType;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.RequestOptions;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts, containers and blobs. What the page did is checked with Azure's SDK. */
abstract class BlobTests extends ConsoleTests {

    private static final String ACCOUNT = "/storage/devstoreaccount1";
    private static final int BLOCK_BYTES = 4 << 20;

    @Test
    void anAccountKeepsItsKeysHiddenUntilAskedAndIsDeletedByItsName() {
        open("/storage");
        button("New account").first().click();
        dialog().getByLabel("Name").fill("Not valid");
        dialogButton("Create").click();
        assertThat(dialog()).containsText("3 to 24 characters");
        dialog().getByLabel("Name").fill("blobkeys");
        dialogButton("Create").click();
        assertThat(button("Copy blob endpoint")).isVisible();
        String key = api("GET", "/accounts/blobkeys/keys", null).get("key1").asText();
        assertFalse(page.content().contains(key));
        button("Show connection string").click();
        assertThat(page.locator("main")).containsText("AccountKey=" + key);

        button("Roll key 1").click();
        dialogButton("Roll key").click();
        assertThat(dialog()).hasCount(0);
        assertNotEquals(key, api("GET", "/accounts/blobkeys/keys", null).get("key1").asText());
        assertThat(page.locator("main")).not().containsText(key);

        button("Switch off").click();
        dialogButton("Switch off").click();
        assertThat(page.locator("main")).containsText("The keys of this account are off");
        button("Switch on").click();
        dialogButton("Switch on").click();
        assertThat(page.locator("main")).not().containsText("The keys of this account are off");

        button("Delete account").click();
        dialog().getByLabel("to confirm").fill("blobkeys");
        dialogButton("Delete").click();
        assertThat(heading()).hasText("Storage");
        assertThat(row("devstoreaccount1")).isVisible();
        assertThat(link("blobkeys")).hasCount(0);
    }

    @Test
    void oddNamesAreListedOpenedAndDeletedAsTheyAre() {
        BlobContainerClient container = openNewContainer("odd-names");
        Map<String, String> shownByName = Map.of(
                "<img src=x onerror=alert(1)> \"#?%2F+&\\ 💎 שלום", "<img src=x onerror=alert(1)> \"#?%2F+&\\ 💎 שלום",
                "bell\u0007%41", "bell␇%41",
                "..", "..");
        upload(shownByName.keySet().stream().map(name -> text(name, "I am " + shownByName.get(name)))
                .toArray(FilePayload[]::new));
        assertThat(uploads()).containsText("Uploaded 3 files");
        assertEquals(shownByName.keySet().stream().sorted().toList(), names(container));
        button("Close uploads").click();
        assertThat(uploads()).isHidden();

        for (String shown : shownByName.values()) {
            link(shown).click();
            assertThat(page.getByLabel("Content")).hasText("I am " + shown);
            page.goBack();
        }
        page.getByLabel("Select all").check();
        button("Delete selected").click();
        assertThat(dialog()).containsText("This cannot be undone");
        dialogButton("Delete").click();
        assertThat(page.getByText("This container is empty")).isVisible();
        assertEquals(List.of(), names(container));
    }

    @Test
    void anUploadIsAPlainFileAndWhatSyncKeepsOfItComesBack() {
        BlobContainerClient container = openNewContainer("synced");
        APIResponse keeps = page.request().put(
                origin + "/api/v1/storage/devstoreaccount1/blob/synced?restype=container&comp=keepversions",
                RequestOptions.create().setHeader("Authorization", "Bearer " + TOKEN));
        assertTrue(keeps.ok(), keeps::text);
        upload(text("plan.txt", "first"));
        assertThat(uploads()).containsText("Uploaded 1 file");
        button("Close uploads").click();
        BlobClient plan = container.getBlobClient("plan.txt");
        assertEquals("text/plain", plan.getProperties().getContentType());
        assertTrue(FileBlobs.modified(plan.getProperties().getMetadata()).isPresent());

        plan.upload(BinaryData.fromString("second"), true);
        plan.delete();
        page.getByLabel("Show deleted").check();
        button("Restore plan.txt").click();
        assertThat(toasts()).containsText("Restored 1 blob");
        assertEquals("second", plan.downloadContent().toString());
        link("plan.txt").click();
        link("Versions and snapshots").click();
        row("5 B").getByText("Restore").click();
        dialogButton("Restore").click();
        assertThat(dialog()).hasCount(0);
        assertEquals("first", plan.downloadContent().toString());

        BlobClient folder = container.getBlobClient("it's empty/");
        folder.upload(BinaryData.fromString(""));
        folder.setMetadata(Map.of("hdi_isfolder", "true"));
        link("synced").click();
        link("it's empty").click();
        assertThat(page.getByText("This folder is empty")).isVisible();
        button("Sync or mount").click();
        assertThat(dialog()).containsText("lazuli sync ./synced 'synced/it'\\''s empty' --account devstoreaccount1");
        assertThat(dialog()).containsText(cloud.webDavEndpoint("node-1") + "/devstoreaccount1/synced/it's%20empty/");
    }

    @Test
    void aFolderIsUploadedBrowsedFoundAndDeletedWithoutItsNeighbour(@TempDir Path directory) throws IOException {
        Path trip = directory.resolve("trip");
        Files.writeString(Files.createDirectories(trip.resolve("day 1")).resolve("notes.txt"), "Grüße", UTF_16);
        Files.writeString(trip.resolve("empty"), "");
        BlobContainerClient container = openNewContainer("with-folders");
        container.getBlobClient("trips").upload(BinaryData.fromString("stays"));
        button("Upload").first().click();
        page.waitForFileChooser(() -> dialogButton("Choose a folder").click()).setFiles(trip);
        assertThat(uploads()).containsText("Uploaded 2 files");
        assertEquals(List.of("trip/day 1/notes.txt", "trip/empty", "trips"), names(container));
        button("Close uploads").click();
        assertThat(uploads()).isHidden();

        link("trip").click();
        link("day 1").click();
        link("notes.txt").click();
        assertThat(page.getByLabel("Content")).hasText("Grüße");
        link("with-folders").click();
        button("Delete trip").click();
        assertThat(dialog()).containsText("2 blobs");
        dialog().getByLabel("to confirm").fill("delete");
        dialogButton("Delete").click();
        assertThat(link("trip")).hasCount(0);
        assertThat(dialog()).hasCount(0);
        assertEquals(List.of("trips"), names(container));

        page.keyboard().press("/");
        page.keyboard().type("devstoreaccount1/with-folders/tr");
        page.getByText("with-folders/trips").click();
        assertThat(heading()).hasText("trips");
    }

    @Test
    void aFileOfSeveralBlocksSurvivesALostRequestAndAChangeOfView(@TempDir Path directory) throws IOException {
        long seed = TestSeed.get();
        byte[] bytes = new byte[2 * BLOCK_BYTES + 17];
        new Random(seed).nextBytes(bytes);
        Path file = Files.write(directory.resolve("large.bin"), bytes);
        BlobContainerClient container = openNewContainer("with-blocks");
        List<Route> held = new ArrayList<>();
        AtomicInteger commits = new AtomicInteger();
        page.route(Pattern.compile("comp=blocklist"), route -> {
            if (commits.getAndIncrement() == 0) {
                held.add(route);
            } else {
                route.resume();
            }
        });
        button("Upload").first().click();
        page.waitForFileChooser(() -> dialogButton("Choose files").click()).setFiles(file);
        page.waitForCondition(() -> !held.isEmpty());
        link("Containers").click();
        assertThat(heading()).hasText("devstoreaccount1");
        held.getFirst().abort();
        assertThat(uploads()).containsText("Uploaded 1 file");

        var blob = container.getBlobClient("large.bin").getBlockBlobClient();
        assertEquals(3, blob.listBlocks(BlockListType.COMMITTED).getCommittedBlocks().size());
        assertArrayEquals(bytes, blob.downloadContent().toBytes());
        open(ACCOUNT + "/containers/with-blocks");
        Download download = page.waitForDownload(() -> link("Download large.bin").click());
        assertArrayEquals(bytes, Files.readAllBytes(download.path()));
    }

    @Test
    void nothingIsReplacedWithoutAsking() {
        BlobContainerClient container = openNewContainer("with-conflict");
        container.getBlobClient("a.txt").upload(BinaryData.fromString("old"));
        upload(text("a.txt", "new"));
        button("Replace").click();
        assertThat(dialog()).containsText("This cannot be undone");
        assertEquals("old", container.getBlobClient("a.txt").downloadContent().toString());
        dialogButton("Replace").click();
        assertThat(uploads()).containsText("Uploaded 1 file");
        assertEquals("new", container.getBlobClient("a.txt").downloadContent().toString());
    }

    @Test
    void htmlIsShownAsTextAndALinkReadsItUntilItExpires() {
        String html = "<script>window.ran = true</script><img src=x onerror='window.ran = true'>";
        openNewContainer("with-html");
        upload(new FilePayload("page.html", "text/html", html.getBytes(UTF_8)));
        row("page.html").getByText("page.html").click();
        assertThat(page.getByLabel("Content")).hasText(html);
        assertNull(page.evaluate("window.ran"));
        assertEquals("page.html", page.waitForDownload(() -> link("Download").click()).suggestedFilename());

        button("Share").click();
        dialog().getByLabel("Expires after").selectOption("86400");
        Instant before = Instant.now();
        dialogButton("Create link").click();
        String url = dialog().locator("code").textContent();
        Instant after = Instant.now();
        assertEquals(html, page.request().get(url).text());
        Instant end = Instant.parse(URLDecoder.decode(url.replaceFirst(".*[?&]se=([^&]*).*", "$1"), UTF_8)).minusSeconds(86_400);
        assertTrue(end.isAfter(before.minusSeconds(1)) && !end.isAfter(after), url);
        assertEquals(403, page.request().get(url.replaceFirst("se=\\d{4}", "se=2999")).status());

        Map<String, Object> shortest = Map.of("container", "with-html", "blob", "page.html", "seconds", 1);
        String expiring = api("POST", "/accounts/devstoreaccount1/links", shortest).get("url").asText();
        page.waitForCondition(() -> page.request().get(expiring).status() == 403);
    }

    @Test
    void theBrowserFollowsALinkToItsBlobWhateverSegmentsTheNameHas() {
        openNewContainer("odd-segments");
        List<String> names = List.of("./dotted", "a/../b", "a/..", "/a//b/", "a\\..\\b", "%2E/c");
        page.evaluate("""
                async names => {
                  const { storage } = await import('/console/api.js');
                  const headers = { 'x-ms-blob-type': 'BlockBlob', 'Content-Type': 'text/plain' };
                  for (const name of names) {
                    await storage('devstoreaccount1', 'blob', `odd-segments/${name}`, { method: 'PUT', headers, body: name });
                  }
                }
                """, names);
        for (String name : names) {
            Map<String, Object> target = Map.of("container", "odd-segments", "blob", name, "seconds", 3_600);
            assertEquals(name, page.navigate(api("POST", "/accounts/devstoreaccount1/links", target).get("url").asText()).text());
        }
    }

    @Test
    void whatTheAccountKeepsIsPromisedAndBroughtBack() {
        api("PUT", "/accounts/blobkeeper", null);
        api("PUT", "/accounts/blobkeeper/blob-settings?versioning=true&containerRetentionDays=3", null);
        String connection = api("GET", "/accounts/blobkeeper/connection-string", null).get("connectionString").asText();
        BlobContainerClient container = service(connection).createBlobContainer("kept");
        // A node follows changed settings a little later.
        page.waitForCondition(() -> container.getBlobClient("a.txt").getBlockBlobClient()
                .upload(BinaryData.fromString("first"), true).getVersionId() != null);
        open("/storage/blobkeeper/containers/kept");
        button("Delete a.txt").click();
        assertThat(dialog()).containsText("stays as a version");
        dialogButton("Delete").click();
        assertThat(page.getByText("This container is empty")).isVisible();
        page.getByLabel("Show deleted").check();
        button("Restore a.txt").click();
        assertThat(button("Delete a.txt")).isVisible();

        link("Containers").click();
        button("Delete kept").click();
        assertThat(dialog()).containsText("For 3 days");
        dialogButton("Delete").click();
        assertThat(page.getByText("No containers yet")).isVisible();
        page.getByLabel("Show deleted").check();
        button("Restore kept").click();
        assertThat(link("kept")).isVisible();
        assertEquals("first", container.getBlobClient("a.txt").downloadContent().toString());
    }

    private BlobContainerClient openNewContainer(String name) {
        open(ACCOUNT + "/containers");
        button("New container").first().click();
        dialog().getByLabel("Name", new Locator.GetByLabelOptions().setExact(true)).fill(name);
        dialogButton("Create").click();
        assertThat(heading()).hasText(name);
        return service(connectionString).getBlobContainerClient(name);
    }

    private void upload(FilePayload... files) {
        button("Upload").first().click();
        page.waitForFileChooser(() -> dialogButton("Choose files").click()).setFiles(files);
    }

    private Locator uploads() {
        return page.locator(".upload-panel");
    }

    private static FilePayload text(String name, String content) {
        return new FilePayload(name, "text/plain", content.getBytes(UTF_8));
    }

    private static BlobServiceClient service(String connection) {
        return new BlobServiceClientBuilder().connectionString(connection).buildClient();
    }

    private static List<String> names(BlobContainerClient container) {
        return container.listBlobs().stream().map(BlobItem::getName).toList();
    }
}
