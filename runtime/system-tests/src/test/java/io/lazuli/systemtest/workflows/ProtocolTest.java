package io.lazuli.systemtest.workflows;

import static io.lazuli.systemtest.workflows.RawHub.child;
import static io.lazuli.systemtest.workflows.RawHub.end;
import static io.lazuli.systemtest.workflows.RawHub.failure;
import static io.lazuli.systemtest.workflows.RawHub.refusal;
import static io.lazuli.systemtest.workflows.RawHub.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Int32Value;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.Status.Code;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.AbandonRequest;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.End;
import io.lazuli.storage.workflow.proto.EntityMessage;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Execution;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.storage.workflow.proto.PurgeReply;
import io.lazuli.storage.workflow.proto.PurgeRequest;
import io.lazuli.storage.workflow.proto.Query;
import io.lazuli.storage.workflow.proto.QueryReply;
import io.lazuli.storage.workflow.proto.QueryRequest;
import io.lazuli.storage.workflow.proto.ReusePolicy;
import io.lazuli.storage.workflow.proto.SendSignal;
import io.lazuli.storage.workflow.proto.StartRequest;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TaskAnswer;
import io.lazuli.storage.workflow.proto.TaskRequest;
import io.lazuli.storage.workflow.proto.WorkFilter;
import io.lazuli.storage.workflow.proto.WorkFilters;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the SDKs at hand do not show: chunks, tokens, leases, limits and races. */
@Tag(Area.WORKFLOWS)
class ProtocolTest {

    private static final AtomicInteger HUBS = new AtomicInteger();
    private static final String MEBIBYTE = "m".repeat(1 << 20);
    private static TestCloud cloud;

    private final String name = "raw" + HUBS.incrementAndGet();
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
    void aHistoryHasTheEventsThatAzuresSchedulerRecords() {
        RawHub.Worker worker = hub.work();
        hub.start("one", "flow");
        hub.answer(worker.next(), task(1, "step", "in"));
        hub.complete(worker.next(), "out");
        hub.answer(worker.next(), end("result"));

        assertEquals("result", hub.finished("one").getOutput().getValue());
        assertEquals(List.of("EPISODE_STARTED", "STARTED", "TASK_SCHEDULED", "EPISODE_STARTED", "TASK_COMPLETED", "ENDED"),
                hub.history("one", false).stream().map(event -> event.getKindCase().name()).toList());
        assertEquals(List.of(-1, 0, 1, -1, -1), hub.history("one", false).stream().limit(5).map(Event::getId).toList());
        assertEquals(-1, hub.history("one", true).get(1).getId(), "to a worker, 0 is the id of an action");
    }

    @Test
    void anAnswerInChunksCountsAsOneAlsoIfAChunkComesTwice() {
        RawHub.Worker worker = hub.work();
        hub.start("wide", "flow");
        String token = worker.next().getToken();
        for (int chunk : List.of(0, 1, 1, 2, 3)) {
            EpisodeAnswer.Builder answer = EpisodeAnswer.newBuilder().setId("wide").setToken(token).setPartial(chunk < 3)
                    .setChunk(Int32Value.of(chunk)).addActions(task(chunk, "step", MEBIBYTE));
            hub.call("CompleteOrchestratorTask", chunk == 0 ? answer : answer.setEventsProcessed(Int32Value.of(0)));
        }

        List<TaskRequest> tasks = Stream.generate(worker::next).limit(4).map(WorkItem::getTask).toList();

        assertEquals(Set.of(0, 1, 2, 3), tasks.stream().map(TaskRequest::getTaskId).collect(Collectors.toSet()));
        assertTrue(tasks.stream().allMatch(task -> task.getInput().getValue().equals(MEBIBYTE)));
    }

