package io.lazuli.storage.workflow.service.manage;

import com.google.protobuf.StringValue;
import io.lazuli.api.ApiException;
import io.lazuli.api.workflow.Failure;
import io.lazuli.api.workflow.WorkflowApi.HistoryEvent;
import io.lazuli.api.workflow.WorkflowApi.HistoryPage;
import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Ended;
import io.lazuli.storage.workflow.proto.EntityCall;
import io.lazuli.storage.workflow.proto.EntitySignal;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Remark;
import io.lazuli.storage.workflow.proto.StartedOrBuilder;
import io.lazuli.storage.workflow.proto.Succeeded;
import io.lazuli.storage.workflow.proto.TaskScheduled;
import io.lazuli.storage.workflow.proto.Timer;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts a history into the API's form, page by page. Pure. */
public final class HistoryPages {

    /** One more event joins a page while it has fewer. */
    private static final int PAGE_BYTES = 4 << 20;
    /** The number of the execution, and the index of the next event. */
    private static final Pattern MARKER = Pattern.compile("([0-9]{1,18})-([0-9]{1,9})");

    private HistoryPages() {}

    /**
     * @param marker empty for the first page
     * @throws ApiException if the marker is wrong, or of an execution that is gone
     */
    public static HistoryPage page(History history, String marker, int maxEvents) {
        List<Event> past = history.past();
        int from = marker.isEmpty() ? 0 : indexOf(marker, history);
        int to = from;
        for (long bytes = 0; to < past.size() && to - from < maxEvents && bytes < PAGE_BYTES; to++) {
            bytes += Events.bytesOf(past.get(to));
        }
        boolean last = to == past.size();
        return new HistoryPage(history.head().getExecutionId(), past.subList(from, to).stream().map(HistoryPages::event).toList(),
                last ? history.inbox().stream().map(HistoryPages::event).toList() : List.of(),
                last ? null : history.head().getExecution() + "-" + to);
    }

