package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.options.AriaRole;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The console for somebody who signs in at the cloud's issuer. */
abstract class ConsoleSignInTests extends ConsoleTests {

    private static final String PASSWORD = "the password of an orchard's keeper";

    @Test
    void aUserSignsInAtTheIssuerFromAnotherSiteAndOutThere() {
        api("PUT", "/projects/orchard?sandbox=false", null);
        api("PUT", "/users/keeper", Map.of("displayName", "Kim <b>Keeper</b>", "password", PASSWORD));
        api("POST", "/grants", Map.of("principal", "user/keeper", "role", "owner", "scope", "project/orchard"));
        // The issuer is at 127.0.0.1, so the way back comes from another site.
        String console = origin.replace("127.0.0.1", "localhost");
        page.navigate(console + "/?code=outdated");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("did not begin in this browser");
        page.navigate(console + "/#/tokens");
        button("Continue with your account").click();
        page.locator("input[name=username]").fill("keeper");
        page.locator("input[name=password]").fill(PASSWORD);
        page.locator("button[type=submit]").click();
        assertThat(heading()).hasText("Tokens");
        assertEquals(console + "/#/tokens", page.url());
        assertThat(page.locator(".whoami")).containsText("Kim <b>Keeper</b>");

        grantAndTakeAwayADataRole();
        page.locator(".menu").getByText("Devices").click();
        button("Add a device").click();
        dialog().getByLabel("Name").fill("tablet");
        dialogButton("Make a password").click();
        dialogButton("Done").click();
        assertThat(row("tablet")).containsText("by user/keeper");

        button("Sign out").click();
        button("Continue with your account").click();
        assertThat(page.locator("input[name=username]")).isVisible();
        complaints.removeIf(complaint -> complaint.startsWith("asked for " + console));
        api("DELETE", "/users/keeper", null);
        api("DELETE", "/projects/orchard", null);
    }

    private void grantAndTakeAwayADataRole() {
        button("Grant a role").click();
        dialog().getByLabel("Who").fill("user/keeper");
        dialog().getByLabel("Role").selectOption("blob-data-reader");
        dialog().getByLabel("Only this container").fill("apples");
        dialogButton("Grant").click();
        closeTheWarningThatTeamsAreNotKeptApart();
        button("Take away blob-data-reader of account orchard, container apples from user/keeper").click();
        dialogButton("Take away").click();
        assertThat(row("apples")).hasCount(0);
    }
}
