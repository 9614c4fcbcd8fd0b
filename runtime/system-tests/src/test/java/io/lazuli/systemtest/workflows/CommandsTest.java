package io.lazuli.systemtest.workflows;

import static io.lazuli.systemtest.workflows.RawActions.child;
import static io.lazuli.systemtest.workflows.RawActions.continueAsNew;
import static io.lazuli.systemtest.workflows.RawActions.failure;
import static io.lazuli.systemtest.workflows.RawHub.end;
import static io.lazuli.systemtest.workflows.RawHub.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.workflow.BulkApi;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.End;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.WorkFilter;
import io.lazuli.storage.workflow.proto.WorkFilters;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lazuli workflow} and the management API behind it, on real hubs. */
@Tag(Area.WORKFLOWS)
class CommandsTest {

    private static final AtomicInteger HUBS = new AtomicInteger();
    private static final String ESCAPE = Character.toString(0x1B);
    private static final String ONE_BYTE_ESCAPE = Character.toString(0x9B);
    private static final String ACCOUNT = "devstoreaccount1";
    private static TestCloud cloud;

    private final String name = "people" + HUBS.incrementAndGet();
    private final RawHub hub = new RawHub(cloud.workflowEndpoint("node-1"), name);

    @BeforeAll
    static void startCloud() {
        cloud = TestCloud.start(1);
    }

    @AfterAll
    static void stopCloud() {
        cloud.close();
    }

    @AfterEach
    void disconnect() {
        hub.close();
    }

    @Test
    void anyIdIsStartedSignaledShownAndPurged() {
        for (String id : List.of("a/b c;d&e=%2F+?#", "..", "Größe 😀")) {
            assertEquals(id + "\n", succeed("start", "flow", "[1]", "--id", id, "--tag", "k=v=w").text());
            succeed("signal", id, "go on", "12345678901234567890.10");

            JsonNode shown = succeed("show", id, "--json").json();
            assertEquals(id, shown.path("id").asText());
            assertEquals("v=w", shown.at("/tags/k").asText());
            assertEquals(List.of("[1]", "12345678901234567890.10"), shown.path("inbox").findValuesAsText("payload"));
            assertEquals(List.of(id), ids("--prefix", id));
            assertRefused("exists, and is Pending", "start", "flow", "--id", id);
            assertRefused("terminate it before it is purged", "purge", id);
            assertRefused("so terminate it", "cancel", id);
            succeed("terminate", id, "--reason", "not \"wanted\"");
            assertEquals("\"not \\\"wanted\\\"\"", hub.get(id).getState().getOutput().getValue());
            assertRefused("has finished", "signal", id, "late");
            assertEquals("Purged 1 workflow.\n", succeed("purge", id).text());
            assertRefused("has no workflow '" + id + "'", "show", id);
        }
    }

    @Test
    void showTellsWhatAWorkflowWaitsForAndWhoHasIt() {
        succeed("start", "flow", "--id", "one");
        assertContains("a worker: none serves the workflow 'flow'", succeed("show", "one").text());
        assertContains("no worker serves this name", succeed("list").text());
        assertContains("in " + name + ", no worker serves the workflow 'flow'", cloud.command("workflow", "hub", "list").text());

        RawHub.Worker worker = hub.work(WorkRequest.newBuilder().setFilters(WorkFilters.newBuilder()
                .addWorkflows(WorkFilter.newBuilder().setName("flow")).addTasks(WorkFilter.newBuilder().setName("known"))));
        hub.answer(worker.next(), task(0, "known", "1"), task(1, "unknown", "2"));
        WorkItem out = worker.next();

        JsonNode waits = succeed("show", "one", "--json").json().path("waits");
        assertEquals("a worker: none serves the step 'unknown'", waits.at("/0/text").asText());
        assertContains("127.0.0.1", waits.at("/1/worker").asText());
        assertTrue(waits.at("/1/outSinceMillis").asLong() >= waits.at("/1/sinceMillis").asLong(), waits::toString);

        succeed("suspend", "one");
        hub.complete(out, "3");
        assertContains("somebody to resume it", succeed("show", "one").text());
        assertEquals("Resumed one.\n", succeed("resume", "one").text());
        assertContains("Nothing was done", succeed("resume", "one").text());
    }