    @Test
    void aWorkerThatStreamsHistoriesGetsOneThatFitsNoItem() {
        hub.start("long", "flow");
        try (RawHub.Worker worker = hub.work()) {
            for (int step = 0; step < 2; step++) {
                hub.answer(worker.next(), task(step, "step", MEBIBYTE));
                hub.complete(worker.next(), MEBIBYTE);
            }
            hub.start("short", "flow");
            WorkItem other = worker.next();
            assertEquals("short", other.getEpisode().getId());
            hub.answer(other, end(""));
        }

        WorkItem item = hub.work(WorkRequest.newBuilder().addCapabilities(1)).next();

        assertEquals(List.of(true, 0, 2), List.of(item.getEpisode().getPastIsStreamed(), item.getEpisode().getPastCount(),
                item.getEpisode().getFreshCount()));
        assertEquals(6, hub.history("long", true).size());
    }

    @Test
    void filtersRouteWorkAndANameThatNobodyServesHoldsUpNoOther() {
        IntStream.range(0, 50).forEach(i -> hub.start("unserved-" + i, "other"));
        hub.call("StartInstance", StartRequest.newBuilder().setId("old").setName("flow").setVersion(Events.text("1")));
        hub.call("StartInstance", StartRequest.newBuilder().setId("new").setName("flow").setVersion(Events.text("2")));
        RawHub.Worker flows = hub.work(WorkRequest.newBuilder()
                .setFilters(WorkFilters.newBuilder().addWorkflows(WorkFilter.newBuilder().setName("Flow").addVersions("2"))));
        RawHub.Worker steps = hub.work(WorkRequest.newBuilder()
                .setFilters(WorkFilters.newBuilder().addTasks(WorkFilter.newBuilder().setName("step").addVersions("2"))));

        WorkItem episode = flows.next();
        hub.answer(episode, task(0, "unserved", ""), task(1, "step", ""));

        assertEquals(List.of("new", "step"), List.of(episode.getEpisode().getId(), steps.next().getTask().getName()));
        assertEquals(Optional.empty(), flows.poll(Duration.ofMillis(200)));
    }

    @Test
    void theItemsOfAClosedStreamAndAnAbandonedOneComeAgainAndOnlyOneResultCounts() {
        RawHub.Worker first = hub.work();
        hub.start("one", "flow");
        hub.answer(first.next(), task(0, "step", ""));
        WorkItem lost = first.next();
        first.close();
        RawHub.Worker second = hub.work();
        hub.call("AbandonTaskActivityWorkItem", AbandonRequest.newBuilder().setToken(second.next().getToken()));
        WorkItem again = second.next();

        hub.complete(lost, "first");
        hub.complete(again, "second");

        assertEquals(List.of("first"), second.next().getEpisode().getFreshList().stream().filter(Event::hasTaskCompleted)
                .map(event -> event.getTaskCompleted().getResult().getValue()).toList());
    }

    @Test
    void aWorkerGetsNoMoreThanItAsksFor() {
        RawHub.Worker worker = hub.work(WorkRequest.newBuilder().setMaxTasks(2));
        hub.start("one", "flow");
        hub.answer(worker.next(), task(0, "step", ""), task(1, "step", ""), task(2, "step", ""));
        WorkItem first = worker.next();
        worker.next();
        assertEquals(Optional.empty(), worker.poll(Duration.ofMillis(200)));

        hub.complete(first, "");

        assertTrue(Stream.generate(worker::next).limit(2).anyMatch(WorkItem::hasTask));
    }

    @Test
    void aTerminateReachesAllDescendantsAndAPurgeLeavesNone() {
        RawHub.Worker worker = hub.work();
        hub.start("root", "flow");
        for (String child : List.of("child", "grandchild")) {
            hub.answer(worker.next(), Action.newBuilder().setChild(Child.newBuilder().setId(child).setName("flow")).build());
        }
        WorkItem late = worker.next();

        hub.terminate("root");
        assertEquals(Status.TERMINATED, hub.finished("grandchild").getStatus());
        hub.answer(late, task(0, "step", ""));

        assertEquals(Optional.empty(), worker.poll(Duration.ofMillis(200)));
        assertEquals(3, hub.call("PurgeInstances", PurgeRequest.newBuilder().setId("root").setRecursive(true),
                PurgeReply.getDefaultInstance())
                .getPurged());
        assertFalse(hub.get("grandchild").getExists());
    }

