package io.lazuli.systemtest.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sites, their members, the search and the inbox. */
abstract class SiteTests extends OfficeTests {

    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    @Test
    void eachRightAllowsWhatItSaysAndAStrangerLearnsNothing() {
        String site = newSite("Rights");
        String list = newList(site, "Secrets");
        String title = fieldsOf(list).getFirst();
        String row = ada.submit(list + "/rows", title, "Zanzibar");
        String comments = row.replace("/rows/", "/items/") + "/comments";
        List<String> pages = List.of(site, site + "/members", site + "/people", list, row);
        Supplier<List<Integer>> edits = () -> Stream.of(eve.get(site + "/edit"), eve.get(list + "/design"),
                eve.post(list + "/rows", title, "More"), eve.post(row), eve.post(comments, "text", "Hello"),
                eve.post(list + "/views", "name", "Mine", "query", "")).map(Visitor.Answer::status).distinct().toList();
        Supplier<List<Integer>> ownings = () -> Stream.of(eve.get(site + "/directory"), eve.post(site + "/name", "name", "Mine"),
                eve.post(site + "/members", "who", "eve", "right", "OWN"), eve.post(site + "/delete", "confirmation", "Rights"),
                eve.post(list + "/delete", "confirmation", "Secrets"), eve.post(row + "/erase"))
                .map(Visitor.Answer::status).distinct().toList();

        pages.forEach(page -> assertEquals(404, eve.get(page).status(), page));
        assertEquals(List.of(List.of(404), List.of(404)), List.of(edits.get(), ownings.get()));
        assertFalse((eve.read("/") + eve.read("/search?q=zanzi")).contains("Zanzibar"));
        assertEquals(401, office.outsider().get(site).status());
        assertEquals(404, eve.get("/error").status());
        assertEquals(403, eve.post("/sites", "name", "Mine").status());
        assertEquals(403, eve.post("/take-over", "id", "1").status());

        addMember(site, eve, "READ");
        pages.forEach(eve::read);
        assertEquals(List.of(List.of(403), List.of(403)), List.of(edits.get(), ownings.get()));
        assertTrue(eve.read("/search?q=zanzi").contains("Zanzibar"));

        addMember(site, eve, "EDIT");
        assertEquals(List.of(List.of(200), List.of(403)), List.of(edits.get(), ownings.get()));
    }

    @Test
    void theIdsOfAnotherSiteOpenNothing() {
        String secret = newList(newSite("Board"), "Salaries");
        String row = ada.submit(secret + "/rows", fieldsOf(secret).getFirst(), "Millions");
        String own = newSite("Open");
        addMember(own, eve, "OWN");
        UnaryOperator<String> smuggled = path -> path.replaceFirst("/sites/[^/]+", own);

        assertEquals(404, eve.get(smuggled.apply(secret)).status());
        assertEquals(404, eve.get(smuggled.apply(row)).status());
        assertEquals(404, eve.post(smuggled.apply(row) + "/delete").status());
        assertEquals(404, eve.post(smuggled.apply(row).replace("/rows/", "/items/") + "/comments", "text", "Hi").status());
        String list = newList(own, "Mine");
        assertEquals(400, eve.post(list + "/columns", "name", "Peek", "type", "REFERENCE", "target", idOf(secret)).status());
        String reference = addColumn(list, "Other", "REFERENCE", "target", idOf(list));
        assertEquals(400,
                eve.post(list + "/rows", fieldsOf(list).getFirst(), "Peek", reference, "(#" + idOf(row) + ")").status());
    }

    @Test
    void theContainerHasTheRightsOfTheMembersAndGoesWithItsSite() {
        String site = newSite("Grants");
        String scope = "account/" + office.account() + "/container/" + containerOf(site);
        ada.submit(site + "/members", "who", "Staff", "right", "READ");
        ada.submit(site + "/members", "who", "eve@example.org", "right", "EDIT");
        awaitGrants(scope, "group/staff blob-data-reader", "user/ada blob-data-owner", "user/eve blob-data-contributor");
        bob.read(site);

        office.cloud().command("grant", "user/bob", "blob-data-reader", "--scope", scope);
        ada.submit(site + "/members/remove", "key", "group:staff");
        assertEquals(404, bob.get(site).status());
        awaitGrants(scope, "user/ada blob-data-owner", "user/bob blob-data-reader", "user/eve blob-data-contributor");

        ada.submit(site + "/delete", "confirmation", "Grants");
        assertEquals(404, eve.get(site).status());
        awaitGrants(scope, "user/bob blob-data-reader");
        assertEquals(409, ada.post("/sites", "name", "Again", "slug", idOf(site)).status());
    }

