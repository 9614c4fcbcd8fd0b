package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.SelectOption;
import io.lazuli.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules, their approvals and their webhooks. Ada owns the site, Eve edits, and Bob only reads. */
abstract class RuleTests extends OfficeTests {

    private final String site = newSite("Rules");
    private final String rules = site + "/rules";
    private final String runs = rules + "/runs";
    private final String list = newList(site, "Expenses");
    private final String title = fieldsOf(list).getFirst();
    private final String sum = addColumn(list, "Sum", "MONEY", "currency", "EUR");
    private final String status = addColumn(list, "Status", "CHOICE", "choices", "Open\nAccepted\nDeclined\nLate");
    private final String boss = addColumn(list, "Boss", "PERSON");

    @BeforeEach
    void addMembers() {
        addMember(site, bob, "READ");
        addMember(site, eve, "EDIT");
    }

    @Test
    void anOwnerDesignsARuleAndAReaderApprovesWhatThePageShows() throws IOException {
        try (WebhookReceiver receiver = new WebhookReceiver("127.0.0.1")) {
            Page designer = ada.open(rules);
            designer.getByText("New rule").click();
            link(designer, "For Expenses").click();
            designer.fill("[name=name]", "Large <b>expenses</b>");
            designer.selectOption("[name=on]", "EITHER");
            button(designer, "Add a condition").click();
            designer.selectOption("[name=column]", new SelectOption().setLabel("Sum"));
            designer.selectOption("[name=operator]", "AT_LEAST");
            designer.fill("[name=value]", "100");
            button(designer, "Ask for approval").click();
            designer.selectOption("[name=who]", new SelectOption().setLabel("The person in Boss"));
            button(designer, "Call a webhook").click();
            designer.fill("[name=address]", receiver.address());
            button(designer, "Set a value").click();
            designer.selectOption("[name=target]", new SelectOption().setLabel("Status"));
            designer.fill("[name=newValue]", "Acepted");
            button(designer, "Move this action up").last().click();
            button(designer, "Save the rule").click();
            assertThat(designer.getByRole(AriaRole.ALERT)).containsText("Action 2: Status: “Acepted” is none of its choices.");
            designer.fill("[name=newValue]", "Accepted");
            button(designer, "Save the rule").click();
            assertThat(designer.locator("#secret")).containsText("whsec_");
            look(designer, "rule-designer");
            button(designer, "Save the rule").click();
            assertThat(designer.locator("main")).containsText("When a row of “Expenses” is added or changed so that Sum is at "
                    + "least €100.00, ask the person in Boss for approval within 7 days, with a reminder every 2 days; "
                    + "if approved, set Status to “Accepted”; if approved, call a webhook.");
            look(designer, "rules");

            Page page = bob.open("/");
            String row = addRow("Flight to <i>Oslo</i>");
            Locator waiting = page.locator("#waiting a[href='" + row + "']");
            assertThat(waiting).hasText("Flight to <i>Oslo</i>");
            look(page, "approvals-waiting");
            // The page must not learn of the change below.
            page.route("**/inbox/live", Route::abort);
            waiting.click();
            page.getByLabel("Reason for your answer").fill("Have a good trip");
            change(row, sum, "250", "900");
            button(page, "Approve").click();
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("has changed since this page was loaded");
            page.unroute("**/inbox/live");
            page.reload();
            assertThat(page.locator("#approvals .notice")).containsText("Sum: €250.00 €900.00");
            look(page, "approval");
            page.getByLabel("Reason for your answer").fill("Have a good trip");
            button(page, "Approve").click();
            assertThat(page.locator("#approvals .tag")).hasText("Approved");

            link(designer, "Recent runs").click();
            assertThat(designer.locator("#runs .tag")).hasText("Approved");
            look(designer, "rule-runs");
            assertTrue(bob.read(row).contains(">Accepted<"));
            assertFalse(bob.read(row).contains("It has changed"));
            change(row, sum, "900", "9000");
            assertTrue(bob.read(row).contains("It has changed since this approval."));
            assertTrue(eve.read("/inbox").contains("approved “Flight to &lt;i&gt;Oslo&lt;/i&gt;”: Have a good trip"));
            assertTrue(receiver.calls().getFirst().body().contains("\"Sum\":{\"value\":\"900\",\"text\":\"€900.00\"}"));
        }
    }

