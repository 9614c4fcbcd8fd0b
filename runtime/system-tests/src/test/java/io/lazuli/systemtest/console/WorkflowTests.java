package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.durabletask.DurableTaskGrpcWorker;
import com.microsoft.durabletask.DurableTaskGrpcWorkerBuilder;
import com.microsoft.durabletask.RetryPolicy;
import com.microsoft.durabletask.TaskActivity;
import com.microsoft.durabletask.TaskActivityFactory;
import com.microsoft.durabletask.TaskOptions;
import com.microsoft.durabletask.TaskOrchestration;
import com.microsoft.durabletask.TaskOrchestrationFactory;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.lazuli.systemtest.workflows.RawActions;
import io.lazuli.systemtest.workflows.RawHub;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The console's views of workflows. */
abstract class WorkflowTests extends ConsoleTests {

    private record Flow(String getName, TaskOrchestration create) implements TaskOrchestrationFactory {}

    private record Step(String getName, TaskActivity create) implements TaskActivityFactory {}

    @Test
    void aRunIsDrawnWithItsAttemptsAndGoesOnAfterASignal() throws IOException {
        api("PUT", "/accounts/devstoreaccount1/hubs/default", null);
        try (DurableTaskGrpcWorker worker = orderWorker()) {
            worker.start();
            open("/workflows/devstoreaccount1/default");
            start("order", "../<b>7</b> ü?", "\"<i>tea</i>\"");
            assertThat(heading()).hasText("../<b>7</b> ü?");

            assertThat(entry("charge")).containsText("3 attempts");
            assertThat(page.locator(".workflow-waits")).containsText("a timer, since");
            entry("charge").click();
            assertThat(entry("charge")).containsText("<card> declined");
            assertThat(entry("charge").getByLabel("Result")).hasText("\"paid <i>tea</i>\"");
            assertThat(button("Cancel")).hasCount(0);

            button("Send signal").click();
            dialog().getByLabel("Name").fill("approved");
            dialog().getByLabel("Payload").fill("yes");
            dialogButton("Send").click();
            assertThat(dialog()).containsText("This is no JSON");
            dialog().getByLabel("Payload").fill("\"Ada\"");
            dialogButton("Send").click();
            assertThat(page.getByLabel("Output")).hasText("\"shipped for Ada\"");
            assertThat(entry("charge").getByLabel("Result")).isVisible();

            String saved = Files.readString(page.waitForDownload(() -> button("Save history").click()).path());
            assertTrue(saved.contains("\"TaskFailed\""), saved);
            entry("shipping").click();
            entry("shipping").getByRole(AriaRole.LINK).click();
            assertThat(heading()).hasText("parcel/7");
            link("../<b>7</b> ü?").click();
            button("Purge").click();
            dialogButton("Purge").click();
            assertThat(page.getByText("No workflows yet")).isVisible();
        }
    }

    @Test
    void aNameThatNoWorkerServesIsShownAsSuch() {
        open("/workflows");
        button("Create hub").first().click();
        dialog().getByLabel("Name").fill("Lonely");
        dialog().getByLabel("Keep finished").fill("2");
        dialogButton("Create").click();
        assertThat(page.getByText("kept for 2 d")).isVisible();
        start("typo", "one", "");
        assertThat(page.locator(".workflow-waits")).containsText("none serves the workflow 'typo'");

        link("lonely").click();
        assertThat(row("one")).containsText("No worker serves this name");
        link("one").click();
        button("Terminate").click();
        dialogButton("Terminate").click();
        assertThat(entry("Terminated")).isVisible();

        link("lonely").click();
        assertThat(page.getByLabel("Status")).containsText("Terminated1");
        button("Delete hub").click();
        dialog().getByLabel("to confirm").fill("lonely");
        dialogButton("Delete").click();
        assertThat(heading()).hasText("Workflows");
        assertThat(row("lonely")).hasCount(0);
    }

    @Test
    void workflowsAreFoundByTagNameAndTimeAndActedOnAfterTheirCount() {
        String hub = "/accounts/devstoreaccount1/hubs/many";
        api("PUT", hub, null);
        for (String query : List.of("id=first&name=order&tag=shop=north&tag=note=a,b", "id=second&name=order&tag=shop=north",
                "id=third&name=mail&tag=shop=north", "id=fourth&name=order&tag=shop=south")) {
            api("POST", hub + "/workflows?" + query, Map.of());
        }
        Locator rows = page.locator("table[aria-label=Workflows] tbody tr");
        open("/workflows/devstoreaccount1/many");
        assertThat(page.getByText("No worker is connected")).isVisible();
        page.getByLabel("Has the tags").fill("shop");
        assertThat(page.getByText("A tag has the form KEY=VALUE")).isVisible();
        page.getByLabel("Has the tags").fill("note=a,b, shop=north");
        assertThat(rows).hasCount(1);
        page.getByLabel("Has the tags").fill("shop=north");
        page.getByLabel("Created until").fill("2001-01-01T00:00");
        assertThat(page.getByText("No workflow matches")).isVisible();
        page.getByLabel("Created until").fill("");
        page.getByLabel("Created since").fill("2001-01-01T00:00");
        page.getByLabel("Name is").fill("Order");
        assertThat(rows).hasCount(2);

        button("Signal all").click();
        dialog().getByLabel("Name").fill("go");
        dialogButton("Signal 2 workflows").click();
        assertThat(page.getByText("2 done, 0 skipped, 0 refused")).isVisible();
        dialogButton("OK").click();
        assertEquals("go", api("GET", hub + "/workflow?id=second", null).at("/timeline/1/name").asText());

        button("Terminate all").click();
        assertThat(dialog()).containsText("shop=north");
        api("POST", hub + "/workflows?id=late&name=order&tag=shop=north", Map.of());
        api("POST", hub + "/workflow/terminate?id=first", Map.of());
        dialogButton("Terminate 2 workflows").click();
        assertThat(page.getByText("1 done, 1 skipped, 0 refused")).isVisible();
        assertThat(dialog()).containsText("first: It is Terminated by now.");
        dialogButton("OK").click();
        assertThat(row("second")).containsText("Terminated");
        assertThat(row("late")).containsText("Pending");

        button("Settings").click();
        dialog().getByLabel("Step timeout").fill("120");
        dialog().getByLabel("Largest item").fill("16");
        dialogButton("Save").click();
        assertThat(page.getByText("time out after 2 min. Workers of SDKs get items of up to 16 MiB.")).isVisible();
        api("DELETE", hub, null);
    }