    private void awaitGrants(String scope, String... expected) {
        Supplier<List<String>> grants = () -> office.cloud().asked("/grants?scope=" + scope).orElseThrow().path("grants")
                .valueStream().map(grant -> grant.path("principal").asText() + " " + grant.path("role").asText()).toList();
        Await.until(() -> "the grants follow: " + grants.get(), Await.PATIENCE, () -> grants.get().equals(List.of(expected)));
    }

    @Test
    void theLastOwnerCannotLeave() {
        String site = newSite("Alone");
        assertTrue(ada.post(site + "/members", "who", "ada", "right", "READ").message().contains("needs an owner"));
    }

    @Test
    void whoGoesRoundTheGatewayIsNobody() throws Exception {
        String site = newSite("Walled");
        String address = "127.0.0.1:" + Pattern.compile("Tomcat started on port (\\d+)")
                .matcher(office.cloud().command("logs", office.deployment() + "/web/0", "-n", "1000").text()).results().toList()
                .getLast().group(1);
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (String header : List.of("X-MS-CLIENT-PRINCIPAL-NAME", "X-Lazuli-Assertion")) {
                assertEquals(401, http.send(HttpRequest.newBuilder(URI.create("http://" + address + site))
                        .header(header, "eyJhbGciOiJub25lIn0.eyJzdWIiOiJhZGEifQ.").build(),
                        HttpResponse.BodyHandlers.discarding()).statusCode());
            }
        }
    }

    @Test
    void aMentionReachesOnlyThoseWhoMayReadIt() {
        String site = newSite("Mentions");
        addMember(site, bob, "READ");
        String list = newList(site, "Topics");
        String row = ada.submit(list + "/rows", fieldsOf(list).getFirst(), "Quokka");
        ada.submit(row.replace("/rows/", "/items/") + "/comments", "text", "@bob and @eve: the wombat is back");

        assertTrue(bob.read("/inbox").contains("wombat"));
        assertFalse(eve.read("/inbox").contains("wombat"));
        assertTrue(bob.read("/search?q=wombat").contains("Quokka"));
        ada.submit(site + "/members/remove", "key", ada.get(site + "/members").all("name=\"key\" value=\"([^\"]+)\"").getLast());
        assertFalse((bob.read("/inbox") + bob.read("/inbox/unread") + bob.read("/")).contains("Quokka"));
    }

    @Test
    void twoEditorsOfTheStartPageLoseNothing() {
        String site = newSite("Page");
        ada.submit(site + "/edit", "version", "0", "markdown", "The **first** text");
        Visitor.Answer late = ada.post(site + "/edit", "version", "0", "markdown", "The second text");
        assertEquals(409, late.status());
        assertEquals("The **first** text", late.json().at("/newValues/theirs").asText());
        assertTrue(ada.read(site).contains("<strong>first</strong>"));
    }

    @Test
    void whatPeopleTypeStaysTextOnEveryPage() {
        String site = ada.submit("/sites", "name", MARKUP, "slug", "markup-" + UUID.randomUUID().toString().substring(0, 4));
        addMember(site, bob, "EDIT");
        ada.submit(site + "/edit", "version", "0", "markdown", MARKUP);
        String list = newList(site, MARKUP);
        String choice = addColumn(list, MARKUP, "CHOICE", "choices", MARKUP + "\n__${7*7}__");
        String row = bob.submit(list + "/rows", fieldsOf(list).getFirst(), MARKUP, choice, MARKUP);
        bob.submit(row.replace("/rows/", "/items/") + "/comments", "text", "@ada " + MARKUP);
        String board = bob.submit(list + "/views", "name", MARKUP, "query", "board=" + choice.substring(1));

        for (String page : List.of("/", "/inbox", "/search?q=" + Visitor.encoded(MARKUP), site, site + "/edit", site + "/members",
                list, list + "/design", list + "/add", board, row)) {
            String html = ada.read(page);
            assertTrue(html.contains("&lt;img src=x") && !html.contains("<img src=x"), page);
        }
    }
}
