package io.lazuli.workflow;

import com.google.protobuf.StringValue;
import io.lazuli.host.link.WorkflowMessage;
import io.lazuli.role.WorkflowState;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.client.Snapshot;
import io.lazuli.storage.workflow.proto.Ended;
import io.lazuli.storage.workflow.proto.EpisodeRequest;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Succeeded;
import io.lazuli.storage.workflow.proto.TaskRequest;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.rows.Phase;
import io.lazuli.support.workflow.Episode;
import io.lazuli.support.workflow.Failure;
import io.lazuli.support.workflow.HistoryEvent;
import io.lazuli.support.workflow.Task;
import io.lazuli.support.workflow.WorkflowBackend;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Turns what a hub gives into the plain records of role code. Pure. */
final class FromHub {

    /** A page ends with the event that reaches one of these. */
    private static final int PAGE_BYTES = 1 << 20;
    private static final int PAGE_EVENTS = 5_000;

    private FromHub() {}

    /** At least one message. The pages of an episode are made one at a time. */
    static Iterator<WorkflowMessage.Work> work(WorkItem item) {
        if (item.hasEpisode()) {
            return new Pages(item.getToken(), item.getEpisode());
        }
        TaskRequest task = item.getTask();
        return List.<WorkflowMessage.Work>of(new WorkflowMessage.RunStep(item.getToken(), new Task(
                task.getExecution().getId(), task.getExecution().getExecutionId().getValue(), task.getTaskId(), task.getName(),
                payload(task.hasInput(), task.getInput()), task.getTagsMap()))).iterator();
    }

    static WorkflowBackend.Snapshot snapshot(Snapshot workflow) {
        Head head = workflow.head();
        Phase phase = Phase.of(head);
        String problem = phase == Phase.HELD ? head.getHold().getReason()
                : workflow.ended().filter(Ended::hasFailure).map(ended -> failure(ended.getFailure()).summary()).orElse("");
        return new WorkflowBackend.Snapshot(head.getName(), WorkflowState.Status.valueOf(phase.name()), head.getCreatedMillis(),
                workflow.started().filter(Started::hasInput).map(started -> started.getInput().getValue()).orElse(null),
                workflow.ended().filter(Ended::hasResult).map(ended -> ended.getResult().getValue()).orElse(null),
                workflow.customStatus().orElse(null), problem);
    }

    /** Empty for what the hub does by itself. */
    private static Optional<HistoryEvent> event(Event event) {
        int step = Events.stepOf(event);
        return Optional.ofNullable(switch (event.getKindCase()) {
            case EPISODE_STARTED -> new HistoryEvent.EpisodeStarted(Events.floorMillis(event.getTime()));
            case STARTED -> new HistoryEvent.Started(event.getStarted().getVersion().getValue(),
                    payload(event.getStarted().hasInput(), event.getStarted().getInput()));
            case TASK_SCHEDULED -> new HistoryEvent.TaskScheduled(event.getId(), event.getTaskScheduled().getName());
            case TIMER_CREATED -> new HistoryEvent.TimerCreated(event.getId());
            case CHILD_CREATED ->
                    new HistoryEvent.ChildCreated(event.getId(), event.getChildCreated().getName(),
                    event.getChildCreated().getId());
            case TASK_COMPLETED -> completed(event.getTaskCompleted());
            case CHILD_COMPLETED -> completed(event.getChildCompleted());
            case TASK_FAILED -> new HistoryEvent.Failed(step, failure(event.getTaskFailed().getFailure()));
            case CHILD_FAILED -> new HistoryEvent.Failed(step, failure(event.getChildFailed().getFailure()));
            case TIMER_FIRED -> new HistoryEvent.TimerFired(step);
            case SIGNAL -> new HistoryEvent.Signaled(
                    event.getSignal().getName(), payload(event.getSignal().hasInput(), event.getSignal().getInput()));
            case SIGNAL_SENT -> new HistoryEvent.SignalSent(event.getId(), event.getSignalSent().getName());
            case REWOUND -> new HistoryEvent.Rewound();
            case LIMIT_EXCEEDED -> new HistoryEvent.LimitExceeded(event.getLimitExceeded().getText().getValue());
            case SUSPENDED, RESUMED, TERMINATED, ENDED, KIND_NOT_SET -> null;
            // Only the workflows of SDKs address durable entities.
            case ENTITY_SIGNALED, ENTITY_CALLED, ENTITY_COMPLETED, ENTITY_FAILED, LOCK_REQUESTED, LOCK_GRANTED, UNLOCK_SENT ->
                    null;
        });
    }

    private static HistoryEvent completed(Succeeded outcome) {
        return new HistoryEvent.Completed(outcome.getTaskId(), payload(outcome.hasResult(), outcome.getResult()));
    }

    private static Failure failure(io.lazuli.storage.workflow.proto.Failure stored) {
        return new Failure(stored.getType(), stored.getMessage(), stored.getStackTrace().getValue(), stored.getPermanent());
    }

    private static String payload(boolean present, StringValue text) {
        return present ? text.getValue() : null;
    }

    private static final class Pages implements Iterator<WorkflowMessage.Work> {

        private final String token;
        private final EpisodeRequest episode;
        /** Counts the past events, and then the fresh ones. Of those there is at least one. */
        private int position;

        Pages(String token, EpisodeRequest episode) {
            this.token = token;
            this.episode = episode;
        }

        @Override
        public boolean hasNext() {
            return position < episode.getPastCount() + episode.getFreshCount();
        }

        @Override
        public WorkflowMessage.Work next() {
            Episode page = new Episode(episode.getId(), episode.getExecutionId().getValue(), new ArrayList<>(), new ArrayList<>(),
                    episode.getShowsSentSignals());
            int end = position + PAGE_EVENTS;
            for (long bytes = 0; hasNext() && position < end && bytes < PAGE_BYTES; position++) {
                boolean past = position < episode.getPastCount();
                Event event = past ? episode.getPast(position) : episode.getFresh(position - episode.getPastCount());
                event(event).ifPresent((past ? page.past() : page.fresh())::add);
                bytes += Events.bytesOf(event);
            }
            return new WorkflowMessage.Replay(token, episode.getContinues(), page, !hasNext());
        }
    }
}
