package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.EntityCall;
import io.lazuli.storage.workflow.proto.EntityMessage;
import io.lazuli.storage.workflow.proto.EntitySignal;
import io.lazuli.storage.workflow.proto.LockRequested;
import io.lazuli.storage.workflow.proto.OperationFailure;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.OperationSuccess;
import io.lazuli.storage.workflow.proto.SignalEntityRequest;
import io.lazuli.storage.workflow.proto.UnlockSent;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import io.lazuli.systemtest.workflows.RawHub;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The console's views of durable entities. */
abstract class DurableEntityTests extends ConsoleTests {

    private static final String HUB = "/accounts/devstoreaccount1/hubs/bank";
    private static final String VIEW = "/workflows/devstoreaccount1/bank";
    private static final String LIST = VIEW + "?tab=entities";
    private static final String ADA = "@account@ada/1";
    private static final String BOB = "@account@bob #2";
    private static final String HOLDER = "transfer/<b>7</b>";

    private RawHub raw;

    @BeforeEach
    void createTheHub() {
        api("PUT", HUB, null);
        raw = new RawHub(cloud.workflowEndpoint("node-1"), "bank");
    }

    @AfterEach
    void deleteTheHub() {
        raw.close();
        api("DELETE", HUB, null);
    }

    @Test
    void anEntityIsMadeByASignalShowsItsStateAndFaultAndIsDeleted() {
        open(VIEW);
        page.getByLabel("Sections").getByText("Durable entities").click();
        assertThat(page.getByText("No durable entities yet")).isVisible();
        button("Send signal").click();
        dialog().getByLabel("Name").fill("Account");
        dialog().getByLabel("Key").fill("ada/1");
        dialog().getByLabel("Operation").fill("<u>add</u>");
        dialog().getByLabel("Input").fill("9007199254740993");
        dialogButton("Send").click();
        assertThat(heading()).hasText(ADA);
        assertThat(waits()).containsText("none serves the entity 'account'");
        assertThat(row("<u>add</u>")).containsText("9007199254740993");

        RawHub.Worker worker = worker();
        answer(worker.next(), "[\"<i>tea</i>\",9007199254740993]", success("1"));
        assertThat(page.getByLabel("State")).hasText("[\"<i>tea</i>\",9007199254740993]");
        assertThat(waits()).hasCount(0);
        signal(ADA, "withdraw");
        answer(worker.next(), "0", failure("<b>overdrawn</b>"));
        assertThat(page.getByLabel("Last fault")).containsText("<b>overdrawn</b>");

        button("Delete").click();
        dialogButton("Delete").click();
        assertThat(page.getByText("No durable entities yet")).isVisible();
        page.goBack();
        assertThat(page.getByText("does not exist now")).isVisible();
        assertThat(button("Delete")).hasCount(0);
    }

    @Test
    void aSignalIsScheduledInTheTimeZoneOfTheBrowser() {
        LocalDateTime due = LocalDateTime.parse("2999-01-02T03:04");
        open(VIEW + "/entities/@account@later");
        button("Send signal").click();
        dialog().getByLabel("Operation").fill("close");
        dialog().getByLabel("Deliver at").fill(due.toString());

        String url = page.waitForRequest("**/entity/signal?*", () -> dialogButton("Send").click()).url();

        assertTrue(url.endsWith("atMillis=" + due.atZone(ZoneId.systemDefault()).toInstant().toEpochMilli()), url);
        assertThat(toasts()).containsText("Scheduled the signal");
        assertEquals(0, api("GET", HUB + "/entities", null).path("entities").size());
    }

    @Test
    void entitiesArePagedAndFoundAndEveryKeyHasAWorkingLink() {
        List<String> keys = List.of("", " two  words ", "#?a=b&c+d;e", "%2F 100%", "../a//b/", "<img src=x>'\"", "@Ü");
        IntStream.range(0, 50).forEach(number -> signal("@counter@" + number, "add"));
        keys.forEach(key -> signal("@odd@" + key, "for " + key));
        open(LIST);
        assertThat(page.getByText("No worker serves the durable entity odd")).isVisible();
        assertThat(entities()).hasCount(50);
        link("Next").click();
        assertThat(entities()).hasCount(keys.size());
        for (int index = 0; index < keys.size(); index++) {
            entities().nth(index).getByRole(AriaRole.LINK).click();
            assertThat(page.getByLabel("Waiting operations")).containsText("for " + keys.get(index));
            assertEquals("@odd@" + keys.get(index), heading().textContent());
            page.goBack();
        }

        page.getByLabel("Name, or the start").fill("Counter@4");
        assertThat(entities()).hasCount(11);
        page.getByLabel("Only locked").check();
        assertThat(page.getByText("No durable entity matches")).isVisible();
        page.getByRole(AriaRole.COMBOBOX).and(page.locator("input")).fill("@odd@%");
        page.getByText("bank · Durable entity").click();
        assertThat(heading()).hasText("@odd@%2F 100%");
    }

