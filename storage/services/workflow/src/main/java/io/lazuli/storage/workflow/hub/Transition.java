package io.lazuli.storage.workflow.hub;

import com.google.protobuf.ByteString;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Ended;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Execution;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.Remark;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.Step;
import io.lazuli.storage.workflow.proto.Succeeded;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.List;
import java.util.Optional;

/** One change of one workflow. It has the moves that commands and episodes share, and {@link #save} keeps the indexes in line. */
final class Transition {

    /** The start of the message of a history's limits. */
    static final String HISTORY_LIMIT = "a history has at most ";

    private static final int NANOS_PER_MILLI = 1_000_000;
    /** A larger activity, or one behind others of so many bytes, is read from the rows when its turn comes. */
    private static final int MAX_CACHED_TASK_BYTES = 4 << 10;

    final HubState hub;
    final Workflow workflow;
    final String id;
    final long nowMillis;
    /** Null while no workflow has the id. */
    Head.Builder head;

    Transition(HubState hub, Workflow workflow, long nowMillis) {
        this.hub = hub;
        this.workflow = workflow;
        this.id = workflow.id;
        this.nowMillis = nowMillis;
        this.head = workflow.head == null ? null : workflow.head.toBuilder();
    }

    boolean isOpen() {
        return head != null && !Phase.of(head.getStatus()).isFinished();
    }

    /** Gives the head a new execution with an empty history, and returns its first event. */
    Event beginExecution(Started.Builder started) {
        String executionId = started.getExecution().getExecutionId().getValue();
        head.setExecution(hub.nextNumber()).setExecutionId(executionId.isEmpty() ? hub.randomId() : executionId)
                .setName(started.getName()).clearVersion().clearEpisodeRows().clearHistoryEvents().clearHistoryBytes()
                .clearSentBelow().clearChildrenBelow().clearRewoundFrom().clearOverLimit();
        if (hub.hasRewindLevel()) {
            head.setRoundMillis(nowMillis);
            Events.copy(started.hasParent(), started.getParent(), head::setParentInfo);
            Events.copy(started.hasTrace(), started.getTrace(), head::setTrace);
        } else {
            head.clearHasChildren();
        }
        if (started.hasVersion()) {
            head.setVersion(started.getVersion());
        }
        started.setExecution(Execution.newBuilder().setId(id).setExecutionId(Events.text(head.getExecutionId())));
        Event event = Events.at(nowMillis).setStarted(started).build();
        head.setStartBytes(Events.bytesOf(event));
        return event;
    }

    /**
     * The next event of the inbox. Below the millisecond its time has its number, because the Java SDK 1.5.0 keeps signals in a
     * set. That would merge equal ones, and it forgets their order.
     */
    Event signal(Signal signal, long millis) {
        Event.Builder event = Events.at(millis).setSignal(signal);
        int number = Math.floorMod(head.getInboxFrom() + head.getInboxCount(), NANOS_PER_MILLI);
        return event.setTime(event.getTime().toBuilder().setNanos(event.getTime().getNanos() + number)).build();
    }

    /** The number that a {@link #signal} of this execution has. */
    long numberOf(Event signal) {
        return head.getFirstEvent() + Math.floorMod(signal.getTime().getNanos() - head.getFirstEvent(), NANOS_PER_MILLI);
    }

    /** Appends to the inbox. */
    void receive(Event event) {
        hub.batch.put(HubRows.event(id, head.getInboxFrom() + head.getInboxCount()), event.toByteArray());
        head.addInbox(Inbox.entryOf(event));
        if (workflow.cached != null) {
            workflow.cached.inbox.add(event);
        }
    }

    /** Appends a row to the history, and returns its number. */
    int record(EpisodeRow.Builder row) {
        int number = head.getEpisodeRows();
        hub.batch.put(HubRows.episode(id, number), row.build().toByteArray());
        head.setEpisodeRows(number + 1).setHistoryEvents(head.getHistoryEvents() + row.getEventsCount())
                .setHistoryBytes(head.getHistoryBytes() + row.getEventsList().stream().mapToLong(Events::bytesOf).sum());
        return number;
    }

    /** Says which limit the history would pass with so much more. */
    Optional<String> historyExcess(int moreEvents, long moreBytes) {
        String advice = "; a workflow that goes on for long has to continue as new";
        int maxEvents = head.getOverLimit() ? WorkflowLimits.MAX_COMPENSATING_EVENTS : WorkflowLimits.MAX_HISTORY_EVENTS;
        long maxBytes = head.getOverLimit() ? WorkflowLimits.MAX_COMPENSATING_BYTES : WorkflowLimits.MAX_HISTORY_BYTES;
        if (head.getHistoryEvents() + head.getInboxCount() + moreEvents > maxEvents) {
            return Optional.of(HISTORY_LIMIT + maxEvents + " events" + advice);
        }
        return head.getHistoryBytes() + Inbox.bytes(head) + moreBytes > maxBytes
                ? Optional.of(HISTORY_LIMIT + maxBytes + " bytes" + advice) : Optional.empty();
    }