    @Test
    void startWaitsForTheResultAndNoTextControlsTheTerminal() {
        RawHub.Worker worker = hub.work();
        CompletableFuture<Output> waiting = CompletableFuture.supplyAsync(() -> run("start", "flow", "--id", "one", "--wait"));
        hub.answer(worker.next(), end("a" + ESCAPE + "[2J" + ONE_BYTE_ESCAPE + "b"));
        assertEquals("a [2J b\n", waiting.join().text());

        for (Output shown : List.of(succeed("show", "one"), succeed("show", "one", "--json"))) {
            assertFalse(shown.text().contains(ESCAPE) || shown.text().contains(ONE_BYTE_ESCAPE), shown.text());
        }
        assertContains(ONE_BYTE_ESCAPE, succeed("show", "one", "--json").json().path("output").asText());

        waiting = CompletableFuture.supplyAsync(() -> run("start", "flow", "--id", "one", "--replace", "--wait"));
        hub.answer(worker.next(), Action.newBuilder().setEnd(End.newBuilder().setStatus(Status.FAILED)
                .setFailure(Events.failure("Declined", "no money"))).build());
        assertEquals(1, waiting.join().status());
        assertContains("has ended as Failed: Declined: no money", waiting.join().error());
    }

    @Test
    void payloadsComeFromFilesUpToTheirLimit(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("input.json");
        Files.writeString(file, "\"Größe\"\r\n", StandardCharsets.UTF_16);
        succeed("start", "flow", "--id", "wide", "--file", file.toString());
        assertEquals("\"Größe\"", hub.get("wide").getState().getInput().getValue());

        String largest = '"' + "m".repeat(WorkflowLimits.MAX_PAYLOAD_BYTES - 2) + '"';
        succeed("start", "flow", "--id", "large", "--file", Files.writeString(file, largest).toString());
        assertEquals(largest, hub.get("large").getState().getInput().getValue());
        assertRefused("at most 1048576 bytes", "start", "flow", "--raw", "--file",
                Files.writeString(file, largest + 1).toString());
        assertRefused("no JSON at line 1", "start", "flow", "hello");
    }

    @Test
    void aHistoryOfSeveralPagesIsSavedWholeAndWarnsOfItsLimit() {
        RawHub.Worker worker = hub.work(WorkRequest.newBuilder().addCapabilities(1)
                .setFilters(WorkFilters.newBuilder().addWorkflows(WorkFilter.newBuilder().setName("flow"))));
        hub.start("long", "flow");
        for (int round = 0; round < 6; round++) {
            hub.answer(worker.next(), IntStream.range(3 * round, 3 * round + 3)
                    .mapToObj(step -> task(step, "step", "m".repeat(1 << 20))).toArray(Action[]::new));
            hub.signal("long", "next", "");
        }

        JsonNode shown = succeed("show", "long", "--json").json();

        assertEquals(IntStream.range(0, 18).boxed().toList(), shown.path("history").valueStream()
                .filter(event -> event.path("payload").asText().length() == 1 << 20).map(event -> event.path("step").asInt())
                .toList());
        assertEquals(List.of("Signal"), shown.path("inbox").findValuesAsText("type"));
        assertContains("continue as new", shown.at("/warnings/0").asText());
    }

    @Test
    void listAndPurgeChooseByStatusNameAndAge() {
        for (int number = 0; number < 6; number++) {
            hub.start("n" + number, number % 2 == 0 ? "even" : "odd");
        }
        hub.terminate("n0");
        hub.terminate("n1");

        assertEquals(List.of("n5", "n4"), ids("-n", "2"));
        assertEquals(List.of("n4", "n2"), ids("--status", "PENDING,held", "--name", "Even", "--since", "1h"));
        assertEquals(List.of(), ids("--until", "2001-01-01"));
        assertEquals(List.of("n5", "n3", "n1"), cloud.admin().pages(WorkflowApi.LIST, marker -> new WorkflowApi.ListWorkflows(
                "devstoreaccount1", name, new WorkflowApi.Filter(List.of(), "odd", null, null, null, List.of()), 1, marker),
                WorkflowApi.WorkflowPage::nextMarker)
                .stream().flatMap(page -> page.value().workflows().stream()).map(WorkflowApi.Summary::id).toList());
        assertRefused("one of Completed, Failed, Canceled, Terminated, not 'running'", "purge", "--status", "running");
        assertEquals("Purged 0 workflows.\n", succeed("purge", "--older-than", "1h").text());
        assertEquals("Purged 0 workflows.\n", succeed("purge", "--status", "failed").text());
        assertEquals("Purged 2 workflows.\n", succeed("purge", "--status", "terminated", "--older-than", "0").text());
        assertEquals(4, ids().size());
    }

