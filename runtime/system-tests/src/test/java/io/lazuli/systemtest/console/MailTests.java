package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ScreenshotAnimations;
import io.lazuli.testsupport.MailServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The mail server in the console, and the pages of a forgotten password. */
abstract class MailTests extends ConsoleTests {

    private static final String ADDRESS = "hopper@example.org";

    @Test
    void anOwnerSetsAServerAndAnInvitedUserResetsHerPassword() throws IOException {
        try (MailServer smtp = new MailServer()) {
            setAndTest(smtp);
            link("Users").click();
            button("Invite a user").first().click();
            dialog().getByLabel("Name").first().fill("hopper");
            dialog().getByLabel("Mail address").fill(ADDRESS);
            dialogButton("Invite").click();
            assertThat(dialog()).containsText("It was mailed to " + ADDRESS);
            assertFits("invited");
            choosePassword(smtp, "seven herons wade upstream");
            button("Sign out").click();
            link("Sign in again").click();
            assertThat(link("Forgot your password?")).isVisible();
            assertFits("sign-in");
            link("Forgot your password?").click();
            page.getByLabel("User name or mail address").fill(ADDRESS);
            assertFits("forgot");
            button("Send link").click();
            assertThat(page.locator("h1")).hasText("Check your mail");
            assertFits("asked");
            button("Back to sign-in").click();
            assertThat(page.locator("h1")).hasText("Sign in");
            choosePassword(smtp, "nine otters juggle pebbles");

            open("/identities/mail");
            button("Remove").click();
            dialogButton("Remove").click();
            assertThat(page.getByText("No mail server yet")).isVisible();
            assertFits("none");
        } finally {
            api("DELETE", "/issuer/mail", null);
        }
    }

    private void setAndTest(MailServer smtp) {
        open("/identities/mail");
        button("Set a mail server").click();
        Map.of("host", "127.0.0.1", "port", "" + smtp.port(), "user", "cloud", "password", "secret", "from", "cloud@example.org",
                "fromName", "<b>Müller</b>").forEach((name, value) -> dialog().locator("[name=" + name + "]").fill(value));
        dialog().getByLabel("Security").selectOption("none");
        dialogButton("Save").click();
        button("Edit").click();
        dialog().getByLabel("Forgot your password?").check();
        assertFits("edit");
        dialogButton("Save").click();
        smtp.replyOnce("AUTH", "535 5.7.8 Authentication failed");
        sendTestMail();
        assertThat(dialog()).containsText("refuses the user or the password");
        dialogButton("Cancel").click();
        assertThat(page.getByText("The last mail has failed")).isVisible();
        assertThat(page.locator("main")).containsText("<b>Müller</b> <cloud@example.org>");
        assertFits("failed");
        sendTestMail();
        assertThat(page.locator("main")).containsText("Accepted");
    }

    private void sendTestMail() {
        button("Send a test mail").click();
        dialog().getByLabel("Recipient").fill("owner@example.org");
        dialogButton("Send").click();
    }

    private void choosePassword(MailServer smtp, String password) {
        page.navigate(MailServer.linkIn(smtp.awaitMailTo(ADDRESS)));
        page.getByLabel("New password").fill(password);
        page.getByLabel("Once more").fill(password);
        button("Set password").click();
        assertThat(page.locator("h1")).hasText("You are signed in");
    }

    /** On a phone and on a desktop. It leaves a picture of each. */
    private void assertFits(String name) {
        for (int width : List.of(360, 1_280)) {
            page.setViewportSize(width, 800);
            page.screenshot(new Page.ScreenshotOptions().setAnimations(ScreenshotAnimations.DISABLED)
                    .setPath(Path.of("target", "mail", name + "-" + width + ".png")));
            assertEquals(true, page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name);
        }
    }
}
