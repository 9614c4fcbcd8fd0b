package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import io.lazuli.testing.Await;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The lists for customers. */
abstract class CustomerTests extends ImportingTests {
    private final String site = newSite("Customers");
    private final String companies = ada.submit(site + "/customers", "currency", "chf");
    private final String contacts = listNamed(site, "Contacts");

    private String add(String list, String... values) {
        List<String> fields = fieldsOf(list);
        return ada.submit(list + "/rows", IntStream.range(0, values.length).boxed()
                .flatMap(index -> Stream.of(fields.get(index), values[index])).toArray(String[]::new));
    }

    private String savedView(String list, String name) {
        return ada.get(list).all("href=\"([^\"]*)\">" + name + "<").getFirst().replace("&amp;", "&");
    }

    @Test
    void thePipelineHasSumsAndACompanyShowsTheCallsOfItsContactsAndDeals() {
        String deals = listNamed(site, "Deals");
        String company = add(companies, "Acme AG");
        String contact = add(contacts, "Grace Hopper", "Acme AG");
        String deal = add(deals, "Roof", "Offer", "Acme AG", "1000.5");
        add(deals, "Door", "Offer", "", "200");
        ada.submit(contact.replace("rows", "items") + "/comments", "kind", "CALL", "text", "Wants an offer");
        ada.submit(deal.replace("rows", "items") + "/comments", "kind", "NOTE", "text", "Offer is sent");
        ada.submit(add(contacts, "Somebody Else").replace("rows", "items") + "/comments", "kind", "NOTE", "text", "Unrelated");

        assertTrue(ada.read(savedView(deals, "Pipeline")).contains("CHF1,200.50"));
        Page page = ada.open(company);
        assertThat(page.locator("#comments li p")).hasText(new String[] {"Offer is sent", "Wants an offer"});
        assertThat(page.locator("#comments li a")).hasText(new String[] {"Roof", "Grace Hopper"});
        look(page, "company");
        assertEquals(companies, ada.submit(site + "/customers", "currency", "EUR"));
        assertFalse(ada.read(site + "/lists/new").contains("Add the lists"));
    }

    @Test
    void duplicatesAreFoundInTheListAndInTheFileAndMissingCompaniesAreMade() {
        add(companies, "Müller GmbH & Co. KG", "https://www.mueller.example/about");
        add(contacts, "Ada Byron", "", "", "ada@example.org");
        add(contacts, "Bob Meier", "", "Cook", "", "+49 (0)30 123456");
        String file = """
                Last Name,First Name,Company,Job Title,E-mail Address,Business Phone
                Lovelace,Ada,Mueller,,ADA@example.org,
                Meier,Bob,Unused Ltd,Chef,,030 / 12 34 56
                Hopper,Grace,Navy Inc.,,,
                Hopper,Grace,NAVY,Admiral,,
                """;
        Function<String, Page> confirmed = handling -> {
            Page page = ada.open(upload(contacts, file));
            page.selectOption("[name=duplicates]", handling);
            page.getByLabel("Company for Mueller").selectOption("It is Müller GmbH & Co. KG");
            page.getByLabel("Company for NAVY").selectOption(new SelectOption().setIndex(1));
            button(page, "Preview these choices").click();
            page.waitForURL(Pattern.compile("duplicates="));
            return page;
        };
        Page page = confirmed.apply("SKIP");
        assertThat(page.locator("#similar a")).hasText("It has the same mail address as “Ada Byron” in the list.");
        assertThat(page.locator("#duplicates a")).hasText(new String[] {
            "It has the same name and phone number as “Bob Meier” in the list.",
            "It has the same name and company as “Grace Hopper” earlier in the file."});
        look(page, "duplicates");
        assertEquals("Added 1 row. Found 3 duplicates. Left out 3 rows. Added 1 row to “Companies”.", importWith(page, "SKIP"));
        assertEquals(List.of("Navy Inc.", "Müller GmbH &amp; Co. KG"), titlesIn(ada, companies));

        importWith(confirmed.apply("FILL"), "FILL");
        assertEquals(List.of("Grace Hopper,Navy Inc.,Admiral,,,,,,", "Bob Meier,Unused Ltd,Cook,,'+49 (0)30 123456,,,,",
                "Ada Byron,Müller GmbH & Co. KG,,ada@example.org,,,,,"), exported(contacts).subList(1, 4));
        importWith(confirmed.apply("UPDATE"), "UPDATE");
        assertEquals("Bob Meier,Unused Ltd,Chef,,030 / 12 34 56,,,,", exported(contacts).get(2));
        assertEquals("Added 4 rows. Found 4 duplicates.", importWith(confirmed.apply("ADD"), "ADD"));
        assertEquals("Added 1 row. Found 2 duplicates. Left out 2 rows.",
                run(upload(companies, "Firma;Homepage\nNavy Corp;\nMill;mueller.example\nNew;new.example"), "similar", "SKIP"));
    }

    /** Answers for the first row, if it is only similar. Returns the report. */
    private static String importWith(Page page, String answer) {
        page.locator("#similar li select").all().forEach(select -> select.selectOption(answer));
        button(page, "Import").click();
        return page.locator("#report").textContent();
    }