    @Test
    void listChoosesByAllOfItsTags() {
        succeed("start", "order", "--id", "a", "--tag", "shop=north", "--tag", "note=x=y, ü");
        succeed("start", "order", "--id", "b", "--tag", "shop=north");
        succeed("start", "mail", "--id", "c", "--tag", "shop=north");
        succeed("start", "order", "--id", "d", "--tag", "shop=North");
        hub.terminate("b");

        assertEquals(List.of("c", "b", "a"), ids("--tag", "shop=north"));
        assertEquals(List.of("a"), ids("--tag", "shop=north", "--tag", "note=x=y, ü"));
        assertEquals(List.of("b"), ids("--tag", "shop=north", "--name", "ORDER", "--status", "terminated", "--since", "1h"));
        assertRefused("KEY=VALUE", "list", "--tag", "shop");
        assertRefused("no key can have two values", "list", "--tag", "shop=north", "--tag", "shop=south");
    }

    @Test
    void aFailedWorkflowIsRewoundOrRestarted() {
        RawHub.Worker worker = hub.work();
        succeed("start", "flow", "[1]", "--id", "one");
        assertRefused("Pending", "rewind", "one");
        assertRefused("restart it with a new id", "restart", "one");
        hub.answer(worker.next(), failure());

        assertEquals("Rewound one.\n", succeed("rewind", "one", "--reason", "mended").text());
        hub.answer(worker.next(), end("2"));
        assertTrue(succeed("show", "one").text().matches("(?s).*Completed.*rewound +mended.*"));

        String twin = succeed("restart", "one", "--new-id").text().strip();
        assertEquals("[1]", hub.get(twin).getState().getInput().getValue());
        assertEquals(Status.COMPLETED, hub.get("one").getState().getStatus());
        assertEquals("one\n", succeed("restart", "one").text());
        assertEquals(0, succeed("show", "one", "--json").json().path("history").size());
        assertRefused("no workflow 'none'", "rewind", "none");
    }

    @Test
    void aSelectionOfSeveralBatchesIsActedOnOnlyAfterItsCountWasConfirmed() {
        int count = BulkApi.MAX_BATCH + 3;
        IntStream.range(0, count).parallel().forEach(number -> hub.start("n" + number, "chosen"));
        hub.start("other", "flow");

        assertRefused("--yes would terminate " + count + " workflows", "bulk", "terminate", "--name", "chosen");
        assertRefused("must not be empty", "bulk", "terminate", "--name", "", "--yes");
        assertRefused("open workflow is one of", "bulk", "signal", "go", "--status", "failed", "--yes");
        assertEquals("Done: " + count + ". Skipped: 0. Refused: 0.\n",
                succeed("bulk", "signal", "go", "1.10", "--name", "chosen", "--yes").text());
        assertEquals(List.of("1.10"), succeed("show", "n7", "--json").json().path("inbox").findValuesAsText("payload"));
        assertEquals(count, succeed("bulk", "terminate", "--name", "chosen", "--status", "pending", "--yes", "--json").json()
                .path("done").asInt());
        assertEquals(List.of("other"), ids("--status", "pending"));
        assertContains("no workflow matches", succeed("bulk", "terminate", "--name", "chosen").text());
        assertContains("3 done, 0 skipped, 0 refused", cloud.command("audit", "--kind", "change", "--json").text());
    }

