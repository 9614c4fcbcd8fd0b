package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Import and export of lists. */
abstract class SheetTests extends ImportingTests {
    private final String site = newSite("Sheets");

    @Test
    void aFileOfAGermanExcelBecomesAListInTheBrowser() {
        Page page = ada.open(site + "/lists/new");
        look(page, "new-list");
        page.setInputFiles("[name=file]", new FilePayload("Aufträge.csv", "text/csv", """
                Aufträge 2030;;;;
                ;;;;
                Kunde;PLZ;Betrag;Termin;Intern
                Müller;01067;1.234,50 €;01/02/2030;a
                <script>alert(1)</script>;10115;(7,00 €);03/04/2030;b
                ;80331;5 €;05/06/2030;c
                """.getBytes(Charset.forName("windows-1252"))));
        button(page, "Show the preview").click();
        assertThat(page.locator("#notes")).containsText("leaves out 1 line above the headings");
        page.selectOption("[name=title]", "Kunde");
        page.getByLabel("How to read Termin").selectOption("MONTH_FIRST");
        page.getByLabel("Type of Intern").selectOption("NONE");
        page.getByLabel("Name for Kunde").fill("Name");
        button(page, "Update the preview").click();
        assertThat(page.locator("#sample tbody tr").first().locator("td"))
                .hasText(new String[] {"Müller", "01067", "€1,234.50", "2 Jan 2030"});
        assertThat(page.locator("#faults")).containsText(Pattern.compile("Line 6\\s+Name is required"));
        look(page, "preview");
        page.check("[name=leaveOut]");
        button(page, "Import").click();
        assertThat(page.locator("#report")).hasText("Added 2 rows. Left out 1 row.");
        look(page, "report");

        assertEquals(List.of("Name,PLZ,Betrag,Termin", "<script>alert(1)</script>,10115,-7,2030-03-04",
                "Müller,01067,1234.5,2030-01-02"), exported(listNamed(site, "Aufträge")));
    }

    @Test
    void anExportGivesTheSameValuesAgainInEachFormat() {
        String firms = newList(site, "Firms");
        run(upload(firms, "Title\nTwin\nTwin\nSingle"));
        String twin = "Twin (#" + ada.get(firms).all("/rows/(\\d+)\">Twin").getFirst() + ")";
        Function<String, String> design = name -> {
            String list = newList(site, name);
            addColumn(list, "Notes", "LONG_TEXT");
            addColumn(list, "Weight", "NUMBER");
            addColumn(list, "Price", "MONEY", "currency", "USD");
            addColumn(list, "Day", "DATE");
            addColumn(list, "State", "CHOICE", "choices", "-open\ndone");
            addColumn(list, "Who", "PERSON");
            addColumn(list, "Firm", "REFERENCE", "target", firms.replaceAll(".*/", ""));
            return list;
        };
        String list = design.apply("Source");
        List<String> fields = fieldsOf(list);
        for (List<String> row
                : List.of(List.of("=1+1", "a;b,\"c\"\n😀 _x0041_", "1.234", "-1234.5", "1850-01-02", "-open", "ada", twin),
                List.of("'=x", "", "-123456789012345.12345", "0", "2030-01-02", "done", "", "single"),
                List.of("007", "@home", "", "", "", "", "", ""))) {
            ada.submit(list + "/rows", IntStream.range(0, row.size()).boxed()
                    .flatMap(index -> Stream.of(fields.get(index), row.get(index))).toArray(String[]::new));
        }
        List<String> original = exported(list);
        assertEquals(List.of("007", "''=x", "'=1+1"), original.stream().skip(1).map(line -> line.split(",")[0]).toList());
        assertTrue(original.getLast().endsWith(twin) && original.get(2).endsWith(",Single"), original::toString);

        for (String format : List.of("XLSX", "CSV", "CSV_SEMICOLONS")) {
            String copy = design.apply(format);
            assertEquals("Added 3 rows.",
                    run(upload(copy, "file", ada.get(list + "/export?format=" + format).succeeded().body())));
            assertEquals(Set.copyOf(original), Set.copyOf(exported(copy)), format);
        }
        assertEquals(List.of(original.getFirst(), original.get(2)),
                exported(list + "?column=" + fields.get(5).substring(1) + "&operator=IS&value=done"));
    }

