package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.lazuli.testing.Await;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists: their values, views and history. */
abstract class ListTests extends OfficeTests {

    private final String site = newSite("Lists");
    private final String list = newList(site, "Orders");
    private final String title = fieldsOf(list).getFirst();

    private String filter(String field, String operator, String value) {
        return list + "?sort=" + title.substring(1) + "&column=" + field.substring(1) + "&operator=" + operator + "&value="
                + Visitor.encoded(value);
    }

    private List<String> sortedBy(String field) {
        return titlesIn(ada, list + "?sort=" + field.substring(1));
    }

    @Test
    void viewsFilterSortAndSumByTheTypeOfEachColumn() {
        addMember(site, bob, "EDIT");
        String sum = addColumn(list, "Sum", "MONEY", "currency", "eur");
        String due = addColumn(list, "Due", "DATE");
        String stage = addColumn(list, "Stage", "CHOICE", "choices", "Sent\nPaid");
        String owner = addColumn(list, "Owner", "PERSON");
        String after = addColumn(list, "After", "REFERENCE", "target", idOf(list));
        ada.submit(list + "/rows", title, "Zoo", sum, "9", due, "2000-12-01", stage, "paid", owner, "Bob Muller");
        ada.submit(list + "/rows", title, "Ärger", sum, "10.5", due, "2999-02-01", stage, "Sent", owner, "ada", after, "zoo");
        ada.submit(list + "/rows", title, "birne", after, "ärger");

        assertEquals(List.of("Ärger", "birne", "Zoo"), sortedBy(title));
        assertEquals(List.of("Zoo", "Ärger", "birne"), sortedBy(sum));
        assertEquals(List.of("Zoo", "Ärger", "birne"), sortedBy(due));
        assertEquals(List.of("Ärger", "Zoo", "birne"), sortedBy(stage));
        assertEquals(List.of("Ärger", "Zoo", "birne"), sortedBy(owner));
        assertEquals(List.of("birne", "Ärger", "Zoo"), sortedBy(after));
        assertEquals(List.of("Ärger"), titlesIn(ada, filter(title, "CONTAINS", "äRG")));
        assertEquals(List.of("Ärger"), titlesIn(ada, filter(title, "CONTAINS", "Aerg")));
        assertEquals(List.of("Zoo"), titlesIn(ada, list + "?q=" + Visitor.encoded("MÜLL")));
        assertEquals(List.of(), titlesIn(ada, filter(title, "CONTAINS", "%")));
        assertEquals(List.of("Ärger"), titlesIn(ada, filter(sum, "AT_LEAST", "10")));
        assertEquals(List.of("Zoo"), titlesIn(ada, filter(due, "AT_MOST", "today")));
        assertEquals(List.of("Ärger", "birne"), titlesIn(ada, filter(stage, "IS_NOT", "Paid")));
        assertEquals(List.of("birne"), titlesIn(ada, filter(sum, "IS_EMPTY", "")));
        assertEquals(List.of("Zoo"), titlesIn(bob, filter(owner, "IS", "me")));
        assertTrue(ada.read(list).contains("€19.50") && bob.read("/search?q=zoo&in=" + idOf(site)).contains("9 EUR"));
        assertEquals(List.of("€10.50", "€9.00", "€0.00"), ada.get(list + "?board=" + stage.substring(1)).all("\"sum\">([^<]+)"));

        String saved = ada.submit(list + "/views", "name", "Large", "query", filter(sum, "AT_LEAST", "10").split("\\?")[1]);
        assertTrue(bob.read(saved).contains(">Large</a>"));
        ada.submit(list + "/columns/" + sum.substring(1) + "/delete");
        assertTrue(bob.read(saved).contains("a column that was removed"));
        Await.until("the search forgets the column", () -> !bob.read("/search?q=zoo&in=" + idOf(site)).contains("EUR"));
        ada.submit(site + "/members/remove", "key", ada.get(site + "/members").all("name=\"key\" value=\"([^\"]+)").getLast());
        assertEquals(List.of("Zoo"), titlesIn(ada, filter(owner, "IS", "bob")));
    }

    @Test
    void aValueThatDoesNotFitIsRefusedWithItsField() {
        String count = addColumn(list, "Count", "NUMBER", "required", "true");
        String owner = addColumn(list, "Owner", "PERSON");
        assertEquals("Count is required.", ada.post(list + "/rows", title, "One").message());
        assertEquals(count, ada.post(list + "/rows", title, "One", count, "many").json().path("field").asText());
        assertEquals("Owner: “eve” is no member of this site.",
                ada.post(list + "/rows", title, "One", count, "1", owner, "eve").message());
        assertTrue(ada.post(list + "/rows", title, "x".repeat(501), count, "1").message().contains("500 characters"));
        ada.submit(list + "/rows", title, " One\0\n two ", count, "1");
        assertEquals(List.of("One two"), titlesIn(ada, list));
    }

