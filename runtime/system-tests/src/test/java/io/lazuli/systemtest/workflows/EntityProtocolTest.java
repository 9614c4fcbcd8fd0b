package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.StringValue;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.hub.EntityMail;
import io.lazuli.storage.workflow.proto.AbandonRequest;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.BatchRequest;
import io.lazuli.storage.workflow.proto.CleanReply;
import io.lazuli.storage.workflow.proto.CleanRequest;
import io.lazuli.storage.workflow.proto.EntityInfo;
import io.lazuli.storage.workflow.proto.EntityMessage;
import io.lazuli.storage.workflow.proto.EntitySearch;
import io.lazuli.storage.workflow.proto.EntitySearchReply;
import io.lazuli.storage.workflow.proto.EntitySearchRequest;
import io.lazuli.storage.workflow.proto.LockRequested;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.SignalEntityRequest;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.UnlockSent;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the JavaScript SDK does not show of durable entities: the habits of other SDKs, repeated requests and large payloads. */
@Tag(Area.WORKFLOWS)
class EntityProtocolTest {

    private static final AtomicInteger HUBS = new AtomicInteger();
    private static final String ID = "@counter@One";
    private static final StringValue MEBIBYTE = Events.text("m".repeat(1 << 20));

    @AutoClose
    private static TestCloud cloud;

    @AutoClose
    private final RawHub hub = new RawHub(cloud.workflowEndpoint("node-1"), "entities" + HUBS.incrementAndGet());

    @BeforeAll
    static void startCloud() {
        cloud = TestCloud.start(1);
    }

    @Test
    void aRepeatedRequestCountsOnceAndOneWithoutAnIdEachTime() {
        for (String requestId : List.of("same", "same", "", "")) {
            hub.call("SignalEntity", signal("@Counter@One").setRequestId(requestId));
        }

        BatchRequest batch = worker().next().getBatch();

        assertEquals(ID, batch.getId());
        assertEquals(3, batch.getOperationsCount());
        assertEquals(3, batch.getOperationsList().stream()
                .map(event -> UUID.fromString(event.getEntitySignaled().getRequestId())).distinct().count());
    }

    @Test
    void aWorkerWithoutEntitiesGetsNoneAndOneThatLacksTheNameLosesNone() {
        RawHub.Worker old = hub.work();
        hub.call("SignalEntity", signal(ID));
        hub.start("one", "flow");
        assertTrue(old.next().hasEpisode());

        hub.call("CompleteEntityTask", BatchAnswer.newBuilder().setToken(worker().next().getToken())
                .setFailure(Events.failure("java.lang.IllegalStateException", "No entity named 'counter' is registered.")));
        hub.call("CompleteEntityTask", BatchAnswer.newBuilder().setToken(worker().next().getToken())
                .addResults(EntityMail.failed(Events.failure("durabletask.worker.EntityNotRegisteredError", ""))));
        RawHub.Worker able = worker();
        hub.call("AbandonTaskEntityWorkItem", AbandonRequest.newBuilder().setToken(able.next().getToken()));

        assertEquals(1, able.next().getBatch().getOperationsCount());
    }

    @Test
    void unlocksMayShareTheIdOfTheEndAsThoseOfDotnetDo() {
        RawHub.Worker worker = worker();
        hub.start("one", "flow");
        WorkItem first = worker.next();
        assertTrue(first.getEpisode().getEntityParameters().hasReorderWindow());
        hub.answer(first, Action.newBuilder().setEntityMessage(EntityMessage.newBuilder()
                .setLock(LockRequested.newBuilder().setSectionId("s").addEntities(ID).addEntities("@counter@two"))).build());
        WorkItem granted = worker.next();
        assertEquals(List.of(), all(EntitySearch.newBuilder()));
        assertEquals(0, hub.call("CleanEntityStorage", CleanRequest.newBuilder().setReleaseOrphanedLocks(true),
                CleanReply.getDefaultInstance()).getReleasedLocks());

        hub.answer(granted, unlock(ID), unlock("@counter@two"), RawHub.end(""));

        assertEquals(Status.COMPLETED, hub.finished("one").getStatus());
        hub.call("SignalEntity", signal("@counter@two"));
        assertTrue(worker.next().hasBatch());
    }

    @Test
    void batchesAndPagesWithTheLargestPayloadsFitIntoAMessage() {
        List<String> ids = IntStream.range(0, 5).mapToObj(key -> "@counter@" + key).toList();
        ids.forEach(id -> IntStream.range(0, 4).forEach(i -> hub.call("SignalEntity", signal(id).setInput(MEBIBYTE))));
        RawHub.Worker worker = worker();

        for (int done = 0; done < 4 * ids.size(); done++) {
            hub.call("CompleteEntityTask", BatchAnswer.newBuilder().setToken(worker.next().getToken()).setState(MEBIBYTE)
                    .addResults(OperationResult.getDefaultInstance()));
        }

        assertEquals(ids, all(EntitySearch.newBuilder().setIdPrefix(Events.text("Counter")).setWithState(true)).stream()
                .filter(entity -> entity.getState().equals(MEBIBYTE) && entity.getWaitingOperations() == 0).map(EntityInfo::getId)
                .toList());
    }

    @Test
    void aRefusalNamesItsCause() {
        Map.of("the form @name@key", signal("@counter"), "at most 100 characters", signal("@counter@" + "k".repeat(92)),
                "control characters", signal("@counter@a\0b"), "must not be empty", signal(ID).clearOperation(),
                "an input has at most", signal(ID).setInput(Events.text(MEBIBYTE.getValue() + "!"))).forEach((words, request) ->
                        assertTrue(RawHub.refusal(() -> hub.call("SignalEntity", request)).getDescription()
                                .contains(words), words));
        assertTrue(RawHub.refusal(() -> all(EntitySearch.newBuilder().setCursor(Events.text("?")))).getDescription()
                .contains("continuation token"));
    }

    private RawHub.Worker worker() {
        return hub.work(WorkRequest.newBuilder().setMaxBatches(10));
    }

    private List<EntityInfo> all(EntitySearch.Builder query) {
        EntitySearchReply page = hub.call(
                "QueryEntities", EntitySearchRequest.newBuilder().setQuery(query), EntitySearchReply.getDefaultInstance());
        return !page.hasCursor() ? page.getEntitiesList()
                : Stream.concat(page.getEntitiesList().stream(), all(query.setCursor(page.getCursor())).stream()).toList();
    }

    private static SignalEntityRequest.Builder signal(String id) {
        return SignalEntityRequest.newBuilder().setId(id).setOperation("add");
    }

    private static Action unlock(String id) {
        return RawHub.end("").toBuilder().setEntityMessage(EntityMessage.newBuilder()
                .setUnlock(UnlockSent.newBuilder().setSectionId("s").setTarget(Events.text(id)))).build();
    }
}