    @Test
    void anUntouchedPreviewMergesNoCompanyAndDropsNoNamesake() {
        add(companies, "Bäuer GmbH");
        String file = """
                Name,Company,Mail,Address
                Eva Lang,Bauer GmbH,eva@example.org,
                Udo Kurz,Baur AG,udo@example.net,
                Udo Kurz,Baur AG,kurz@example.net,
                Michael Bauer,,,Bonn
                Michael Bauer,,,Kiel
                """;
        Page page = ada.open(upload(contacts, file));
        assertThat(page.locator("#companies b")).hasText(new String[] {"Bauer GmbH", "Baur AG"});
        button(page, "Import").click();
        assertThat(page.locator("#report")).hasText("Added 5 rows. Added 2 rows to “Companies”.");
        assertEquals(List.of("Eva Lang,Bauer GmbH,,eva@example.org,,,,,", "Udo Kurz,Baur AG,,udo@example.net,,,,,",
                "Udo Kurz,Baur AG,,kurz@example.net,,,,,", "Michael Bauer,,,,,,Bonn,,", "Michael Bauer,,,,,,Kiel,,"),
                exported(contacts).subList(1, 6).reversed());
        assertEquals("Added 0 rows. Found 5 duplicates. Left out 5 rows.", run(upload(contacts, file)));
    }

    @Test
    void aBirthdayWithoutAYearKeepsNoContactOut() {
        assertEquals("Added 1 row.", run(upload(contacts, """
                First Name,Middle Name,Last Name,Birthday,Labels,Phone 1 - Label,Phone 1 - Value
                Ada,King,Byron,--12-10,* myContacts,Mobile,0171 1234567
                """)));
        assertEquals("Added 1 row.", run(upload(contacts, "Name;Geburtstag\nBob;12.03.")));
        assertEquals(List.of("Bob,,,,,,,,Birthday: 12.03.", "Ada King Byron,,,,,0171 1234567,,,Birthday: --12-10"),
                exported(contacts).subList(1, 3));
    }

    @Test
    void vCardsGoInAndOut() {
        assertEquals("Added 1 row. Added 1 row to “Companies”.", run(upload(contacts, """
                BEGIN:VCARD
                VERSION:2.1
                N;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:M=C3=BCller;J=C3=B6rg
                ORG:Acme
                TEL;CELL:0171 1234567
                ADR;WORK:;;Weg 1;Berlin;;10115;
                BDAY:1970-01-02
                NOTE:a, b
                END:VCARD
                """)));
        List<String> rows = exported(contacts);
        assertEquals("Jörg Müller,Acme,,,,0171 1234567,\"Weg 1\n10115 Berlin\",1970-01-02,\"a, b\"", rows.getLast());
        String row = ada.get(contacts).all("href=\"([^\"]*)\">Jörg").getFirst();
        Visitor.Answer card = ada.get(row + "/vcard").succeeded();
        assertTrue(card.text().contains("\r\nN:Müller;Jörg") && card.header("Content-Disposition").startsWith("attachment"));
        assertEquals(card.text(), ada.read(contacts + "/export?format=VCARD"));
        run(upload(contacts, "a.vcf", card.body()), "duplicates", "ADD");
        assertEquals(List.of(rows.getFirst(), rows.getLast(), rows.getLast()), exported(contacts));
        assertEquals(400, ada.get(companies + "/export?format=VCARD").status());

        String other = newSite("Other");
        addMember(other, bob, "READ");
        assertEquals(List.of(404, 404, 404, 403), Stream.of(bob.get(row + "/vcard"), bob.get(row.replace(site, other) + "/vcard"),
                bob.post(site + "/customers", "currency", "EUR"), bob.post(other + "/customers", "currency", "EUR"))
                .map(Visitor.Answer::status).toList());
    }

    @Test
    void anOpenTaskRemindsItsPersonOnceForEachDate() {
        addMember(site, eve, "READ");
        String tasks = listNamed(site, "Tasks");
        assertEquals(409, ada.post(tasks + "/columns/" + fieldsOf(tasks).get(3).substring(1), "name", "Status",
                "choices", "Offen\nErledigt").status());
        String mark = "T" + UUID.randomUUID();
        LocalDate past = LocalDate.now(ZoneOffset.UTC).minusDays(2);
        add(tasks, mark + " done", past.toString(), "eve", "Done");
        add(tasks, mark + " later", past.plusDays(9).toString(), "eve");
        add(tasks, mark + " of ada", past.toString(), "ada");
        String task = add(tasks, mark + " due", past.toString(), "eve");
        assertEquals(List.of(mark + " due", mark + " later"), titlesIn(eve, savedView(tasks, "My open tasks")));
        Supplier<List<String>> told = () -> eve.get("/inbox").all("The task “" + mark + " ([^”]*)”");
        Await.until("the first reminder", () -> !told.get().isEmpty());

        String due = fieldsOf(tasks).get(1);
        ada.submit(task, due, past.plusDays(1).toString(), "was-" + due, past.toString());
        Await.until("the reminder for the new date", () -> told.get().size() > 1);
        assertEquals(List.of("due", "due"), told.get());
    }
}
