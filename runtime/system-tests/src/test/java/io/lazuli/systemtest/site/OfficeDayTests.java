package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.SelectOption;
import io.lazuli.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A day in an office, all in the browser. Ada runs the site, and Bob works in it. Eve is a colleague who is no member, and the
 * customer has no account.
 */
abstract class OfficeDayTests extends OfficeTests {

    static final byte[] OFFER = TestLibrary.pdf("Offer for a Gewächshaus");

    /** What the day has made, by the paths of its pages. */
    String site;
    String orders;
    String order;
    String offer;
    String pipeline;

    private Page adas;
    private Page bobs;

    /** @param atNoon happens while Bob has a filled form before him */
    void live(String name, Runnable atNoon) {
        adaOpensTheSite(name);
        adaDesignsAListWithARule();
        bobUploadsAnOfferAndHisLaptopAddsToIt();
        bobOrdersAndAdaApproves(atNoon);
        bothEditOneRow();
        theCustomerGetsTheOffer();
        bobKeepsTrackOfTheCustomer();
        bobFindsWhatEveCannot();
    }

    private static String pathOf(Page page) {
        return page.url().replaceFirst("^http://[^/]*", "");
    }

    private static Locator field(Page page, String label) {
        return page.getByLabel(Pattern.compile("^\\s*" + label)).filter(new Locator.FilterOptions().setVisible(true)).first();
    }

    private static void awaitHeading(Page page, String text) {
        assertThat(page.locator("h1")).containsText(text);
        page.waitForLoadState();
    }

    private static void go(Page page, String link, String heading) {
        link(page, link).first().click();
        awaitHeading(page, heading);
    }

    private static void awaitToast(Page page, String text) {
        assertThat(page.locator("#toasts")).containsText(text);
    }

    private void adaOpensTheSite(String name) {
        adas = ada.open("/");
        button(adas, "New site").press("Enter");
        adas.keyboard().type(name + "\n");
        awaitHeading(adas, name);
        site = pathOf(adas);
        go(adas, "Edit page", "Edit the start page");
        field(adas, "Text in Markdown")
                .fill("## Welcome\n\nOrders above **€500** need an approval.\n\n- Offers are in Documents");
        button(adas, "Save").click();
        assertThat(adas.locator(".prose strong")).hasText("€500");

        go(adas, "Members", "Members");
        field(adas, "User or group").fill("group/" + office.staff());
        button(adas, "Add").click();
        assertThat(adas.locator("#members li")).hasCount(2);
        assertThat(adas.locator("#library-rights")).containsText("Members have the same rights");
        look(adas, "members");
    }

    private void adaDesignsAListWithARule() {
        go(adas, "New list", "New list");
        look(adas, "new-list");
        field(adas, "Name of the list").fill("Orders");
        button(adas, "Make the list").click();
        awaitHeading(adas, "Columns");
        orders = pathOf(adas).replace("/design", "");
        int columns = 1;
        for (String column : List.of("Sum:MONEY", "State:CHOICE", "Paper:FILE", "Remark:TEXT")) {
            Locator form = adas.locator("#new-column");
            form.locator("[name=name]").fill(column.split(":")[0]);
            form.locator("[name=type]").selectOption(column.split(":")[1]);
            if (column.endsWith("CHOICE")) {
                form.locator("[name=choices]").fill("Asked\nAllowed");
            }
            button(adas, "Add the column").click();
            assertThat(adas.locator("#columns > li")).hasCount(++columns);
            adas.waitForLoadState();
        }
        look(adas, "design");

        go(adas, "Rules", "Rules");
        adas.getByText("New rule").click();
        go(adas, "For Orders", "rule");
        adas.fill("[name=name]", "Large orders");
        button(adas, "Add a condition").click();
        adas.selectOption("[name=column]", new SelectOption().setLabel("Sum"));
        adas.selectOption("[name=operator]", "AT_LEAST");
        adas.fill("[name=value]", "500");
        button(adas, "Ask for approval").click();
        adas.selectOption("[name=who]", new SelectOption().setLabel("Ada Lovelace (ada)"));
        button(adas, "Set a value").click();
        adas.selectOption("[name=target]", new SelectOption().setLabel("State"));
        adas.fill("[name=newValue]", "Allowed");
        button(adas, "Save the rule").click();
        assertThat(adas.locator("main")).containsText("if approved, set State to “Allowed”");
        adas.navigate(office.url() + "/");
    }

