package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.lazuli.systemtest.site.Visitor.encoded;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.models.BlobProperties;
import com.google.gson.Gson;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import io.lazuli.testing.Await;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site's library, as its members use it and as other programs write its container. */
abstract class DocumentTests extends OfficeTests {

    private final String site = newSite("Papers");
    private final TestLibrary library = new TestLibrary(office, site);

    @Test
    void anUploadIsAFileAsSyncWritesItAndARepeatChangesNothing() throws NoSuchAlgorithmException {
        byte[] content = new byte[5 << 20];
        new Random(1).nextBytes(content);
        library.put("Plans/big.zip", "first");
        library.blob("Plans/big.zip").setMetadata(Map.of("blocks", "stale", "colour", "red"));
        library.blob("Plans/big.zip").getBlockBlobClient().stageBlock("AAAA", BinaryData.fromString("left behind"));
        library.awaitNames("Plans/", "big.zip");
        String key = UUID.randomUUID().toString();

        String document = library.send(ada, "Plans/BIG.zip", content, key).succeeded().json().path("location").asText();

        BlobProperties blob = library.blob("Plans/big.zip").getProperties();
        assertEquals("application/zip", blob.getContentType());
        assertArrayEquals(MessageDigest.getInstance("MD5").digest(content), blob.getContentMd5());
        assertEquals("2023-11-14T22:13:20.123000000Z", blob.getMetadata().get("mtime"));
        assertEquals("red", blob.getMetadata().get("colour"));
        assertFalse(blob.getMetadata().containsKey("blocks"));
        assertArrayEquals(content, ada.get(document + "/download").body());

        library.upload("Plans/big.zip", content);
        assertEquals(1, library.versions(document).size());
        library.upload("Plans/big.zip", "third");
        library.send(ada, "Plans/big.zip", content, key).succeeded();
        assertEquals("third", ada.read(document + "/download"));
        assertEquals(2, library.versions(document).size());
        assertEquals(List.of("Ada changed", "Ada changed", "A synced device added"), library.deeds());
    }

    @Test
    void eachNewContentStartsARuleOnceAndIsCreditedToItsPerson() {
        addMember(site, bob, "READ");
        String bobsId = ada.get(site + "/rules/new?list=0").all("value=\"(member:[^\"]*)\">[^<]*\\(bob\\)").getFirst();
        ada.submit(site + "/rules", "list", "0", "name", "Tell", "on", "EITHER", "action", "notify", "when", "ALWAYS",
                "who", bobsId, "message", "See " + containerOf(site));
        String key = UUID.randomUUID().toString();

        List<CompletableFuture<Visitor.Answer>> uploads = IntStream.range(0, 8).mapToObj(number -> CompletableFuture.supplyAsync(
                () -> library.send(ada, "In/" + number / 2, new byte[] {1}, key), Thread::startVirtualThread)).toList();
        List<String> documents =
                uploads.stream().map(upload -> upload.join().succeeded().json().path("location").asText()).distinct().toList();
        assertEquals(Collections.nCopies(4, "Ada added"), library.deeds());
        assertEquals(List.of(), library.versions(documents.getFirst()));
        ada.submit(documents.getFirst() + "/move", "name", "moved");
        ada.submit(documents.getLast() + "/delete");
        ada.submit(documents.getLast() + "/restore");
        library.put("In/1", "\1");
        library.put("In/2", "other");

        Await.until("the change is seen", () -> library.deeds().contains("A synced device changed"));
        Supplier<Integer> told = () -> bob.get("/inbox").all("(See " + containerOf(site) + ")").size();
        Await.until("the rule has run", () -> told.get() >= 5);
        assertEquals(5, told.get());
    }

