package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.workflow.HubApi;
import io.lazuli.api.workflow.OfHub;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.hub.EntityMail;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.EntityCall;
import io.lazuli.storage.workflow.proto.EntityMessage;
import io.lazuli.storage.workflow.proto.EntitySignal;
import io.lazuli.storage.workflow.proto.LockRequested;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.OperationSuccess;
import io.lazuli.storage.workflow.proto.SignalEntityRequest;
import io.lazuli.storage.workflow.proto.UnlockSent;
import io.lazuli.storage.workflow.proto.WorkFilter;
import io.lazuli.storage.workflow.proto.WorkFilters;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lazuli workflow entity}, and what other commands tell of durable entities, on real hubs. */
@Tag(Area.WORKFLOWS)
class EntityCommandsTest {

    private static final AtomicInteger HUBS = new AtomicInteger();
    private static final String ESCAPE = Character.toString(0x1B);
    private static final OperationResult SEVEN =
            OperationResult.newBuilder().setSuccess(OperationSuccess.newBuilder().setResult(Events.text("7"))).build();
    @AutoClose
    private static TestCloud cloud;

    private final String name = "entities" + HUBS.incrementAndGet();
    @AutoClose
    private final RawHub hub = new RawHub(cloud.workflowEndpoint("node-1"), name);

    @BeforeAll
    static void startCloud() {
        cloud = TestCloud.start(1);
    }

    @Test
    void anyKeyIsSignaledShownListedAndDeleted() {
        for (String key : List.of("a/b c;d&e=%2F+?#", "..", "", "@x@", "Größe 😀")) {
            String id = "@account@" + key;
            succeed("entity", "signal", "Account@" + key, "add up", "12345678901234567890.10");

            JsonNode shown = succeed("entity", "show", id, "--json").json();
            assertEquals(key, shown.at("/entity/key").textValue());
            assertEquals("12345678901234567890.10", shown.at("/operations/0/input").asText());
            assertEquals(List.of(id), ids("--prefix", id));
            assertRefused("with its state and 1 waiting operation", "entity", "delete", id);
            succeed("entity", "delete", id, "--yes");
            assertRefused("has no durable entity '" + id + "'", "entity", "show", id);
        }
    }

    @Test
    void anIdIsNeverTakenForAFileOfArguments(@TempDir Path directory) throws IOException {
        succeed("entity", "signal", "@account@a", "add");

        assertEquals(List.of(), ids("--prefix", "@" + Files.writeString(directory.resolve("a@b"), "account")));
    }

    @Test
    void aListChoosesByNameAndWrongInputNamesItsRemedy() {
        Stream.of("@cart@1", "@cart@2", "@carts@1").forEach(id -> succeed("entity", "signal", id, "add"));
        succeed("entity", "signal", "@cart@3", "add", "--at", "1h");

        assertEquals(List.of("@cart@1", "@cart@2"), ids("--name", "Cart", "--waiting"));
        assertEquals(List.of("@cart@1"), ids("--count", "1"));
        assertEquals(List.of(), ids("--locked"));
        assertRefused("not both", "entity", "list", "--name", "a", "--prefix", "b");
        assertRefused("give it as a prefix", "entity", "list", "--name", "cart@1");
        assertRefused("the form @name@key, unlike 'cart'", "entity", "show", "cart");
        assertRefused("has no durable entity", "entity", "delete", "@cart@3", "--yes");
        assertRefused("'lazuli workflow entity show'", "show", "@cart@1");
        assertRefused("'lazuli workflow entity signal'", "signal", "@cart@1", "add");
        assertRefused("'lazuli workflow entity delete'", "purge", "@cart@1");
    }

    @Test
    void allOfOneNameAreCountedAndDeleted() {
        succeed("entity", "signal", "@carts@1", "add");
        for (int key = 0; key < 40; key++) {
            hub.call("SignalEntity", SignalEntityRequest.newBuilder().setId("@cart@" + key).setOperation("add"));
        }

        assertRefused("none may be empty", "entity", "delete", "--prefix", "", "--yes");
        assertRefused("would delete 40 durable entities", "entity", "delete", "--name", "cart");
        assertEquals(40, succeed("entity", "delete", "--name", "cart", "--yes", "--json").json().path("deleted").asInt());
        assertEquals(List.of("@carts@1"), ids());
    }

    @Test
    void showTellsWhoHasAnEntityAndItsLastFault() {
        succeed("entity", "signal", "@account@a", "add", "\"private\"");
        assertContains("a worker: none serves the entity 'account'", succeed("entity", "show", "@account@a"));
        assertContains("no worker serves this name", succeed("entity", "list"));
        String warning = "in " + name + ", no worker serves the entity 'account'";
        assertContains(warning, cloud.command("workflow", "hub", "list"));
        assertContains(warning, cloud.command("workflow", "hub", "workers", name));

        WorkItem batch = accounts(hub).next();
        assertContains("which runs at 127.0.0.1", succeed("entity", "show", "@account@a"));
        answer(hub, batch, EntityMail.failed(Events.failure("E", "no" + ESCAPE + "number")), "1" + ESCAPE + "2");

        Output shown = succeed("entity", "show", "@account@a");
        assertContains("State:         1 2\nLast fault:    'add' failed: E: no number", shown);
        assertFalse(shown.text().contains("Waits for"), shown.text());
        assertEquals(List.of(), ids("--waiting"));
        assertEquals(new HubApi.EntityCounts(1, 0, 0),
                cloud.admin().call(HubApi.SHOW, new OfHub("devstoreaccount1", name)).entities());
    }