    @Test
    void callsAndLocksLinkWorkflowsAndEntitiesBothWays() {
        RawHub.Worker worker = worker();
        lockAndCall(worker);
        raw.start("rival", "transfer");
        raw.answer(worker.next(), lock(ADA));
        signal(ADA, "deposit");

        open(LIST);
        assertThat(entities()).hasCount(3);
        assertThat(page.getByText("2 with a state, 2 locked, 1 waiting operation")).isVisible();
        page.getByLabel("Only locked").check();
        assertThat(entities()).hasCount(2);
        page.getByLabel("Only waiting").check();
        assertThat(entities()).hasCount(1);
        link(ADA).click();
        assertThat(row("deposit")).containsText("Signal");
        assertThat(button("Delete")).isDisabled();
        link("rival").click();
        assertThat(waits().getByRole(AriaRole.LINK)).hasText(new String[] {ADA, HOLDER});
        link(ADA).click();
        page.locator(".facts").getByText(HOLDER).click();

        raw.signal(HOLDER, "go", "1");
        raw.answer(worker.next(), unlock(2, ADA), unlock(3, BOB), action(4, EntityMessage.newBuilder()
                .setSignal(EntitySignal.newBuilder().setOperation("note").setTarget(Events.text("@ledger@")))));
        assertThat(entry("withdraw")).containsText(ADA + " 30 → 70");
        assertThat(entry("Unlock")).hasCount(2);
        assertThat(entry("Sent signal")).containsText("@ledger@");
        entry(ADA + ", " + BOB).click();
        link(BOB).click();
        assertThat(heading()).hasText(BOB);
    }

    @Test
    void aHubCountsItsEntitiesAndAReaderGetsNoMore() {
        lockAndCall(worker());
        open(VIEW);
        button("Delete hub").click();
        assertThat(dialog()).containsText("its 2 durable entities");

        String token = api("PUT", "/tokens/bank-reader", Map.of("role", "reader", "scope", "cloud")).path("secret").asText();
        page.navigate("about:blank");
        beginSession(token);
        open("/workflows");
        assertThat(row("bank")).containsText("2 locked");
        assertThat(row("bank").getByRole(AriaRole.LINK)).hasCount(0);
        for (String view : List.of(LIST, VIEW + "/entities/@ledger@")) {
            open(view);
            assertThat(page.getByText("You may not see this")).isVisible();
            assertThat(button("Send signal").or(button("Delete"))).hasCount(0);
        }
        api("DELETE", "/tokens/bank-reader", null);
    }

    /** Leaves a free ledger and two locked accounts, of which one has a state. */
    private void lockAndCall(RawHub.Worker worker) {
        signal("@ledger@", "open");
        answer(worker.next(), "[]", success("0"));
        raw.start(HOLDER, "transfer");
        raw.answer(worker.next(), lock(ADA, BOB));
        raw.answer(worker.next(), action(1, EntityMessage.newBuilder().setCall(EntityCall.newBuilder().setOperation("withdraw")
                .setRequestId(UUID.randomUUID().toString()).setInput(Events.text("30")).setTarget(Events.text(ADA)))));
        answer(worker.next(), "{\"owner\":\"Ada\",\"balance\":70}", success("70"));
        raw.answer(worker.next());
    }

    private RawHub.Worker worker() {
        return raw.work(WorkRequest.newBuilder().setMaxBatches(1));
    }

    private void signal(String id, String operation) {
        raw.call("SignalEntity", SignalEntityRequest.newBuilder().setId(id).setOperation(operation).setInput(Events.text("5")));
    }

    private void answer(WorkItem batch, String state, OperationResult.Builder result) {
        raw.call("CompleteEntityTask",
                BatchAnswer.newBuilder().setToken(batch.getToken()).setState(Events.text(state)).addResults(result));
    }

    private static OperationResult.Builder success(String result) {
        return OperationResult.newBuilder().setSuccess(OperationSuccess.newBuilder().setResult(Events.text(result)));
    }

    private static OperationResult.Builder failure(String message) {
        return OperationResult.newBuilder().setFailed(OperationFailure.newBuilder().setFailure(Events.failure("Error", message)));
    }

    private static Action lock(String... ids) {
        return action(0, EntityMessage.newBuilder()
                .setLock(LockRequested.newBuilder().setSectionId("section").addAllEntities(List.of(ids))));
    }

    private static Action unlock(int actionId, String id) {
        return action(actionId, EntityMessage.newBuilder()
                .setUnlock(UnlockSent.newBuilder().setSectionId("section").setTarget(Events.text(id))));
    }

    private static Action action(int id, EntityMessage.Builder message) {
        return Action.newBuilder().setId(id).setEntityMessage(message).build();
    }

    private Locator entities() {
        return page.locator("table[aria-label='Durable entities'] tbody tr");
    }

    private Locator waits() {
        return page.locator(".workflow-waits");
    }

    private Locator entry(String text) {
        return page.locator(".timeline > li").filter(new Locator.FilterOptions().setHasText(text));
    }
}
