package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.AriaRole;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The views of usage, bills, budgets, prices and tags. */
abstract class BillingTests extends ConsoleTests {

    private static final String OWNER = "account/billed";
    private static final String TAG = "team=<i>R&D</i> #1";

    @Test
    void usageAndBillAreSplitByATagAndShowTheApisAmounts() {
        api("PUT", "/accounts/billed", null);
        api("PUT", "/accounts/billed/queues/orders", null);
        api("POST", "/accounts/billed/queues/orders/messages", Map.of("text", "one"));
        open("/bills?tab=tags");
        button("Tag an owner").click();
        dialog().getByLabel("Owner").fill(OWNER);
        dialog().getByLabel("Tags").fill(TAG);
        dialogButton("Save").click();
        assertThat(row(OWNER)).containsText(TAG);
        page.waitForCondition(() -> !api("GET", "/usage?for=" + OWNER, null).path("lines").isEmpty());

        open("/usage");
        page.getByLabel("Split").selectOption("team");
        link(TAG).click();
        assertThat(link("Only " + TAG)).isVisible();
        assertThat(page.getByRole(AriaRole.IMG).and(page.getByLabel("Requests by day. " + OWNER))).isVisible();
        Response bill = page.waitForResponse(Pattern.compile("/api/v1/bill"), () -> link("Show the bill").click());
        String total = page.locator(".stat-value").first().textContent();
        assertTrue(bill.text().contains("\"total\":\"" + total.replace(" USD", "") + "\""), total + " in " + bill.text());
        assertThat(row("transactions").first()).containsText(OWNER);
        button("Previous month").click();
        assertThat(page.getByText("No charges in")).isVisible();
    }

    @Test
    void aBudgetKeepsEveryDigitOfItsAmount() {
        open("/bills?tab=budgets");
        button("New budget").click();
        dialog().getByLabel("Name").fill("vast");
        dialog().getByLabel("Amount").fill("0");
        dialogButton("Save").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("must be more than 0");
        dialog().getByLabel("Amount").fill("123456789012.10");
        dialogButton("Save").click();
        assertThat(row("vast")).containsText("of 123,456,789,012.10 USD");
        button("Remove vast").click();
        dialogButton("Remove").click();
        assertThat(row("vast")).hasCount(0);
        assertEquals(-1, api("GET", "/budgets", null).findValuesAsText("name").indexOf("vast"));
    }

    @Test
    void aPriceSheetIsSetForALaterDayAndRemoved() {
        open("/bills?tab=prices");
        button("Change prices").click();
        dialog().getByLabel("Price sheet").fill("currency EUR\negress 0.070 per GiB # cheap");
        dialog().getByLabel("Applies from").fill("2099-01-01");
        dialogButton("Save").click();
        assertThat(row("egress")).containsText("0.070");
        button("Remove sheet").click();
        dialogButton("Remove").click();
        assertThat(row("egress")).containsText("0.08");
        JsonNode sheets = api("GET", "/prices", null).path("sheets");
        assertEquals(1, sheets.size(), sheets::toString);
    }
}
