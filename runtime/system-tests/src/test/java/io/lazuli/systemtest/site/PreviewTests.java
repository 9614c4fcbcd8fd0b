package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobItem;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.SelectOption;
import io.lazuli.testing.Await;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The previews of Office files, made in the role's sandbox. Ada owns the site, Bob reads, and Eve is no member. */
abstract class PreviewTests extends OfficeTests {

    private final String site = newSite("Previews");
    private final TestLibrary library = new TestLibrary(office, site);

    /** A Word file of two pages. */
    static byte[] contract(String rent) throws IOException {
        return TestLibrary.docxOf("""
                <p><r><rPr><b/></rPr><t>Lease of the office at 12 Harbour Street</t></r></p><p/>
                <p><r><t>The rent is %s a month. It is due on the third working day.</t></r></p>
                <p><pPr><pageBreakBefore/></pPr><r><t>Signed by Müller &amp; Sons &lt;b&gt;</t></r></p>""".formatted(rent));
    }

    /** Waits until the browser shows the picture of the document's first page. */
    static void awaitPreview(Page page) {
        page.getByAltText("Page 1", new Page.GetByAltTextOptions().setExact(true)).scrollIntoViewIfNeeded();
        assertThat(page.locator("#office img").first()).not().hasJSProperty("naturalWidth", 0);
    }

    @Test
    void anApproverSeesThePagesOfTheVersionThatSheApproves() throws IOException {
        addMember(site, bob, "READ");
        askBobAboutNewDocuments();
        String document = library.upload("contract.docx", contract("€500"));
        Page page = bob.open(document);
        look(page, "preview-pending");
        String first = awaitPages(bob, document).getFirst();
        awaitPreview(page);
        assertThat(page.locator("#office img")).hasCount(2);

        library.upload("contract.docx", contract("€5,000"));

        assertEquals(404, bob.get(first).status());
        assertFalse(bob.read(document).contains("€500"));
        assertFalse(awaitPages(bob, document).contains(first));
        assertEquals(404, bob.get(first).status());
        button(page, "Approve").click();
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("has changed since this page was loaded");
        page.reload();
        awaitPreview(page);
        assertThat(page.locator("#office pre")).containsText("€5,000 a month");
        assertThat(page.locator("#office pre")).containsText("Müller & Sons <b>");
        look(page, "preview-approval");
        button(page, "Approve").click();
        assertThat(page.locator("#approvals .tag")).hasText("Approved");
    }

    @Test
    void pagesHaveTheRightsOfTheirFileAndEndWithIt() throws IOException {
        String document = library.upload("contract.docx", contract("€500"));
        String picture = awaitPages(ada, document).getFirst();
        Set<String> ofDocument = pageBlobs();
        // A recent file needs nobody to open it.
        library.blob("other.docx").upload(BinaryData.fromBytes(contract("€600")));
        Await.until("the other file has pages", () -> pageBlobs().size() == 4);
        String other = library.documents("").getLast();
        awaitPages(ada, other);
        assertEquals("image/jpeg", ada.get(picture).succeeded().header("Content-Type"));
        assertEquals(404, eve.get(picture).status());
        assertEquals(404, ada.get(picture.replace(site, newSite("Other"))).status());

        Visitor outsider = office.outsider();
        ada.submit(site + "/documents/links", "document", idOf(document), "days", "1");
        String link = ada.get(document).all("(/shared/[^\"]*)\"").getFirst();
        String shared = awaitPages(outsider, link).getFirst();
        Page page = outsider.open(link);
        awaitPreview(page);
        look(page, "preview-shared");
        assertEquals(404, outsider.get(shared.replace(idOf(document) + "/pages", idOf(other) + "/pages")).status());
        sql("update shares set password_hash = 'any' where document_id = " + idOf(document));
        assertEquals(403, outsider.get(shared).status());
        ada.submit(document + "/delete");
        assertEquals(List.of(404, 404), List.of(ada.get(picture).status(), outsider.get(shared).status()));

        // The bin's time is over, and a restore has taken a page of the other file away.
        sql("delete from items where id = " + idOf(document));
        pageBlobs().stream().filter(name -> !ofDocument.contains(name)).limit(1)
                .forEach(name -> previews().getBlobClient(name).delete());
        office.cloud().command("restart", office.deployment() + "/clerk");
        Await.until("the pages are deleted", () -> pageBlobs().isEmpty());
        awaitPages(ada, other).forEach(again -> ada.get(again).succeeded());
    }

    @Test
    void aFileWithoutPagesShowsItsTextOrTheReasonAndIsTriedAgainLater() throws IOException {
        String damaged = library.upload("damaged.xlsx", "no archive");
        // The reader of texts goes by the content, and LibreOffice by the name.
        String misnamed = library.upload("contract.pptx", contract("€500"));
        Await.until("the reason is shown", () -> ada.read(damaged).contains("There is no preview, because it is damaged"));
        Await.until("the text is shown", () -> ada.read(misnamed).contains("Only its text is shown, because LibreOffice"));
        look(ada.open(damaged), "preview-none");
        Page page = ada.open(misnamed);
        assertThat(page.getByText("The rent is €500")).isVisible();
        look(page, "preview-text");

        ada.submit(misnamed + "/move", "name", "contract.docx");
        sql("update office_previews set finished_at = now() - interval '2 hours' where document_id = " + idOf(misnamed));
        assertEquals(2, awaitPages(ada, misnamed).size());
    }

    private void askBobAboutNewDocuments() {
        Page designer = ada.open(site + "/rules/new?list=0");
        designer.fill("[name=name]", "Contracts");
        button(designer, "Ask for approval").click();
        designer.selectOption("[name=who]", new SelectOption().setLabel("Bob Müller (bob)"));
        button(designer, "Save the rule").click();
        assertThat(designer.locator("main")).containsText("When a document");
    }

    /** Returns the addresses of their pictures. */
    private static List<String> awaitPages(Visitor person, String document) {
        Await.until("the preview is made", () -> !person.read(document).contains("The preview is being made"));
        Visitor.Answer page = person.get(document);
        List<String> pictures = page.all("src=\"([^\"]*/pages/[^\"]*)\"");
        assertFalse(pictures.isEmpty(), () -> page.all("(because[^<]*)").toString());
        return pictures.stream().map(address -> address.replace("&amp;", "&")).toList();
    }

    private BlobContainerClient previews() {
        return library.blob("any").getContainerClient().getServiceClient()
                .getBlobContainerClient(site.replace("/sites/", "previews-"));
    }

    private Set<String> pageBlobs() {
        return previews().listBlobs().stream().map(BlobItem::getName).filter(name -> name.startsWith("pages/"))
                .collect(Collectors.toSet());
    }

    private void sql(String statement) {
        office.cloud().command("database", "query", office.deployment(), statement);
    }
}