    /** Appends a mark for roles to the history. The next episode sees it, even if nothing has come in. */
    void mark(Event.Builder mark) {
        Event event = mark.build();
        record(EpisodeRow.newBuilder().addEvents(event));
        if (workflow.cached != null) {
            workflow.cached.addToPast(List.of(event));
        }
        demandEpisode();
    }

    void demandEpisode() {
        head.setEpisodeDue(true);
        dropEpisode();
    }

    /** Offers the activity that the event of this row has scheduled. */
    void openTask(Event event, int row) {
        OpenTask task = OpenTask.newBuilder().setName(event.getTaskScheduled().getName())
                .setVersion(event.getTaskScheduled().getVersion().getValue()).setExecution(head.getExecution()).setEpisodeRow(row)
                .setBytes(Events.bytesOf(event)).setSinceMillis(nowMillis).build();
        hub.batch.put(HubRows.task(id, event.getId()), task.toByteArray());
        boolean cached = task.getBytes() <= MAX_CACHED_TASK_BYTES && hub.backlog.cachesMoreTasks();
        hub.backlog.addTask(
                new Work.Key(id, event.getId()), task, cached ? Events.taskRequest(id, head.getExecutionId(), event) : null);
    }

    void openTimer(Event event, long dueMillis) {
        Event fired = Event.newBuilder().setTimerFired(event.getTimerCreated().toBuilder().setTimerId(event.getId())).build();
        byte[] key = hub.schedule(
                Command.newBuilder().setId(id).setExecution(head.getExecution()).setOutcome(fired), dueMillis, nowMillis);
        openStep(event.getId(), Step.newBuilder().setMailKey(ByteString.copyFrom(key)));
    }

    /** Waits for the child that the event has created, and returns the start of a mail to it. */
    Command.Builder openChild(Event event) {
        String childId = event.getChildCreated().getId();
        openStep(event.getId(), Step.newBuilder().setChildId(childId));
        head.setHasChildren(true);
        return Command.newBuilder().setId(childId).setParent(asSender(event.getId()));
    }

    /** Names an action of this execution for a child or an entity. */
    Parent asSender(int taskId) {
        return Parent.newBuilder().setId(id).setExecution(head.getExecution()).setTaskId(taskId).build();
    }

    void openStep(int taskId, Step.Builder step) {
        workflow.steps.put(taskId, step.build());
        hub.batch.put(HubRows.step(id, taskId), step.build().toByteArray());
    }

    /** False if it was not open. */
    boolean closeStep(int taskId) {
        boolean open = workflow.steps.remove(taskId) != null;
        if (open) {
            hub.batch.delete(HubRows.step(id, taskId));
        }
        return open;
    }

    /** Nothing of the execution is handed out or delivered any more, and its locks end. Its children and calls go on. */
    void closeAllSteps() {
        CriticalSections.releaseAll(this);
        List<Work> tasks = List.copyOf(hub.backlog.tasksOf(id));
        hub.deleteRows(tasks.stream().map(task -> HubRows.task(id, task.key.taskId())).toList(),
                HubRows.task(id, 0), HubRows.task(id, -1));
        tasks.forEach(hub.backlog::remove);
        workflow.steps.values().stream().filter(step -> !step.getMailKey().isEmpty())
                .forEach(timer -> hub.deleteMail(timer.getMailKey().toByteArray()));
        hub.deleteRows(workflow.steps.keySet().stream().map(taskId -> HubRows.step(id, taskId)).toList(),
                HubRows.step(id, 0), HubRows.stepsEnd(id));
        workflow.steps.clear();
    }

    /** An answer to the episode that is out would now be refused. */
    void dropEpisode() {
        hub.backlog.removeEpisode(id);
    }

    /** The workflow of a role is told to compensate, once. Any other fails at once. */
    void exceedLimit(String message) {
        if (head.getOfRole() && !head.getOverLimit()) {
            head.setOverLimit(true);
            mark(Events.at(nowMillis).setLimitExceeded(Remark.newBuilder().setText(Events.text(message))));
            return;
        }
        end(Events.INCOMING,
                Ended.newBuilder().setStatus(Status.FAILED).setFailure(Events.failure(Events.LIMIT_EXCEEDED, message)).build());
    }