    @Test
    void aDownloadHasRangesAndNeverRunsInTheBrowser() {
        String page = library.upload("page.html", "<script>alert(1)</script>");
        String drawing = library.upload("drawing.svg", "<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/>");
        for (String address : List.of(page + "/download", page + "/view", drawing + "/view")) {
            Visitor.Answer answer = ada.get(address).succeeded();
            assertEquals("application/octet-stream", answer.header("Content-Type"));
            assertTrue(answer.header("Content-Disposition").startsWith("attachment"));
        }
        Visitor.Answer part = ada.send("GET", page + "/download", new byte[0], "Range", "bytes=1-6");
        assertEquals(List.of(206, "script", "bytes 1-6/25"), List.of(part.status(), part.text(), part.header("Content-Range")));
        assertEquals(416, ada.send("GET", page + "/download", new byte[0], "Range", "bytes=25-").status());
        assertEquals(200, ada.send("GET", page + "/download", new byte[0], "Range", "bytes=1-6", "If-Range", "\"old\"").status());
        assertEquals("", ada.read(library.upload("empty.txt", "") + "/download"));
        assertTrue(ada.read(library.upload("old.txt", "Grüße <b>".getBytes(StandardCharsets.ISO_8859_1)))
                .contains("Grüße &lt;b&gt;"));
    }

    @Test
    void aSyncedFolderAndTheLibraryShowTheSame(@TempDir Path home) throws IOException {
        library.awaitFollowed();
        Path folder = Files.createDirectories(home.resolve("papers/Empty")).getParent();
        Files.writeString(folder.resolve("from laptop.txt"), "laptop");
        library.upload("from site.txt", "site");
        ada.submit(library.at("/folders", ""), "name", "Made here");

        Runnable sync = () -> office.cloud().command(Map.of("XDG_CONFIG_HOME", home.toString()), "sync", folder.toString(),
                containerOf(site), "--account", office.account(), "--once");
        sync.run();

        assertEquals("site", Files.readString(folder.resolve("from site.txt")));
        assertEquals(1_700_000_000_123L, Files.getLastModifiedTime(folder.resolve("from site.txt")).toMillis());
        assertTrue(Files.isDirectory(folder.resolve("Made here")));
        library.awaitNames("", "Empty", "Made here", "from laptop.txt", "from site.txt");
        List<String> documents = library.documents("");
        Files.move(folder.resolve("from laptop.txt"), folder.resolve("from my laptop.txt"));
        sync.run();
        library.awaitNames("", "Empty", "Made here", "from my laptop.txt", "from site.txt");
        assertEquals(documents, library.documents(""));
        library.blob("Empty/").delete();
        library.blob("from site.txt").delete();
        library.awaitNames("", "Made here", "from my laptop.txt");
        assertEquals(List.of("from site.txt"), library.namesOn(site + "/documents/bin"));
    }

    @Test
    void aDocumentOutlivesTheWaysInWhichProgramsRenameAndSaveIt() {
        library.awaitFollowed();
        String document = library.upload("a.txt", "first");
        TestDrive drive = new TestDrive(office, site, ada);
        drive.move("a.txt", "b.txt");
        library.awaitNames("", "b.txt");
        assertEquals(List.of(document), library.documents(""));

        drive.delete("b.txt");
        library.awaitNames("");
        drive.put("b.txt", "saved again");
        library.awaitNames("", "b.txt");
        assertEquals(List.of("first"), contentsOf(document, library.versions(document)));
        assertEquals(List.of("Ada changed", "Ada deleted", "Ada renamed “a.txt” to", "Ada added"), library.deeds());

        ada.submit(document + "/delete");
        String namesake = library.upload("b.txt", "another matter");
        assertNotEquals(document, namesake);
        assertEquals(List.of(), library.versions(namesake));
        assertEquals(List.of("b.txt"), library.namesOn(site + "/documents/bin"));
    }

    @Test
    void foldersAreMergedOnlyAfterAQuestion() {
        library.upload("Salaries/list.txt", "private");
        library.upload("Public/flyer.txt", "public");
        Visitor.Answer question = ada.post(library.at("/folders/move", "Salaries/"), "name", "Public");
        assertEquals(409, question.status());
        assertEquals(List.of("flyer.txt"), library.names("Public/"));

        ada.submit(library.at("/folders/move", "Salaries/"), "name", "Public", "merge",
                question.json().path("newValues").path("merge").asText());

        assertEquals(List.of("flyer.txt", "list.txt"), library.names("Public/"));
    }