    @Test
    void rowsWithFaultsAreLeftOutOnlyWithConsentAndAnImportHappensOnce() {
        String list = newList(site, "Orders");
        addColumn(list, "Größe", "MONEY", "currency", "EUR");
        String preview = upload(list, "TITLE,grosse\nGood,1.50\nWord,many\nDollars,$2\nMoved,1,5\n");
        Visitor.Answer refused = ada.post(preview, "leaveOut", "2");
        assertEquals(409, refused.status());
        assertTrue(refused.message().contains("Line 3: Größe: “many” is no number"), refused.message());
        assertEquals(List.of(), titlesIn(ada, list));

        assertEquals("Added 1 row. Left out 3 rows.", run(preview, "leaveOut", "3"));
        assertEquals("Added 1 row. Left out 3 rows.", run(preview, "leaveOut", "3"));
        assertEquals(List.of("Good"), titlesIn(ada, list));
        assertEquals(List.of("Word", "Dollars", "Moved"), ada.get(preview + "/left-out").all("\n(\\w+),"));
    }

    @Test
    void anImportGuessesNoRowAndNoNotation() {
        String list = newList(site, "Trips");
        addColumn(list, "Day", "DATE");
        addColumn(list, "After", "REFERENCE", "target", list.replaceAll(".*/", ""));
        run(upload(list, "Title\nFlight\nFlight\nTrain"));
        String id = " (#" + ada.get(list).all("/rows/(\\d+)\">Flight").getFirst() + ")";
        String preview = upload(list, "Title,Day,After\nFlight,,\nTrain,01/02/2030,Flight" + id + "\nBus,,Ship" + id);
        assertTrue(ada.post(preview, "leaveOut", "2").message().contains("“Day” can be read in two ways"));
        assertEquals("Added 0 rows. Changed 1 row. Found 1 duplicate. Left out 2 rows.",
                run(preview, "leaveOut", "2", "duplicates", "UPDATE", "read1", "DAY_FIRST"));
        String leftOut = ada.read(preview + "/left-out");
        assertTrue(leftOut.contains("Several rows of the list") && leftOut.contains("is no row of its list"), leftOut);
        assertEquals("Train,2030-02-01,Flight" + id, exported(list).get(1));
    }

    @Test
    void aValueIsRoundedOrReadOneOfTwoWaysOnlyIfThePersonSaysSo() {
        String list = newList(site, "Orders");
        addColumn(list, "Price", "MONEY", "currency", "EUR");
        addColumn(list, "Weight", "NUMBER");
        String preview = upload(list, "Title;Price;Weight\nFuel;0,1799;1.500");
        assertTrue(ada.post(preview, "read2", "COMMA").message().contains("“0,1799” becomes 0.18"));
        Page page = ada.open(preview);
        assertThat(page.locator("#import :invalid")).hasCount(2);
        assertThat(page.locator("#losses")).containsText("“Price” rounds its amounts to 2 decimals");
        look(page, "losses");
        page.getByLabel("How to read Weight").selectOption("COMMA");
        page.getByLabel("Import with these changes").check();
        button(page, "Import").click();
        assertThat(page.locator("#report")).hasText("Added 1 row.");
        assertEquals("Fuel,0.18,1500", exported(list).getLast());
    }

    @Test
    void aMemberWithOtherAccentsIsTakenOnlyIfThePersonSaysSo() {
        addMember(site, bob, "EDIT");
        String list = newList(site, "Orders");
        addColumn(list, "Owner", "PERSON");
        String refused = ada.post(upload(list, "Title,Owner\nFuel,Bob Muller")).message();
        assertTrue(refused.contains("“Bob Muller” becomes Bob Müller"), refused);
        assertEquals("Added 1 row.", run(upload(list, "Title,Owner\nFuel,bob müller")));
    }