    private static int indexOf(String marker, History history) {
        Matcher parts = MARKER.matcher(marker);
        if (parts.matches() && Long.parseLong(parts.group(1)) != history.head().getExecution()) {
            throw new ApiException(409, "ExecutionReplaced", "the workflow has continued as new or was replaced; begin again");
        }
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > history.past().size()) {
            throw ApiException.invalid("the marker is none of this history");
        }
        return Integer.parseInt(parts.group(2));
    }

    static HistoryEvent event(Event event) {
        Parts parts = new Parts(event);
        return switch (event.getKindCase()) {
            case STARTED -> parts.call(event.getStarted()).as("Started");
            case EPISODE_STARTED -> parts.as("EpisodeStarted");
            case TASK_SCHEDULED -> parts.call(event.getTaskScheduled()).as("TaskScheduled");
            case TASK_COMPLETED -> parts.result(event.getTaskCompleted()).as("TaskCompleted");
            case TASK_FAILED -> parts.failure(event.getTaskFailed().getFailure()).as("TaskFailed");
            case TIMER_CREATED -> parts.timer(event.getTimerCreated()).as("TimerCreated");
            case TIMER_FIRED -> parts.timer(event.getTimerFired()).as("TimerFired");
            case CHILD_CREATED ->
                    parts.call(Events.started(event.getChildCreated())).of(event.getChildCreated().getId()).as("ChildCreated");
            case CHILD_COMPLETED -> parts.result(event.getChildCompleted()).as("ChildCompleted");
            case CHILD_FAILED -> parts.failure(event.getChildFailed().getFailure()).as("ChildFailed");
            case SIGNAL_SENT -> parts.named(event.getSignalSent().getName()).of(event.getSignalSent().getId())
                    .payload(event.getSignalSent().hasInput(), event.getSignalSent().getInput()).as("SignalSent");
            case SIGNAL -> parts.named(event.getSignal().getName())
                    .payload(event.getSignal().hasInput(), event.getSignal().getInput()).as("Signal");
            case ENTITY_SIGNALED -> parts.signal(event.getEntitySignaled()).as("EntitySignaled");
            case ENTITY_CALLED -> parts.call(event.getEntityCalled()).as("EntityCalled");
            case ENTITY_COMPLETED -> parts.payload(event.getEntityCompleted().hasResult(), event.getEntityCompleted().getResult())
                    .as("EntityCompleted");
            case ENTITY_FAILED -> parts.failure(event.getEntityFailed().getFailure()).as("EntityFailed");
            case LOCK_REQUESTED -> parts.to(event.getLockRequested().getEntitiesList()).as("LockRequested");
            case LOCK_GRANTED -> parts.as("LockGranted");
            case UNLOCK_SENT -> parts.to(List.of(event.getUnlockSent().getTarget().getValue())).as("UnlockSent");
            case SUSPENDED -> parts.remark(event.getSuspended()).as("Suspended");
            case RESUMED -> parts.remark(event.getResumed()).as("Resumed");
            case REWOUND -> parts.remark(event.getRewound()).as("Rewound");
            case LIMIT_EXCEEDED -> parts.remark(event.getLimitExceeded()).as("LimitExceeded");
            case TERMINATED -> parts.remark(event.getTerminated()).as("Terminated");
            case ENDED -> parts.end(event.getEnded()).as("Ended");
            case KIND_NOT_SET -> parts.as("Unknown");
        };
    }

    static Failure failure(io.lazuli.storage.workflow.proto.Failure failure) {
        return new Failure(failure.getType(), failure.getMessage(),
                failure.hasStackTrace() ? failure.getStackTrace().getValue() : null, failure.getPermanent(),
                failure.hasCause() ? failure(failure.getCause()) : null);
    }

    /** Collects the fields of one event. Those that it lacks stay null. */
    private static final class Parts {

        private final Event event;
        private String name;
        private String version;
        private String payload;
        private Failure failure;
        private Long fireAtMillis;
        private String workflowId;
        private Map<String, String> tags;
        private String status;
        private List<String> entityIds;

        Parts(Event event) {
            this.event = event;
        }

        Parts call(StartedOrBuilder call) {
            return call(call.getName(), call.getVersion(), call.getTagsMap()).payload(call.hasInput(), call.getInput());
        }

        Parts call(TaskScheduled call) {
            return call(call.getName(), call.getVersion(), call.getTagsMap()).payload(call.hasInput(), call.getInput());
        }

        Parts call(EntityCall call) {
            return named(call.getOperation()).to(List.of(call.getTarget().getValue())).payload(call.hasInput(), call.getInput());
        }

        private Parts call(String callee, StringValue itsVersion, Map<String, String> itsTags) {
            version = itsVersion.getValue().isEmpty() ? null : itsVersion.getValue();
            tags = itsTags.isEmpty() ? null : new TreeMap<>(itsTags);
            return named(callee);
        }

        Parts signal(EntitySignal signal) {
            fireAtMillis = signal.hasDue() ? Events.millis(signal.getDue()) : null;
            return named(signal.getOperation()).to(List.of(signal.getTarget().getValue()))
                    .payload(signal.hasInput(), signal.getInput());
        }

        Parts to(List<String> entities) {
            entityIds = entities.isEmpty() ? null : EntityIds.inLockOrder(entities);
            return this;
        }

        Parts named(String text) {
            name = text;
            return this;
        }

        Parts of(String workflow) {
            workflowId = workflow;
            return this;
        }

        Parts payload(boolean present, StringValue text) {
            payload = present ? text.getValue() : null;
            return this;
        }

        Parts result(Succeeded outcome) {
            return payload(outcome.hasResult(), outcome.getResult());
        }

        Parts remark(Remark remark) {
            return payload(remark.hasText(), remark.getText());
        }

        Parts failure(io.lazuli.storage.workflow.proto.Failure stored) {
            failure = HistoryPages.failure(stored);
            return this;
        }

        Parts timer(Timer timer) {
            fireAtMillis = Events.millis(timer.getFireAt());
            return this;
        }

        Parts end(Ended ended) {
            status = Phase.of(ended.getStatus()).word();
            payload(ended.hasResult(), ended.getResult());
            return ended.hasFailure() ? failure(ended.getFailure()) : this;
        }

        HistoryEvent as(String type) {
            int step = Math.max(event.getId(), Events.stepOf(event));
            return new HistoryEvent(type, Events.floorMillis(event.getTime()), step < 0 ? null : step, name, version, payload,
                    failure, fireAtMillis, workflowId, tags, status, entityIds);
        }
    }
}