    @Test
    void theAuditLogHasADeletionAndNoPayload() {
        succeed("entity", "signal", "@account@a", "add", "\"private\"");
        succeed("entity", "delete", "@account@a", "--yes");

        Output log = cloud.command("audit", "--json");
        assertContains("/hubs/" + name + "/entity\"", log);
        assertFalse(log.text().contains("private"), log.text());
    }

    @Test
    void aWorkflowTellsTheEntityThatItWaitsForAndItsHolder() {
        RawHub.Worker flows = hub.work(WorkRequest.newBuilder()
                .setFilters(WorkFilters.newBuilder().addWorkflows(WorkFilter.newBuilder().setName("flow"))));
        hub.start("first", "flow");
        hub.answer(flows.next(), lock("@account@b"));
        hub.answer(flows.next(), action(1, EntityMessage.newBuilder().setCall(EntityCall.newBuilder().setRequestId("c")
                .setOperation("add").setInput(Events.text("5")).setTarget(Events.text("@Account@b")))));
        hub.start("second", "flow");
        hub.answer(flows.next(), lock("@account@c", "@account@b", "@account@a"));
        Await.until("the second asks for the lock",
                () -> succeed("entity", "show", "@account@b", "--json").json().path("lockRequests").size() == 1);

        assertContains("the operation 'add' of the entity '@account@b'; no worker serves", succeed("show", "first"));
        assertContains("the lock of the entity '@account@b', which the workflow 'first' holds", succeed("show", "second"));
        assertContains("Locked by:     first (since ", succeed("entity", "show", "@account@b"));
        assertEquals("Released 0 orphaned locks.\n", succeed("entity", "clean").text());
        assertEquals(List.of("@account@a", "@account@b"), ids("--locked"));
        assertRefused("'first' holds or awaits the lock", "entity", "delete", "@account@b", "--yes");
        assertRefused("has refused 2 of 2", "entity", "delete", "--prefix", "@acc", "--yes");

        answer(hub, accounts(hub).next(), SEVEN, "7");
        hub.answer(flows.next(),
                action(2, EntityMessage.newBuilder()
                        .setUnlock(UnlockSent.newBuilder().setSectionId("s").setTarget(Events.text("@account@b")))),
                action(3, EntityMessage.newBuilder().setSignal(
                        EntitySignal.newBuilder().setRequestId("n").setOperation("note").setTarget(Events.text("@log@")))));

        JsonNode timeline = succeed("show", "first", "--json").json().path("timeline");
        assertEquals(List.of("started", "lock", "call", "unlock", "sent"), timeline.findValuesAsText("kind"));
        assertEquals(Set.of("done"), Set.copyOf(timeline.findValuesAsText("state")));
        assertEquals("@log@", timeline.at("/4/entityIds/0").asText());
        assertContains("@account@b 5 -> 7", succeed("show", "first"));
    }

    @Test
    void aMoveOfADeploymentLosesNoOperationStateOrScheduledSignal(@TempDir Path directory) throws IOException {
        cloud.command("project", "create", "other");
        String jar = TestPackage.of("roles.program { kind = worker, instances = 0, command = [sleep, 600] }", FlowRoles.class)
                .write(directory.resolve("roles.jar"));
        for (String deployment : List.of("bank", "emptied")) {
            cloud.command("deploy", jar, "--name", deployment, "--min-ready", "0");
            try (RawHub own = new RawHub(cloud.workflowEndpoint("node-1"), HubApi.OF_DEPLOYMENT + deployment)) {
                own.call("SignalEntity", SignalEntityRequest.newBuilder().setId("@account@a").setOperation("add"));
                assertCannotMove(deployment);
                answer(own, accounts(own).next(), SEVEN, "7");
                assertCannotMove(deployment);
            }
            cloud.command("workflow", "entity", "delete", "@account@a", "--yes", "--deployment", deployment);
        }
        cloud.command("workflow", "entity", "signal", "@account@a", "add", "--at", "30d", "--deployment", "bank");

        assertCannotMove("bank");
        cloud.command("project", "move", "deployment/emptied", "other");
    }

    private static void assertCannotMove(String deployment) {
        String error = cloud.run("project", "move", "deployment/" + deployment, "other").error();
        assertTrue(error.contains("it has durable entities or signals to them"), error);
    }

    private static RawHub.Worker accounts(RawHub of) {
        return of.work(WorkRequest.newBuilder().setMaxBatches(1)
                .setFilters(WorkFilters.newBuilder().addEntities(WorkFilter.newBuilder().setName("account"))));
    }

    private static void answer(RawHub to, WorkItem batch, OperationResult result, String state) {
        to.call("CompleteEntityTask",
                BatchAnswer.newBuilder().setToken(batch.getToken()).addResults(result).setState(Events.text(state)));
    }

    private static Action lock(String... entities) {
        return action(0, EntityMessage.newBuilder()
                .setLock(LockRequested.newBuilder().setSectionId("s").addAllEntities(List.of(entities))));
    }

    private static Action action(int id, EntityMessage.Builder message) {
        return Action.newBuilder().setId(id).setEntityMessage(message).build();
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
        return succeed(Stream.concat(Stream.of("entity", "list", "--json"), Stream.of(options)).toArray(String[]::new)).json()
                .findValuesAsText("id");
    }

    private void assertRefused(String cause, String... words) {
        Output output = run(words);
        assertEquals(1, output.status(), output.text());
        assertTrue(output.error().contains(cause), output.error());
    }

    private static void assertContains(String part, Output output) {
        assertTrue(output.text().contains(part), output.text());
    }
}
