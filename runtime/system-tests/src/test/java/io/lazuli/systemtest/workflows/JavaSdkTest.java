package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.durabletask.DurableTaskClient;
import com.microsoft.durabletask.DurableTaskGrpcClientBuilder;
import com.microsoft.durabletask.DurableTaskGrpcWorkerBuilder;
import com.microsoft.durabletask.NewOrchestrationInstanceOptions;
import com.microsoft.durabletask.OrchestrationMetadata;
import com.microsoft.durabletask.OrchestrationRuntimeStatus;
import com.microsoft.durabletask.OrchestrationStatusQuery;
import com.microsoft.durabletask.OrchestrationStatusQueryResult;
import com.microsoft.durabletask.PurgeInstanceCriteria;
import com.microsoft.durabletask.RetryPolicy;
import com.microsoft.durabletask.Task;
import com.microsoft.durabletask.TaskActivity;
import com.microsoft.durabletask.TaskActivityFactory;
import com.microsoft.durabletask.TaskCanceledException;
import com.microsoft.durabletask.TaskFailedException;
import com.microsoft.durabletask.TaskOptions;
import com.microsoft.durabletask.TaskOrchestration;
import com.microsoft.durabletask.TaskOrchestrationFactory;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Microsoft's Durable Task SDK for Java, unchanged, against one node. Each test has a hub and a worker of its own. */
@Tag(Area.WORKFLOWS)
class JavaSdkTest {

    private static final AtomicInteger HUBS = new AtomicInteger();
    private static TestCloud cloud;