    void end(int actionId, Ended ended) {
        closeAllSteps();
        Event event = Events.at(nowMillis).setId(actionId).setEnded(ended).build();
        hub.batch.put(HubRows.ending(id), event.toByteArray());
        head.setStatus(ended.getStatus()).setCompletedMillis(nowMillis).setEndBytes(Events.bytesOf(event)).clearHold()
                .clearAwaitsStart().clearEpisodeDue();
        workflow.cached = null;
        if (head.hasParent()) {
            tellParent(head.getParent(), ended);
        }
    }

    void tellParent(Parent parent, Ended ended) {
        Event.Builder outcome = Event.newBuilder();
        if (ended.getStatus() == Status.COMPLETED) {
            Succeeded.Builder completed = outcome.getChildCompletedBuilder().setTaskId(parent.getTaskId());
            if (ended.hasResult()) {
                completed.setResult(ended.getResult());
            }
        } else {
            String word = Phase.of(ended.getStatus()).word();
            outcome.getChildFailedBuilder().setTaskId(parent.getTaskId()).setFailure(ended.hasFailure() ? ended.getFailure()
                    : Events.failure(word, "the workflow " + id + " has ended as " + word));
        }
        hub.send(Command.newBuilder().setId(parent.getId()).setExecution(parent.getExecution()).setOutcome(outcome));
    }

    /** Deletes the history, and the incoming events below that number. */
    void deleteHistory(long eventsTo) {
        hub.deleteRows(head.getFirstEvent(), eventsTo, number -> HubRows.event(id, number));
        hub.deleteRows(0, head.getEpisodeRows(), number -> HubRows.episode(id, (int) number));
    }

    /** Deletes all rows of a finished workflow. */
    void erase() {
        deleteHistory(head.getInboxFrom() + head.getInboxCount());
        hub.batch.delete(HubRows.ending(id));
        if (head.getCustomStatusBytes() > 0) {
            hub.batch.delete(HubRows.customStatus(id));
        }
        head = null;
        save();
    }

    /** Writes the head, and all that follows from it. */
    void save() {
        Head before = workflow.head;
        Head after = head == null ? null : head.setUpdatedMillis(nowMillis).setStepRows(workflow.steps.size()).build();
        workflow.head = after;
        if (after == null) {
            hub.batch.delete(HubRows.head(id));
        } else {
            hub.batch.put(HubRows.head(id), after.toByteArray());
        }
        if (workflow.cached != null && (after == null || !workflow.cached.trimTo(after))) {
            workflow.cached = null;
        }
        if (before == null && after != null) {
            hub.terms.add(after);
        } else if (before != null && after == null) {
            hub.terms.remove(before);
        }
        hub.header.setBytes(hub.header.getBytes() + bytesOf(after) - bytesOf(before));
        if (before == null || after == null || Phase.of(before) != Phase.of(after)) {
            unlist(before);
            list(after);
        }
        if (HubRows.hasLongHistory(after) && !HubRows.hasLongHistory(before)) {
            hub.batch.put(HubRows.longHistory(id), new byte[0]);
        } else if (HubRows.hasLongHistory(before) && !HubRows.hasLongHistory(after)) {
            hub.batch.delete(HubRows.longHistory(id));
        }
        offer(Inbox.openEpisode(before), Inbox.openEpisode(after));
    }

    private void unlist(Head former) {
        if (former != null) {
            Phase phase = Phase.of(former);
            hub.count(phase, -1);
            hub.batch.delete(HubRows.index(phase, former.getCreatedMillis(), id));
            if (phase.isFinished()) {
                hub.batch.delete(HubRows.finished(former.getCompletedMillis(), id));
            }
        }
    }

    private void list(Head current) {
        if (current != null) {
            Phase phase = Phase.of(current);
            byte[] code = {(byte) phase.code()};
            hub.count(phase, 1);
            hub.batch.put(HubRows.index(phase, current.getCreatedMillis(), id), code);
            if (phase.isFinished()) {
                hub.batch.put(HubRows.finished(current.getCompletedMillis(), id), code);
            }
        }
    }

    private void offer(OpenEpisode before, OpenEpisode after) {
        if (after == null) {
            dropEpisode();
            if (before != null) {
                hub.batch.delete(HubRows.openEpisode(id));
            }
            return;
        }
        OpenEpisode dated = after.toBuilder().setSinceMillis(nowMillis).build();
        if (!after.equals(before)) {
            hub.batch.put(HubRows.openEpisode(id), dated.toBuilder().clearLargeMib().build().toByteArray());
        }
        hub.backlog.putEpisode(id, dated);
    }

    static long bytesOf(Head of) {
        return of == null ? 0 : of.getHistoryBytes() + Inbox.bytes(of) + of.getCustomStatusBytes() + of.getEndBytes();
    }
}
