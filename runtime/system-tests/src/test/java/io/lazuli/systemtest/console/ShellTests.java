package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What is around the views: sign-in, links, search, the keyboard, and the manual. */
abstract class ShellTests extends ConsoleTests {

    @Test
    void signInLeadsToTheLinkedViewAndSignOutEndsIt() {
        page.context().clearCookies();
        open("/manual/jobs");
        signIn("not the token");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("not a valid token");
        signIn(TOKEN);
        assertThat(heading()).hasText("Jobs");
        assertEquals("", page.evaluate("document.cookie"));
        button("Sign out").click();
        assertThat(heading()).hasText("Sign in");
        assertEquals(401, page.request().get(origin + "/api/v1/status").status());
    }

    @Test
    void aSessionThatEndsLeadsToSignInAndBack() {
        open("/manual/jobs");
        assertThat(heading()).hasText("Jobs");
        page.context().clearCookies();
        open("/storage");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Your session has ended");
        signIn(TOKEN);
        assertThat(heading()).hasText("Storage");
    }

    /** The browser sends the cookie along, because it ignores ports. */
    @Test
    void aPageOnAnotherPortChangesNothing() throws IOException {
        api("PUT", "/queues/of-the-console", null);
        String host = URI.create(origin).getHost();
        String messages = origin + "/api/v1/queues/of-the-console/messages";
        byte[] html = "<!doctype html><title>Another site</title>".getBytes(UTF_8);
        HttpServer other = HttpServer.create(new InetSocketAddress(host, 0), 0);
        other.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, html.length);
                exchange.getResponseBody().write(html);
            }
        });
        other.start();
        try {
            String site = "http://" + host + ":" + other.getAddress().getPort() + "/";
            assertEquals(401, statusOfFormPost(site, messages));
            // A program gets a cookie that needs no secret, as a browser does on a real name with HTTPS.
            page.request().post(origin + "/api/v1/session", RequestOptions.create().setData(Map.of("token", TOKEN)));
            assertEquals(403, statusOfFormPost(site, messages));
        } finally {
            other.stop(0);
        }
        assertEquals(0, api("GET", "/queues/of-the-console/peek", null).path("messages").size());
        api("DELETE", "/queues/of-the-console", null);
    }

    private int statusOfFormPost(String site, String action) {
        page.navigate(site);
        int status = page.waitForResponse(action, () -> page.evaluate("""
                action => document.body.appendChild(Object.assign(document.createElement('form'), { action, method: 'POST' }))
                    .submit()""", action)).status();
        // An unfinished navigation would interrupt the next one.
        page.waitForURL(action);
        return status;
    }

    @Test
    void searchFindsPagesStorageAndTheManualByKeyboard() {
        api("PUT", "/queues/sought-after", null);
        open("/manual/jobs");
        assertThat(heading()).hasText("Jobs");
        search("sought-aft");
        assertThat(found("Queues")).containsText("sought-after");
        page.keyboard().press("Enter");
        assertThat(heading()).hasText("sought-after");
        assertThat(heading()).isFocused();
        search("wrong clock");
        assertThat(found("Manual").first()).containsText("Wrong clock");
        page.keyboard().press("Escape");
        assertThat(page.getByRole(AriaRole.LISTBOX)).isHidden();
        page.getByRole(AriaRole.SEARCH).getByRole(AriaRole.COMBOBOX).fill("<b>zzyzx");
        assertThat(page.getByRole(AriaRole.SEARCH)).containsText("Nothing found for “<b>zzyzx”.");
        page.getByRole(AriaRole.SEARCH).getByRole(AriaRole.COMBOBOX).fill("");
        page.keyboard().press("ArrowUp");
        page.keyboard().press("Enter");
        assertThat(heading()).hasText("Manual");
        api("DELETE", "/queues/sought-after", null);
    }

    @Test
    void linksOfTheManualLeadOnAndTheBackButtonReturnsToThePlace() {
        open("/manual/architecture");
        assertThat(page).hasTitle("Architecture · Lazuli");
        Locator link = page.locator(".prose a[href^='#/manual/']").last();
        link.scrollIntoViewIfNeeded();
        Object scrolled = page.evaluate("scrollY");
        assertNotEquals(0, scrolled);
        link.click();
        assertThat(heading()).not().hasText("Architecture");
        page.goBack();
        assertThat(heading()).hasText("Architecture");
        page.waitForFunction("y => scrollY === y", scrolled);
        for (String unknown : new String[] {"/no/such/view", "/manual/%E0%A4%A"}) {
            open(unknown);
            assertThat(heading()).hasText("Page not found");
        }
    }

    @Test
    void theManualShowsItsGroupsAndAPageLeadsBackToItsGroup() {
        open("/manual");
        assertThat(page.locator(".manual-group h2")).hasText(new String[] {
            "Start", "Applications", "Storage", "Databases", "Access", "Operate", "Reference", "Internals", "Samples"});
        assertThat(page.locator(".manual-group h3").first()).hasText("First steps");
        assertThat(page.locator(".manual-contents a[href='#/manual/jobs']")).containsText("How do I run a nightly job");
        page.locator(".manual-group:has([data-section=operate]) a[href='#/manual/upgrading']").click();
        assertThat(heading()).hasText("Upgrading");
        link("Operate").click();
        assertThat(page.locator(".manual-group h2:focus")).hasText("Operate");
        assertThat(page.locator(".manual-group h2:focus")).isInViewport();
    }

    @Test
    void theManualsSearchLeadsToTheSection() {
        open("/manual");
        page.getByLabel("Search the manual").fill("poison queue");
        assertThat(page).hasURL(Pattern.compile("q=poison%20queue"));
        page.reload();
        assertThat(page.locator(".manual-results mark").first()).hasText(Pattern.compile("[Pp]oison|[Qq]ueue"));
        page.locator(".manual-results a[href*='section=']").first().click();
        assertThat(page.locator(".prose :is(h2, h3):focus")).isInViewport();
    }

    @Test
    void theManualsSearchFindsAPageByItsQuestion() {
        Map.of("nightly job", "jobs", "restore a volume", "volume-snapshots", "add a machine", "several-machines",
                "handle a queue", "queue-roles", "restoring a volume", "volume-snapshots").forEach((words, name) -> {
                    open("/manual?q=" + words.replace(" ", "%20"));
                    assertThat(page.locator(".manual-results a").first()).hasAttribute("href", "#/manual/" + name);
                });
    }

    @Test
    void anAddressWhoseSectionIsGoneShowsThePage() {
        open("/manual/jobs?section=no-such-section");
        assertThat(heading()).hasText("Jobs");
        assertThat(page.locator(".prose > :first-child")).isInViewport();
    }

    @Test
    void theManualShowsTheReferenceOfTheNodesApi() {
        open("/manual/management-api?section=api-fabric");
        assertThat(page.locator(".prose h3:focus")).hasText("Fabric");
        Locator scale = page.locator(".api-operations details", new Page.LocatorOptions().setHasText("/{name}/scale"));
        scale.locator("summary").click();
        assertThat(scale.locator(".badge")).hasText(new String[] {"needs operate", "on the deployment", "audited"});
        assertThat(scale.locator("pre").last()).containsText("urls?: [string]");
    }

    @Test
    void theKeyboardSkipsTheMenuAndTheThemeIsKept() {
        open("/manual/jobs");
        assertThat(heading()).hasText("Jobs");
        page.keyboard().press("Tab");
        assertThat(button("Skip to the content")).isFocused();
        page.keyboard().press("Enter");
        assertThat(page.getByRole(AriaRole.MAIN)).isFocused();
        Object light = background();
        button("Dark theme").press("Space");
        Object dark = background();
        assertNotEquals(light, dark);
        page.reload();
        assertEquals(dark, background());
    }

    @Test
    void aPhoneHasAMenuAndNothingIsWiderThanIt() {
        page.setViewportSize(390, 800);
        open("/manual/configuration");
        assertThat(heading()).hasText("Configuration");
        assertFalse((Boolean) page.evaluate("document.documentElement.scrollWidth > innerWidth"));
        button("Menu").click();
        page.keyboard().press("Escape");
        assertThat(button("Menu")).isFocused();
        button("Menu").click();
        page.getByLabel("Main").getByText("Manual").click();
        assertThat(heading()).isFocused();
        assertThat(page.getByLabel("Main")).isHidden();
    }

    @Test
    void theHeaderIsWholeOnAPhone() {
        open("/manual/jobs");
        assertThat(page.locator(".cloud-state .badge")).isVisible();
        for (int width : new int[] {320, 390}) {
            page.setViewportSize(width, 800);
            page.locator(".topbar :is(.menu-button, select, input, .badge)").all().forEach(part ->
                    assertThat(part).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1)));
            assertTrue(page.locator(".search input").boundingBox().width > width * 0.7, "the search has a row at " + width);
        }
    }

    private void signIn(String token) {
        page.getByLabel("Token").fill(token);
        page.keyboard().press("Enter");
    }

    private void search(String text) {
        page.keyboard().press("/");
        page.keyboard().insertText(text);
    }

    private Locator found(String group) {
        return page.getByRole(AriaRole.LISTBOX).getByRole(AriaRole.GROUP, new Locator.GetByRoleOptions().setName(group))
                .getByRole(AriaRole.OPTION);
    }

    private Object background() {
        return page.evaluate("getComputedStyle(document.body).backgroundColor");
    }
}
