package io.lazuli.systemtest.workflows;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.EntityCall;
import io.lazuli.storage.workflow.proto.EntityInfoReply;
import io.lazuli.storage.workflow.proto.EntityMessage;
import io.lazuli.storage.workflow.proto.LockRequested;
import io.lazuli.storage.workflow.proto.SignalEntityRequest;
import io.lazuli.storage.workflow.proto.StateRequest;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import java.util.UUID;

/** Durable entities without an SDK. The state of each is the number of its operations. */
public record RawCounters(RawHub hub) {

    public static Action lock(int actionId, String id) {
        return Action.newBuilder().setId(actionId).setEntityMessage(
                EntityMessage.newBuilder().setLock(LockRequested.newBuilder().setSectionId("section").addEntities(id))).build();
    }

    public static Action call(int actionId, String id) {
        return Action.newBuilder().setId(actionId).setEntityMessage(EntityMessage.newBuilder().setCall(EntityCall.newBuilder()
                .setRequestId(UUID.randomUUID().toString()).setOperation("add").setTarget(Events.text(id)))).build();
    }

    /** It takes workflows and activities too. */
    public RawHub.Worker work() {
        return hub.work(WorkRequest.newBuilder().setMaxBatches(10));
    }

    /** @param dueMillis 0 for at once */
    public void signal(String id, long dueMillis) {
        hub.call("SignalEntity",
                SignalEntityRequest.newBuilder().setId(id).setOperation("add").setDue(Events.timestamp(dueMillis)));
    }

    /** Each operation returns the new state. */
    public void run(WorkItem item) {
        BatchAnswer.Builder answer = BatchAnswer.newBuilder().setToken(item.getToken());
        int count = item.getBatch().hasState() ? Integer.parseInt(item.getBatch().getState().getValue()) : 0;
        for (int done = 1; done <= item.getBatch().getOperationsCount(); done++) {
            answer.setState(Events.text(String.valueOf(count + done)));
            answer.addResultsBuilder().getSuccessBuilder().setResult(answer.getState());
        }
        hub.call("CompleteEntityTask", answer);
    }

    /** Empty if it has none. */
    public String state(String id) {
        return hub.call("GetEntity", StateRequest.newBuilder().setId(id).setWithPayloads(true),
                EntityInfoReply.getDefaultInstance()).getEntity().getState().getValue();
    }
}
