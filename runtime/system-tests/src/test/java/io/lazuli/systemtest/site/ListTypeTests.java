package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.LongForm;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checkboxes, percents and times, and changes of a column's type. */
abstract class ListTypeTests extends ImportingTests {

    private final String site = newSite("Types");
    private final String list = newList(site, "Orders");
    private final String title = fieldsOf(list).getFirst();
    private final String rate = addColumn(list, "Rate", "TEXT");

    private static String filter(String field, String operator, String value) {
        return "column=" + field.substring(1) + "&operator=" + operator + "&value=" + Visitor.encoded(value);
    }

    private List<String> titles(String query) {
        return titlesIn(ada, list + "?" + query);
    }

    /** The page that changes the type of the second column. */
    private String typePage() {
        return list + "/columns/" + fieldsOf(list).get(1).substring(1) + "/type";
    }

    private void changeTo(String type) {
        String page = typePage();
        String consent = ada.get(page + "?type=" + type + "&target=" + idOf(list)).succeeded()
                .all("name=\"consent\"[^>]*value=\"(\\w+)").getFirst();
        ada.submit(page, "type", type, "target", idOf(list), "consent", consent);
    }

    private void sql(String statement) {
        office.cloud().command("database", "query", office.deployment(), statement);
    }

    @Test
    void viewsSearchesAndImportsKnowCheckboxesPercentsAndTimes() {
        String share = addColumn(list, "Share", "PERCENT");
        String at = addColumn(list, "At", "TIME");
        String paid = addColumn(list, "Paid", "CHECKBOX", "required", "true");
        run(upload(list, "Title;Share;At;Paid\nRoof;9 %;9.30;\nDoor;12,5 %;2 pm;ja"));

        for (String field : List.of(share, at, paid)) {
            assertEquals(List.of("Roof", "Door"), titles("sort=" + field.substring(1)));
        }
        for (String query : List.of(filter(share, "AT_LEAST", "10%"), filter(at, "AT_LEAST", "10"), filter(paid, "IS", "x"),
                filter(paid, "IS_NOT", "no"), "q=paid", "q=14:00", "q=12.5")) {
            assertEquals(List.of("Door"), titles(query), query);
        }
        assertEquals(List.of("No", "Yes"), ada.get(list + "?board=" + paid.substring(1)).all("<h2 class=\"tag[^>]*>(\\w+)"));
        run(upload(list, "Title;Paid\nDoor;FALSE"), "duplicates", "UPDATE");
        assertEquals(List.of("Door", "Roof"), titles(filter(paid, "IS", "no")));
    }

    @Test
    void aNewTypeLosesOnlyWhatThePreviewHasShownAndTheHistoryKeepsThat() {
        ada.submit(list + "/rows", title, "Roof", rate, "12,5 %");
        String door = ada.submit(list + "/rows", title, "Door", rate, "ask Bob");
        ada.submit(list + "/views", "name", "Eighth", "query", filter(rate, "IS", "12,5 %"));
        ada.submit(list + "/views", "name", "Unclear", "query", filter(rate, "CONTAINS", "ask"));
        Page page = ada.open(list + "/design");
        button(page, "Change Rate").click();
        look(page, "column-dialog");
        link(page, "Change the type").click();
        page.getByLabel("New type").selectOption("PERCENT");
        button(page, "Show the preview").click();
        assertThat(page.locator("#preview")).containsText("The view “Unclear” has a filter");
        look(page, "type-preview");

        ada.submit(door, rate, "ask Eve", "was-" + rate, "ask Bob");
        page.getByLabel("only in the history").check();
        button(page, "Change the type").click();
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Nothing was changed");
        page.reload();
        String wall = ada.submit(list + "/rows", title, "Wall", rate, "7");
        ada.submit(wall + "/delete");
        page.getByLabel("only in the history").check();
        button(page, "Change the type").click();
        link(page, "Eighth").click();
        assertThat(page.locator("tbody")).hasText("Roof12.5%");

        ada.submit(wall + "/restore");
        assertEquals(List.of("Title,Rate", "Wall,7%", "Door,", "Roof,12.5%"), exported(list));
        assertTrue(ada.post(door, rate, "5", "was-" + rate, "ask Eve").message().contains("columns of this row have changed"));
        String staleWrite = "insert into row_changes (row_id, deed, actor_name, before, after) values (" + idOf(door)
                + ", 'CHANGED', '', '{}', '{\"" + rate.substring(1) + "\": \"5\"}')";
        assertTrue(office.cloud().run("database", "query", office.deployment(), staleWrite).error().contains("another type"));
        changeTo("TEXT");
        assertEquals(List.of("ask Eve", "ask Bob"), ada.get(door).all("<del>([^<]*)"));
    }