    @Test
    void aRecursiveEndReachesEarlierRoundsAndFinishedChildrenAndSparesStrangers() {
        RawHub.Worker worker = hub.work();
        hub.start("root", "flow");
        hub.answer(worker.next(), child(0, "finished"), child(1, "reused"), Action.newBuilder().setId(2)
                .setEnd(End.newBuilder().setStatus(Status.CONTINUED_AS_NEW)).build());
        for (WorkItem item : Stream.generate(worker::next).limit(3).toList()) {
            switch (item.getEpisode().getId()) {
                case "finished" -> hub.answer(item, child(0, "grandchild"), end(""));
                case "reused" -> hub.answer(item, end(""));
                default -> hub.answer(item);
            }
        }
        hub.start("reused", "flow");

        hub.terminate("root");

        Await.until("the grandchild ends", () -> hub.get("grandchild").getState().getStatus() == Status.TERMINATED);
        assertEquals(Status.PENDING, hub.get("reused").getState().getStatus());
        hub.terminate("reused");
        assertEquals(3, purgeWithDescendants("root"));
        assertTrue(hub.get("reused").getExists());
    }

    @Test
    void aPurgeSparesOpenDescendants() {
        RawHub.Worker worker = hub.work();
        hub.start("root", "flow");
        hub.answer(worker.next(), child(0, "open"), end(""));
        worker.next();

        assertEquals(1, purgeWithDescendants("root"));
        assertTrue(hub.get("open").getExists());
    }

    @Test
    void manyFailedChildrenGoOnWithTheirParentButNotAlone() {
        int children = 300;
        RawHub.Worker worker = hub.work();
        hub.start("root", "flow");
        hub.answer(worker.next(), IntStream.range(0, children).mapToObj(i -> child(i, "child " + i)).toArray(Action[]::new));
        endChildrenAndParent(worker, children, failure("a bug"));
        assertRefused(Code.FAILED_PRECONDITION, "is a child of 'root'", () -> hub.rewind("child 0"));

        hub.rewind("root");

        assertEquals(Status.RUNNING, hub.get("root").getState().getStatus());
        endChildrenAndParent(worker, children, end("mended"));
        assertEquals(children, hub.history("root", false).stream().filter(Event::hasChildCompleted).count());
        assertTrue(hub.history("root", true).stream().noneMatch(event -> event.hasRewound() || event.hasChildFailed()));
    }

    @Test
    void aParentWhoseFailedChildWasPurgedIsNotRewound() {
        RawHub.Worker worker = hub.work();
        hub.start("root", "flow");
        hub.answer(worker.next(), child(0, "child"));
        endChildrenAndParent(worker, 1, failure("a bug"));
        purgeWithDescendants("child");

        assertRefused(Code.FAILED_PRECONDITION, "its child 'child' was purged", () -> hub.rewind("root"));
    }

    @Test
    void aWorkerWithoutTokensGivesANewRunNoResultOfATerminatedOne() {
        RawHub.Worker worker = hub.work();
        WorkItem old = stepOfNewRun(worker, "Ada");
        hub.terminate("offer");
        hub.start("offer", "flow");
        hub.answer(withoutToken(worker.next()), task(0, "quote", "Bob"));

        hub.complete(withoutToken(old), "for Ada");
        hub.complete(withoutToken(worker.next()), "for Bob");

        assertEquals("for Bob", worker.next().getEpisode().getFreshList().getLast().getTaskCompleted().getResult().getValue());
    }

