package io.lazuli.storage.workflow.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.BatchRequest;
import io.lazuli.storage.workflow.proto.EntityCall;
import io.lazuli.storage.workflow.proto.EntityChange;
import io.lazuli.storage.workflow.proto.EntityMessage;
import io.lazuli.storage.workflow.proto.EntitySignal;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.LockRequested;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.OperationSuccess;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.UnlockSent;
import io.lazuli.storage.workflow.rows.EntityKeys;
import java.util.List;
import java.util.stream.Stream;

/** Plays the worker of entities whose state lists the names of their operations. The operation {@code fail} fails. */
final class ScriptedEntities {

    static final WorkerProfile WORKER = new WorkerProfile("sdk", Stream.of("flow", "@log")
            .map(name -> new WorkerProfile.Filter(true, name, List.of())).toList(),
            999, 999, true, false, "", false, true, "", 999);

    final SimulatedHub hub;
    final ScriptedWork flows;

    ScriptedEntities(SimulatedHub hub) {
        this.hub = hub;
        this.flows = new ScriptedWork(hub, WORKER);
    }

    static Action.Builder signal(String id, String operation) {
        return action(EntityMessage.newBuilder()
                .setSignal(EntitySignal.newBuilder().setTarget(Events.text(id)).setOperation(operation)));
    }

    static Action.Builder call(String id, String operation) {
        return action(EntityMessage.newBuilder()
                .setCall(EntityCall.newBuilder().setTarget(Events.text(id)).setOperation(operation).setRequestId(operation)));
    }

    static Action.Builder lock(String... ids) {
        return action(EntityMessage.newBuilder()
                .setLock(LockRequested.newBuilder().setSectionId("section").addAllEntities(List.of(ids))));
    }

    static Action.Builder unlock(String id) {
        return action(EntityMessage.newBuilder()
                .setUnlock(UnlockSent.newBuilder().setSectionId("section").setTarget(Events.text(id))));
    }

    /** Runs the first operations of a batch. */
    static BatchAnswer.Builder answerTo(Lease lease, BatchRequest batch, int operations) {
        BatchAnswer.Builder answer = BatchAnswer.newBuilder().setToken(lease.token);
        Events.copy(batch.hasState(), batch.getState(), answer::setState);
        for (Event event : batch.getOperationsList().subList(0, operations)) {
            String name = event.getEntityCalled().getOperation() + event.getEntitySignaled().getOperation();
            if (name.equals("fail")) {
                answer.addResults(EntityMail.failed(Events.failure("E", "it has failed")));
            } else {
                answer.setState(Events.text((answer.getState().getValue() + " " + name).strip()))
                        .addResults(OperationResult.newBuilder().setSuccess(OperationSuccess.getDefaultInstance()));
            }
        }
        return answer;
    }

    /** As a client does. */
    HubReply send(String id, String operation, long delayMillis) {
        return hub.apply(EntityMail.operation(id,
                QueuedOperation.newBuilder().setName(operation).setMillis(hub.clock.epochMillis() + delayMillis)));
    }

    /** Leases the next batch, and runs all of it. */
    BatchAnswer.Builder run(String id) {
        Lease lease = flows.lease(id, WorkToken.EPISODE);
        BatchRequest batch = hub.batchOf(lease);
        return answerTo(lease, batch, batch.getOperationsCount());
    }

    HubReply complete(String id, BatchAnswer.Builder answer) {
        HubReply reply = hub.apply(EntityMail.to(id, EntityChange.newBuilder().setAnswer(answer)));
        flows.pass(0);
        return reply;
    }

    /** Runs all that can run, and returns the state. */
    String drain(String id) {
        while (hub.state.backlog.find(id, WorkToken.EPISODE) != null) {
            assertEquals(HubReply.CHANGED, complete(id, run(id)));
        }
        return state(id);
    }

    String state(String id) {
        return Blocking.await(hub.rows.values(List.of(EntityKeys.state(id)))).getFirst().map(row -> new String(row, UTF_8))
                .orElse("");
    }

    String holder(String id) {
        return hub.entity(id).head == null ? "" : hub.entity(id).head.getHolder().getId();
    }

    /** Starts a workflow, and answers its first episode. */
    void begin(String id, Action.Builder... actions) {
        flows.start(id);
        flows.answer(id, actions);
    }

    private static Action.Builder action(EntityMessage.Builder message) {
        return Action.newBuilder().setEntityMessage(message);
    }
}
