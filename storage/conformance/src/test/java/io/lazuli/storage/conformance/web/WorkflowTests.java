package io.lazuli.storage.conformance.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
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
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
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
            link("parcel/7").click();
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

    private static DurableTaskGrpcWorker orderWorker() {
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