    @Test
    void aFirstAnswerWithoutATokenThatMayBeOfEitherRunCountsForNone() {
        RawHub.Worker worker = hub.work();
        hub.start("offer", "flow");
        WorkItem old = worker.next();
        hub.terminate("offer");
        hub.start("offer", "flow");
        WorkItem fresh = worker.next();

        hub.answer(withoutToken(old), end("old"));
        hub.answer(withoutToken(fresh), end("either"));
        hub.answer(withoutToken(worker.next()), end("new"));

        assertEquals("new", hub.finished("offer").getOutput().getValue());
    }

    @Test
    void aWorkerWithTokensMayAnswerOnAnotherConnectionAndThenSeesSentSignals() {
        RawHub.Worker worker = hub.work();
        try (RawHub proxy = new RawHub(cloud.workflowEndpoint("node-1"), name)) {
            hub.start("one", "flow");
            worker.next();
            hub.terminate("one");
            hub.start("one", "flow");
            proxy.answer(worker.next(), sent(), task(1, "step", ""));
            proxy.complete(worker.next(), "");

            assertTrue(worker.next().getEpisode().getPastList().stream().anyMatch(Event::hasSignalSent));
        }
    }

    @Test
    void aJavaWorkerWithoutTokensSeesNoSentSignal() {
        RawHub.Worker worker = hub.work();
        hub.start("one", "flow");
        hub.answer(withoutToken(worker.next()), sent(), task(1, "step", ""));
        hub.complete(withoutToken(worker.next()), "");

        assertTrue(worker.next().getEpisode().getPastList().stream().noneMatch(Event::hasSignalSent));
    }

    @Test
    void aHubsStepTimeoutFailsTheStepOfAnSdkSoThatItMayBeRetried() {
        cloud.command("workflow", "hub", "create", name, "--step-timeout", "1s");
        RawHub.Worker worker = hub.work();
        hub.start("one", "flow");
        hub.answer(worker.next(), task(0, "hangs", ""));
        assertTrue(worker.next().hasTask());

        Failure failure = worker.next().getEpisode().getFreshList().getLast().getTaskFailed().getFailure();

        assertEquals(List.of("TimeoutException", false), List.of(failure.getType(), failure.getPermanent()));
    }

    @Test
    void thePolicyOfReuseIsReadAsItsSdkMeansIt() {
        hub.start("one", "first");
        try (RawHub go = new RawHub(Channels.plain(cloud.workflowEndpoint("node-1"), "grpc-go/1.65.0"), name, "")) {
            assertRefused(Code.ALREADY_EXISTS, "is Pending", () -> reuse(go, "error", 0, Status.PENDING));
            assertRefused(Code.ALREADY_EXISTS, "is Pending", () -> reuse(go, "ignore", 1, Status.RUNNING));
            assertEquals(List.of("first", "first", "terminate", "newer"), List.of(reuse(go, "ignore", 1, Status.PENDING),
                    reuse(hub, "ignore", 1, Status.PENDING), reuse(go, "terminate", 2, Status.PENDING),
                    reuse(hub, "newer", 0, Status.PENDING)));
        }
    }

