package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The node that serves the page is killed. */
abstract class LostNodeTests extends ConsoleTests {

    @Test
    void thePageSaysSoLinksTheSameViewOnALivingNodeAndRecovers() {
        boolean alone = cloud.nodeIds().size() == 1;
        String living = alone ? "" : cloud.adminEndpoint("node-2");
        open("/manual/jobs?from=here");
        assertThat(heading()).hasText("Jobs");
        assertThat(page.locator(".cloud-state")).not().isEmpty();
        cloud.kill("node-1");
        Locator banner = page.locator(".lost-node");
        assertThat(banner).containsText("node-1 does not answer");
        assertThat(banner.locator("code")).hasText(Pattern.compile("lazuli up|sudo systemctl start lazuli"));
        if (!alone) {
            Object secret = page.evaluate("localStorage['lazuli-session-secret']");
            assertThat(link("Open on node-2")).hasAttribute("href", living + "/#session=" + secret + ";/manual/jobs?from=here");
            try (Page second = page.context().waitForPage(() -> link("Open on node-2").evaluate("a => { open(a.href); }"))) {
                assertThat(second.locator("h1")).hasText("Jobs");
            }
        }
        cloud.up();
        assertThat(banner).isEmpty();
        assertThat(page.locator(".cloud-state")).not().containsText("No connection");
    }

    @Test
    void theViewReturnsWhenAStartingNodeCanCheckTheSessionAgain() {
        open("/manual/jobs");
        assertThat(heading()).hasText("Jobs");
        page.route("**/api/v1/**", route -> route.fulfill(new Route.FulfillOptions().setStatus(401).setBody("{}")));
        open("/volumes");
        assertThat(page.getByText("Your session has ended")).isVisible();

        page.unrouteAll();

        assertThat(heading()).hasText("Volumes");
    }
}