    private final ManagedChannel channel = Channels.plain(cloud.workflowEndpoint("node-1"));
    private final io.grpc.Channel hub = Channels.toHub(channel, "Java" + HUBS.incrementAndGet(), "");
    private final DurableTaskClient client = new DurableTaskGrpcClientBuilder().grpcChannel(hub).build();
    private final DurableTaskGrpcWorkerBuilder worker = new DurableTaskGrpcWorkerBuilder().grpcChannel(hub);
    private final List<Thread> workers = new ArrayList<>();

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
        workers.forEach(Thread::interrupt);
        channel.shutdownNow();
    }

    @Test
    void activitiesRunInOrderAndSideBySide() throws Exception {
        activity("double", context -> 2 * context.getInput(int.class));
        workflow("sum", context -> {
            int first = context.callActivity("double", context.getInput(int.class), int.class).await();
            List<Task<Integer>> tasks = IntStream.range(0, 20).mapToObj(i -> context.callActivity("double", i, int.class))
                    .toList();
            context.complete(first + context.allOf(tasks).await().stream().mapToInt(value -> value).sum());
        });
        serve();

        OrchestrationMetadata done = finished(client.scheduleNewOrchestrationInstance("sum", 21));

        assertEquals(List.of(OrchestrationRuntimeStatus.COMPLETED, 21, 422),
                List.of(done.getRuntimeStatus(), done.readInputAs(int.class), done.readOutputAs(int.class)));
    }

    @Test
    void aFailedActivityIsRetriedByItsPolicyAndThenFailsItsWorkflow() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        activity("flaky", context -> {
            throw new IllegalStateException("attempt " + attempts.incrementAndGet());
        });
        workflow("retries", context ->
                context.callActivity("flaky", null, new TaskOptions(new RetryPolicy(3, Duration.ofMillis(1)))).await());
        serve();

        OrchestrationMetadata done = finished(client.scheduleNewOrchestrationInstance("retries"));

        assertEquals(OrchestrationRuntimeStatus.FAILED, done.getRuntimeStatus());
        assertTrue(done.getFailureDetails().getErrorMessage().contains("attempt 3"), done.getFailureDetails().getErrorMessage());
    }

    @Test
    void aTimerOfTwoDaysFiresWhenItsTimeHasComeAndAnEventCanBeFirst() throws Exception {
        workflow("approval", context -> {
            context.setCustomStatus("waiting");
            try {
                context.complete(context.waitForExternalEvent("approved", Duration.ofDays(2), String.class).await());
            } catch (TaskCanceledException late) {
                context.complete("nobody");
            }
        });
        serve();
        String answered = client.scheduleNewOrchestrationInstance("approval");
        String forgotten = client.scheduleNewOrchestrationInstance("approval");
        assertEquals("waiting", client.waitForInstanceStart(forgotten, Await.PATIENCE, true).readCustomStatusAs(String.class));

        client.raiseEvent(answered, "approved", "Ada");
        assertEquals("Ada", finished(answered).readOutputAs(String.class));
        assertThrows(TimeoutException.class, () -> client.waitForInstanceCompletion(forgotten, Duration.ofMillis(300), false));
        cloud.advance(Duration.ofDays(2));

        assertEquals("nobody", finished(forgotten).readOutputAs(String.class));
    }

    @Test
    void childrenGiveTheirResultsAndFailures() throws Exception {
        workflow("factorial", context -> {
            int n = context.getInput(int.class);
            context.complete(n == 0 ? 1 : n * context.callSubOrchestrator("factorial", n - 1, int.class).await());
        });
        workflow("careful", context -> {
            int product = context.callSubOrchestrator("factorial", 5, int.class).await();
            try {
                context.callSubOrchestrator("unknown", 0, int.class).await();
            } catch (TaskFailedException expected) {
                context.complete(product);
            }
        });
        serve();

        assertEquals(120, finished(client.scheduleNewOrchestrationInstance("careful")).readOutputAs(int.class));
    }

    @Test
    void aLoopThatContinuesAfterEachOfAThousandEventsSeesEachOnce() throws Exception {
        int events = 1_000;
        workflow("loop", context -> {
            int expected = context.getInput(int.class);
            int number = context.waitForExternalEvent("number", int.class).await();
            if (number != expected || number == events - 1) {
                context.complete(expected + " " + number);
            } else {
                context.continueAsNew(expected + 1, true);
            }
        });
        String id = client.scheduleNewOrchestrationInstance("loop", 0);
        for (int number = 0; number < events; number++) {
            client.raiseEvent(id, "number", number);
            if (number == events / 4) {
                serve();
            }
        }

        assertEquals("999 999", finished(id).readOutputAs(String.class));
    }

    @Test
    void equalEventsThatAreCarriedOverStayApartAndInOrder() throws Exception {
        workflow("late", context -> {
            if (context.getInput(boolean.class)) {
                context.waitForExternalEvent("go").await();
                context.continueAsNew(false, true);
            } else {
                context.complete(Stream.generate(() -> context.waitForExternalEvent("letter", String.class).await()).limit(6)
                        .collect(Collectors.joining()));
            }
        });
        String id = client.scheduleNewOrchestrationInstance("late", true);
        "banana".chars().forEach(letter -> client.raiseEvent(id, "letter", Character.toString(letter)));
        client.raiseEvent(id, "go");
        serve();

        assertEquals("banana", finished(id).readOutputAs(String.class));
    }

    @Test
    void anEventThatAWorkflowSendsArrivesOnce() throws Exception {
        activity("nothing", context -> null);
        workflow("sender", context -> {
            context.sendEvent("receiver", "letter", "a");
            context.callActivity("nothing").await();
            context.callActivity("nothing").await();
            context.sendEvent("receiver", "letter", "b");
            context.complete(null);
        });
        workflow("receiver", context -> context.complete(context.waitForExternalEvent("letter", String.class).await()
                + context.waitForExternalEvent("letter", String.class).await()));
        serve();
        client.scheduleNewOrchestrationInstance("receiver", null, "receiver");

        assertEquals(OrchestrationRuntimeStatus.COMPLETED,
                finished(client.scheduleNewOrchestrationInstance("sender")).getRuntimeStatus());
        assertEquals("ab", finished("receiver").readOutputAs(String.class));
    }

    @Test
    void suspendResumeTerminateAndPurgeNeedNoWorker() throws Exception {
        String id = client.scheduleNewOrchestrationInstance("nobody");
        client.suspendInstance(id, "wait");
        assertEquals(OrchestrationRuntimeStatus.SUSPENDED, client.getInstanceMetadata(id, false).getRuntimeStatus());
        client.resumeInstance(id);
        assertEquals(OrchestrationRuntimeStatus.PENDING, client.getInstanceMetadata(id, false).getRuntimeStatus());
        assertEquals(Status.Code.FAILED_PRECONDITION, statusOf(() -> client.purgeInstance(id)));

        client.terminate(id, "enough");

        OrchestrationMetadata ended = finished(id);
        assertEquals(List.of(OrchestrationRuntimeStatus.TERMINATED, "enough"),
                List.of(ended.getRuntimeStatus(), ended.readOutputAs(String.class)));
        assertEquals(1, client.purgeInstance(id).getDeletedInstanceCount());
        assertFalse(client.getInstanceMetadata(id, false).isInstanceFound());
    }

    @Test
    void aSuspendedWorkflowGetsItsEventsWhenItIsResumed() throws Exception {
        workflow("echo", context -> context.complete(context.waitForExternalEvent("word", String.class).await()));
        serve();
        String id = client.scheduleNewOrchestrationInstance("echo");
        client.waitForInstanceStart(id, Await.PATIENCE);
        client.suspendInstance(id);
        client.raiseEvent(id, "word", "later");
        assertThrows(TimeoutException.class, () -> client.waitForInstanceCompletion(id, Duration.ofMillis(300), false));

        client.resumeInstance(id);

        assertEquals("later", finished(id).readOutputAs(String.class));
    }

    @Test
    void anIdIsRefusedWhileItsWorkflowIsOpenAndRunsAgainAfterwards() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        activity("count", context -> runs.incrementAndGet());
        workflow("once", context -> context.complete(context.callActivity("count", int.class).await()));
        client.scheduleNewOrchestrationInstance("once", null, "Bestellung 17/\u00e4");
        assertEquals(Status.Code.ALREADY_EXISTS,
                statusOf(() -> client.scheduleNewOrchestrationInstance("once", null, "Bestellung 17/\u00e4")));
        serve();

        assertEquals(1, finished("Bestellung 17/\u00e4").readOutputAs(int.class));
        assertEquals(2, finished(client.restartInstance("Bestellung 17/\u00e4", false)).readOutputAs(int.class));
        assertEquals(3, finished(client.restartInstance("Bestellung 17/\u00e4", true)).readOutputAs(int.class));
    }

    @Test
    void aScheduledStartKeepsItsWorkflowPending() throws Exception {
        workflow("now", context -> context.complete(context.getCurrentInstant().toEpochMilli()));
        serve();
        Instant start = Instant.ofEpochMilli(cloud.clock("node-1").epochMillis()).plus(Duration.ofHours(1));
        String id = client.scheduleNewOrchestrationInstance("now", new NewOrchestrationInstanceOptions().setStartTime(start));
        assertThrows(TimeoutException.class, () -> client.waitForInstanceStart(id, Duration.ofMillis(300)));

        cloud.advance(Duration.ofHours(1));

        assertTrue(finished(id).readOutputAs(long.class) >= start.toEpochMilli());
    }

    @Test
    void queriesPageByStatusTimeAndPrefixAndAFilterPurges() throws Exception {
        for (int i = 0; i < 25; i++) {
            client.scheduleNewOrchestrationInstance("idle", i, (i % 5 == 0 ? "fifth-" : "other-") + (100 + i));
            if (i % 2 == 0) {
                client.terminate((i % 5 == 0 ? "fifth-" : "other-") + (100 + i), null);
            }
        }
        Instant last = client.getInstanceMetadata("other-124", false).getCreatedAt();

        assertEquals(25, ids(new OrchestrationStatusQuery()).size());
        assertEquals(List.of("fifth-105", "fifth-115"), ids(new OrchestrationStatusQuery().setInstanceIdPrefix("fifth")
                .setRuntimeStatusList(List.of(OrchestrationRuntimeStatus.PENDING))));
        assertEquals(List.of(), ids(new OrchestrationStatusQuery().setCreatedTimeFrom(last.plusMillis(1))));
        assertEquals(25, ids(new OrchestrationStatusQuery().setCreatedTimeTo(last)).size());
        assertEquals(13,
                client.purgeInstances(new PurgeInstanceCriteria().setCreatedTimeFrom(Instant.EPOCH)).getDeletedInstanceCount());
        assertEquals(12, ids(new OrchestrationStatusQuery().setFetchInputsAndOutputs(true)).size());
    }

    @Test
    void aHubThatIsMadeAgainIsEmptyAndKeepsItsWorker() throws Exception {
        workflow("empty", context -> context.complete("done"));
        serve();
        String former = finished(client.scheduleNewOrchestrationInstance("empty")).getInstanceId();

        client.createTaskHub(true);

        assertFalse(client.getInstanceMetadata(former, false).isInstanceFound());
        assertEquals("done", finished(client.scheduleNewOrchestrationInstance("empty")).readOutputAs(String.class));
        client.deleteTaskHub();
        assertEquals(List.of(), ids(new OrchestrationStatusQuery()));
    }

    @Test
    void aHistoryTooLargeToSendAndAResultTooLargeToKeepStopNoNeighbour() throws Exception {
        activity("text", context -> "x".repeat(context.getInput(int.class)));
        workflow("large", context -> IntStream.range(0, 6).forEach(i -> {
            context.setCustomStatus(i);
            context.callActivity("text", context.getInput(int.class), String.class).await();
        }));
        serve();
        String stuck = client.scheduleNewOrchestrationInstance("large", 900_000);
        Await.until("the history has outgrown an item", () ->
                Objects.equals(4, client.getInstanceMetadata(stuck, true).readCustomStatusAs(Integer.class)));

        assertTrue(finished(client.scheduleNewOrchestrationInstance("large", 5_000_000)).getFailureDetails().getErrorMessage()
                .contains("the result of an activity has at most 1048576 bytes"));
        assertEquals(OrchestrationRuntimeStatus.COMPLETED,
                finished(client.scheduleNewOrchestrationInstance("large", 1)).getRuntimeStatus());
        client.terminate(stuck, null);
        assertEquals(1, client.purgeInstance(stuck).getDeletedInstanceCount());
    }

    private List<String> ids(OrchestrationStatusQuery query) {
        List<String> ids = new ArrayList<>();
        String token = null;
        do {
            OrchestrationStatusQueryResult page = client.queryInstances(query.setMaxInstanceCount(4).setContinuationToken(token));
            page.getOrchestrationState().forEach(state -> ids.add(state.getInstanceId()));
            token = page.getContinuationToken();
        } while (!token.isEmpty());
        assertEquals(ids.size(), Set.copyOf(ids).size());
        return ids;
    }

    private OrchestrationMetadata finished(String id) throws TimeoutException {
        return client.waitForInstanceCompletion(id, Await.PATIENCE, true);
    }

    private static Status.Code statusOf(Runnable call) {
        return assertThrows(StatusRuntimeException.class, call::run).getStatus().getCode();
    }

    private void serve() {
        workers.add(Thread.ofPlatform().daemon().start(worker.build()::startAndBlock));
    }

    private void workflow(String name, TaskOrchestration code) {
        worker.addOrchestration(new TaskOrchestrationFactory() {
            @Override
            public String getName() {
                return name;
            }

            @Override
            public TaskOrchestration create() {
                return code;
            }
        });
    }

    private void activity(String name, TaskActivity code) {
        worker.addActivity(new TaskActivityFactory() {
            @Override
            public String getName() {
                return name;
            }

            @Override
            public TaskActivity create() {
                return code;
            }
        });
    }
}