    @Test
    void whatHasChangedSinceTheCountIsSkippedAndARepeatedSignalArrivesOnce() {
        RawHub.Worker worker = hub.work(WorkRequest.newBuilder()
                .setFilters(WorkFilters.newBuilder().addWorkflows(WorkFilter.newBuilder().setName("loop"))));
        List.of("same", "reused", "suspended").forEach(id -> hub.start(id, "flow"));
        hub.start("continued", "loop");
        List<String> statuses = List.of("Pending", "Running");
        List<BulkApi.Stamped> counted = select("signal", statuses);
        hub.start("late", "flow");
        hub.terminate("reused");
        hub.start("reused", "flow");
        succeed("suspend", "suspended");
        hub.answer(worker.next(), continueAsNew());
        hub.signal("same", "go", "\"another payload\"");

        BulkApi.SignalAll signal = new BulkApi.SignalAll(ACCOUNT, name, statuses, new BulkApi.SignalBatch(counted, "go", "1"));
        CompletableFuture<BulkApi.Report> overlapping =
                CompletableFuture.supplyAsync(() -> cloud.admin().call(BulkApi.SIGNAL, signal));
        cloud.admin().call(BulkApi.SIGNAL, signal);
        overlapping.join();
        assertEquals(Map.of("same", "it has got this signal since the count", "suspended", "it is Suspended by now",
                "reused", "it was purged or replaced since the count",
                "continued", "it has continued as new or was rewound since the count"),
                cloud.admin().call(BulkApi.SIGNAL, signal).skippedExamples().stream()
                        .collect(Collectors.toMap(BulkApi.Example::id, BulkApi.Example::reason)));
        assertEquals(List.of("\"another payload\"", "1"),
                succeed("show", "same", "--json").json().path("inbox").findValuesAsText("payload"));

        assertEquals(2, cloud.admin().call(BulkApi.TERMINATE,
                new BulkApi.TerminateAll(ACCOUNT, name, statuses, true, new BulkApi.Batch(counted, ""))).done());
        assertEquals(Set.of("same", "continued"), Set.copyOf(ids("--status", "terminated")));
    }

    @Test
    void failedChildrenGoOnWithTheirSelectedParent() {
        RawHub.Worker worker = hub.work();
        hub.start("top", "flow");
        hub.answer(worker.next(), child("middle", "other"));
        hub.answer(worker.next(), child("bottom", "flow"));
        IntStream.range(0, 3).forEach(level -> hub.answer(worker.next(), failure()));

        Output alone = run("bulk", "rewind", "--name", "other", "--yes");
        assertEquals(1, alone.status());
        assertContains("Refused: 1.\nRefused middle: the workflow 'middle' is a child of 'top'", alone.text());
        List<BulkApi.Stamped> counted = select("rewind", List.of());
        assertEquals("Done: 1. Skipped: 0. Refused: 0. Failed children left to their parents: 1.\n",
                succeed("bulk", "rewind", "--name", "flow", "--yes").text());
        Await.until("all three go on", () -> ids("--status", "failed").isEmpty());

        Await.until("the top has failed again", () -> {
            worker.poll(Duration.ofMillis(50)).ifPresent(item ->
                    hub.answer(item, item.getEpisode().getId().equals("top") ? failure() : end("")));
            return hub.get("top").getState().getStatus() == Status.FAILED;
        });
        assertEquals(List.of(new BulkApi.Example("top", "it was rewound since the count")), cloud.admin()
                .call(BulkApi.REWIND, new BulkApi.RewindAll(ACCOUNT, name, new BulkApi.Batch(counted, ""))).skippedExamples());
    }

    @Test
    void childrenRoundsAndWorkersAreShown() {
        RawHub.Worker worker = hub.work(WorkRequest.newBuilder()
                .setFilters(WorkFilters.newBuilder().addWorkflows(WorkFilter.newBuilder().setName("flow"))));
        hub.start("top", "flow");
        hub.answer(worker.next(), child("first", "flow"));
        hub.answer(worker.next(), child("grandchild", "unserved"), end(""));
        for (int round = 0; round <= WorkflowLimits.MAX_ROUNDS; round++) {
            hub.answer(worker.next(), continueAsNew());
        }
        hub.answer(worker.next(), child("second", "flow"));
        worker.next();

        String tree = succeed("children", "top").text();
        assertTrue(tree.matches("ID .*\nsecond .*Pending[^o]*\nfirst .*Completed.*earlier round\n  grandchild .*\n"), tree);
        assertTrue(succeed("children", "top", "-n", "1", "--json").json().path("more").asBoolean());
        assertTrue(succeed("show", "top").text().matches("(?s).*ROUND[^\n]*\n10 before.*\n1 before.*\npresent.*"));
        String workers = cloud.command("workflow", "hub", "workers", name).text();
        assertTrue(workers.matches("WORKER.*\n127.0.0.1.* active .* 1 +0 +flow\n"), workers);
    }

