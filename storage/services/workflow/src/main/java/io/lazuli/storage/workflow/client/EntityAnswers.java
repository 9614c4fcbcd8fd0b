package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.hub.EntityMail;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.EntityCall;
import io.lazuli.storage.workflow.proto.EntityChange;
import io.lazuli.storage.workflow.proto.EntityMessage;
import io.lazuli.storage.workflow.proto.EntitySignal;
import io.lazuli.storage.workflow.proto.LockRequested;
import io.lazuli.storage.workflow.proto.OperationAction;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.RefusedBatch;
import io.lazuli.storage.workflow.proto.SignalAction;

/** Checks what the answers of workers say about entities, as {@link Answers} does for the rest. */
final class EntityAnswers {

    /** What the mail of a signal or start adds to a batch of the store beside its action. */
    private static final int MAIL_BYTES = 128;

    private EntityAnswers() {}

    /** @throws WorkflowException if the message of a workflow is invalid or too large */
    static void check(EntityMessage message) {
        switch (message.getKindCase()) {
            case SIGNAL -> {
                EntitySignal signal = message.getSignal();
                Checks.operation(signal.getTarget().getValue(), signal.getOperation(), signal.getInput(), signal.getRequestId());
            }
            case CALL -> {
                EntityCall call = message.getCall();
                Checks.operation(call.getTarget().getValue(), call.getOperation(), call.getInput(), call.getRequestId());
            }
            case LOCK -> check(message.getLock());
            case UNLOCK -> {
                Checks.requestId(message.getUnlock().getSectionId());
                Checks.entityId(message.getUnlock().getTarget().getValue());
            }
            case KIND_NOT_SET -> throw new WorkflowException(Reason.INVALID, "Lazuli does not know this message to an entity");
        }
    }

    /** The answer to a batch for its hub, or else why it is refused. */
    static EntityChange.Builder fitted(BatchAnswer answer) {
        try {
            return EntityChange.newBuilder().setAnswer(!answer.hasFailure() ? checked(answer)
                    : BatchAnswer.newBuilder().setToken(answer.getToken()).setFailure(Answers.fitted(answer.getFailure())));
        } catch (WorkflowException e) {
            return EntityChange.newBuilder().setRefused(RefusedBatch.newBuilder().setToken(answer.getToken())
                    .setFailure(Events.failure(Answers.failureTypeOf(e), e.getMessage())));
        }
    }

    private static BatchAnswer.Builder checked(BatchAnswer answer) {
        Checks.payload("the state of an entity", answer.getState());
        answer.getActionsList().forEach(EntityAnswers::check);
        BatchAnswer.Builder fitted = answer.toBuilder().clearResults();
        for (OperationResult result : answer.getResultsList()) {
            Checks.payload("the result of an operation", result.getSuccess().getResult());
            fitted.addResults(result.hasFailed() ? EntityMail.failed(Answers.fitted(result.getFailed().getFailure())) : result);
        }
        Checks.atMost("all that one operation stores, returns and sends",
                fitted.build().getSerializedSize() + (long) MAIL_BYTES * answer.getActionsCount(),
                WorkflowLimits.MAX_ANSWER_BYTES);
        return fitted;
    }

    private static void check(OperationAction action) {
        switch (action.getKindCase()) {
            case SIGNAL -> {
                SignalAction signal = action.getSignal();
                Checks.operation(signal.getId(), signal.getOperation(), signal.getInput(), "");
            }
            case START -> {
                if (!action.getStart().getId().isEmpty()) {
                    Checks.id(action.getStart().getId());
                }
                Checks.started(Events.started(action.getStart()));
            }
            case KIND_NOT_SET -> throw new WorkflowException(Reason.INVALID, "Lazuli does not know this action of an entity");
        }
    }

    private static void check(LockRequested lock) {
        Checks.requestId(lock.getSectionId());
        long entities = lock.getEntitiesList().stream().map(Checks::entityId).distinct().count();
        if (entities == 0 || entities > WorkflowLimits.MAX_LOCKED_ENTITIES) {
            throw new WorkflowException(Reason.LIMIT,
                    "a critical section has 1 to " + WorkflowLimits.MAX_LOCKED_ENTITIES + " entities, not " + entities);
        }
    }
}