    @Test
    void aTypedNumberKeepsItsValueOrThePageAsks() {
        String sum = addColumn(list, "Sum", "MONEY", "currency", "EUR");
        String weight = addColumn(list, "Weight", "NUMBER");
        String row = ada.submit(list + "/rows", title, "Roof", weight, "0,5");
        Page page = ada.open(row);
        page.getByLabel("Sum").pressSequentially("112,50");
        page.getByLabel("Weight").fill("1.234");
        page.getByLabel("Weight").press("Enter");
        assertThat(page.getByLabel("Weight"))
                .hasJSProperty("validationMessage", "“1.234” can be read in two ways. Write 1234 or 1.2340.");
        page.getByLabel("Weight").fill("1.2340");
        page.getByLabel("Weight").press("Enter");
        assertThat(page.getByLabel("Sum")).hasValue("112.5");
        assertEquals(List.of("Roof"), titlesIn(ada, filter(sum, "IS", "112,50 €")));
        assertEquals(List.of("Roof"), titlesIn(ada, filter(weight, "IS", "1.234")));
        assertEquals("Sum: “1.000” can be read in two ways. Write 1000 or 1.",
                ada.post(row, sum, "1.000", "was-" + sum, "112.5").message());

        Page view = ada.open(list);
        button(view, "Filter and sort").click();
        view.locator(".clause [name=column]").first().selectOption("Weight");
        Locator value = view.locator(".clause [name=value]").first();
        value.fill("1.000");
        value.press("Enter");
        assertThat(value).hasJSProperty("validationMessage", "“1.000” can be read in two ways. Write 1000 or 1.");
    }

    @Test
    void theSearchFindsAnUmlautInEachSpelling() {
        List<String> names = List.of("Mueller", "Müller", "Muller");
        names.forEach(name -> ada.submit(list + "/rows", title, name));
        assertEquals(names.reversed(), titlesIn(ada, list + "?q=Mueller"));
        assertEquals(names.reversed(), titlesIn(ada, list + "?q=" + Visitor.encoded("Müller")));
        assertEquals(List.of("Mueller", "Muller", "Müller"),
                ada.get("/search?q=Mueller&in=" + idOf(site)).all("/rows/\\d+\"[^M]*(M[^<]*ller)<"));
    }

    @Test
    void manyWhoEditOneRowAtOnceLoseNothing() {
        List<String> fields = IntStream.range(0, 6).mapToObj(number -> addColumn(list, "Field " + number, "TEXT")).toList();
        String row = ada.submit(list + "/rows", title, "Shared");
        try (ExecutorService editors = Executors.newVirtualThreadPerTaskExecutor()) {
            fields.forEach(field -> editors.execute(() -> ada.submit(row, field, "set " + field, "was-" + field, "")));
            List<CompletableFuture<Integer>> rivals = Stream.of("Left", "Right").map(name ->
                    CompletableFuture.supplyAsync(() -> ada.post(row, title, name, "was-" + title, "Shared").status(), editors))
                    .toList();
            assertEquals(List.of(200, 409), rivals.stream().map(CompletableFuture::join).sorted().toList());
        }
        assertEquals(fields.stream().map(field -> "set " + field).toList(),
                ada.get(row).all("name=\"c\\d+\" value=\"(set c\\d+)\""));
    }

    @Test
    void aFormThatComesTwiceCountsOnce() {
        String key = UUID.randomUUID().toString();
        List<String> answers = Stream.generate(() -> ada.send("POST", list + "/rows", Visitor.form(title, "Once"),
                "Content-Type", "application/x-www-form-urlencoded", "Idempotency-Key", key).succeeded().text()).limit(2)
                .toList();
        assertEquals(answers.getFirst(), answers.getLast());
        assertEquals(List.of("Once"), titlesIn(ada, list));
    }

    @Test
    void aDeletedRowWaitsInTheBinUntilAnOwnerErasesIt() {
        String row = ada.submit(list + "/rows", title, "Platypus");
        ada.submit(row + "/delete");
        assertEquals(List.of(), titlesIn(ada, list));
        assertFalse(ada.read("/search?q=platyp").contains("Platypus"));
        assertEquals(409, ada.post(row, title, "Other", "was-" + title, "Platypus").status());
        assertEquals(List.of("Platypus"), titlesIn(ada, list + "?bin=true"));
        ada.submit(row + "/restore");
        assertTrue(ada.read("/search?q=platyp").contains("Platypus"));

        ada.submit(row + "/delete");
        ada.submit(row + "/erase");
        assertEquals(404, ada.get(row).status());
        assertFalse(ada.read(site).contains("Platypus"));
        ada.submit(list + "/delete", "confirmation", "Orders");
        assertEquals(404, ada.get(list).status());
    }
}
