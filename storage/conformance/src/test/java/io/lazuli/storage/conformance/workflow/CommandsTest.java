package io.lazuli.storage.conformance.workflow;

import static io.lazuli.storage.conformance.workflow.RawHub.end;
import static io.lazuli.storage.conformance.workflow.RawHub.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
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
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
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
                "devstoreaccount1", name, List.of(), "odd", null, null, null, 1, marker), WorkflowApi.WorkflowPage::nextMarker)
                .stream().flatMap(page -> page.value().workflows().stream()).map(WorkflowApi.Summary::id).toList());
        assertRefused("one of Completed, Failed, Canceled, Terminated, not 'running'", "purge", "--status", "running");
        assertEquals("Purged 0 workflows.\n", succeed("purge", "--older-than", "1h").text());
        assertEquals("Purged 0 workflows.\n", succeed("purge", "--status", "failed").text());
        assertEquals("Purged 2 workflows.\n", succeed("purge", "--status", "terminated", "--older-than", "0").text());
        assertEquals(4, ids().size());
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