    @Test
    void aDocumentThatIsMovedIntoAFolderIsApprovedOnceAndAsItsPageShowsIt() {
        Page designer = ada.open(rules + "/new?list=0");
        designer.fill("[name=name]", "Contracts");
        designer.selectOption("[name=on]", "EITHER");
        designer.fill("[name=folder]", "contracts");
        designer.fill("[name=extensions]", "txt");
        button(designer, "Ask for approval").click();
        designer.selectOption("[name=who]", "member:" + personId(bob));
        look(designer, "rule-for-documents");
        button(designer, "Save the rule").click();
        assertThat(designer.locator("main")).containsText("When a document of the type txt is added or changed in the folder");

        TestLibrary library = new TestLibrary(office, site);
        library.upload("Contracts/notes.csv", "a,b");
        String document = library.upload("lease.txt", "The rent is 500.");
        ada.submit(document + "/move", "to", "Contracts/");
        awaitApproval(bob, document);
        Page page = bob.open(document);
        page.getByLabel("Reason for your answer").fill("The rent is fair");
        String shown = versionOf(document);
        library.put("Contracts/lease.txt", "The rent is 5,000.");
        Await.until("the site has the new content", () -> !versionOf(document).equals(shown));
        button(page, "Approve").click();
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("has changed since this page was loaded");

        // Changes start their rules in order, so the run of this one shows that the new content has started none.
        awaitApproval(bob, library.upload("Contracts/other.txt", "Another one."));
        page.reload();
        assertThat(page.locator("#approvals .notice")).containsText("It has changed since the approval was asked for.");
        look(page, "approval-of-document");
        button(page, "Approve").click();
        Await.until("the run has ended", () -> outcomes().equals(List.of("Waiting", "Approved")));
    }

    @Test
    void aWebhookIsSignedAndRepeatedAlikeAndMembersSeeNoneOfItsSecrets() throws Exception {
        try (WebhookReceiver receiver = new WebhookReceiver("127.0.0.1", 503);
                WebhookReceiver unlisted = new WebhookReceiver("127.0.0.2")) {
            assertTrue(ada.post(rules, form(List.of(), webhook("ALWAYS", unlisted))).message().contains("WEBHOOK_ALLOWED_HOSTS"));
            String rule = newRule(webhook("ALWAYS", receiver));
            String secret = ada.get(rule).all("id=\"secret\">([^<]*)").getFirst();
            String row = addRow("Käse");
            awaitText(bob, runs, "The webhook answered 200.");
            List<WebhookReceiver.Call> calls = receiver.calls();
            assertEquals(2, calls.size());
            assertEquals(1, calls.stream().map(call -> call.key() + call.body()).distinct().count());
            assertTrue(calls.getLast().isSignedWith(secret) && calls.getLast().body().contains("\"title\":\"Käse\""));

            // As if the name in the address led elsewhere by now.
            sql("update rules set design = replace(design::text, '" + receiver.address() + "', '" + unlisted.address()
                    + "')::jsonb where id = " + idOf(rule));
            addRow("Wein");
            awaitText(ada, "/inbox", "has failed for “Wein”. The webhook&#39;s address is not public.");
            assertEquals(List.of(), unlisted.calls());
            for (String path : List.of(rules, runs, row, site)) {
                String page = eve.read(path);
                assertFalse(Stream.of(secret, WebhookReceiver.TOKEN, WebhookReceiver.ANSWER).anyMatch(page::contains), path);
            }
            ada.submit(rule + "/secret");
            assertFalse(ada.read(rule).contains(secret));
        }
    }

