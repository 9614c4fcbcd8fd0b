package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.testing.Cloud;
import io.lazuli.testsupport.Fixtures;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The base of the test classes that {@link ConsoleIT} runs. Each test gets a new page that is signed in. It fails if the page
 * has an uncaught error, breaks its content security policy or asks another host. The cloud is shared: use names of your own.
 */
@ExtendWith(Fixtures.class)
abstract class ConsoleTests {

    static final String TOKEN = "the-token-of-the-console-tests";
    private static final ObjectMapper JSON = new ObjectMapper();

    final Chromium chromium = Fixtures.get(ConsoleFixture.class).chromium();
    final Cloud cloud = Fixtures.get(ConsoleFixture.class).cloud();
    /** The first node's console, without a slash at the end. */
    final String origin = cloud.adminEndpoint("node-1");
    /** For Azure SDKs, to the development account on the first node. */
    final String connectionString = cloud.connectionString("node-1");

    Page page;
    final List<String> complaints = new ArrayList<>();

    @BeforeEach
    final void signInOnANewPage() {
        page = chromium.newPage();
        page.onPageError(complaints::add);
        page.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                complaints.add(message.text());
            }
        });
        String host = URI.create(origin).getHost();
        page.onRequest(request -> {
            if (request.url().startsWith("http") && !request.url().startsWith("http://" + host + ":")) {
                complaints.add("asked for " + request.url());
            }
        });
        beginSession(TOKEN);
    }

    /** As the sign-in page does it: the browser gets the cookie, and the storage of the console's origin the secret. */
    final void beginSession(String token) {
        APIResponse session = page.request().post(origin + "/api/v1/session",
                RequestOptions.create().setHeader("Origin", origin).setData(Map.of("token", token)));
        assertTrue(session.ok(), session::text);
        page.addInitScript("""
                if (location.origin === '%1$s' && !localStorage['given %2$s']) {
                  localStorage['given %2$s'] = localStorage['lazuli-session-secret'] = '%2$s';
                }""".formatted(origin, session.headers().get("lazuli-session-secret")));
    }

    @AfterEach
    final void thePageHadNoComplaint() {
        page.close();
        assertEquals(List.of(), complaints);
    }

    /** Goes to a view, as in {@code open("/storage?tab=keys")}. */
    void open(String route) {
        page.navigate(origin + "/#" + route);
    }

    /** Calls the management API as a program does; the call must succeed. @param body sent as JSON, or null */
    JsonNode api(String method, String path, Object body) {
        RequestOptions options = RequestOptions.create().setMethod(method).setTimeout(0)
                .setHeader("Authorization", "Bearer " + TOKEN);
        APIResponse response = page.request().fetch(origin + "/api/v1" + path, body == null ? options : options.setData(body));
        assertTrue(response.ok(), response::text);
        try {
            return JSON.readTree(response.text());
        } catch (JsonProcessingException e) {
            throw new AssertionError("no JSON: " + response.text(), e);
        }
    }

    /** The view's title. */
    Locator heading() {
        return page.getByRole(AriaRole.HEADING, new Page.GetByRoleOptions().setLevel(1));
    }

    Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator link(String name) {
        return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    Locator dialogButton(String name) {
        return dialog().getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    /** The cloud of these tests has a token, but none of the rest of {@code lazuli secure}. */
    void closeTheWarningThatTeamsAreNotKeptApart() {
        assertThat(dialog()).containsText("Teams are not kept apart");
        dialogButton("Close").click();
    }

    /** The rows of tables that contain a text. */
    Locator row(String text) {
        return page.locator("tbody tr").filter(new Locator.FilterOptions().setHasText(text));
    }

    Locator toasts() {
        return page.locator(".toasts");
    }
}