    @Test
    void namesBecomePeopleRowsAndChoices() {
        ada.submit(list + "/rows", title, "Ada Lovelace", rate, "ada");
        ada.submit(list + "/rows", title, "Other", rate, "nobody");
        changeTo("PERSON");
        changeTo("REFERENCE");
        assertEquals(List.of("Title,Rate", "Other,", "Ada Lovelace,Ada Lovelace"), exported(list));
        assertTrue(ada.read(typePage() + "?type=CHOICE").contains(">Ada Lovelace</textarea>"));
        assertEquals(409, ada.post(list + "/columns/" + title.substring(1) + "/type", "type", "NUMBER").status());
    }

    @Test
    void aRuleAndItsWaitingWorkFollowTheNewType() {
        addMember(site, bob, "EDIT");
        String boss = addColumn(list, "Boss", "PERSON");
        ada.submit(site + "/rules", "list", idOf(list), "name", "Check", "on", "EITHER", "column", rate.substring(1),
                "operator", "IS", "value", "5%", "action", "ask", "when", "ALWAYS", "who", "column:" + boss.substring(1),
                "deadline", "3", "deadlineUnit", "DAYS", "reminder", "", "reminderUnit", "DAYS",
                "action", "set", "when", "APPROVED", "target", rate.substring(1), "newValue", "6,5");
        String row = bob.submit(list + "/rows", title, "Roof", rate, "5%", boss, "ada");
        String approval = awaitApproval(row);
        // The change of a deleted row waits until the row is back.
        String waiting = bob.submit(list + "/rows", title, "Door", boss, "ada");
        bob.submit(waiting + "/delete");
        sql("""
                insert into item_events (site_id, list_id, item_id, kind, actor_id, actor_name, before, after, path)
                select site_id, %s, id, 'ADDED', '', '', '{}', '{"%s": "5%%"}', '' from items where id = %s"""
                .formatted(idOf(list), rate.substring(1), idOf(waiting)));
        assertTrue(bob.post(list + "/selection/move", "to", idOf(newList(site, "Away")), "row", idOf(row)).message()
                .contains("waits for an approval"));
        assertEquals(403, bob.post(typePage(), "type", "PERCENT").status());
        assertTrue(ada.post(typePage(), "type", "DATE").message().contains("“Check” has a condition"));

        changeTo("PERCENT");

        assertFalse(ada.read(row).contains("has changed since"));
        ada.submit(approval, "answer", "APPROVE", "shown", ada.get(row).all("data-version=\"([^\"]*)\"").getFirst());
        Await.until("the run sets the new column", () -> ada.read(list).contains(">6.5%<"));
        bob.submit(waiting + "/restore");
        awaitApproval(waiting);
    }

    private String awaitApproval(String row) {
        String form = "action=\"([^\"]*/approvals/\\d+)\"";
        Await.until("Ada is asked", () -> !ada.get(row).all(form).isEmpty());
        return ada.get(row).all(form).getFirst();
    }

    @Test
    void aLongListIsConvertedOnceAlthoughTheFirstTryBreaksAtItsLastRow() {
        int count = LongForm.choose(1_000, 100_000);
        int perFile = Math.min(count, 20_000);
        for (int start = 0; start < count; start += perFile) {
            run(upload(list, IntStream.range(start, start + perFile).mapToObj(number -> "Row " + number + ";" + number + ",5 %")
                    .collect(Collectors.joining("\n", "Title;Rate\n", ""))));
        }
        String first = ada.get(list + "?sort=" + title.substring(1)).all("href=\"([^\"]*/rows/\\d+)").getFirst();
        String last = ada.submit(list + "/rows", title, "Last", rate, "none");
        sql("""
                create sequence tries;
                create function break_once() returns trigger language plpgsql as $$ begin
                    if nextval('tries') = 1 then perform pg_terminate_backend(pg_backend_pid()); end if;
                    return new;
                end $$;
                create trigger broken before update on list_rows for each row when (new.id = %s)
                    execute function break_once()""".formatted(idOf(last)));

        changeTo("PERCENT");

        sql("drop function break_once cascade; drop sequence tries");
        assertEquals(count, exported(list).stream().filter(line -> line.matches("Row (\\d+),\\1\\.5%")).count());
        assertEquals(List.of("0,5 %"), ada.get(first).all("<del>([^<]*)"));
        assertEquals(List.of("none"), ada.get(last).all("<del>([^<]*)"));
    }
}
