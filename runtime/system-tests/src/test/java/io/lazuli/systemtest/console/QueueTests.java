package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.options.RequestOptions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The console's views of queues. */
abstract class QueueTests extends ConsoleTests {

    private static final String QUEUES = "/storage/devstoreaccount1/queues";
    private static final String API = "/accounts/devstoreaccount1/queues/";

    @Test
    void messagesArePutLookedAtAndCleared() {
        open(QUEUES + "?prefix=letters");
        button("Create queue").click();
        dialog().getByLabel("Name").fill("letters");
        dialogButton("Create").click();

        button("Put message").click();
        dialog().getByLabel("Text").fill("<b>Zoë</b>");
        dialog().getByLabel("Encode as Base64").check();
        dialogButton("Put").click();
        assertThat(row("PGI+Wm/DqzwvYj4=")).isVisible();
        button("Decode Base64").click();
        assertThat(row("<b>Zoë</b>")).isVisible();

        button("Put message").click();
        dialog().getByLabel("Unit: Delay").selectOption("days");
        for (String noNumber : List.of(" ", "1.000")) {
            dialog().locator("input[inputmode=numeric]").first().fill(noNumber);
            assertThat(dialog().locator("input:invalid")).hasCount(1);
        }
        dialog().locator("input[inputmode=numeric]").first().fill("1");
        dialogButton("Put").click();
        assertThat(page.getByText("1 of about 2. The others are delayed")).isVisible();
        JsonNode message = api("GET", API + "letters/peek", null).path("messages").path(0);
        assertEquals(0, message.path("dequeueCount").asInt(-1));
        assertEquals(Duration.ofDays(7).toMillis(),
                message.path("expiresAtMillis").asLong() - message.path("insertedAtMillis").asLong());

        button("Clear").click();
        dialogButton("Clear").click();
        assertThat(page.getByText("This queue is empty")).isVisible();
        button("Delete queue").click();
        dialog().getByLabel("to confirm").fill("letters");
        dialogButton("Delete").click();
        assertThat(heading()).hasText("devstoreaccount1");
        open(QUEUES + "/letters");
        assertThat(page.getByText("There is no such queue")).isVisible();
    }

    @Test
    void poisonMessagesShowTheirLastErrorAndArePutBack() {
        api("PUT", API + "parcels", null);
        api("PUT", API + "parcels-poison", null);
        for (int i = 0; i < 33; i++) {
            String body = "<QueueMessage><MessageText>parcel " + i
                    + "</MessageText><LazuliError>no address</LazuliError></QueueMessage>";
            APIResponse put = page.request().post(origin + "/api/v1/storage/devstoreaccount1/queue/parcels-poison/messages",
                    RequestOptions.create().setHeader("Authorization", "Bearer " + TOKEN).setData(body));
            assertTrue(put.ok(), put::text);
        }
        open(QUEUES + "?prefix=parcels");
        link("33 poison").click();
        assertThat(row("parcel 0")).containsText("no address");
        assertThat(page.getByText("The first 32 of about 33")).isVisible();

        button("Put back").click();
        dialogButton("Put back").click();
        assertThat(toasts()).containsText("Put back 33 messages.");
        assertThat(page.getByText("No poison messages")).isVisible();
        assertThat(page.locator(".tabs .count")).hasText(new String[] {"33", "0"});
    }
}
