package io.lazuli.systemtest.signin;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.systemtest.support.VirtualAuthenticator;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Passkeys and recovery codes in a real browser. */
@Needs(Prerequisite.CHROMIUM)
@Tag(Area.ACCOUNTS)
class PasskeyIT {

    private static final String NODE = "node-1";
    private static final String PASSWORD = "a long walk by the sea";
    private static final List<Integer> WIDTHS = List.of(390, 1_100);

    @AutoClose
    private final TestCloud cloud = TestCloud.start(1);
    @AutoClose
    private final Chromium chromium = Chromium.launch();
    private final Page page = chromium.newPage();
    private final VirtualAuthenticator authenticator = VirtualAuthenticator.addTo(page);

    @Test
    void anInvitedUserAddsAPasskeySignsInWithItAndReplacesItAfterItsLoss() {
        cloud.command("issuer", "policy", "--passkeys", "--recovery-codes", "--require-second-factor");
        String recoveryCode = enrol();

        giveThePassword();
        press("Use your passkey");
        press("Sign-in methods");
        shows("Sign-in methods");
        press("Add a passkey");
        assertThat(page.locator(".problem")).containsText("has a passkey for your account already");

        authenticator.loseAllPasskeys();
        replaceThePasskey(recoveryCode);
        signInToTheConsole();
    }

    private String enrol() {
        page.navigate(cloud.command("user", "create", "ada", "--json").json().path("link").asText());
        page.fill("#password", PASSWORD);
        page.fill("#again", PASSWORD);
        press("Set password");
        press("Use an authenticator app");
        shows("Set up your authenticator");
        press("Back");
        shows("Protect your account");
        press("Add a passkey");
        shows("Save your recovery codes");
        String code = page.textContent(".code").lines().findFirst().orElseThrow();
        press("I have saved them");
        shows("You are signed in");
        return code;
    }

    private void replaceThePasskey(String recoveryCode) {
        giveThePassword();
        press("Use your passkey");
        assertThat(page.locator(".problem")).containsText("no such passkey");
        press("Use a recovery code");
        shows("Confirm that it is you");
        page.fill("#recovery", recoveryCode);
        press("Use this code");
        shows("The code is accepted");
        press("Replace a lost passkey or phone");
        page.fill("#name", "Adas Büro-Laptop");
        press("Add a passkey");
        assertThat(page.locator("summary")).hasCount(2);
        press("Passkey 1");
        shows("Sign-in methods");
        press("Remove Passkey 1");
        assertThat(page.locator("summary")).hasText(new String[] {"Adas Büro-Laptop"});
    }

    private void signInToTheConsole() {
        cloud.command("grant", "user/ada", "owner", "--scope", "cloud");
        page.context().clearCookies();
        page.navigate(cloud.adminEndpoint(NODE) + "/#/identities/users/ada");
        press("Sign in");
        press("Continue with your account");
        page.waitForSelector("#username");
        shows("Sign in");
        press("Use a passkey");
        assertThat(page.locator("main")).containsText("Adas Büro-Laptop, for localhost");
        assertThat(page.locator("main")).containsText("9 unused");
        assertThat(page.locator("body")).containsText("Sign out");
        shows("ada");
    }

    private void giveThePassword() {
        page.context().clearCookies();
        page.navigate(cloud.admin().call(IssuerApi.ISSUER).url());
        page.fill("#username", "ada");
        page.fill("#password", PASSWORD);
        press("Sign in");
    }

    /** It waits for the page's scripts. */
    private void press(String label) {
        String control = ":is(button, a, summary):has-text('" + label + "'):visible";
        page.waitForSelector(control);
        page.waitForLoadState();
        page.click(control);
    }

    private void shows(String title) {
        assertThat(page.locator("h1")).containsText(title);
        for (int width : WIDTHS) {
            page.setViewportSize(width, 760);
            page.screenshot(new Page.ScreenshotOptions().setFullPage(true)
                    .setPath(Path.of(System.getProperty("lazuli.screenshots", "target/passkeys"), title + " " + width + ".png")));
            assertEquals(width, page.evaluate("document.documentElement.scrollWidth"), "the page fits");
        }
    }
}
