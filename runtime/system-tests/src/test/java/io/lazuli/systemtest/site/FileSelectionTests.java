package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.storage.blob.specialized.BlobLeaseClient;
import com.azure.storage.blob.specialized.BlobLeaseClientBuilder;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.KeyboardModifier;
import io.lazuli.testsupport.LongForm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** Several files and folders at once. */
abstract class FileSelectionTests extends OfficeTests {

    /** More than the buffers between the site and a client hold. In the long form it is also more than the site's memory. */
    private static final long LARGE_BYTES = LongForm.choose(32L << 20, 512L << 20);

    private final String site = newSite("Files");
    private final TestLibrary library = new TestLibrary(office, site);

    private static Locator box(Page page, String name) {
        page.waitForLoadState();
        return page.getByLabel("Select " + name, new Page.GetByLabelOptions().setExact(true));
    }

    private String allItems(String folder) {
        return String.join(",", ada.get(library.at("", folder)).all("name=\"item\" value=\"([^\"]*)\""));
    }

    private static Map<String, String> unpacked(Path file) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                contents.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return contents;
    }

    @Test
    void aMoveTellsWhatStaysAndDocumentsKeepTheirIdentity() {
        List<String> moved = Stream.of("Offers/roof.txt", "Plans/shed.txt", "agenda.txt").map(name -> library.upload(name, name))
                .toList();
        Stream.of("budget.txt", "notes.txt", "Archive/budget.txt", "Archive/Plans/old.txt")
                .forEach(name -> library.upload(name, name));
        Page page = ada.open(library.at("", ""));
        box(page, "Offers").check();
        box(page, "budget.txt").click(new Locator.ClickOptions().setModifiers(List.of(KeyboardModifier.SHIFT)));
        library.upload("arrival.txt", "new");
        assertThat(box(page, "arrival.txt")).not().isChecked();
        assertThat(page.locator("#selection")).containsText("4 items selected");
        look(page, "files-selected");

        button(page, "Move").click();
        page.waitForURL(url -> url.contains("/move"));
        link(page, "Archive").click();
        page.waitForURL(url -> url.contains("to=Archive"));
        button(page, "Move here").click();
        assertThat(page.locator(".problem")).containsText("2 of 4 are moved");
        assertThat(page.locator(".problem")).containsText("There is a folder “Plans” already");
        look(page, "files-partly-moved");
        button(page, "Move here").click();
        assertThat(page.locator(".problem"))
                .hasText("1 of 2 is moved. Not moved: • There is a document “Archive/budget.txt” already.");

        assertEquals(List.of("Archive", "arrival.txt", "budget.txt", "notes.txt"), library.names(""));
        assertEquals(moved, List.of(library.documents("Archive/Offers/").getFirst(),
                library.documents("Archive/Plans/").getLast(), library.documents("Archive/").getFirst()));
        assertEquals("Archive/budget.txt", library.blob("Archive/budget.txt").downloadContent().toString());
    }

    @Test
    void aLockedFileHoldsUpNoOtherDeletion() {
        Stream.of("Old/a.txt", "open.txt", "spare.txt").forEach(name -> library.upload(name, name));
        BlobLeaseClient lease = new BlobLeaseClientBuilder().blobClient(library.blob("open.txt")).buildClient();
        lease.acquireLease(-1);
        Page page = ada.open(library.at("", ""));
        box(page, "all on this page").press("Space");
        page.keyboard().press("Enter");
        assertThat(button(page, "Download")).isFocused();
        page.keyboard().press("Escape");
        assertThat(page.locator("#selection")).isHidden();

        box(page, "all on this page").check();
        button(page, "Delete").click();
        assertThat(page.locator(".problem")).containsText("2 of 3 are deleted. Not deleted: • “open.txt” is locked");
        assertThat(page.locator("#selection")).containsText("1 item selected");
        look(page, "files-partly-deleted");
        lease.releaseLease();
        button(page, "Delete").click();

        assertThat(page.getByText("There is nothing here yet")).isVisible();
        assertThat(page.locator("#selection")).isHidden();
        assertEquals(3, library.namesOn(site + "/documents/bin").size());
    }

    @Test
    void aRepeatSkipsWhatIsDoneAndWhatHasLeftIsNotTouched() {
        library.upload("In/Sub/a.txt", "a");
        String left = library.upload("In/left.txt", "left");
        byte[] form = Visitor.form("item", allItems("In/"));
        ada.submit(left + "/move", "to", "");
        String key = UUID.randomUUID().toString();
        for (int tries = 0; tries < 2; tries++) {
            assertEquals("1 of 2 is deleted. Not deleted:\n• “left.txt” is no longer where it was selected.",
                    ada.send("POST", library.at("/selection/delete", "In/"), form, "Idempotency-Key", key,
                            "Content-Type", "application/x-www-form-urlencoded").message());
        }
        assertEquals(1, Collections.frequency(library.deeds(), "Ada deleted the folder"));
        assertTrue(ada.post(library.at("/selection/move", ""), "item", allItems(""), "to", "In/").message()
                .endsWith("In: A folder cannot be moved into itself."));
        ada.submit(library.at("/selection/move", "In/"), "item", idOf(left), "to", "");
        assertEquals(List.of(left), library.documents(""));
    }

    @Test
    void aReaderGetsAZipThatUnpacksAnywhereAndChangesNothing() throws IOException {
        addMember(site, bob, "READ");
        Stream.of("Büro/東京.txt", "Büro/a:b.txt", "Büro/a_b.txt", "Büro 2/other.txt")
                .forEach(name -> library.upload(name, name));
        library.upload("nul.txt", "");
        library.upload("Garden.png", TestLibrary.png(0.3f));
        ada.submit(library.upload("Büro/deleted.txt", "gone") + "/delete");
        ada.submit(library.at("/folders", "Büro/"), "name", "Empty");
        Page page = bob.open(library.at("", ""));
        box(page, "Büro").check();
        box(page, "nul.txt").check();
        assertThat(button(page, "Delete")).hasCount(0);

        Download zip = page.waitForDownload(() -> button(page, "Download").click());

        assertEquals("Files.zip", zip.suggestedFilename());
        assertEquals(Map.of("Büro/", "", "Büro/Empty/", "", "Büro/東京.txt", "Büro/東京.txt", "Büro/a_b.txt", "Büro/a_b.txt",
                "Büro/a_b (2).txt", "Büro/a:b.txt", "_nul.txt", ""), unpacked(zip.path()));
        Page gallery = bob.open(library.at("", "") + "&gallery=true");
        box(gallery, "Garden.png").check();
        look(gallery, "files-gallery");
        gallery.getByLabel("More").click();
        assertEquals(9, unpacked(gallery.waitForDownload(() -> button(gallery, "Download as zip").click()).path()).size());

        assertEquals(403, bob.post(library.at("/selection/delete", ""), "item", allItems("")).status());
        assertEquals(403, bob.post(library.at("/selection/move", ""), "item", allItems(""), "to", "Büro/").status());
        assertEquals(404, eve.get(library.at("/selection/zip", "")).status());
        String elsewhere = newSite("Other") + "/documents/selection/zip?folder=&item=";
        Stream.of(allItems("").split(",")).forEach(item -> assertEquals(404, ada.get(elsewhere + item).status()));
        Stream.of("", "x", "1-2", "1,,2").forEach(item -> assertEquals(400, ada.get(elsewhere + item).status(), item));
    }

    @Test
    void aZipFollowsAMovedDocumentAndIsCutOffAtADeletedOne() throws IOException {
        library.blob("a.img").getPageBlobClient().create(LARGE_BYTES);
        String moved = library.upload("b.txt", "moved");
        // A connection that is cut may lose its last bytes.
        library.blob("c.img").getPageBlobClient().create(8 << 20);
        String deleted = library.upload("d.txt", "deleted");
        library.awaitNames("", "a.img", "b.txt", "c.img", "d.txt");
        // Downloads that are cancelled give back their slots, of which Ada has two on each instance.
        for (int cancelled = 0; cancelled < 4; cancelled++) {
            ada.stream(library.at("/selection/zip", "")).close();
        }

        try (InputStream body = ada.stream(library.at("/selection/zip", "")); ZipInputStream zip = new ZipInputStream(body)) {
            ada.submit(moved + "/move", "name", "renamed.txt");
            ada.submit(deleted + "/delete");
            zip.getNextEntry();
            assertEquals(LARGE_BYTES, zip.transferTo(OutputStream.nullOutputStream()));
            assertEquals("b.txt", zip.getNextEntry().getName());
            assertEquals("moved", new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            assertThrows(IOException.class, () -> body.transferTo(OutputStream.nullOutputStream()));
        }
    }

    @Test
    void aZipThatIsTooLargeIsRefusedOnThePage() {
        library.blob("disk.img").getPageBlobClient().create(60L << 30);
        Page page = ada.open(library.at("", ""));
        box(page, "disk.img").check();
        button(page, "Download").click();
        assertThat(page.locator(".problem")).containsText("A zip can have 50 GB, and these are 60 GB.");
        assertEquals(413, ada.get(library.at("/selection/zip", "")).status());
    }
}
