package io.lazuli.storage.conformance.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;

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

        button("Delete database").click();
        dialog().getByLabel("to confirm").fill("ledger");
        dialogButton("Delete").click();
        assertThat(page.getByText("No databases yet")).isVisible();
    }
}