    @Test
    void everyNameOfABlobCanBeReadAndMovedAndLitterIsHidden() {
        String longest = "東".repeat(1_024);
        List<String> paths = List.of("odd//b", "odd/../c", "odd/50%2F;x=1 +#?.", "odd/a\u0308\n<i>.txt", "..", longest);
        Stream.concat(Stream.of("odd/.DS_Store", "odd/._c", "~$letter.docx"), paths.stream())
                .forEach(path -> library.put(path, path));
        library.awaitNames("", "odd", "..", longest);
        library.awaitNames("odd/", "(no name)", "..", "50%2F;x=1 +#?.", "ä &lt;i&gt;.txt");
        library.awaitNames("odd//", "b");
        library.awaitNames("odd/../", "c");

        ada.submit(library.at("/folders/move", "odd/"), "name", "even");

        assertEquals(Set.copyOf(paths),
                Stream.of("", "even/", "even//", "even/../").flatMap(folder -> library.documents(folder).stream())
                .map(document -> ada.read(document + "/download")).collect(Collectors.toSet()));
        assertEquals(List.of("even", "..", longest), library.names(""));
        assertTrue(library.blob("even/._c").exists());
        assertFalse(library.blob("odd/._c").exists());
        for (String name : List.of("..", "a//b", "a\0b", "~$x.doc", "x".repeat(256))) {
            assertEquals(400, library.send(ada, name, new byte[1], UUID.randomUUID().toString()).status(), name);
        }
    }

    @Test
    void aFolderIsSortedAsPeopleDoAndPaged() {
        List<String> scans = IntStream.rangeClosed(1, 99).mapToObj(number -> "Scan " + number).toList();
        library.upload("zebra", "the largest");
        library.upload("Äpfel", "a");
        library.upload("birnen/x", "x");
        scans.forEach(name -> library.put(name, "scan"));
        List<String> first = Stream.concat(Stream.of("birnen", "Äpfel"), scans.stream().limit(98)).toList();
        library.awaitNames("", first.toArray(String[]::new));
        Await.until("the last scan is there",
                () -> library.namesOn(library.at("", "") + "&page=2").equals(List.of("Scan 99", "zebra")));
        assertEquals("zebra", library.namesOn(library.at("", "") + "&sort=SIZE&descending=true").get(1));
        assertEquals(List.of("zebra", "Äpfel"), library.namesOn(library.at("", "") + "&sort=DATE").subList(1, 3));
    }

    @Test
    void aMovedDocumentKeepsItsPageCommentsAndVersions() {
        String document = library.upload("Drafts/offer.txt", "one");
        library.upload("Drafts/offer.txt", "two");
        String other = library.upload("taken.txt", "other");
        ada.submit(document.replace("documents", "items") + "/comments", "text", "Looks fine");

        ada.submit(document + "/move", "name", "Taken.txt");
        assertEquals(409, ada.post(document + "/move?to=").status());
        assertEquals(409, ada.post(other + "/move", "name", "Drafts").status());
        assertEquals(400, ada.post(library.at("/folders/move", "Drafts/") + "&to=Drafts/").status());
        ada.submit(library.at("/folders/move", "Drafts/"), "name", "Final");

        assertEquals(List.of(document), library.documents("Final/"));
        assertEquals(404, ada.get(library.at("", "Drafts/")).status());
        assertTrue(ada.read(document).contains("Looks fine"));
        assertEquals(List.of(), library.namesOn(site + "/documents/bin"));
        List<String> versions = library.versions(document);
        assertEquals(List.of("one"), contentsOf(document, versions));
        assertEquals(404, ada.get(other + "/download?version=" + versions.getFirst()).status());

        ada.submit(document + "/versions/restore", "version", versions.getFirst());

        assertEquals("one", library.blob("Final/Taken.txt").downloadContent().toString());
        assertEquals(List.of("two", "one"), contentsOf(document, library.versions(document)));
        assertEquals(List.of("Ada restored a version of", "Ada renamed the folder “Drafts” to", "Ada renamed “offer.txt” to",
                "Ada commented on", "Ada added", "Ada changed", "Ada added"), library.deeds());
    }

