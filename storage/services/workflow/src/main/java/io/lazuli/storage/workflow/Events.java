package io.lazuli.storage.workflow;

import com.google.protobuf.StringValue;
import com.google.protobuf.Timestamp;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Execution;
import io.lazuli.storage.workflow.proto.Failed;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.storage.workflow.proto.ScheduleTask;
import io.lazuli.storage.workflow.proto.StartAction;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TaskRequest;
import io.lazuli.storage.workflow.proto.TaskScheduled;
import java.util.List;
import java.util.function.Consumer;

/** Makes and reads the small parts of the protocol. */
public final class Events {

    /** The id of an event that no action has caused. */
    public static final int INCOMING = -1;
    /** The type of a failure that a limit has caused. */
    public static final String LIMIT_EXCEEDED = "LimitExceeded";
    /** Asks a workflow of a role to end as Canceled. */
    public static final String CANCEL_SIGNAL = "$cancel";
    public static final Nothing NOTHING = Nothing.getDefaultInstance();
    public static final List<Status> FINISHED = List.of(Status.COMPLETED, Status.FAILED, Status.CANCELED, Status.TERMINATED);

    /** The end of the year 9999, as for any timestamp of the protocol. */
    private static final long MAX_SECONDS = 253_402_300_799L;
    private static final int MILLIS_PER_SECOND = 1_000;
    private static final int NANOS_PER_MILLI = 1_000_000;
    /** A tag and a length. */
    private static final int FRAMING_BYTES = 4;

    private Events() {}

    public static Event.Builder at(long millis) {
        return Event.newBuilder().setId(INCOMING).setTime(timestamp(millis));
    }

    public static Event episodeStarted(long millis) {
        return at(millis).setEpisodeStarted(NOTHING).build();
    }

    public static Timestamp timestamp(long millis) {
        return Timestamp.newBuilder().setSeconds(Math.floorDiv(millis, MILLIS_PER_SECOND))
                .setNanos(Math.floorMod(millis, MILLIS_PER_SECOND) * NANOS_PER_MILLI).build();
    }

    /** Rounded up, so that no timer is early. Times before 1970 are 0. */
    public static long millis(Timestamp time) {
        return time.getSeconds() < 0 ? 0 : Math.min(time.getSeconds(), MAX_SECONDS) * MILLIS_PER_SECOND
                + Math.ceilDiv(Math.max(0, time.getNanos()), NANOS_PER_MILLI);
    }

    /** Rounded down. */
    public static long floorMillis(Timestamp time) {
        return millis(time.toBuilder().setNanos(time.getNanos() - time.getNanos() % NANOS_PER_MILLI).build());
    }

    public static StringValue text(String value) {
        return StringValue.of(value);
    }

    /** The start of a text, with a mark if there was more. No surrogate pair is cut. */
    public static String shortened(String text, int maxChars) {
        return text.length() <= maxChars ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars) + "...";
    }

    /** One that a retry would not mend. */
    public static Failure failure(String type, String message) {
        return Failure.newBuilder().setType(type).setMessage(message).setPermanent(true).build();
    }

    /** What it adds to a work item. */
    public static int bytesOf(Event event) {
        return event.getSerializedSize() + FRAMING_BYTES;
    }

    /** The id of the action that an outcome answers. */
    public static int stepOf(Event outcome) {
        return switch (outcome.getKindCase()) {
            case TASK_COMPLETED -> outcome.getTaskCompleted().getTaskId();
            case TASK_FAILED -> outcome.getTaskFailed().getTaskId();
            case CHILD_COMPLETED -> outcome.getChildCompleted().getTaskId();
            case CHILD_FAILED -> outcome.getChildFailed().getTaskId();
            case TIMER_FIRED -> outcome.getTimerFired().getTimerId();
            case ENTITY_COMPLETED -> outcome.getEntityCompleted().getTaskId();
            case ENTITY_FAILED -> outcome.getEntityFailed().getTaskId();
            case LOCK_GRANTED -> outcome.getLockGranted().getTaskId();
            default -> INCOMING;
        };
    }

    /** Workers never hear of what the hub does by itself. */
    public static boolean isForWorkers(Event event) {
        return !event.hasSuspended() && !event.hasResumed() && !event.hasTerminated() && !event.hasEnded();
    }

    /** Only roles see the marks of a rewind and of a limit. The Java SDK fails a workflow on an event that it does not know. */
    public static boolean isForSdks(Event event) {
        return isForWorkers(event) && !event.hasRewound() && !event.hasLimitExceeded();
    }

    /** Whether it is the event of an action. */
    public static boolean isAction(Event event) {
        return event.hasTaskScheduled() || event.hasTimerCreated() || event.hasChildCreated() || event.hasEntityCalled()
                || event.hasLockRequested() || isOneWay(event);
    }

    /** Whether it is the event of an action that gets no outcome. */
    public static boolean isOneWay(Event event) {
        return event.hasSignalSent() || event.hasEntitySignaled() || event.hasUnlockSent();
    }

    public static boolean isSuccess(Event event) {
        return event.hasTaskCompleted() || event.hasChildCompleted() || event.hasEntityCompleted();
    }

    public static Event taskFailed(int taskId, Failure failure) {
        return Event.newBuilder().setTaskFailed(Failed.newBuilder().setTaskId(taskId).setFailure(failure)).build();
    }

    /** The event of an action. */
    public static TaskScheduled scheduled(ScheduleTask action) {
        TaskScheduled.Builder task = TaskScheduled.newBuilder().setName(action.getName()).putAllTags(action.getTagsMap());
        copy(action.hasVersion(), action.getVersion(), task::setVersion);
        copy(action.hasInput(), action.getInput(), task::setInput);
        copy(action.hasTrace(), action.getTrace(), task::setTrace);
        return task.build();
    }

    /** The first event of a child, without its parent. */
    public static Started.Builder started(Child child) {
        Started.Builder started = Started.newBuilder().setName(child.getName()).putAllTags(child.getTagsMap());
        copy(child.hasVersion(), child.getVersion(), started::setVersion);
        copy(child.hasInput(), child.getInput(), started::setInput);
        copy(child.hasTrace(), child.getTrace(), started::setTrace);
        return started;
    }

    /** The first event of a workflow that an entity starts. */
    public static Started started(StartAction action) {
        Started.Builder started = Started.newBuilder().setName(action.getName());
        copy(action.hasVersion(), action.getVersion(), started::setVersion);
        copy(action.hasInput(), action.getInput(), started::setInput);
        copy(action.hasStartAt(), action.getStartAt(), started::setStartAt);
        copy(action.hasTrace(), action.getTrace(), started::setTrace);
        return started.build();
    }

    /** Sets a field only if its source has it, because an absent payload differs from an empty one. */
    public static <T> void copy(boolean present, T value, Consumer<T> setter) {
        if (present) {
            setter.accept(value);
        }
    }

    /** The work item of the activity that the event has scheduled. */
    public static TaskRequest taskRequest(String id, String executionId, Event event) {
        TaskScheduled task = event.getTaskScheduled();
        TaskRequest.Builder request = TaskRequest.newBuilder().setName(task.getName()).setTaskId(event.getId())
                .setExecution(Execution.newBuilder().setId(id).setExecutionId(text(executionId))).putAllTags(task.getTagsMap());
        copy(task.hasVersion(), task.getVersion(), request::setVersion);
        copy(task.hasInput(), task.getInput(), request::setInput);
        copy(task.hasTrace(), task.getTrace(), request::setTrace);
        return request.build();
    }
}
