package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.lazuli.testsupport.LongForm;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The console's area of SQL databases. */
abstract class DatabaseTests extends ConsoleTests {

    @Test
    void aDatabaseIsCreatedShowsItsPasswordOnlyOnRequestAndIsDeletedByItsName() {
        open("/databases");
        button("New database").first().click();
        dialog().getByLabel("Name").fill("ledger");
        dialogButton("Create").click();
        assertThat(heading()).hasText("ledger");
        assertThat(row("Primary")).hasCount(1);

        String password = api("GET", "/databases/ledger/password", null).get("password").asText();
        assertFalse(page.content().contains(password));
        button("Show URL").click();
        assertThat(page.locator("main")).containsText("postgresql://ledger_a:" + password + "@");

        button("Roll password").click();
        dialogButton("Roll password").click();
        assertThat(page.locator("main")).containsText("ledger_b");
        assertFalse(page.content().contains(password));

        signInWith(api("PUT", "/tokens/ledger-reader", Map.of("role", "reader", "scope", "database/ledger"))
                .get("secret").asText());
        assertThat(page.getByText("Only an owner sees the password.")).isVisible();
        for (String action : List.of("Show URL", "Roll password", "Switch over", "Delete database", "Restore", "Copy")) {
            assertThat(button(action)).hasCount(0);
        }
        assertThat(link("SQL")).hasCount(0);
        signInWith(TOKEN);
        api("DELETE", "/tokens/ledger-reader", null);

        button("Delete database").click();
        confirm("Delete", "ledger");
        assertThat(page.getByText("No databases yet")).isVisible();
    }

    @Test
    void aDatabaseIsRestoredToATypedTimeAndItsArchiveStaysUntilItIsPurged() {
        cloud.command("database", "create", "diary");
        open("/databases/diary");
        assertThat(page.getByLabel("Times that can be restored")).isVisible();
        sql("diary", "create table pages as select 'early' as word");
        OffsetDateTime between = OffsetDateTime.now(ZoneOffset.ofHours(-5)).plusNanos(1_000_000);
        sql("diary", "insert into pages values ('late')");

        button("Restore").click();
        Locator time = dialog().locator("[name=time]");
        time.fill("2001-01-01 00:00");
        assertThat(dialog()).containsText("The archive begins later.");
        dialogButton("Restore").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).not().isEmpty();
        time.fill(between.toString());
        assertMakes("Restore", "diary-before", "early");
        if (LongForm.isOn()) {
            open("/databases/diary");
            button("Copy").click();
            assertMakes("Copy", "diary-copy", "early", "late");
        }

        open("/databases/diary");
        button("Delete database").click();
        assertThat(dialog()).containsText("Its archive stays");
        confirm("Delete", "diary");
        assertThat(button("Restore diary")).isVisible();
        if (LongForm.isOn()) {
            button("Restore diary").click();
            time.fill(between.toString());
            assertMakes("Restore", "diary-again", "early");
            open("/databases");
        }
        button("Purge diary").click();
        confirm("Purge", "diary");
        assertThat(row("diary")).hasCount(0);
    }

    private void assertMakes(String action, String name, String... words) {
        dialog().getByLabel("Name of the new database").fill(name);
        dialogButton(action).click();
        assertThat(heading()).hasText(name);
        assertEquals(List.of(words), sql(name, "select * from pages order by 1").lines().skip(1).toList());
        cloud.command("database", "delete", name, "--yes", "--purge");
    }

    private String sql(String database, String statement) {
        return cloud.command("database", "query", database, statement, "--csv").text();
    }

    private void confirm(String action, String name) {
        dialog().getByLabel("to confirm").fill(name);
        dialogButton(action).click();
    }

    private void signInWith(String token) {
        button("Sign out").click();
        page.getByLabel("Token").and(page.locator("input")).fill(token);
        page.keyboard().press("Enter");
        assertThat(heading()).hasText("ledger");
    }
}
