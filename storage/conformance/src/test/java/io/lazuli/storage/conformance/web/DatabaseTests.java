package io.lazuli.storage.conformance.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;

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
        for (String action : List.of("Show URL", "Roll password", "Switch over", "Delete database")) {
            assertThat(button(action)).hasCount(0);
        }
        signInWith(TOKEN);
        api("DELETE", "/tokens/ledger-reader", null);

        button("Delete database").click();
        dialog().getByLabel("to confirm").fill("ledger");
        dialogButton("Delete").click();
        assertThat(page.getByText("No databases yet")).isVisible();
    }

    private void signInWith(String token) {
        button("Sign out").click();
        page.getByLabel("Token").and(page.locator("input")).fill(token);
        page.keyboard().press("Enter");
        assertThat(heading()).hasText("ledger");
    }
}
