package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.OperationAction;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.RefusedBatch;
import io.lazuli.storage.workflow.proto.SignalAction;
import io.lazuli.storage.workflow.proto.Start;
import io.lazuli.storage.workflow.proto.StartAction;
import io.lazuli.storage.workflow.proto.TakenOperation;
import io.lazuli.storage.workflow.rows.EntityQueue;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records a worker's answer to a batch. The state, the consumed operations and all that they send are one commit. */
final class BatchRecording {

    /** The types by which the SDKs fail each operation of an entity that their worker lacks. */
    private static final Pattern UNKNOWN_ENTITY = Pattern.compile("EntityTaskNotFound|(.*\\.)?EntityNotRegisteredError");
    /** The Java SDK fails the whole batch with this message instead. */
    private static final Pattern UNKNOWN_TO_JAVA = Pattern.compile("No entity named '.*' is registered\\.");
    private static final Logger LOG = LoggerFactory.getLogger(BatchRecording.class);

    private BatchRecording() {}

    static HubReply answered(EntityTransition change, BatchAnswer answer) {
        Lease lease = answeredLease(change, answer.getToken());
        if (lease == null) {
            return HubReply.UNCHANGED;
        }
        if (!lease.worker.hasFilters() && isUnknownEntity(answer)) {
            change.hub.backlog.releaseUnknown(lease);
            return HubReply.UNCHANGED;
        }
        if (answer.hasFailure()) {
            change.hub.backlog.release(lease, true);
            change.noteFault("", answer.getFailure());
            return change.save();
        }
        int results = answer.getResultsCount();
        if (answer.getNeedsState() || results == 0 || results > lease.batch.operations().size()
                || mustWait(change, lease, answer)) {
            change.hub.backlog.release(lease, true);
            return HubReply.UNCHANGED;
        }
        if (answer.hasState()) {
            change.setState(answer.getState().getValueBytes());
        } else {
            change.deleteState();
        }
        // What an operation has sent is on its way before its caller hears the result.
        answer.getActionsList().forEach(action -> send(change, action));
        change.hub.meterActions(answer.getActionsCount());
        // An answer that is too large to arrive ends its worker's stream, and the next full batch would do so again.
        change.entity.maxBatchOperations = lease.work.deliveries > 1 ? results
                : Math.min(OperationBatch.MAX_OPERATIONS, 2 * change.entity.maxBatchOperations);
        return finish(change, lease, answer.getResultsList());
    }

    /** An answer does not tell which operation is at fault. So they are retried alone, and one that is refused then fails. */
    static HubReply refused(EntityTransition change, RefusedBatch refusal) {
        Lease lease = answeredLease(change, refusal.getToken());
        if (lease == null) {
            return HubReply.UNCHANGED;
        }
        change.entity.maxBatchOperations = 1;
        if (lease.batch.operations().size() > 1) {
            change.hub.backlog.requeue(lease);
            return HubReply.UNCHANGED;
        }
        return finish(change, lease, List.of(EntityMail.failed(refusal.getFailure())));
    }

    /** Null if the answer is stale. */
    private static Lease answeredLease(EntityTransition change, String token) {
        Lease lease = change.hub.backlog.leaseOf(token);
        if (lease == null || lease.batch == null) {
            return null;
        }
        lease.worker.hasAnswered = true;
        lease.worker.hasAnsweredBatch = true;
        return lease;
    }

    private static boolean isUnknownEntity(BatchAnswer answer) {
        if (answer.hasFailure()) {
            return UNKNOWN_TO_JAVA.matcher(answer.getFailure().getMessage()).matches();
        }
        return answer.getResultsCount() > 0 && answer.getResultsList().stream().allMatch(
                result -> result.hasFailed() && UNKNOWN_ENTITY.matcher(result.getFailed().getFailure().getType()).matches());
    }

    /** A full hub takes the batches that leave no more operations than they consume, and those that let a lock end. */
    private static boolean mustWait(EntityTransition change, Lease lease, BatchAnswer answer) {
        return change.hub.throttles(lease) && lease.batch.queue() == EntityQueue.INBOX
                && answer.getActionsList().stream().filter(OperationAction::hasSignal).count() > answer.getResultsCount();
    }

    private static void send(EntityTransition change, OperationAction action) {
        if (action.hasStart()) {
            StartAction start = action.getStart();
            change.hub.send(Command.newBuilder().setId(start.getId().isEmpty() ? change.hub.randomId() : start.getId())
                    .setStart(Start.newBuilder().setStarted(Events.started(start)).addAllReplaceable(Events.FINISHED)));
            return;
        }
        SignalAction signal = action.getSignal();
        QueuedOperation.Builder operation = QueuedOperation.newBuilder().setRequestId(change.hub.randomGuid())
                .setName(signal.getOperation()).setMillis(Events.millis(signal.getDue()));
        Events.copy(signal.hasInput(), signal.getInput(), operation::setInput);
        EntityMail.signal(change.hub, EntityIds.normalized(signal.getId()), operation, change.nowMillis);
    }

    private static HubReply finish(EntityTransition change, Lease lease, List<OperationResult> results) {
        EntityCounts.Builder counts = change.hub.header.getEntitiesBuilder();
        for (int i = 0; i < results.size(); i++) {
            TakenOperation taken = lease.batch.operations().get(i);
            change.dequeue(lease.batch.queue(), taken, results.get(i));
            if (results.get(i).hasFailed() && !taken.getOperation().getCall()) {
                Failure failure = results.get(i).getFailed().getFailure();
                change.noteFault(taken.getOperation().getName(), failure);
                counts.setFailedSignals(counts.getFailedSignals() + 1);
                LOG.debug("the signal {} to {} has failed", taken.getOperation().getName(), change.id);
            }
        }
        counts.setFinishedOperations(counts.getFinishedOperations() + results.size());
        change.head.setModifiedMillis(change.nowMillis);
        change.dropBatch();
        return change.save();
    }
}
