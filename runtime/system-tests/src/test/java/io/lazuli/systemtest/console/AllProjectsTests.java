package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ScreenshotAnimations;
import com.nimbusds.jose.JOSEException;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the console joins from several projects, and from a user's groups. */
abstract class AllProjectsTests extends ConsoleTests {

    private static final List<String> PROJECTS = List.of("meadow", "vineyard");

    private Locator search(String text, String group) {
        page.getByPlaceholder("Search everything").fill(text);
        return page.locator(".search-popup [aria-label='" + group + "'] [role=option]");
    }

    /** With {@code -Dlazuli.screenshots=DIR} it also saves pictures. */
    private void assertFitsPhoneAndDesktop(String name) {
        String directory = System.getProperty("lazuli.screenshots");
        for (int width : new int[] {390, 1_280}) {
            page.setViewportSize(width, 800);
            page.waitForCondition(() -> (Boolean) page.evaluate("document.documentElement.scrollWidth <= innerWidth"));
            if (directory != null) {
                page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setAnimations(ScreenshotAnimations.DISABLED)
                        .setPath(Path.of(directory, name + "-" + width + ".png")));
            }
        }
    }

    @Test
    void allProjectsHoldsInListsSearchesAndDialogs() {
        PROJECTS.forEach(project -> api("PUT", "/projects/" + project + "?sandbox=false", null));
        try {
            useSecretsOfOneNameInBoth();
            useHubsOfOneNameInBoth();
            keepTheChoiceOnEveryPageAndBesideAnotherTab();
        } finally {
            PROJECTS.forEach(project -> api("DELETE", "/projects/" + project + "?deleteData=true", null));
        }
    }

    private void useSecretsOfOneNameInBoth() {
        api("PUT", "/secrets/cellar?project=meadow", Map.of("value", "apples"));
        open("/secrets");
        assertThat(row("cellar")).containsText("meadow");
        button("New secret").first().click();
        dialog().getByLabel("Name").fill("cellar");
        dialog().getByLabel("Project").selectOption("vineyard");
        dialog().getByLabel("Value").fill("grapes");
        dialogButton("Save").click();
        row("vineyard").getByLabel("Show cellar").click();
        assertThat(row("vineyard")).containsText("grapes");
        assertThat(row("meadow")).not().containsText("grapes");
        assertFitsPhoneAndDesktop("secrets");
        assertThat(search("cellar", "Secrets")).hasCount(2);
        page.keyboard().press("Escape");

        row("vineyard").getByLabel("Delete cellar").click();
        dialog().getByLabel("to confirm").fill("cellar");
        dialogButton("Delete").click();
        assertThat(row("cellar")).hasCount(1);
        assertThat(row("cellar")).containsText("meadow");

        page.route(url -> url.endsWith("/secrets?project=vineyard"),
                route -> route.fulfill(new Route.FulfillOptions().setStatus(500)));
        page.reload();
        assertThat(page.getByText("Those of vineyard are missing")).isVisible();
        assertThat(row("cellar")).hasCount(1);
        page.unrouteAll();
    }

    private void useHubsOfOneNameInBoth() {
        open("/workflows");
        for (String project : PROJECTS) {
            String account = api("GET", "/own-account?project=" + project, null).path("name").asText();
            button("Create hub").first().click();
            dialog().getByLabel("Name").fill("harvest");
            dialog().getByLabel("Account").selectOption(account);
            dialogButton("Create").click();
            assertThat(heading()).hasText("harvest");
            api("POST", "/accounts/" + account + "/hubs/harvest/workflows?id=autumn&name=pick", Map.of());
            page.locator("main").locator(link("Workflows")).first().click();
        }
        assertThat(row("harvest")).containsText(PROJECTS.toArray(String[]::new));
        assertFitsPhoneAndDesktop("hubs");
        assertThat(search("autumn", "Workflows")).hasCount(2);
        page.keyboard().press("Escape");
    }

    private void keepTheChoiceOnEveryPageAndBesideAnotherTab() {
        page.evaluate("localStorage.setItem('lazuli-project', 'meadow')");
        page.reload();
        assertThat(row("harvest")).hasCount(2);
        for (Locator entry : page.locator("nav.menu a").all()) {
            entry.click();
            assertThat(entry).hasAttribute("aria-current", "page");
            assertThat(page.locator("main[aria-busy], .state.failed")).hasCount(0);
            assertThat(page.getByLabel("Project shown")).hasValue("");
        }
        page.navigate(origin + "/?project=vineyard#/workflows");
        assertThat(page.getByLabel("Project shown")).hasValue("vineyard");
        assertThat(row("harvest")).hasCount(1);
        assertEquals(origin + "/#/workflows", page.url());
    }

    @Test
    void aUsersPageShowsTheRolesOfLocalGroupsAndOfThoseOfAProvider() throws IOException, JOSEException {
        HttpServer provider = IdentityTests.startProvider();
        try {
            api("PUT", "/providers/farm", Map.of("issuer", "http://127.0.0.1:" + provider.getAddress().getPort(),
                    "clientId", "lazuli", "clientSecret", "hush"));
            api("PUT", "/groups/pickers", Map.of());
            api("POST", "/groups/pickers/members?principal=user/farm:kim", Map.of());
            Map.of("user/farm:kim", "runner", "group/pickers", "reader", "group/farm:/Sales & Co", "operator",
                    "group/farm:Board", "owner").forEach((holder, role) ->
                    api("POST", "/grants", Map.of("principal", holder, "role", role, "scope", "project/default")));
            ObjectNode user = (ObjectNode) api("GET", "/users/farm:kim", null);
            // This stands in for a sign-in, at which the provider tells the groups.
            ArrayNode groups = ((ArrayNode) user.get("groups")).add("farm:/Sales & Co");
            page.route(url -> url.endsWith("/api/v1/users/farm%3Akim"),
                    route -> route.fulfill(new Route.FulfillOptions().setBody(user.toString())));

            open("/identities/users/farm%3Akim");
            assertRolesOfKim();
            assertFitsPhoneAndDesktop("user");
            IntStream.range(0, 20).forEach(number -> groups.add("farm:" + number));
            page.reload();
            assertRolesOfKim();
            api("DELETE", "/groups/pickers", null);
            api("DELETE", "/providers/farm", null);
        } finally {
            provider.stop(0);
        }
    }

    private void assertRolesOfKim() {
        assertThat(row("project default")).hasCount(3);
        assertThat(row("runner")).containsText("Directly");
        assertThat(row("reader").locator("a")).hasText("pickers");
        assertThat(row("operator")).containsText("farm:/Sales & Co");
        assertThat(row("project default").locator("button")).hasCount(1);
    }
}
