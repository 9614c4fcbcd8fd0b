package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import io.lazuli.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tab that compares the live and the staged version of a static site. */
abstract class TrafficTests extends ConsoleTests {

    private static final int PHONE_WIDTH = 390;

    @Test
    void anOperatorSharesComparesAndCloses(@TempDir Path site) throws IOException {
        Files.writeString(site.resolve("index.html"), "open");
        cloud.command("deploy", site.toString(), "--name=kiosk");
        cloud.command("deploy", site.toString(), "--name=kiosk", "--staged", "--min-ready=0");
        open("/deployments/kiosk");
        link("Traffic").click();
        button("Set the share").click();
        dialog().getByLabel("Share in percent").fill("30");
        dialogButton("Apply").click();
        assertThat(row("Live")).containsText("70%");
        Await.until("the gateways follow",
                () -> api("GET", "/deployments/kiosk/traffic", null).at("/gateways/behind").asInt() == 0);
        for (int bucket = 0; bucket < 100; bucket += 10) {
            assertEquals(200, visit(bucket));
        }
        assertThat(row("Live").locator("td").nth(2)).hasText("7");
        assertThat(row("Staged").locator("td").nth(2)).hasText("3");

        button("Begin maintenance").click();
        dialogButton("Begin").click();
        assertThat(page.locator(".page-header")).containsText("In maintenance");
        assertThat(page.getByText("0 requests still under way")).isVisible();
        Await.until("visitors are turned away", () -> visit(0) == 503);
        takePicture("desktop");
        page.setViewportSize(PHONE_WIDTH, 2 * PHONE_WIDTH);
        takePicture("phone");

        button("End maintenance").click();
        Await.until("visitors are let in", () -> visit(0) == 200);
        button("Send all to live").click();
        assertThat(row("Live")).containsText("100%");
        link("Requests").click();
        assertThat(row("maintenance").first()).containsText("503");
        assertThat(row("(staged)").first()).containsText("200");
        cloud.command("rm", "kiosk");
    }

    private int visit(int bucket) {
        return page.request().get(cloud.gatewayEndpoint("node-1"), RequestOptions.create().setHeader("Host", "kiosk.localhost")
                .setHeader("Cookie", "lazuli-traffic-kiosk=" + bucket)).status();
    }

    private void takePicture(String name) {
        page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target", "traffic", name + ".png")));
        assertEquals(true, page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name);
    }
}