    @Test
    void whatIsDeletedComesBackFromTheBin() {
        String single = library.upload("Old/single.txt", "single");
        String deep = library.upload("Old/2020/deep.txt", "deep");
        ada.submit(single + "/delete");
        assertEquals(404, ada.get(single + "/download").status());
        ada.submit(library.at("/folders/delete", "Old/"));
        assertEquals(List.of(), library.names(""));
        assertEquals(List.of("deep.txt", "single.txt"), library.namesOn(site + "/documents/bin"));

        ada.submit(library.at("/folders/restore", "Old/"));
        assertEquals("deep", ada.read(deep + "/download"));
        ada.submit(deep + "/move?to=Old/", "name", "single.txt");
        assertEquals(409, ada.post(single + "/restore").status());
        ada.submit(deep + "/move", "name", "deep.txt");
        ada.submit(single + "/restore");

        assertEquals("single", ada.read(single + "/download"));
        assertEquals(List.of("2020", "deep.txt", "single.txt"), library.names("Old/"));
        assertEquals(404, ada.post(library.at("/folders/delete", "")).status());
    }

    @Test
    void aDriveRenamesADocumentAndItsLockIsExplained() {
        library.awaitFollowed();
        String document = library.upload("Shared/draft.xlsx", "open in Excel");
        TestDrive drive = new TestDrive(office, site, ada);
        drive.move("Shared/draft.xlsx", "Shared/budget.xlsx");
        library.awaitNames("Shared/", "budget.xlsx");
        assertEquals(List.of(document), library.documents("Shared/"));
        drive.lock("Shared/budget.xlsx");
        for (Visitor.Answer refusal : List.of(ada.post(document + "/delete"), ada.post(document + "/move", "name", "x.xlsx"),
                ada.post(library.at("/folders/delete", "Shared/")),
                library.send(ada, "Shared/budget.xlsx", new byte[5 << 20], UUID.randomUUID().toString()))) {
            assertTrue(refusal.message().contains("“budget.xlsx” is locked"), refusal.message());
        }
        assertEquals(List.of("budget.xlsx"), library.names("Shared/"));
        assertEquals("open in Excel", ada.read(document + "/download"));
    }

    @Test
    void theSweepHealsTheCatalogAndTellsOfNoContentTwice() throws IOException {
        String lost = library.upload("lost.txt", "lost");
        String phantom = library.upload("phantom.txt", "phantom");
        String moved = library.upload("moved.txt", "moved after the backup");
        String expired = library.upload("expired.txt", "expired");
        String photo = library.upload("photo.png", TestLibrary.png(0));
        library.blob("blocks.bin").getBlockBlobClient().stageBlock("AAAA", BinaryData.fromString("no digest"));
        library.blob("blocks.bin").getBlockBlobClient().commitBlockList(List.of("AAAA"));
        ada.submit(expired + "/delete");
        library.deleteVersions("expired.txt");
        ada.submit(phantom + "/delete");
        library.awaitNames("", "blocks.bin", "lost.txt", "moved.txt", "photo.png");
        Await.until("the thumbnail is made", () -> ada.read(library.at("", "") + "&gallery=true").contains("/thumbnail"));
        List<String> before = library.deeds();
        Stream.of("blocks.bin", "photo.png")
                .forEach(path -> library.blob(path).setMetadata(Map.of("mtime", "2001-02-03T04:05:06Z")));
        office.cloud().command("database", "query", office.deployment(), "delete from documents where id = " + idOf(lost)
                + "; delete from items where id = " + idOf(lost)
                + "; update documents set deleted_at = null where id = " + idOf(phantom)
                + "; update documents set deleted_at = now() - interval '31 days' where id = " + idOf(expired)
                + "; insert into former_paths select id, path, etag from documents where id = " + idOf(moved)
                + "; update documents set path = 'later.txt', path_key = gen_random_uuid() where id = " + idOf(moved)
                + "; update documents set revision = revision + 1 where id = " + idOf(photo));

        office.cloud().command("restart", office.deployment() + "/clerk");

        Await.until("the bin is purged", () -> ada.get(expired).status() == 404);
        assertEquals(List.of("blocks.bin", "lost.txt", "moved.txt", "photo.png"), library.names(""));
        assertEquals("moved after the backup", ada.read(moved + "/download"));
        assertEquals(2, ada.get(library.at("", "")).all("(2001-02-03)").size());
        assertEquals(Set.of("A synced device added", "A synced device deleted"), Set.copyOf(library.deeds().subList(0, 2)));
        assertEquals(before, library.deeds().stream().skip(2).toList());
        Await.until("the thumbnail is made again", () -> ada.get(photo + "/thumbnail").status() == 200);

        library.blob("blocks.bin").getBlockBlobClient().stageBlock("AAAA", BinaryData.fromString("same size"));
        library.blob("blocks.bin").getBlockBlobClient().commitBlockList(List.of("AAAA"), true);
        Await.until("other bytes are a change", () -> library.deeds().getFirst().equals("A synced device changed"));
    }