    @Test
    void aFailedRunShowsItsFamilyAndRoundsAndIsRewoundAndRestarted() {
        String hub = "/accounts/devstoreaccount1/hubs/family";
        api("PUT", hub, null);
        try (RawHub raw = new RawHub(cloud.workflowEndpoint("node-1"), "family")) {
            RawHub.Worker worker = raw.work();
            raw.start("top", "flow");
            raw.answer(worker.next(), RawActions.child("<b>child</b>", "flow"));
            raw.answer(worker.next(), RawActions.child("grandchild", "flow"));
            raw.answer(worker.next(), RawHub.end("1"));
            raw.answer(worker.next(), RawHub.end("2"));
            raw.answer(worker.next(), RawActions.continueAsNew());
            raw.answer(worker.next(), RawActions.failure());

            open("/workflows/devstoreaccount1/family");
            assertThat(row("127.0.0.1")).containsText("All names");
            assertThat(button("Rewind all")).isVisible();
            link("top").click();
            assertThat(row("<b>child</b>")).containsText("Earlier round");
            assertThat(row("grandchild")).containsText("Level 2");
            assertThat(row("1 before")).isVisible();

            button("Rewind").click();
            dialog().getByLabel("Reason").fill("the bug is mended");
            dialogButton("Rewind").click();
            assertThat(entry("Rewound")).containsText("the bug is mended");
            raw.answer(worker.next(), RawHub.end("3"));
            assertThat(page.getByLabel("Output")).hasText("3");

            button("Restart").click();
            dialog().getByLabel("Keep its id").check();
            dialogButton("Restart").click();
            assertThat(button("Terminate")).isVisible();
            assertThat(entry("Rewound")).hasCount(0);
            button("Restart").click();
            dialogButton("Restart").click();
            assertThat(heading()).not().hasText("top");
        }
        api("DELETE", hub, null);
    }

    @Test
    void waitsOfDaysLeaveRoomForTheBarsOfShortSteps() {
        long day = Duration.ofDays(1).toMillis();
        String entries = String.join(",", bar("step", "before", 0, 200), bar("timer", "sleep", 200, 30 * day),
                bar("step", "between", 30 * day, 30 * day + 400), bar("step", "after", 33 * day, 33 * day + 200),
                bar("child", "sleeper", 33 * day + 200, 40 * day));
        page.route("**/hubs/drawn/workflow/children?*", route -> route.fulfill(new Route.FulfillOptions().setBody("""
                {"children": []}""")));
        page.route("**/hubs/drawn/workflow?*", route -> route.fulfill(new Route.FulfillOptions().setBody("""
                {"id": "long", "name": "order", "status": "Completed", "createdMillis": 0, "completedMillis": %d, "tags": {},
                 "warnings": [], "waits": [], "timeline": [%s]}""".formatted(40 * day, entries))));

        open("/workflows/devstoreaccount1/drawn/long");

        assertThat(page.getByText("3 waits of up to 29 d 23 h are drawn shorter.")).isVisible();
        assertThat(entry("before").locator("i")).hasAttribute("style", "left: 0%; width: 18.8%;");
        assertThat(entry("between").locator("i")).hasAttribute("style", "left: 27.1%; width: 37.5%;");
    }

    private static String bar(String kind, String name, long startMillis, long endMillis) {
        return """
                {"kind": "%s", "state": "done", "name": "%s", "startMillis": %d, "endMillis": %d, "attemptCount": %d,
                 "attempts": []}""".formatted(kind, name, startMillis, endMillis, kind.equals("timer") ? 0 : 1);
    }

    private void start(String name, String id, String input) {
        button("Start workflow").click();
        dialog().getByLabel("Name").fill(name);
        dialog().getByLabel("Id").fill(id);
        dialog().getByLabel("Input").fill(input);
        dialogButton("Start").click();
    }

    private Locator entry(String name) {
        return page.locator(".timeline > li").filter(new Locator.FilterOptions().setHasText(name));
    }

    private DurableTaskGrpcWorker orderWorker() {
        AtomicInteger charges = new AtomicInteger();
        TaskOptions retries = new TaskOptions(new RetryPolicy(3, Duration.ofMillis(20)));
        return new DurableTaskGrpcWorkerBuilder().port(URI.create(cloud.workflowEndpoint("node-1")).getPort())
                .addOrchestration(new Flow("order", flow -> {
                    flow.callActivity("charge", flow.getInput(String.class), retries, String.class).await();
                    String approver = flow.waitForExternalEvent("approved", Duration.ofDays(2), String.class).await();
                    flow.complete(flow.callSubOrchestrator("shipping", approver, "parcel/7", String.class).await());
                }))
                .addOrchestration(new Flow("shipping", flow -> flow.complete("shipped for " + flow.getInput(String.class))))
                .addActivity(new Step("charge", step -> {
                    if (charges.incrementAndGet() < 3) {
                        throw new IllegalStateException("<card> declined");
                    }
                    return "paid " + step.getInput(String.class);
                })).build();
    }
}
