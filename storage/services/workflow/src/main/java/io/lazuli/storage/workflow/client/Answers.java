package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.ActionSizes;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.End;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.ScheduleTask;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.Succeeded;
import io.lazuli.storage.workflow.proto.TaskAnswer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/**
 * Makes the answers of workers fit the limits. A worker would only send a refused answer again, so what does not fit becomes
 * the failure of its own activity or workflow.
 */
public final class Answers {

    /** The type of the failure for an action that can never succeed. */
    static final String INVALID_ACTION = "InvalidAction";

    /** The most that a child is told about its parent. */
    private static final int MAX_PARENT_BYTES = 4 * WorkflowLimits.MAX_NAME_BYTES;
    private static final int MAX_FAILURE_TEXT_CHARS = 4_096;
    private static final int MAX_CAUSES = 1;

    private Answers() {}

    /** The answer that fails the workflow. */
    public static EpisodeAnswer failing(EpisodeAnswer answer, String type, String message) {
        End.Builder end = End.newBuilder().setStatus(Status.FAILED).setFailure(Events.failure(type, message));
        return EpisodeAnswer.newBuilder().setId(answer.getId()).setToken(answer.getToken())
                .addActions(Action.newBuilder().setId(Events.INCOMING).setEnd(end)).build();
    }

    /** @param hubCountsParents false while a hub of an earlier version may get the answer */
    static EpisodeAnswer fitted(EpisodeAnswer answer, String id, boolean hubCountsParents) {
        try {
            Checks.payload("a custom status", answer.getCustomStatus());
            EpisodeAnswer.Builder fitted = answer.toBuilder().clearActions();
            Set<Integer> ids = new HashSet<>();
            long bytes = answer.getCustomStatus().getSerializedSize();
            int idBytes = id.getBytes(StandardCharsets.UTF_8).length;
            for (Action given : answer.getActionsList().stream().sorted(Comparator.comparingInt(Action::getId)).toList()) {
                Action action = checked(given);
                // The SDK for .NET gives the unlocks of its last episode the id of the end.
                boolean needsId = !action.hasEnd() && !action.getEntityMessage().hasUnlock();
                if (needsId && (action.getId() < 0 || action.getId() == Integer.MAX_VALUE || !ids.add(action.getId()))) {
                    throw new WorkflowException(Reason.INVALID,
                            "each step needs an id of its own from 0 on, unlike " + action.getId());
                }
                bytes += ActionSizes.bytesOf(action, idBytes) + (action.hasChild() && !hubCountsParents ? MAX_PARENT_BYTES : 0);
                fitted.addActions(action);
            }
            Checks.atMost("all that one episode schedules", bytes, WorkflowLimits.MAX_ANSWER_BYTES);
            return fitted.build();
        } catch (WorkflowException e) {
            return failing(answer, failureTypeOf(e), e.getMessage());
        }
    }

    static String failureTypeOf(WorkflowException refusal) {
        return refusal.reason() == Reason.LIMIT ? Events.LIMIT_EXCEEDED : INVALID_ACTION;
    }

    /** The event of an activity's answer. */
    static Event outcome(TaskAnswer answer, int taskId) {
        Event.Builder event = Event.newBuilder();
        if (answer.hasFailure()) {
            return Events.taskFailed(taskId, fitted(answer.getFailure()));
        }
        try {
            Checks.payload("the result of an activity", answer.getResult());
        } catch (WorkflowException e) {
            return Events.taskFailed(taskId, Events.failure(Events.LIMIT_EXCEEDED, e.getMessage()));
        }
        Succeeded.Builder completed = event.getTaskCompletedBuilder().setTaskId(taskId);
        Events.copy(answer.hasResult(), answer.getResult(), completed::setResult);
        return event.build();
    }

    private static Action checked(Action action) {
        switch (action.getKindCase()) {
            case TASK -> {
                ScheduleTask task = action.getTask();
                Checks.name("an activity", task.getName());
                Checks.call(task.getVersion(), task.getInput(), task.getTagsMap(), task.getTrace());
            }
            case CHILD -> {
                if (!action.getChild().getId().isEmpty()) {
                    Checks.id(action.getChild().getId());
                }
                Checks.started(Events.started(action.getChild()).build());
            }
            case SIGNAL -> {
                Checks.id(action.getSignal().getTarget().getId());
                Checks.name("a signal", action.getSignal().getName());
                Checks.payload("a signal", action.getSignal().getInput());
            }
            case TERMINATE -> {
                Checks.id(action.getTerminate().getId());
                Checks.payload("an output", action.getTerminate().getOutput());
            }
            case END -> {
                return action.toBuilder().setEnd(checked(action.getEnd())).build();
            }
            case TIMER -> { }
            case ENTITY_MESSAGE -> EntityAnswers.check(action.getEntityMessage());
            case KIND_NOT_SET -> throw new WorkflowException(Reason.INVALID, "Lazuli does not know the action " + action.getId());
        }
        // Fields that this version does not know would be stored with the events, and no limit has counted them.
        Checks.atMost("an action", action.getSerializedSize(),
                WorkflowLimits.MAX_PAYLOAD_BYTES + WorkflowLimits.MAX_DETAIL_BYTES);
        return action;
    }

    private static End checked(End end) {
        if (end.getStatus() != Status.CONTINUED_AS_NEW && !Events.FINISHED.contains(end.getStatus())) {
            throw new WorkflowException(Reason.INVALID, "a workflow cannot end with the status " + end.getStatusValue());
        }
        Checks.payload(end.getStatus() == Status.CONTINUED_AS_NEW ? "an input" : "the result of a workflow", end.getResult());
        Checks.atMost("a version", end.getNewVersion().getValueBytes().size(), WorkflowLimits.MAX_NAME_BYTES);
        for (Event carried : end.getCarriedOverList()) {
            Checks.atMost("a signal", carried.getSerializedSize(),
                    WorkflowLimits.MAX_PAYLOAD_BYTES + WorkflowLimits.MAX_DETAIL_BYTES);
        }
        return end.hasFailure() ? end.toBuilder().setFailure(fitted(end.getFailure())).build() : end;
    }

    /** A large failure keeps the start of its texts and its first cause. */
    static Failure fitted(Failure failure) {
        return failure.getSerializedSize() <= WorkflowLimits.MAX_DETAIL_BYTES ? failure : shortened(failure, MAX_CAUSES);
    }

    private static Failure shortened(Failure failure, int causes) {
        Failure.Builder kept = Failure.newBuilder().setPermanent(failure.getPermanent())
                .setType(Events.shortened(failure.getType(), WorkflowLimits.MAX_NAME_BYTES))
                .setMessage(Events.shortened(failure.getMessage(), MAX_FAILURE_TEXT_CHARS));
        Events.copy(failure.hasStackTrace(),
                Events.text(Events.shortened(failure.getStackTrace().getValue(), MAX_FAILURE_TEXT_CHARS)), kept::setStackTrace);
        return (failure.hasCause() && causes > 0 ? kept.setCause(shortened(failure.getCause(), causes - 1)) : kept).build();
    }
}