    @Test
    void textsAreFoundAndWhatIsNotSearchableSaysWhy() throws IOException {
        String broken = library.upload("broken.docx", "no archive");
        String fatal = library.upload("fatal.bin", "ends the process");
        office.cloud().command("database", "query", office.deployment(),
                "update documents set read_at = now(), read_attempts = 3, text_note = '' where id = " + idOf(fatal));
        String pdf = library.upload("Rechnung März.pdf", TestLibrary.pdf("Zwölf Äpfel für die Kantine"));
        String photo = library.upload("photo.png", TestLibrary.png(0.5f));
        String letter = library.upload("letter.docx", TestLibrary.docx("Die Kündigung ist eingegangen"));
        String search = "/search?in=" + site.replace("/sites/", "") + "&q=";

        Await.until("the text is found", () -> ada.read(search + encoded("ÄPFEL zwolf")).contains(pdf));
        assertTrue(ada.read(search + "marz").contains(pdf));
        Await.until("the letter is read", () -> !ada.read(letter).contains("being read"));
        assertTrue(ada.read(search + encoded("KÜNDIGUNG")).contains(letter));
        Await.until("the damage is told", () -> ada.read(broken).contains("not searchable, because it is damaged"));
        Await.until("the reader gives up", () -> ada.read(fatal).contains("has broken down on it 3 times"));
        Await.until("the thumbnail is made", () -> ada.get(photo + "/thumbnail").status() == 200);
        assertEquals(480, ImageIO.read(new ByteArrayInputStream(ada.get(photo + "/thumbnail").body())).getWidth());

        library.upload("Rechnung März.pdf", TestLibrary.pdf("Birnen"));
        assertFalse(ada.read(search + "apfel").contains(pdf));
    }

    @Test
    void eachRouteChecksTheRights() {
        String document = library.upload("Private/plan.png", "secret");
        String elsewhere = newSite("Elsewhere");
        addMember(site, bob, "READ");
        addMember(elsewhere, eve, "OWN");
        List<String> reads = List.of(document, document + "/download", document + "/view", library.at("", "Private/"));
        List<String> posts = List.of(document + "/move?name=x", document + "/delete", document + "/restore",
                document + "/versions/restore?version=x", library.at("/folders", "Private/") + "&name=x",
                library.at("/folders/move", "Private/") + "&name=x", library.at("/links", "Private/") + "&days=1",
                site + "/documents/links?days=1&document=" + idOf(document));
        for (String address : reads) {
            assertEquals(List.of(200, 404, 404), List.of(bob.get(address).status(), eve.get(address).status(),
                    eve.get(address.replace(site, elsewhere)).status()), address);
        }
        for (String address : posts) {
            assertEquals(List.of(403, 404, 404), List.of(bob.post(address).status(), eve.post(address).status(),
                    eve.post(address.replace(site, elsewhere)).status()), address);
        }
        for (String address : List.of(library.at("/folders/delete", "Private/"), library.at("/folders/restore", "Private/"))) {
            assertEquals(List.of(403, 404), List.of(bob.post(address).status(), eve.post(address).status()), address);
        }
        for (String address : List.of(site + "/documents/links", library.at("/move", "Private/"))) {
            assertEquals(List.of(403, 404), List.of(bob.get(address).status(), eve.get(address).status()), address);
        }
        String upload = site + "/documents/upload?document=" + idOf(document);
        assertEquals(List.of(403, 404, 404, 404, 404),
                Stream.of(bob.send("PUT", upload, new byte[1]), eve.send("PUT", upload, new byte[1]),
                eve.send("PUT", upload.replace(site, elsewhere), new byte[1]), eve.get(site + "/documents/bin"),
                eve.get(document + "/thumbnail")).map(Visitor.Answer::status).toList());
        assertEquals(401, office.outsider().get(document + "/download").status());
        assertEquals("secret", ada.read(document + "/download"));
    }