    @Test
    void startTerminateAndSignalAtOnceOnOneIdAlwaysLeadToAnEnd() throws Exception {
        RawHub.Worker worker = hub.work();
        hub.start("raced", "flow");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> working =
                    threads.submit(() -> Stream.generate(() -> worker.poll(Await.PATIENCE)).takeWhile(Optional::isPresent)
                    .forEach(item -> hub.answer(item.orElseThrow(), end(""))));
            for (int round = 0; round < 1_000; round++) {
                List<Future<?>> calls =
                        List.of(threads.submit(this::startUnlessOpen), threads.submit(() -> hub.terminate("raced")),
                        threads.submit(() -> hub.signal("raced", "signal", "")));
                for (Future<?> call : calls) {
                    call.get();
                }
                assertTrue(Events.FINISHED.contains(hub.finished("raced").getStatus()));
            }
            working.cancel(true);
        }
    }

    @Test
    void eachLimitOfAClientIsNamed() {
        hub.start("one", "flow");

        assertRefused(Code.RESOURCE_EXHAUSTED, "an input has at most 1048576 bytes, not 1048577",
                () -> hub.call("StartInstance", StartRequest.newBuilder().setName("flow").setInput(Events.text(MEBIBYTE + "!"))));
        assertRefused(Code.RESOURCE_EXHAUSTED, "an id has at most 200 bytes, not 202",
                () -> hub.start("\u00e4".repeat(101), "flow"));
        assertRefused(Code.INVALID_ARGUMENT, "control characters", () -> hub.start("a\0b", "flow"));
        assertRefused(Code.INVALID_ARGUMENT, "the name of a workflow must not be empty", () -> hub.start("two", ""));
        assertRefused(Code.NOT_FOUND, "there is no workflow '\u00e4 100%'", () -> hub.signal("\u00e4 100%", "signal", ""));
        assertRefused(Code.RESOURCE_EXHAUSTED, "8388608 bytes together may wait",
                () -> IntStream.range(0, 9).forEach(i -> hub.signal("one", "signal", MEBIBYTE)));
        assertRefused(Code.RESOURCE_EXHAUSTED, "a message has at most", () -> hub.signal("one", "signal", MEBIBYTE.repeat(33)));
        assertRefused(Code.INVALID_ARGUMENT, "continuation token",
                () -> hub.call("QueryInstances",
                QueryRequest.newBuilder().setQuery(Query.newBuilder().setCursor(Events.text("?")))));
        assertRefused(Code.UNIMPLEMENTED, "no such method", () -> hub.call("NoSuchMethod", Nothing.newBuilder()));
        assertRefused(Code.NOT_FOUND, "there is no workflow 'none'", () -> hub.rewind("none"));
        assertRefused(Code.FAILED_PRECONDITION, "only a failed workflow", () -> hub.rewind("one"));
        try (RawHub odd = new RawHub(cloud.workflowEndpoint("node-1"), "my_hub")) {
            assertRefused(Code.INVALID_ARGUMENT, "3 to 45 letters and digits", () -> odd.start("one", "flow"));
        }
        assertEquals(Status.PENDING, hub.get("one").getState().getStatus());
    }

    @Test
    void anAnswerBeyondALimitFailsItsWorkflowAlone() {
        RawHub.Worker worker = hub.work();
        Map<String, Action[]> answers = Map.of(
                "all that one episode schedules has at most",
                IntStream.range(0, 7).mapToObj(i -> task(i, "step", MEBIBYTE)).toArray(Action[]::new),
                "at most 10000 open activities",
                IntStream.range(0, 10_001).mapToObj(i -> task(i, "step", "")).toArray(Action[]::new),
                "the result of a workflow has at most", new Action[] {end(MEBIBYTE + "!")},
                "an id of its own", new Action[] {task(1, "step", ""), task(1, "step", "")},
                "does not know this message to an entity",
                new Action[] {Action.newBuilder().setEntityMessage(EntityMessage.getDefaultInstance()).build()});

        answers.forEach((words, actions) -> {
            String id = hub.start("", "flow");
            hub.answer(worker.next(), actions);
            String message = hub.finished(id).getFailure().getMessage();
            assertTrue(message.contains(words), message);
        });
    }

    @Test
    void aFailureWithBrokenTextAndEndlessCausesIsRecorded() {
        RawHub.Worker worker = hub.work();
        hub.start("one", "flow");
        hub.answer(worker.next(), task(0, "step", ""));
        ByteString halfAnEmoji = ByteString.copyFrom(new byte[] {'o', 'h', (byte) 0xed, (byte) 0xa0, (byte) 0xbd});
        Failure failure = Failure.newBuilder().setUnknownFields(field(Failure.MESSAGE_FIELD_NUMBER, halfAnEmoji)).build();
        for (int depth = 0; depth < 120; depth++) {
            failure = failure.toBuilder().setCause(failure).build();
        }

        hub.call("CompleteActivityTask", TaskAnswer.newBuilder().setToken(worker.next().getToken()).setFailure(failure));

        String message = worker.next().getEpisode().getFreshList().getLast().getTaskFailed().getFailure().getMessage();
        assertTrue(message.startsWith("oh\ufffd"), message);
    }

    @Test
    void unknownFieldsAreNotStored() {
        hub.call("StartInstance", StartRequest.newBuilder().setId("one").setName("flow").setInput(
                Events.text("in").toBuilder().setUnknownFields(field(99, ByteString.copyFromUtf8(MEBIBYTE.repeat(3))))));

        assertEquals(Events.text("in"), hub.get("one").getState().getInput());
    }

    @Test
    void aPageOfLargePayloadsFitsIntoAnAnswer() {
        IntStream.range(0, 6).forEach(i ->
                hub.call("StartInstance", StartRequest.newBuilder().setName("flow").setInput(Events.text(MEBIBYTE))));
        Query.Builder query = Query.newBuilder().setWithPayloads(true);
        Set<String> ids = new HashSet<>();
        do {
            QueryReply page =
                    hub.call("QueryInstances", QueryRequest.newBuilder().setQuery(query), QueryReply.getDefaultInstance());
            page.getStatesList()
                    .forEach(state -> assertTrue(ids.add(state.getId()) && state.getInput().getValue().equals(MEBIBYTE)));
            query.setCursor(page.getCursor());
        } while (!query.getCursor().getValue().isEmpty());

        assertEquals(6, ids.size());
    }

    private static UnknownFieldSet field(int number, ByteString value) {
        return UnknownFieldSet.newBuilder().addField(number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(value).build())
                .build();
    }

    /** Ends each child so, and then their parent. */
    private void endChildrenAndParent(RawHub.Worker worker, int children, Action end) {
        for (long ended = 0; ended < children;) {
            WorkItem item = worker.next();
            boolean ofParent = item.getEpisode().getId().equals("root");
            ended += ofParent ? item.getEpisode().getFreshList().stream().filter(event -> Events.stepOf(event) >= 0).count() : 0;
            hub.answer(item, ofParent && ended < children ? new Action[0] : new Action[] {end});
        }
    }

    private int purgeWithDescendants(String id) {
        return hub.call("PurgeInstances", PurgeRequest.newBuilder().setId(id).setRecursive(true), PurgeReply.getDefaultInstance())
                .getPurged();
    }

    private WorkItem stepOfNewRun(RawHub.Worker worker, String input) {
        hub.start("offer", "flow");
        hub.answer(withoutToken(worker.next()), task(0, "quote", input));
        return worker.next();
    }

    private static WorkItem withoutToken(WorkItem item) {
        return item.toBuilder().clearToken().build();
    }

    private static Action sent() {
        return Action.newBuilder()
                .setSignal(SendSignal.newBuilder().setName("hi").setTarget(Execution.newBuilder().setId("none"))).build();
    }

    /** Returns the name of the workflow that has the id then. */
    private static String reuse(RawHub client, String workflow, int action, Status status) {
        client.call("StartInstance", StartRequest.newBuilder().setId("one").setName(workflow)
                .setReuse(ReusePolicy.newBuilder().setAction(action).addReplaceable(status)));
        return client.get("one").getState().getName();
    }

    private void startUnlessOpen() {
        try {
            hub.start("raced", "flow");
        } catch (io.grpc.StatusRuntimeException e) {
            assertEquals(Code.ALREADY_EXISTS, e.getStatus().getCode());
        }
    }

    private static void assertRefused(Code code, String words, Runnable call) {
        io.grpc.Status status = refusal(call);
        assertEquals(code, status.getCode(), status.toString());
        assertTrue(status.getDescription().contains(words), status.getDescription());
    }
}