    @Test
    void aRepeatBesideTheFirstTryEndsWithTheReportAndAddsNothing() {
        String list = newList(site, "Orders");
        String preview = upload(list, "Title\n" + "Row\n".repeat(500));
        String key = UUID.randomUUID().toString();
        Supplier<String> attempt = () ->
                ada.send("POST", preview, new byte[0], "Idempotency-Key", key).succeeded().json().path("location").asText();
        CompletableFuture<String> other = CompletableFuture.supplyAsync(attempt);
        assertEquals(List.of(preview, preview), List.of(attempt.get(), other.join()));
        assertTrue(ada.read(preview).contains("Added 500 rows."));
        assertEquals(501, exported(list).size());
    }

    @Test
    void thousandsOfRowsAreAddedAndUpdatedByTheirTitles() {
        int count = 2_100;
        Function<String, String> file = note ->
                IntStream.range(0, count).mapToObj(number -> "Row " + number + "," + note + number)
                .collect(Collectors.joining("\n", "Title,Note\n", ""));
        String rows = String.format(Locale.US, "%,d", count);
        assertEquals("Added " + rows + " rows.", run(upload(site, file.apply("old"))));
        String list = listNamed(site, "Data");
        assertEquals("Added 0 rows. Changed " + rows + " rows. Found " + rows + " duplicates.",
                run(upload(list, file.apply("new")), "duplicates", "UPDATE"));
        assertEquals(List.of("Row 2099"), titlesIn(ada, list + "?q=new2099&column=" + fieldsOf(list).getLast().substring(1)
                + "&operator=IS&value=NEW2099"));

        byte[] workbook = ada.get(list + "/export?format=XLSX").succeeded().body();
        assertEquals("Added " + rows + " rows.", run(upload(site, "Copy.xlsx", workbook)));
        assertEquals(Set.copyOf(exported(list)), Set.copyOf(exported(listNamed(site, "Copy"))));
    }

    @Test
    void aFileBeyondTheLimitsIsRefusedWithTheLimit() {
        assertEquals("This form takes a file of up to 20 MB.", send(ada, site, "a.csv", new byte[(20 << 20) + 1]).message());
        assertEquals("An import can have 30,000 rows. Split the file.",
                send(ada, site, "a.csv", "a\n".repeat(31_000).getBytes(StandardCharsets.UTF_8)).message());
    }

    @Test
    void readersExportAndAnUploadIsOnlyForItsSender() {
        String list = newList(site, "Orders");
        String done = upload(list, "Title\nA");
        run(done);
        String waiting = upload(list, "Title\nB");
        byte[] file = "Title\nC".getBytes(StandardCharsets.UTF_8);
        Function<String, List<Integer>> withUploads = at -> Stream.of(bob.get(waiting.replace(site, at)),
                bob.post(waiting.replace(site, at)), bob.post(waiting.replace(site, at) + "/delete"),
                bob.get(done.replace(site, at) + "/left-out")).map(Visitor.Answer::status).distinct().toList();
        Function<String, List<Integer>> withList = at -> Stream.of(bob.get(list.replace(site, at) + "/export?format=CSV"),
                bob.get(list.replace(site, at).replace("/lists/", "/imports/new?list=")),
                send(bob, list.replace(site, at), "a.csv", file)).map(Visitor.Answer::status).toList();

        String other = newSite("Other");
        addMember(other, bob, "OWN");
        for (String at : List.of(site, other)) {
            assertEquals(List.of(404), withUploads.apply(at));
            assertEquals(List.of(404, 404, 404), withList.apply(at));
        }
        assertEquals(404, ada.get(waiting.replace(site, other)).status());
        addMember(site, bob, "READ");
        assertEquals(List.of(403), withUploads.apply(site));
        assertEquals(List.of(200, 403, 403), withList.apply(site));
        addMember(site, bob, "EDIT");
        assertEquals(List.of(404), withUploads.apply(site));
        assertEquals(List.of(200, 200, 200), withList.apply(site));

        assertEquals(list, ada.submit(waiting + "/delete"));
        assertEquals(404, ada.post(waiting).status());
    }
}
