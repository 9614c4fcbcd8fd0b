package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The view of entities, on the sample cart. */
abstract class EntityTests extends ConsoleTests {

    private static final String CARTS = "/deployments/carts/entities/cart";
    private static final String KEY = "../a b/<script>alert(1)</script>+&#?% 🎉";
    private static final String ITEM = "<img src=x onerror=alert(1)>";
    private static final int PAGE_EVENTS = 20;

    @AfterEach
    void removeTheDeployment() {
        api("DELETE", "/deployments/carts", null);
    }

    @Test
    void aKeyShowsItsStateEventsAndRemindersAndLookingDoesNotWakeIt() {
        cloud.command("deploy", "cart", "--name", "carts", "--count", "web=0", "--count", "cart=1",
                "--set", "cart.payment-seconds=3600");
        for (int count = 1; count <= PAGE_EVENTS; count++) {
            send(Map.of("type", "Add", "item", ITEM, "count", count));
        }
        send(Map.of("type", "CheckOut"));
        openALiveKeyFromTheList();
        findAKeyThatSleeps();
    }

    private void openALiveKeyFromTheList() {
        open("/deployments/carts");
        link("Entities").click();
        assertThat(row(KEY)).containsText("node-");
        link(KEY).click();
        assertThat(state()).containsText("CHECKED_OUT");
        assertThat(row("PaymentDue")).isVisible();
        assertThat(row("CheckedOut")).containsText("21");
        assertThat(row(ITEM)).hasCount(PAGE_EVENTS - 1);
        link("Next").click();
        assertThat(row(ITEM)).hasCount(1);
        link("All keys").click();
        assertThat(link(KEY)).isVisible();
    }

    private void findAKeyThatSleeps() {
        page.getByLabel("Key", new Page.GetByLabelOptions().setExact(true)).fill("unknown");
        assertThat(page.getByText("No listed key matches")).isVisible();
        button("Open key").click();
        assertThat(page.getByText("No events")).isVisible();
        assertThat(state()).containsText("was not asked");
        assertEquals(List.of(KEY), api("GET", CARTS, null).findValuesAsText("key"));
        button("Ask for the state").click();
        assertThat(state()).containsText("OPEN");
    }

    private void send(Map<String, Object> command) {
        api("POST", CARTS + "?timeoutMillis=25000&key=" + URLEncoder.encode(KEY, UTF_8), command);
    }

    private Locator state() {
        return page.locator(".entity-state");
    }
}