    @Test
    void onlyOwnersDesignAndOnlyTheApproverAnswersWhileAMember() {
        String rule = newRule(ask("ALWAYS"), set("REJECTED", "Declined"));
        String row = addRow("Taxi");
        String approval = awaitApproval(bob, row);
        String stop = ada.get(runs).all("action=\"([^\"]*/stop)\"").getFirst();
        String other = newSite("Other");
        List<String> ownersPages = List.of(rule, rules + "/new?list=0");
        List<String> ownersForms =
                List.of(rules, rule, rule + "/enabled", rule + "/secret", rule + "/delete", stop, approval + "/approver");
        String[] fields = form(List.of("enabled", "false", "answer", "APPROVE"), ask("ALWAYS"));
        for (Visitor member : List.of(bob, eve)) {
            ownersPages.forEach(path -> assertEquals(403, member.get(path).status(), path));
            ownersForms.forEach(path -> assertEquals(403, member.post(path, fields).status(), path));
        }
        Stream.concat(ownersForms.stream(), Stream.of(approval))
                .forEach(path -> assertEquals(404, ada.post(path.replace(site, other), fields).status(), path));
        assertEquals(404, ada.get(rule.replace(site, other)).status());
        assertEquals(404, ada.get(other + "/rules/new?list=" + idOf(list)).status());
        assertEquals(403, answer(ada, approval, row, "APPROVE").status());
        assertEquals(403, answer(eve, approval, row, "APPROVE").status());

        String shown = versionOf(row);
        ada.submit(site + "/members/remove", "key", "user:" + personId(bob));
        assertEquals(404, bob.post(approval, "answer", "APPROVE", "shown", shown).status());
        Stream.concat(ownersPages.stream(), Stream.of(rules, runs))
                .forEach(path -> assertEquals(404, bob.get(path).status(), path));
        ownersForms.forEach(path -> assertEquals(404, bob.post(path, fields).status(), path));
        assertFalse(bob.read("/").contains(row + "\""));
        passTime(row, "25 hours");
        awaitText(ada, "/inbox", "“Taxi” waits for Bob");

        ada.submit(approval + "/approver", "who", "eve");
        answer(eve, approval, row, "REJECT").succeeded();
        assertEquals(409, answer(eve, approval, row, "APPROVE").status());
        awaitText(ada, runs, "Set Status to “Declined”.");
        eve.submit(list + "/rows", title, "Nobody", sum, "250");
        awaitText(ada, runs, "The column of the approver is empty.");

        String column = list + "/columns/" + columnId(status);
        assertEquals(403, eve.post(list + "/columns/" + columnId(sum) + "/delete").status());
        assertEquals(403, eve.post(column, "name", "Status", "choices", "Open\nRefused").status());
        eve.submit(column, "name", "State", "choices", "Open\nDeclined");
        ada.submit(column, "name", "State", "choices", "Open\nRefused");
        assertTrue(eve.read(rules).contains("“Declined” is no longer a choice of State."));
    }

    @Test
    void aReminderComesAndThenTheDeadlineDecides() {
        newRule(ask("ALWAYS"), set("APPROVED", "Accepted"), set("EXPIRED", "Late"),
                List.of("action", "notify", "when", "NOT_APPROVED", "who", "author", "message", "Ask again"));
        String row = addRow("Hotel");
        String approval = awaitApproval(bob, row);
        passTime(row, "25 hours");
        awaitText(bob, "/inbox", "Reminder: “Hotel” waits for your approval");
        passTime(row, "2 days");
        assertEquals(409, answer(bob, approval, row, "APPROVE").status());
        awaitText(eve, "/inbox", "“Hotel”: Ask again");
        assertEquals(List.of("Late"), bob.get(runs).all("Set Status to “(\\w+)”"));
        assertFalse(bob.read("/inbox").contains("“Hotel”"));
    }