    @Test
    void aDroppedFolderArrivesThroughAFailureAndItsFilesHavePreviews(@TempDir Path home) throws IOException {
        Path dropped = Files.createDirectories(home.resolve("Summer fair/Nothing yet")).getParent();
        Files.write(dropped.resolve("Programme.pdf"), TestLibrary.pdf("Programme of the summer fair"));
        Files.writeString(dropped.resolve("A rather long name for the list of who brings what.txt"), "Ada: salad\nBob: chairs\n");
        Files.writeString(dropped.resolve(".DS_Store"), "litter");
        for (int number = 1; number <= 4; number++) {
            Files.write(dropped.resolve("Photo " + number + ".png"), TestLibrary.png(number / 5f));
        }
        Page page = ada.open(site + "/documents");
        look(page, "documents-empty");
        try (RandomAccessFile sparse = new RandomAccessFile(home.resolve("film.mp4").toFile(), "rw")) {
            sparse.setLength((1L << 30) + 1);
        }
        drop(page, home.resolve("film.mp4"));
        assertThat(page.locator("#upload-problems")).containsText("film.mp4: An upload can have 1 GB.");
        look(page, "documents-refused");
        page.route("**/upload?*", route -> route.abort(), new Page.RouteOptions().setTimes(1));

        drop(page, dropped);

        assertThat(page.locator("#upload-state")).hasText("Uploaded 7 of 7.");
        link(page, "Summer fair").click();
        assertThat(page.locator("#count")).hasText("6 documents");
        library.put("Summer fair/Budget.xlsx", "from a laptop");
        assertThat(link(page, "Budget.xlsx")).isVisible();
        look(page, "documents-folder");
        link(page, "Gallery").click();
        assertThat(page.locator(".gallery img")).hasCount(4);
        look(page, "documents-gallery");
        link(page, "Files").click();
        link(page, "Programme.pdf").click();
        assertThat(page.locator("#searchable")).hasText("Its text is searchable.");
        Await.until("the viewer shows the red box", () -> isRedInTheMiddle(page.locator("iframe").screenshot()));
        look(page, "documents-pdf");

        page.navigate(office.url() + library.documents("Summer fair/").getFirst());
        page.evaluate("window.beforeUpload = true");
        page.setInputFiles("#files", Files.writeString(home.resolve("other name.txt"), "Ada: salad\nBob: chairs and tables\n"));
        page.waitForFunction("() => !window.beforeUpload");
        assertThat(page.locator("#versions li")).hasCount(1);
        button(page, "Share").click();
        button(page, "Make the link").click();
        assertThat(button(page, "Withdraw")).isVisible();
        look(page, "documents-text");
        page.getByLabel("More").click();
        link(page, "Move").click();
        link(page, "Nothing yet").click();
        assertThat(page.locator("h1")).containsText("who brings what.txt");
        look(page, "documents-move");
        button(page, "Move here").click();
        assertThat(page.locator("#text")).containsText("tables");
        assertThat(link(page, "Nothing yet")).isVisible();
        ada.submit(library.at("/folders/delete", "Summer fair/"));
        page.navigate(office.url() + site + "/documents/bin");
        look(page, "documents-bin");
    }

    /** As the system does it. A script cannot make such a drop with a folder. */
    private static void drop(Page page, Path file) {
        CDPSession session = page.context().newCDPSession(page);
        for (String type : List.of("dragEnter", "dragOver", "drop")) {
            session.send("Input.dispatchDragEvent", new Gson().toJsonTree(Map.of("type", type, "x", 600, "y", 300,
                    "data", Map.of("items", List.of(), "files", List.of(file.toString()), "dragOperationsMask", 1)))
                    .getAsJsonObject());
        }
    }

    private static boolean isRedInTheMiddle(byte[] screenshot) {
        try {
            BufferedImage picture = ImageIO.read(new ByteArrayInputStream(screenshot));
            return picture.getRGB(picture.getWidth() / 2, picture.getHeight() / 2) == 0xFFFF0000;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> contentsOf(String document, List<String> versions) {
        return versions.stream().map(version -> ada.read(document + "/download?version=" + version)).toList();
    }
}