    private void bobUploadsAnOfferAndHisLaptopAddsToIt() {
        bobs = bob.open(site);
        go(bobs, "Documents", "Documents");
        bobs.setInputFiles("#files", new FilePayload("Offer.pdf", "application/pdf", OFFER));
        offer = link(bobs, "Offer.pdf").getAttribute("href");

        assertEquals(201, office.drive(bob, "PUT", containerOf(site) + "/Minutes.txt", "We met at nine.").statusCode());
        assertThat(link(bobs, "Minutes.txt")).isVisible();
        assertArrayEquals(OFFER, office.drive(bob, "GET", containerOf(site) + "/Offer.pdf", "").body());
        assertEquals(403, office.drive(eve, "GET", containerOf(site) + "/Offer.pdf", "").statusCode());
    }

    private void bobOrdersAndAdaApproves(Runnable atNoon) {
        go(bobs, "Orders", "Orders");
        go(bobs, "New row", "New row");
        field(bobs, "Sum").fill("1200");
        field(bobs, "State").selectOption("Asked");
        field(bobs, "Paper").fill("offer.pdf");
        button(bobs, "Save").click();
        assertThat(bobs.getByRole(AriaRole.ALERT)).hasText("Title is required.");
        look(bobs, "new-row");
        field(bobs, "Title").fill("Glass panes");
        atNoon.run();
        button(bobs, "Save").click();
        awaitHeading(bobs, "Glass panes");
        order = pathOf(bobs);

        Locator waiting = adas.locator("#waiting a[href='" + order + "']");
        assertThat(waiting).isVisible();
        look(adas, "home");
        waiting.click();
        awaitHeading(adas, "Glass panes");
        button(adas, "Approve").click();
        assertThat(adas.locator("#approvals .tag")).hasText("Approved");
        Await.until("the rule has set the state", () -> bob.read(order).contains("The rule “Large orders”"));
    }

    private void bothEditOneRow() {
        for (Page page : List.of(adas, bobs)) {
            page.reload();
            assertThat(field(page, "State")).hasValue("Allowed");
        }
        field(adas, "Remark").fill("Deliver in May");
        field(adas, "Sum").fill("1100");
        field(bobs, "Remark").fill("Deliver in June");
        field(bobs, "Title").fill("Glass panes, tinted");
        button(adas, "Save").click();
        assertThat(adas.locator("#history")).containsText("Deliver in May");
        button(bobs, "Save").click();
        assertThat(bobs.getByRole(AriaRole.ALERT)).containsText("Remark to “Deliver in May”");
        look(bobs, "row-clash");
        button(bobs, "Save").click();
        awaitHeading(bobs, "Glass panes, tinted");
        assertThat(field(bobs, "Sum")).hasValue("1100");
        assertThat(bobs.locator("#history")).containsText("Deliver in May Deliver in June");

        field(bobs, "Comment").pressSequentially("Is June all right, @ad");
        button(bobs, "Ada Lovelace (ada)").click();
        button(bobs, "Add comment").click();
        assertThat(adas.locator("#comments")).containsText("Is June all right, @ada");
        adas.locator("#bell").click();
        assertThat(adas.locator("#inbox")).containsText("mentioned you on “Glass panes, tinted”");
        look(adas, "inbox");
    }

    private void theCustomerGetsTheOffer() {
        bobs.navigate(office.url() + offer);
        awaitHeading(bobs, "Offer.pdf");
        button(bobs, "Share").click();
        field(bobs, "Password").fill("open sesame");
        button(bobs, "Make the link").click();
        String shared = bobs.getByLabel("Address of the link").inputValue().replaceFirst("https?://[^/]*", "");

        Visitor customer = office.outsider();
        Page page = customer.open(shared);
        assertThat(page.locator("body")).not().containsText("Offer");
        field(page, "Password").fill("open sesame");
        button(page, "Open").click();
        awaitHeading(page, "Offer.pdf");
        assertArrayEquals(OFFER, contentOf(page.waitForDownload(() -> link(page, "Download").click()).path()));
        assertEquals(401, customer.get(offer + "/download").status());

        button(bobs, "Withdraw").click();
        awaitToast(bobs, "The link is withdrawn.");
        assertEquals(404, page.reload().status());
        assertEquals(List.of(), customer.faults());
    }

