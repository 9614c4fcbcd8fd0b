package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.lazuli.testing.Await;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Work in the table of a list: its cells, and selections of rows. */
abstract class ListTableTests extends ImportingTests {

    private final String site = newSite("Tables");
    private final String list = newList(site, "Orders");
    private final String title = fieldsOf(list).getFirst();
    private final String sum = addColumn(list, "Sum", "MONEY", "currency", "EUR");
    private final String stage = addColumn(list, "Stage", "CHOICE", "choices", "Open\nSent");
    private final String paid = addColumn(list, "Paid", "CHECKBOX");

    private static Locator cell(Page page, String field, String row) {
        return page.locator("#" + field + "-" + idOf(row));
    }

    private static void press(Page page, String... keys) {
        Stream.of(keys).forEach(page.keyboard()::press);
    }

    private static void awaitSaved(Page page) {
        assertThat(page.locator(".editor")).hasCount(0);
    }

    @Test
    void cellsAreEditedByKeysAndByPointer() {
        String at = addColumn(list, "At", "TIME");
        String notes = addColumn(list, "Notes", "LONG_TEXT");
        String due = addColumn(list, "Due", "DATE");
        String door = ada.submit(list + "/rows", title, "Door", notes, "n".repeat(300));
        Page page = ada.open(list);
        page.getByLabel("Add a row").fill("Rof");
        press(page, "Enter");
        link(page, "Rof").focus();
        page.keyboard().type("Roof");
        press(page, "Tab", "7", ",", "5", "Tab", "S", "Tab", "Space", "Tab", "2", "p", "m", "Enter", "9", ".", "3", "0", "Enter");
        awaitSaved(page);
        assertThat(cell(page, at, door)).isFocused();
        assertThat(page.locator("tfoot")).containsText("€7.501 of 2");
        press(page, "1", "Escape", "ArrowRight", "F2");
        assertThat(page.locator(".editor textarea")).isFocused();
        press(page, "!");
        cell(page, stage, door).click();
        page.locator(".editor select").selectOption("Open");
        awaitSaved(page);
        cell(page, due, door).click();
        page.locator(".editor input").fill("2030-01-31");
        look(page, "table-editing");
        cell(page, paid, door).click();
        awaitSaved(page);

        assertEquals(List.of("Roof,7.5,Sent,TRUE,14:00,,", "Door,,Open,TRUE,09:30," + "n".repeat(300) + "!,2030-01-31"),
                exported(list).subList(1, 3));
        link(page, "Door").press("Enter");
        page.locator("#row").getByLabel("Paid").uncheck();
        button(page, "Save").click();
        assertThat(page.locator("#history")).containsText("Paid: Yes No");
        look(page, "row-types");
    }

    @Test
    void aCellKeepsWhatWasTypedIfItIsRefusedOrSomebodyWasFaster() {
        addMember(site, bob, "EDIT");
        String row = ada.submit(list + "/rows", title, "Roof", sum, "1");
        Page page = ada.open(list);
        cell(page, sum, row).click();
        press(page, "x", "Enter");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("is no number");
        bob.submit(row, sum, "2", "was-" + sum, "1", stage, "Sent", "was-" + stage, "");
        press(page, "Backspace", "3", "Enter");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("meanwhile set Sum to “2”");
        look(page, "table-clash");
        button(page, "Save").click();
        assertThat(page.locator("tbody")).containsText("€3.00Sent");
    }

    @Test
    void selectedRowsChangeTheirStageStartRulesAndGoThroughTheBin() {
        addMember(site, bob, "READ");
        ada.submit(site + "/rules", "list", idOf(list), "name", "Pay", "on", "CHANGED", "column", stage.substring(1),
                "operator", "IS", "value", "Sent", "column", paid.substring(1), "operator", "IS", "value", "no",
                "action", "set", "when", "ALWAYS", "target", paid.substring(1), "newValue", "ja");
        List<String> rows = Stream.of("Roof", "Door", "Wall").map(name -> ada.submit(list + "/rows", title, name)).toList();
        assertEquals(403, bob.post(list + "/selection/delete", "row", idOf(rows.getFirst())).status());
        assertFalse(bob.read(list).contains("table.js"));
        Page page = ada.open(list);
        page.getByLabel("Select Roof").check();
        page.getByLabel("Select Door").check();
        look(page, "table-selection");
        button(page, "Move").click();
        button(page, "Sent").click();
        assertThat(page.locator("tbody .tag")).hasCount(2);
        Await.until("the rule has ticked both", () -> ada.read(list).contains("2 of 3"));

        page.getByLabel("Select all on this page").check();
        button(page, "Delete").click();
        assertThat(page.locator("#count")).hasText("0 rows");
        Page bin = ada.open(list + "?bin=true");
        bin.getByLabel("Select Wall").check();
        button(bin, "Restore").click();
        assertThat(bin.locator("#count")).hasText("2 rows");
        assertEquals(409, ada.post(list + "/selection/columns/" + stage.substring(1), "stage", "Open",
                "row", idOf(rows.getFirst()), "row", idOf(rows.getLast())).status());
        assertEquals(400, ada.post(list + "/selection/delete").status());
        assertEquals("Wall,,,FALSE", exported(list).getLast());
    }

    @Test
    void aMovedRowKeepsItsCommentsAndAllItsValuesEvenWithoutItsOldList() {
        String archive = newList(site, "Archive");
        addColumn(archive, "Sum", "MONEY", "currency", "EUR", "required", "true");
        addColumn(archive, "Stage", "CHOICE", "choices", "Open");
        String after = addColumn(list, "After", "REFERENCE", "target", idOf(list));
        String row = ada.submit(list + "/rows", title, "Roof", sum, "5", stage, "Sent", paid, "x");
        String door = ada.submit(list + "/rows", title, "Door", after, "Roof");
        ada.submit(row.replace("/rows/", "/items/") + "/comments", "text", "It leaks");
        String move = list + "/selection/move";
        assertTrue(ada.post(move, "to", idOf(archive), "row", idOf(door)).message().contains("requires “Sum”"));
        assertTrue(ada.post(move, "to", idOf(archive), "row", idOf(row)).message().contains("“Door” in “Orders” refers"));
        assertEquals(404, ada.post(move, "to", idOf(newList(newSite("Other"), "Far")), "row", idOf(row)).status());
        ada.submit(list + "/columns/" + after.substring(1) + "/delete");
        assertTrue(ada.post(move, "to", idOf(archive), "row", idOf(row)).message().contains("preview"));

        Page page = ada.open(list);
        page.getByLabel("Select Roof").check();
        button(page, "Move").click();
        look(page, "rows-move");
        button(page, "Archive").click();
        assertThat(page.locator("#preview")).containsText("2 values do not fit");
        look(page, "rows-move-preview");
        page.getByLabel("only in the history").check();
        button(page, "Move 1 row").click();
        assertThat(page.locator("#count")).hasText("1 row");
        ada.submit(list + "/delete", "confirmation", "Orders");

        assertEquals("Roof,5,", exported(archive + "?q=roof").getLast());
        assertEquals(List.of("Sent", "Yes"), ada.get(row).all("<del>([^<]*)"));
        assertTrue(ada.read(row).contains("It leaks"));
    }
}