    @Test
    void ofTwoAnswersAndADeadlineAtOnceOnlyOneCounts() {
        newRule(ask("ALWAYS"), set("APPROVED", "Accepted"), set("REJECTED", "Declined"), set("EXPIRED", "Late"));
        String row = addRow("Race");
        String approval = awaitApproval(bob, row);
        Map<String, CompletableFuture<Visitor.Answer>> answers;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            answers = Map.of("Accepted", CompletableFuture.supplyAsync(() -> answer(bob, approval, row, "APPROVE"), threads),
                    "Declined", CompletableFuture.supplyAsync(() -> answer(bob, approval, row, "REJECT"), threads));
            passTime(row, "3 days");
        }
        List<String> taken = answers.keySet().stream().filter(value -> answers.get(value).join().status() == 200).toList();
        awaitText(bob, runs, "Set Status to");
        assertEquals(taken.isEmpty() ? List.of("Late") : taken, bob.get(runs).all("Set Status to “(\\w+)”"));
    }

    @Test
    void aValueOfABranchThatDidNotRunMarksTheApproval() {
        newRule(ask("ALWAYS"), set("APPROVED", "Accepted"), set("REJECTED", "Declined"));
        String row = addRow("Yacht");
        answer(bob, awaitApproval(bob, row), row, "APPROVE").succeeded();
        awaitText(bob, runs, "Set Status to “Accepted”.");
        assertFalse(bob.read(row).contains("It has changed"));
        change(row, status, "Accepted", "Declined");
        assertTrue(bob.read(row).contains("It has changed"));
    }

    @Test
    void aRunCallsNoAddressThatItsRuleHasLost() throws IOException {
        try (WebhookReceiver receiver = new WebhookReceiver("127.0.0.1")) {
            String rule = newRule(ask("ALWAYS"), webhook("ALWAYS", receiver));
            String row = addRow("Leak");
            String approval = awaitApproval(bob, row);
            ada.submit(rule, form(ask("ALWAYS"), List.of("action", "webhook", "when", "ALWAYS", "address",
                    receiver.address() + "-new")));
            answer(bob, approval, row, "APPROVE").succeeded();
            awaitText(bob, runs, "The rule no longer has the address of this webhook.");
            assertEquals(List.of(), receiver.calls());
        }
    }

    @Test
    void anEditAsksAgainOnlyInTheWatchedColumnAndDeletingEndsTheRunUntilARestore() {
        ada.submit(rules, form(List.of("watched", columnId(sum)), ask("ALWAYS")));
        String rule = lastRule();
        String row = addRow("Desk");
        String first = awaitApproval(bob, row);
        change(row, title, "Desk", "Large desk");
        change(row, sum, "250", "300");
        awaitText(bob, runs, "A later change has started the rule again.");
        assertEquals(409, answer(bob, first, row, "APPROVE").status());
        String second = awaitApproval(bob, row);
        assertEquals(List.of("Waiting", "Stopped"), outcomes());

        eve.submit(row + "/delete");
        assertEquals(409, answer(bob, second, row, "APPROVE").status());
        awaitText(bob, runs, "Its row, document or rule was deleted.");
        assertFalse(bob.read("/inbox").contains("Large desk"));
        eve.submit(row + "/restore");
        awaitApproval(bob, row);
        ada.submit(ada.get(runs).all("action=\"([^\"]*/stop)\"").getFirst());

        // A change whose sum is no number cannot be judged. It must hold up no other.
        sql("""
                insert into item_events (site_id, list_id, item_id, kind, actor_id, actor_name, before, after, path)
                select site_id, LIST, id, 'ADDED', '', '', '{}', '{"SUM": "x"}', '' from items where id = ITEM"""
                .replace("LIST", idOf(list)).replace("SUM", columnId(sum)).replace("ITEM", idOf(row)));
        awaitApproval(bob, addRow("Stool"));

        ada.submit(rule + "/enabled", "enabled", "false");
        addRow("Unnoticed");
        ada.submit(rule + "/enabled", "enabled", "true");
        awaitApproval(bob, addRow("Chair"));
        ada.submit(ada.get(runs).all("action=\"([^\"]*/stop)\"").getFirst());
        awaitApproval(bob, addRow("Lamp"));
        ada.submit(rule + "/delete");
        Await.until("all runs have stopped", () -> outcomes().equals(Collections.nCopies(5, "Stopped")));

        newRule(ask("ALWAYS"));
        awaitApproval(bob, addRow("Shelf"));
        ada.submit(list + "/delete", "confirmation", "Expenses");
        assertEquals(List.of(), outcomes());
        assertFalse(bob.read("/inbox").contains("“Shelf”"));
    }

    @Test
    void runsGoOnAndRepeatNothingAfterTheHubIsRestoredToAnEarlierMoment(@TempDir Path backups) throws IOException {
        try (WebhookReceiver receiver = new WebhookReceiver("127.0.0.1")) {
            newRule(ask("ALWAYS"), webhook("APPROVED", receiver), ask("APPROVED"), set("APPROVED", "Accepted"));
            String behind = addRow("Behind");
            String first = awaitApproval(bob, behind);
            office.cloud().command("backup", backups.toString(), "--account", office.account());
            answer(bob, first, behind, "APPROVE").succeeded();
            String second = awaitApproval(bob, behind);
            String missing = addRow("Missing");
            String lost = awaitApproval(bob, missing);
            String replaced = addRow("Replaced");
            answer(bob, awaitApproval(bob, replaced), replaced, "APPROVE").succeeded();
            String last = awaitApproval(bob, replaced);

            office.cloud().command("restore", backups.toString(), "--hub", "deployment-" + office.deployment(), "--replace");
            try {
                answer(bob, second, behind, "APPROVE").succeeded();
                answer(bob, lost, missing, "REJECT").succeeded();
                answer(bob, last, replaced, "APPROVE").succeeded();
                change(replaced, sum, "250", "1");
                change(replaced, sum, "1", "300");
                Await.until("the change has started a run", () -> outcomes().size() == 4);
            } finally {
                office.cloud().command("workflow", "hub", "resume", "--deployment", office.deployment());
            }
            Await.until("the earlier runs have ended",
                    () -> outcomes().subList(1, 4).equals(List.of("Approved", "Rejected", "Approved")));
            assertEquals(2, receiver.calls().size());
            assertEquals(List.of("Accepted"), bob.get(runs).all("Set Status to “(\\w+)”"));
        }
    }

    private List<String> ask(String when) {
        return List.of("action", "ask", "when", when, "who", "column:" + columnId(boss), "deadline", "3", "deadlineUnit", "DAYS",
                "reminder", "24", "reminderUnit", "HOURS");
    }

    private List<String> set(String when, String value) {
        return List.of("action", "set", "when", when, "target", columnId(status), "newValue", value);
    }

    private static List<String> webhook(String when, WebhookReceiver receiver) {
        return List.of("action", "webhook", "when", when, "address", receiver.address());
    }

    /** A rule for rows whose sum is at least 100. */
    @SafeVarargs
    private String[] form(List<String>... parts) {
        List<String> fields = new ArrayList<>(List.of("list", idOf(list), "name", "Check", "on", "EITHER",
                "column", columnId(sum), "operator", "AT_LEAST", "value", "100"));
        for (List<String> part : parts) {
            fields.addAll(part);
        }
        return fields.toArray(String[]::new);
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private String newRule(List<String>... actions) {
        ada.submit(rules, form(actions));
        return lastRule();
    }

    private String lastRule() {
        return ada.get(rules).all("href=\"([^\"]*/rules/\\d+)\"").getLast();
    }

    private String addRow(String text) {
        return eve.submit(list + "/rows", title, text, sum, "250", boss, "bob");
    }

    private void change(String row, String field, String before, String after) {
        eve.submit(row, field, after, "was-" + field, before);
    }

    private static String awaitApproval(Visitor approver, String item) {
        String form = "action=\"([^\"]*/approvals/\\d+)\"";
        Await.until(approver.login() + " is asked about " + item, () -> !approver.get(item).all(form).isEmpty());
        return approver.get(item).all(form).getFirst();
    }

    private Visitor.Answer answer(Visitor person, String approval, String item, String answer) {
        return person.post(approval, "answer", answer, "shown", versionOf(item));
    }

    private String versionOf(String item) {
        return ada.get(item).all("data-version=\"([^\"]*)\"").getFirst();
    }

    /** The newest first. */
    private List<String> outcomes() {
        return ada.get(runs).all("<span class=\"tag[^\"]*\">([^<]*)");
    }

    private static void awaitText(Visitor person, String path, String text) {
        Await.until(() -> text + " is in " + person.read(path), Await.PATIENCE, () -> person.read(path).contains(text));
    }

    /** Makes an item's runs older. The hub's timer stays, so the clerk also has to notice that the workflow is overdue. */
    private void passTime(String item, String time) {
        sql("""
                with runs as (update rule_runs set wake_at = wake_at - interval 'TIME' where item_id = ITEM returning id)
                update approvals set asked_at = asked_at - interval 'TIME', remind_at = remind_at - interval 'TIME',
                    deadline = deadline - interval 'TIME' where run_id in (select id from runs)"""
                .replace("TIME", time).replace("ITEM", idOf(item)));
    }

    private void sql(String statement) {
        office.cloud().command("database", "query", office.deployment(), statement);
    }

    private String personId(Visitor person) {
        return ada.get(rules + "/new?list=0").all("value=\"member:([^\"]*)\">[^<]*\\(" + person.login() + "\\)").getFirst();
    }

    private static String columnId(String field) {
        return field.substring(1);
    }
}
