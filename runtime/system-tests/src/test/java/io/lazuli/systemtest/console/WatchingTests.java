package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.data.tables.models.TableEntity;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import io.lazuli.api.ApiJson;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The overview, the events and the partitions. */
abstract class WatchingTests extends ConsoleTests {

    @Test
    void theOverviewShowsTheLoadOfEveryNodeAndCountsRequests() {
        open("/");
        assertThat(heading()).hasText("Overview");
        for (String node : cloud.nodeIds()) {
            assertThat(page.getByLabel("CPU of " + node)).isVisible();
        }
        Locator requests = page.locator(".load-chart .stat-value").first();
        page.waitForCondition(() -> {
            api("GET", "/storage/devstoreaccount1/table/Tables?$format=application/json", null);
            return requests.textContent().matches(".*[1-9].*");
        });
    }

    @Test
    void theOverviewBeginsWithThePastThatTheCloudHasRecorded() {
        ObjectNode month = (ObjectNode) api("GET", "/charts?range=month", null);
        month.putArray("storage").addObject().put("atMillis", month.get("fromMillis").asLong()).put("requestsPerSecond", 4321);
        page.route("**/api/v1/charts?range=month", route -> route.fulfill(new Route.FulfillOptions().setBody(month.toString())));
        page.waitForCondition(() -> {
            // Minutes without a request are stored late.
            api("GET", "/storage/devstoreaccount1/table/Tables?$format=application/json", null);
            return !api("GET", "/charts", null).get("nodes").isEmpty();
        });
        open("/");
        assertThat(page.getByLabel(Pattern.compile("^Memory of the cloud.*heap: latest [1-9]"))).isVisible();

        button("Month").click();
        assertThat(page.getByLabel("Storage: latest 4,321, highest 4,321")).isVisible();
        assertThat(page).hasURL(Pattern.compile("range=month"));
    }

    @Test
    void theOverviewSaysWhatIsWrongFirstAndWhatToDo() {
        ObjectNode status = (ObjectNode) api("GET", "/status", null);
        status.putArray("problems")
                .add("node-9 is gone, with its <b>copies</b>; others serve them. Start it, or: lazuli node replace node-9")
                .add("group 1 has no leader, so its data can be neither read nor written. Start the nodes that are down");
        openOverviewWith(status);

        assertThat(page.locator(".health h2")).hasText("Some data can be neither read nor written.");
        assertThat(page.locator(".issues li").first()).containsText("Start the nodes that are down");
        assertThat(page.locator(".issues li").nth(1)).containsText("<b>copies</b>");
        assertThat(page.locator(".issues li").nth(1).locator("code")).hasText("lazuli node replace node-9");
    }

    @Test
    void theOverviewSaysHowToStartANodeThatIsDownBeforeHowToReplaceIt() {
        ObjectNode status = (ObjectNode) api("GET", "/status", null);
        status.putArray("problems").add("node-9 is gone, with its copies of group 0; the other nodes serve them. "
                + "Start node-9 again, or, if its data are lost: lazuli node replace node-9");
        Map.of("development", "lazuli up", "production", "sudo systemctl start lazuli").forEach((mode, start) -> {
            openOverviewWith(status.put("mode", mode));
            page.reload();

            Locator issue = page.locator(".issues li").first();
            assertThat(issue.locator("code")).hasText(new String[] {start, "lazuli node replace node-9"});
            assertThat(issue.locator("a")).hasText(new String[] {"How to start it", "How to replace it"});
        });
    }

    @Test
    void theOverviewDoesNotAdviseToStartANodeWhileAllRun() {
        ObjectNode status = (ObjectNode) api("GET", "/status", null);
        status.putArray("problems").add("group 1 has no leader yet. All nodes run; if it stays so, run 'lazuli doctor'");
        openOverviewWith(status);

        assertThat(page.locator(".issues li").first().locator("code")).hasText(new String[] {"lazuli doctor"});
    }

    private void openOverviewWith(ObjectNode status) {
        page.route("**/api/v1/status", route -> route.fulfill(new Route.FulfillOptions().setBody(status.toString())));
        page.route("**/api/v1/live*", route -> route.fulfill(new Route.FulfillOptions()
                .setContentType("text/event-stream").setBody("event: status\ndata: " + status + "\n\n")));
        open("/");
    }

    @Test
    void theOverviewShowsTheRoomForBlobsAndEachMove() {
        ObjectNode status = (ObjectNode) api("GET", "/status", null);
        status.set("placement", ApiJson.tree("""
                {"tableVersion": 2, "copies": 3, "storedBytes": 4096, "roomBytes": 2048, "members": [],
                 "moves": [
                   {"kind": "repair", "doneBytes": 100, "pendingBytes": 300, "bytesPerSecond": 1, "remainingSeconds": 300},
                   {"kind": "removal", "node": "node-9", "doneBytes": 0, "pendingBytes": 9,
                    "stalledBy": "the repair goes first"}],
                 "concerns": [{"kind": "repair_room", "problem": "little room", "remedy": "add a node"}]}"""));
        openOverviewWith(status);

        assertThat(page.locator(".placement")).containsText("KiB more with 3 copies");
        assertThat(page.locator(".placement").getByLabel("Repair")).hasAttribute("aria-valuenow", "25");
        assertThat(page.locator(".placement")).containsText("about 5 min");
        assertThat(page.locator(".placement")).containsText("It stands still: the repair goes first.");
        assertThat(page.locator(".health")).containsText("Add a node.");
    }

    @Test
    void anEventAppearsByItselfAndFiltersAreInTheAddress() {
        open("/events");
        assertThat(heading()).hasText("Events");
        api("PUT", "/accounts/watched", null);
        page.getByLabel("Filter events").fill("ACCOUNT watched");
        // With one pattern the assertion would fail at once while the rows from before the filter are shown.
        assertThat(page.locator("tbody tr")).hasText(new Pattern[] {Pattern.compile("Account watched was created")});
        assertThat(page).hasURL(Pattern.compile("text=ACCOUNT%20watched"));

        button("Errors").click();
        assertThat(page.getByText("No event matches")).isVisible();
        page.goBack();
        assertThat(link("watched")).hasAttribute("href", "#/storage/watched");
    }

    @Test
    void partitionsOfAllKindsAreTilesAndRows() {
        new TableServiceClientBuilder().connectionString(connectionString).buildClient().createTable("spreadtable")
                .createEntity(new TableEntity("p", "r"));
        new BlobServiceClientBuilder().connectionString(connectionString).buildClient().createBlobContainer("spread-container");
        api("PUT", "/queues/spread-queue", null);
        open("/partitions?filter=spread");
        assertThat(page.locator("a.tile")).hasCount(3);
        assertThat(page.getByTitle("Table devstoreaccount1/spreadtable, 1 entity")).isVisible();
        assertThat(page.getByTitle("Queue devstoreaccount1/spread-queue"))
                .hasAttribute("href", "#/storage/devstoreaccount1/queues/spread-queue");

        button("Table").click();
        assertThat(row("spread-container")).containsText("Container in devstoreaccount1");
        for (JsonNode range : api("GET", "/partitions", null).get("ranges")) {
            assertTrue(range.get("partition").asText().contains(".t."), "without a kind only tables are listed");
        }
    }
}
