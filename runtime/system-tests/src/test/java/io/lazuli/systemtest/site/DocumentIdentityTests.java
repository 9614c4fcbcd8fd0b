package io.lazuli.systemtest.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testsupport.LongForm;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A document's page, comments and links stay with its file, and never pass to another. */
abstract class DocumentIdentityTests extends OfficeTests {

    private static final String TEMPLATE = "Contract between us and ...";
    private static final String COMMENT = "They pay late";

    private final String site = newSite("Contracts");
    private final TestLibrary library = new TestLibrary(office, site);
    private final Visitor outsider = office.outsider();
    private int marks;

    /** A document with a comment, and the address at which an outsider downloads it. */
    private record Shared(String page, String download) {}

    @Test
    void excelWordAndLibreOfficeSaveADocumentAndStartItsRuleOnceEachTime() {
        library.awaitFollowed();
        addMember(site, bob, "READ");
        TestDrive drive = new TestDrive(office, site, ada);
        List<String> names = List.of("Letter.docx", "Notes.odt", "Offer.xlsx", "Übersicht.docx");
        List<Shared> documents = names.stream().map(name -> shared(name, "round 0")).toList();
        String bobsId = ada.get(site + "/rules/new?list=0").all("value=\"(member:[^\"]*)\">[^<]*\\(bob\\)").getFirst();
        ada.submit(site + "/rules", "list", "0", "name", "Tell", "on", "EITHER", "action", "notify", "when", "ALWAYS",
                "who", bobsId, "message", "See " + containerOf(site));

        saves(drive, "round 1").forEach(save -> save.forEach(Runnable::run));
        documents.forEach(document -> assertEquals("round 1", outsider.read(document.download())));
        List<List<Runnable>> slow = saves(drive, "round 2");
        for (int step = 0; step < slow.getFirst().size(); step++) {
            for (List<Runnable> save : slow) {
                save.get(step).run();
            }
            pause(LongForm.choose(Duration.ZERO, Duration.ofSeconds(130)));
            assertEquals(documents.stream().map(Shared::page).toList(), library.documents(""), "after step " + step);
        }

        for (Shared document : documents) {
            assertEquals("round 2", outsider.read(document.download()));
            assertTrue(ada.read(document.page()).contains(COMMENT));
            assertEquals(List.of("round 1", "round 0"), library.versions(document.page()).stream()
                    .map(version -> ada.read(document.page() + "/download?version=" + version)).toList());
        }
        assertEquals(List.of(), library.namesOn(site + "/documents/bin"));
        assertEquals(Collections.nCopies(8, "Ada changed"), library.deeds().subList(0, 8));
        Supplier<Integer> told = () -> bob.get("/inbox").all("(See " + containerOf(site) + ")").size();
        Await.until("the rule has run", () -> told.get() >= 8);
        assertEquals(8, told.get());
    }

    /** The requests of Word, LibreOffice, Excel, and Word on a Mac, which names its file in the other Unicode form. */
    private static List<List<Runnable>> saves(TestDrive drive, String text) {
        String onMac = "U\u0308bersicht.docx";
        return List.of(
                List.of(() -> drive.put("~WRD0000.tmp", text), () -> drive.move("Letter.docx", "~WRL0001.tmp"),
                        () -> drive.move("~WRD0000.tmp", "Letter.docx"), () -> drive.delete("~WRL0001.tmp")),
                List.of(() -> drive.put(".~lock.Notes.odt#", "ada"),
                        () -> drive.put("lu4711xyz.tmp", text), () -> drive.move("lu4711xyz.tmp", "Notes.odt"),
                        () -> drive.delete(".~lock.Notes.odt#")),
                List.of(() -> drive.put("7A1B2C3D", text), () -> drive.move("Offer.xlsx", "34429E5E.tmp"),
                        () -> drive.move("7A1B2C3D", "Offer.xlsx"), () -> drive.delete("34429E5E.tmp")),
                List.of(() -> drive.put(".~WRD0001.tmp", text), () -> drive.move(onMac, ".~WRL0002.tmp"),
                        () -> drive.move(".~WRD0001.tmp", onMac), () -> drive.delete(".~WRL0002.tmp")));
    }

    @Test
    void theEmptyFileWithWhichExplorerBeginsIsNoChange() {
        Shared notes = shared("notes.txt", "first");
        TestDrive drive = new TestDrive(office, site, ada);

        drive.move("notes.txt", "notes.txt~");
        drive.put("notes.txt", "");
        assertEquals("", outsider.read(notes.download()));
        drive.put("notes.txt", "second");

        assertEquals("second", outsider.read(notes.download()));
        assertEquals(1, Collections.frequency(library.deeds(), "Ada changed"));
    }

