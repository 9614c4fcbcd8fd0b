package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Failed;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.HeadOrBuilder;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.HubRows;
import java.time.Duration;

/** Takes the results of activities, children and calls of entities, and timers that have fired. */
final class Outcomes {

    /** Beyond so many bytes, a workflow that compensates keeps the rest of its reserve for small events. */
    private static final long MAX_BYTES_WITH_RESULTS = WorkflowLimits.MAX_HISTORY_BYTES + (8 << 20);
    private static final int SMALL_EVENT_BYTES = 1 << 10;
    /** By this type a role knows that the step or child has succeeded. */
    private static final String RESULT_NOT_KEPT = "ResultNotKept";
    private static final Failure NOT_BEGUN = Events.failure(Events.LIMIT_EXCEEDED, "the history is full, so it has not begun");

    private Outcomes() {}

    /** A step that has succeeded never runs again, even if the workflow was rewound while it ran. */
    static boolean isOfThisRound(HeadOrBuilder head, Command command) {
        return survivesRewind(command.getOutcome()) && head.getRewoundFrom() != 0
                && command.getExecution() >= head.getRewoundFrom() && command.getExecution() <= head.getExecution();
    }

    static HubReply apply(Transition change, Event outcome) {
        int step = Events.stepOf(outcome);
        if (step < 0) {
            return HubReply.UNCHANGED;
        }
        if (!change.isOpen()) {
            return keepForRewind(change, outcome);
        }
        if (!close(change, outcome, step)) {
            return HubReply.UNCHANGED;
        }
        if (outcome.hasTimerFired()) {
            // So the next episode is later than the timer. Otherwise the Java SDK would set it again.
            long firedMillis = Events.millis(outcome.getTimerFired().getFireAt());
            change.head.setEpisodeMillis(Math.max(change.head.getEpisodeMillis(), firedMillis));
        }
        Event event = fitted(change, outcome);
        change.historyExcess(1, Events.bytesOf(event)).ifPresent(change::exceedLimit);
        if (change.isOpen()) {
            change.receive(event);
            failWaitingTasksIfFull(change);
        }
        change.save();
        return HubReply.CHANGED;
    }

    /** It does not end the retries of the SDK. */
    static Event timedOut(int taskId, long timeoutMillis) {
        return Events.taskFailed(taskId, Failure.newBuilder().setType("TimeoutException")
                .setMessage("it has not ended within the hub's step timeout of " + Duration.ofMillis(timeoutMillis)).build());
    }

    /** An entity answers each call once, so even its failure must not be lost. */
    private static boolean survivesRewind(Event outcome) {
        return Events.isSuccess(outcome) || outcome.hasEntityFailed();
    }

    /** False if the step was not open. */
    private static boolean close(Transition change, Event outcome, int step) {
        if (!outcome.hasTaskCompleted() && !outcome.hasTaskFailed()) {
            return change.closeStep(step);
        }
        Work task = change.hub.backlog.find(change.id, step);
        if (task != null) {
            change.hub.backlog.remove(task);
            change.hub.batch.delete(HubRows.task(change.id, step));
        }
        return task != null;
    }

    /** The inbox of a failed workflow takes the results of what still ran. A rewind drops those that are repeated. */
    private static HubReply keepForRewind(Transition change, Event outcome) {
        Event event = Events.at(change.nowMillis).mergeFrom(outcome).build();
        if (change.head.getStatus() != Status.FAILED || !survivesRewind(outcome) || !change.hub.hasRewindLevel()) {
            return HubReply.UNCHANGED;
        }
        if (change.historyExcess(1, Events.bytesOf(event)).isPresent()) {
            change.head.setOverLimit(true);
        } else {
            change.receive(event);
        }
        change.save();
        return HubReply.CHANGED;
    }

    /** A step whose result cannot be kept could not be compensated, so it does not begin. */
    private static void failWaitingTasksIfFull(Transition change) {
        if (change.head.getOverLimit() && bytesOf(change.head) > WorkflowLimits.MAX_HISTORY_BYTES) {
            for (Work task : change.hub.backlog.tasksOf(change.id).stream().filter(Work::isUntouched).toList()) {
                Event failure = Events.taskFailed(task.key.taskId(), NOT_BEGUN);
                close(change, failure, task.key.taskId());
                change.receive(Events.at(change.nowMillis).mergeFrom(failure).build());
            }
        }
    }

    private static long bytesOf(HeadOrBuilder head) {
        return head.getHistoryBytes() + Inbox.bytes(head);
    }

    private static Event fitted(Transition change, Event outcome) {
        Event.Builder event = Events.at(change.nowMillis).mergeFrom(outcome);
        if (!change.head.getOverLimit() || Events.bytesOf(outcome) <= SMALL_EVENT_BYTES
                || bytesOf(change.head) < MAX_BYTES_WITH_RESULTS) {
            return event.build();
        }
        Failed.Builder failed = Failed.newBuilder().setTaskId(Events.stepOf(outcome)).setFailure(
                Events.failure(Events.isSuccess(outcome) ? RESULT_NOT_KEPT : Events.LIMIT_EXCEEDED,
                        "the history has no room for its outcome").toBuilder()
                        .setPermanent(!outcome.hasTaskFailed() || outcome.getTaskFailed().getFailure().getPermanent()));
        return (outcome.hasTaskCompleted() || outcome.hasTaskFailed() ? event.setTaskFailed(failed)
                : event.setChildFailed(failed)).build();
    }
}
