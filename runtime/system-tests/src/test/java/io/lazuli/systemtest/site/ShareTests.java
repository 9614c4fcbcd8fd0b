package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.lazuli.testing.Await;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links that open a document or a folder to outsiders. */
abstract class ShareTests extends OfficeTests {

    private final String site = newSite("Confidential");
    private final TestLibrary library = new TestLibrary(office, site);
    private final Visitor outsider = office.outsider();

    @Test
    void aLinkToAFolderOpensThatFolderAndNothingElseUntilItIsWithdrawn() throws IOException {
        String inside = library.upload("Clients/Müller/Offers/offer.txt", "for Müller");
        String beside = library.upload("Clients/Müller 2/offer.txt", "for somebody else");
        library.upload("Clients/Müller/Site plan.png", TestLibrary.png(0.3f));
        library.upload("Clients/Müller/Contract.pdf", TestLibrary.pdf("Contract"));
        String link = share(ada, library.at("/links", "Clients/Müller/"), "");

        for (String page : List.of(outsider.read(link), outsider.read(link + "&in=Offers/"))) {
            Stream.of("Clients", "Confidential", "confidential", "Ada")
                    .forEach(word -> assertFalse(page.replace(keyOf(link), "").contains(word), word));
        }
        assertEquals("for Müller", outsider.read(download(link, inside)));
        assertEquals(404, outsider.get(download(link, beside)).status());
        assertEquals(404, outsider.get(link + "&in=../").status());
        assertTrue(ada.read(inside).contains(link));
        addMember(site, bob, "READ");
        assertFalse(bob.read(inside).contains(link));
        look(outsider.open(link), "shared-folder");
        assertEquals(404, outsider.get(pathOf(link)).status());
        Await.until("the requests are logged", () -> requestLog().contains(pathOf(link) + "/"));
        assertFalse(requestLog().contains(keyOf(link)));
        look(ada.open(site + "/documents/links"), "shared-links");
        look(ada.open(library.at("", "Clients/Müller/")), "shared-inside");

        String withdrawal = ada.get(site + "/documents/links").all("action=\"([^\"]*/withdraw)\"").getFirst();
        assertEquals(403, bob.post(withdrawal).status());
        assertEquals(404, ada.post(withdrawal.replace(site, newSite("Other"))).status());
        ada.submit(withdrawal);

        assertEquals(404, outsider.get(download(link, inside)).status());
        assertEquals(outsider.get("/shared/never").text(), outsider.get(link).text());
    }

    @Test
    void aPasswordOpensOneLinkAndCannotBeGuessedForLong() throws IOException {
        String document = library.upload("plan.png", TestLibrary.png(0.6f));
        String link = share(ada, linksOf(document), "open sesame");
        String second = share(ada, linksOf(document), "open sesame");
        assertFalse(outsider.read(link).contains("plan.png"));
        assertEquals(403, outsider.get(download(link, document)).status());

        String cookie = outsider.post(link, "password", "open sesame").succeeded().header("Set-Cookie").split(";", -1)[0];
        assertEquals(200, outsider.send("GET", download(link, document), new byte[0], "Cookie", cookie).status());
        assertEquals(403, outsider.send("GET", download(second, document), new byte[0], "Cookie", cookie).status());
        assertEquals(404, outsider.get(pathOf(second) + "?key=" + keyOf(link)).status());

        Page page = outsider.open(second);
        page.getByLabel("Password").fill("wrong");
        button(page, "Open").click();
        assertThat(page.getByRole(AriaRole.ALERT)).hasText("That is not the password.");
        look(page, "shared-password");
        page.getByLabel("Password").fill("open sesame");
        button(page, "Open").click();
        assertThat(page.locator("h1")).hasText("plan.png");
        page.waitForFunction("document.querySelector('#picture img').naturalWidth > 0");
        look(page, "shared-document");

        change(second, "tries = tries + 8");
        assertEquals(403, outsider.post(second, "password", "tenth guess").status());
        assertEquals(429, outsider.post(second, "password", "open sesame").status());
        change(second, "tries_since = now() - interval '16 minutes'");
        outsider.post(second, "password", "open sesame").succeeded();
    }

    @Test
    void aLinkEndsWithItsTimeItsDocumentItsMakersRightAndItsSite() {
        String document = library.upload("Out/a.txt", "a");
        String other = library.upload("b.txt", "b");
        addMember(site, bob, "EDIT");
        assertEquals(400, ada.post(linksOf(document), "days", "91").status());
        assertEquals(400, ada.post(linksOf(document), "days", "1", "password", "short").status());
        String expiring = share(ada, linksOf(other), "");
        String bobs = share(bob, linksOf(other), "");
        String lasting = share(ada, linksOf(other), "");
        String deleted = share(ada, linksOf(document), "");
        String folder = share(ada, library.at("/links", "Out/"), "");
        assertEquals(404, outsider.get(download(lasting, document)).status());
        List<String> ending = List.of(expiring, bobs, deleted, folder);
        ending.forEach(outsider::read);

        change(expiring, "expires_at = now() - interval '1 minute'");
        addMember(site, bob, "READ");
        ada.submit(library.at("/folders/delete", "Out/"));
        ada.submit(document + "/restore");
        ada.submit(other + "/move", "name", "renamed.txt");

        assertEquals(List.of(404, 404, 404, 404), ending.stream().map(link -> outsider.get(link).status()).toList());
        assertEquals("b", outsider.read(download(lasting, other)));
        ada.submit(site + "/delete", "confirmation", "Confidential");
        assertEquals(404, outsider.get(download(lasting, other)).status());
    }

    /** Returns the path and the query of the new link. */
    private String share(Visitor maker, String action, String password) {
        maker.submit(action, "days", "7", "password", password);
        return maker.get(site + "/documents/links").all("value=\"http://[^/]*(/shared/[^\"]*)\"").getFirst();
    }

    private static String linksOf(String document) {
        return document.replaceFirst("/(\\d+)$", "/links?document=$1");
    }

    private static String download(String link, String document) {
        return pathOf(link) + document.substring(document.lastIndexOf('/')) + "/download?key=" + keyOf(link);
    }

    private static String pathOf(String link) {
        return link.substring(0, link.indexOf('?'));
    }

    private static String keyOf(String link) {
        return link.substring(link.indexOf('=') + 1);
    }

    private String requestLog() {
        return office.cloud().command("logs", office.deployment(), "--requests").text();
    }

    /** Stands for the time or the tries that would lead there. */
    private void change(String link, String assignment) {
        office.cloud().command("database", "query", office.deployment(),
                "update shares set " + assignment + " where token = '" + keyOf(link) + "'");
    }
}