    @Test
    void aHubKeepsEachSettingThatIsNotGiven() {
        assertContains("4 to 64 MiB", cloud.run("workflow", "hub", "create", name, "--max-item-mib", "3").error());
        assertContains("Created the hub", cloud.command("workflow", "hub", "create", name, "--step-timeout", "10m").text());
        cloud.command("workflow", "hub", "create", name, "--retention", "2d");
        assertContains("for 2d. Steps of SDKs time out after 10m. Workers of SDKs get items of up to 16 MiB.",
                cloud.command("workflow", "hub", "create", name, "--max-item-mib", "16").text());
        assertContains("step timeout 10m, items up to 16 MiB", cloud.command("workflow", "hub", "list").text());
        assertContains("for 2d. Workers of", cloud.command("workflow", "hub", "create", name, "--step-timeout", "0").text());
    }

    @Test
    void anAccountHasItsOwnHubsAndItsTokensEndWithTheirKey() {
        cloud.command("account", "create", "shop");
        assertContains("for 30d", cloud.command("workflow", "hub", "create", "Orders", "--account", "shop").text());
        assertContains("exists. It keeps finished workflows for 36h",
                cloud.command("workflow", "hub", "create", "orders", "--account", "shop", "--retention", "36h").text());
        assertContains("choose one with --hub orders", cloud.run("workflow", "list", "--account", "shop").error());
        assertContains("no account 'nobody'", cloud.run("workflow", "hub", "create", "orders", "--account", "nobody").error());
        assertContains("no hub 'deployment-none'", cloud.run("workflow", "start", "flow", "--deployment", "none").error());

        String token =
                cloud.command("workflow", "token", "--account", "shop", "--hub", "orders", "--rights", "write", "--key", "2",
                "--valid-for", "1d").text().strip();
        try (RawHub orders = new RawHub(Channels.plain(cloud.workflowEndpoint("node-1")), "orders", token)) {
            cloud.command("account", "roll-key", "shop", "1");
            orders.start("one", "flow");
            assertContains("lacks the right 'read'", RawHub.refusal(() -> orders.get("one")).getDescription());
            cloud.command("account", "roll-key", "shop", "2");
            assertContains("was rolled", RawHub.refusal(() -> orders.start("two", "flow")).getDescription());
        }
        assertEquals(1, cloud.command("workflow", "hub", "list", "--account", "shop", "--json").json()
                .at("/hubs/0/counts/Pending").asInt());
        assertContains("is not paused", cloud.command("workflow", "hub", "resume", "orders", "--account", "shop").text());
        cloud.command("workflow", "hub", "delete", "orders", "--account", "shop");
        assertEquals(0, cloud.command("workflow", "hub", "list", "--account", "shop", "--json").json().path("hubs").size());
    }

    private List<BulkApi.Stamped> select(String action, List<String> statuses) {
        return cloud.admin().call(BulkApi.SELECT, new BulkApi.Select(
                ACCOUNT, name, action, new WorkflowApi.Filter(statuses, null, null, null, null, List.of()), null)).workflows();
    }

    private Output run(String... words) {
        return cloud.run(Stream.of(Stream.of("workflow"), Stream.of(words), Stream.of("--hub", name)).flatMap(part -> part)
                .toArray(String[]::new));
    }

    private Output succeed(String... words) {
        Output output = run(words);
        assertEquals(0, output.status(), output.error());
        return output;
    }

    private List<String> ids(String... options) {
        return succeed(Stream.concat(Stream.of("list", "--json"), Stream.of(options)).toArray(String[]::new)).json()
                .findValuesAsText("id");
    }

    private void assertRefused(String cause, String... words) {
        Output output = run(words);
        assertEquals(1, output.status(), output.text());
        assertContains(cause, output.error());
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }
}