    private static byte[] contentOf(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void bobKeepsTrackOfTheCustomer() {
        go(bobs, "New list", "New list");
        button(bobs, "Add the lists").click();
        go(bobs, "Contacts", "Contacts");
        bobs.getByLabel("More").click();
        go(bobs, "Import a file", "Import");
        bobs.setInputFiles("[name=file]", new FilePayload("Kunden.csv", "text/csv",
                "Name;Company;E-Mail\r\nJörg Öhler;Gärtnerei Öhler;j@example.org\r\nJoerg Oehler;;J@example.org\r\n"
                        .getBytes(StandardCharsets.ISO_8859_1)));
        button(bobs, "Show the preview").click();
        assertThat(bobs.locator("#similar")).containsText("the same mail address");
        bobs.getByLabel("Line 3").selectOption("SKIP");
        bobs.locator("main button.primary").click();
        assertThat(bobs.locator("#report")).containsText("Added 1 row. Found 1 duplicate.");

        go(bobs, "Companies", "Companies");
        go(bobs, "Gärtnerei Öhler", "Gärtnerei Öhler");
        field(bobs, "Note or call").fill("Wants it before the frost");
        button(bobs, "Log call").click();
        assertThat(bobs.locator("#comments")).containsText("Wants it before the frost");
        go(bobs, "Add to Deals", "New row");
        bobs.locator("#row input").first().fill("Greenhouse");
        bobs.locator("#row [data-type=MONEY]").fill("48000");
        bobs.locator("#row select").selectOption(new SelectOption().setIndex(1));
        button(bobs, "Save").click();
        awaitHeading(bobs, "Greenhouse");

        go(bobs, "Deals", "Deals");
        link(bobs, "Pipeline").click();
        Locator lanes = bobs.locator(".lane");
        assertThat(lanes.first().locator(".sum")).hasText("€48,000.00");
        bobs.waitForLoadState();
        pipeline = pathOf(bobs);
        bobs.locator(".lane article").dragTo(lanes.nth(1));
        assertThat(lanes.nth(1).locator(".sum")).hasText("€48,000.00");
        assertThat(bobs.locator("#move form[aria-busy]")).hasCount(0);
        button(bobs, "Move Greenhouse").press("Enter");
        bobs.locator("#move").getByText("Won").press("Enter");
        assertThat(bobs.locator(".lane[data-value=Won] .sum")).hasText("€48,000.00");
        look(bobs, "pipeline");

        go(bobs, "Orders", "Orders");
        button(bobs, "Filter and sort").click();
        bobs.selectOption("[name=column]", new SelectOption().setLabel("State"));
        bobs.fill("[name=value]", "Allowed");
        look(bobs, "filter");
        button(bobs, "Apply").click();
        button(bobs, "Save view").click();
        field(bobs, "Name of the view").fill("To be sent");
        field(bobs, "Name of the view").press("Enter");
        assertThat(bobs.locator(".tabs [aria-current]")).hasText("To be sent");
        assertThat(bobs.locator("#count")).hasText("1 row");
        look(bobs, "table");
    }

    private void bobFindsWhatEveCannot() {
        Await.until("the text of the offer is read", () -> bob.read("/search?q=gewachs").contains(offer + "\""));
        bobs.keyboard().type("/GEWÄCHS\n");
        assertThat(bobs.locator("#hits li:has([href='" + offer + "']) mark")).hasText("Gewächshaus");
        look(bobs, "search");
        adas.navigate(office.url() + site);
        look(adas, "start");

        Page eves = eve.open("/search?q=gewachs");
        awaitHeading(eves, "Search");
        assertThat(eves.locator("main")).containsText("Nothing was found");
        assertEquals(404, eves.navigate(office.url() + order).status());
        look(eves, "not-found");
        for (String path : List.of(site, orders + "/export?format=CSV", offer, offer + "/download", pipeline)) {
            assertEquals(404, eve.get(path).status(), path);
        }
    }

    /** Everything that the day has made is there, once. */
    void checkTheEvening(Visitor member, Visitor stranger) {
        assertEquals(List.of("Glass panes, tinted"), titlesIn(member, orders));
        String row = member.read(order);
        Stream.of("Deliver in May", "Deliver in June", "Is June all right", "Approved", "Offer.pdf")
                .forEach(text -> assertTrue(row.contains(text), text));
        assertEquals(1, member.get(order).all("(The rule “Large orders”)").size());
        assertArrayEquals(OFFER, member.get(offer + "/download").succeeded().body());
        assertEquals(2, member.get(site + "/documents").all("class=\"name\"[^>]*>([^<]*)<").size());
        assertTrue(member.read(pipeline).contains("€48,000.00"));
        assertTrue(member.read("/search?q=gewachs").contains(offer + "\""));
        assertEquals(404, stranger.get(order).status());
    }
}