    @Test
    void anEndedLinkStaysEndedWhenTheSameTemplateComesAgain() {
        library.awaitFollowed();
        addMember(site, bob, "EDIT");
        TestDrive adas = new TestDrive(office, site, ada);
        TestDrive bobs = new TestDrive(office, site, bob);
        Shared alpha = shared("alpha.txt", TEMPLATE);

        adas.delete("alpha.txt");
        adas.put("beta.txt", TEMPLATE);
        bobs.put("alpha.txt", TEMPLATE);
        bobs.put("alpha.txt", "with a secret discount");

        assertEquals(404, outsider.get(alpha.download()).status());
        library.awaitNames("", "alpha.txt", "beta.txt");
        assertAreNew(alpha);
        assertTrue(library.deeds().containsAll(List.of("Ada deleted", "Ada added", "Bob Müller added")),
                library.deeds()::toString);
    }

    @Test
    void aCopyAndADeletionMakeANewDocumentWhateverTheirMetadataSay() {
        library.awaitFollowed();
        Shared first = shared("first.txt", TEMPLATE);

        library.blob("second.txt").beginCopy(library.blob("first.txt").getBlobUrl(), null);
        library.blob("first.txt").delete();

        library.awaitNames("", "second.txt");
        assertAreNew(first);
        assertEquals(List.of("first.txt"), library.namesOn(site + "/documents/bin"));
    }

    @Test
    void aVersionThatIsCopiedBackBringsItsDocumentOutOfTheBinWithoutItsLinks() {
        library.awaitFollowed();
        Shared plan = shared("plan.txt", TEMPLATE);
        library.blob("plan.txt").delete();
        library.awaitNames("");

        library.blob("plan.txt").beginCopy(library.keptVersions("plan.txt").getFirst().getBlobUrl(), null);

        library.awaitNames("", "plan.txt");
        assertEquals(List.of(plan.page()), library.documents(""));
        assertEquals(404, outsider.get(plan.download()).status());
    }

    @Test
    void documentsThatChangePlacesKeepTheirOwnLinksAlsoWhileTheCatalogIsLate() {
        Shared first = shared("a.txt", "for Alpha");
        Shared second = shared("b.txt", "for Beta");
        Shared third = shared("c.txt", "for Gamma");
        TestDrive drive = new TestDrive(office, site, ada);

        drive.move("a.txt", "swap");
        drive.move("b.txt", "a.txt");
        drive.move("swap", "b.txt");
        drive.move("c.txt", "d.txt");
        drive.put("c.txt", "for Delta");
        library.awaitNames("", "a.txt", "b.txt", "c.txt", "d.txt");
        // A restore of the database loses what the catalog has seen since, and no change comes again.
        office.cloud().command("database", "query", office.deployment(), "delete from items where id = "
                + idOf(library.documents("").get(2))
                + "; update documents d set path = f.path, etag = f.etag, file_id = f.file_id,"
                + " path_key = gen_random_uuid() from former_paths f where f.document_id = d.id and d.id = " + idOf(third.page())
                + "; update documents set path_key = encode(substr(sha256(convert_to(site_id || '/' || path, 'UTF8')), 1, 16),"
                + " 'hex')::uuid where id = " + idOf(third.page()) + "; delete from former_paths where document_id = "
                + idOf(third.page()));

        assertEquals(List.of("for Alpha", "for Beta", "for Gamma"),
                Stream.of(first, second, third).map(document -> outsider.read(document.download())).toList());
        assertEquals(List.of(second.page(), first.page()), library.documents("").subList(0, 2));
        assertEquals(third.page(), library.documents("").getLast());
    }

    private Shared shared(String name, String content) {
        String page = library.upload(name, content);
        ada.submit(page.replace("documents", "items") + "/comments", "text", COMMENT);
        ada.submit(site + "/documents/links?document=" + idOf(page), "days", "7", "password", "");
        String link = ada.get(page).all("value=\"http[^\"]*(/shared/[^\"]*)\"").getFirst();
        return new Shared(page, link.replace("?", "/" + idOf(page) + "/download?"));
    }

    private void assertAreNew(Shared ended) {
        for (String page : library.documents("")) {
            assertNotEquals(ended.page(), page);
            assertFalse(ada.read(page).contains(COMMENT));
        }
        assertEquals(404, outsider.get(ended.download()).status());
    }

    /** Lasts at least until the catalog has seen a later change. An empty folder starts no rule. */
    private void pause(Duration length) {
        Instant end = Instant.now().plus(length);
        String mark = "Mark " + ++marks;
        library.put(mark + "/", "");
        Await.until(() -> mark + " is listed", length.plus(Await.PATIENCE),
                () -> library.names("").contains(mark) && Instant.now().isAfter(end));
    }
}
