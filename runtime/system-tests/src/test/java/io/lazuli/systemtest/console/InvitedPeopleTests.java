package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import io.lazuli.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Invitations into a project, from its page and from an application. */
abstract class InvitedPeopleTests extends ConsoleTests {

    private static final String PASSWORD = "a long walk by the sea";
    private static final String SUBMIT = "button[type=submit]";
    private static final List<Integer> WIDTHS = List.of(360, 1280);
    private static final int HEIGHT = 800;

    @AfterEach
    void leaveTheCloudAsItWas() {
        api("POST", "/issuer/policy", Map.of("projectInvitations", false));
        api("GET", "/users?search=lobby", null).path("users")
                .forEach(user -> api("DELETE", "/users/" + user.path("id").asText(), null));
        cloud.run("rm", "lobby", "--purge");
    }

    @Test
    void anOwnerInvitesPeopleSeesWhoHasComeAndUninvitesThem(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("index.html"), "<h1>The lobby</h1>");
        cloud.command("deploy", folder.toString(), "--name", "lobby", "--sign-in", "required");
        String lobby = "http://lobby.localhost:" + URI.create(cloud.gatewayEndpoint("node-1")).getPort();
        open("/projects/default");
        assertThat(page.getByText("Invitations are off")).isVisible();
        api("POST", "/issuer/policy", Map.of("projectInvitations", true));
        page.reload();
        button("Invite").click();
        dialog().getByLabel("Mail address").fill("grace.hopper@example.org");
        dialog().getByLabel("Full name").fill("<b>Grace</b>");
        fits(page, "invite-dialog");
        dialogButton("Make a link").click();
        dialogButton("Done").click();
        assertThat(row("grace.hopper")).containsText("<b>Grace</b>");

        try (Page guest = chromium.newPage()) {
            guest.navigate(linkFrom(lobby));
            guest.getByLabel("New password").fill(PASSWORD);
            guest.getByLabel("Once more").fill(PASSWORD);
            fits(guest, "join");
            guest.click(SUBMIT);
            assertThat(guest.locator("h1")).hasText("The lobby");

            page.reload();
            assertThat(row("guest-lobby")).containsText("Guest");
            row("grace.hopper").scrollIntoViewIfNeeded();
            fits(page, "invited-people");
            String name = api("GET", "/users?search=guest-lobby", null).at("/users/0/name").asText();
            for (String person : List.of("grace.hopper@example.org", name)) {
                button("Uninvite " + person).click();
                dialogButton("Uninvite").click();
                assertThat(row(person)).hasCount(0);
            }
            Await.until("the guest is refused", () -> guest.reload().status() == 403);

            open("/identities/users/" + name);
            assertThat(button("Make a full user")).isVisible();
            fits(page, "guest");
            button("Make a full user").click();
            dialogButton("Make a full user").click();
            Await.until("the user passes", () -> guest.reload().status() != 403);
        }
    }

    private String linkFrom(String application) {
        api("PUT", "/users/lobby-host", Map.of("displayName", "Olga Owner", "password", PASSWORD));
        api("POST", "/grants", Map.of("principal", "user/lobby-host", "role", "owner", "scope", "project/default"));
        try (Page owner = chromium.newPage()) {
            owner.navigate(application + "/.auth/invite?mail=lobby@example.org&name=Ada+Lovelace");
            owner.fill("[name=username]", "lobby-host");
            owner.fill("[name=password]", PASSWORD);
            owner.click(SUBMIT);
            assertThat(owner.locator("h1")).hasText("Invite somebody");
            fits(owner, "invite");
            owner.click(SUBMIT);
            String link = owner.locator("#link").textContent();
            fits(owner, "invite-link");
            owner.getByText("Go back").click();
            assertThat(owner).hasURL(application + "/?invited=yes");
            owner.navigate(link);
            assertThat(owner.getByText("Accept invitation")).isVisible();
            fits(owner, "accept");
            return link;
        }
    }

    private static void fits(Page shown, String name) {
        for (int width : WIDTHS) {
            shown.setViewportSize(width, HEIGHT);
            Optional.ofNullable(System.getProperty("lazuli.screenshots")).ifPresent(folder -> shown.screenshot(
                    new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of(folder, name + "-" + width + ".png"))));
            shown.waitForFunction("() => document.documentElement.scrollWidth <= innerWidth");
        }
    }
}
