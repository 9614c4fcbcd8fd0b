package io.lazuli.storage.workflow.hub;

import com.google.protobuf.ByteString;
import io.lazuli.kernel.CloudClock;
import io.lazuli.storage.workflow.ActionSizes;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.End;
import io.lazuli.storage.workflow.proto.Ended;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Execution;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.ParentInfo;
import io.lazuli.storage.workflow.proto.Round;
import io.lazuli.storage.workflow.proto.SendSignal;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.SignalSent;
import io.lazuli.storage.workflow.proto.Start;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Records a worker's answer: the episode joins the history, and its actions become tasks, timers and mail. */
final class EpisodeRecording {

    /** One more event joins a row while it has fewer. */
    private static final int ROW_BYTES = 256 << 10;
    /** A workflow that compensates after a limit may have so many more open steps. */
    private static final int COMPENSATING_STEPS = 2_000;

    private final Transition change;
    private final Head.Builder head;
    private final Lease lease;
    private final EpisodeAnswer answer;
    private final Optional<Action> ending;

    private EpisodeRecording(Transition change, Lease lease, EpisodeAnswer answer) {
        this.change = change;
        this.head = change.head;
        this.lease = lease;
        this.answer = answer;
        this.ending = answer.getActionsList().stream().filter(Action::hasEnd).findFirst();
    }

    static HubReply apply(Transition change, EpisodeAnswer answer) {
        Lease lease = change.hub.backlog.leaseOf(answer.getToken());
        if (lease == null || !lease.work.isEpisode() || lease.startedMillis == 0) {
            return HubReply.UNCHANGED;
        }
        if (EntityMessages.mustWait(change, lease, answer) || (change.hub.backlog.tasks() >= WorkflowLimits.MAX_OPEN_TASKS
                && answer.getActionsList().stream().anyMatch(Action::hasTask))) {
            change.hub.backlog.release(lease, true);
            return HubReply.UNCHANGED;
        }
        lease.worker.hasAnswered = true;
        new EpisodeRecording(change, lease, answer).record();
        change.save();
        return HubReply.CHANGED;
    }

    private void record() {
        change.dropEpisode();
        head.clearHold().setStatus(Status.RUNNING).setEpisodeMillis(Math.max(head.getEpisodeMillis(), lease.startedMillis));
        if (lease.worker.profile.isRole() && change.hub.hasRewindLevel()) {
            head.setOfRole(true);
        }
        if (head.getOfRole() && ending.filter(EpisodeRecording::replacesTooLargeAnswer).isPresent()) {
            change.exceedLimit(ending.get().getEnd().getFailure().getMessage());
            return;
        }
        setCustomStatus(answer.getCustomStatus().getValueBytes());
        List<Action> actions = answer.getActionsList().stream().filter(this::counts).toList();
        List<Event> events = actions.stream().map(this::eventOf).toList();
        Optional<String> excess = excess(actions, events).or(() -> EntityMessages.excess(change, events));
        if (excess.isPresent()) {
            change.exceedLimit(excess.get());
            return;
        }
        change.hub.meterActions(actions.size());
        // The first event of an episode only tells its time. At least one more is taken, or the episode would come for ever.
        int taken = !answer.hasEventsProcessed() ? lease.taken
                : Math.min(lease.taken, Inbox.placesOf(head, Math.max(1, answer.getEventsProcessed().getValue() - 1)));
        int[] rows = appendEpisode(taken, events);
        for (int i = 0; i < actions.size(); i++) {
            begin(events.get(i), rows[i]);
        }
        answer.getActionsList().stream().filter(Action::hasTerminate).map(Action::getTerminate)
                .forEach(request -> change.hub.send(Command.newBuilder().setId(request.getId()).setTerminate(request)));
        ending.ifPresent(this::end);
        if (ending.isEmpty() && answer.getCached() && lease.worker.profile.isRole()) {
            change.hub.backlog.cachedRuns.add(lease, head);
            if (change.workflow.cached == null && head.getInboxCount() == 0) {
                change.workflow.cached = CachedHistory.withoutPast();
            }
        }
    }

    /** The node of the worker makes such an end. */
    private static boolean replacesTooLargeAnswer(Action end) {
        return end.getId() == Events.INCOMING && end.getEnd().getFailure().getType().equals(Events.LIMIT_EXCEEDED);
    }

    /** Nobody would take the outcome of an activity or timer of the last episode. */
    private boolean counts(Action action) {
        return switch (action.getKindCase()) {
            case TASK, TIMER -> ending.isEmpty();
            // A replay that fails halfway leaves actions in its answer that the history has.
            case CHILD -> ending.isEmpty() || action.getId() >= head.getChildrenBelow();
            case SIGNAL, ENTITY_MESSAGE -> action.getId() >= head.getSentBelow();
            case END, TERMINATE, KIND_NOT_SET -> false;
        };
    }

    private Optional<String> excess(List<Action> actions, List<Event> events) {
        if (actions.stream().anyMatch(action -> action.hasChild() || action.hasEntityMessage())
                && rowBytes() > WorkflowLimits.MAX_COMMAND_BYTES) {
            return Optional.of("all that one episode schedules has at most " + WorkflowLimits.MAX_COMMAND_BYTES
                    + " bytes with the ids and names that its children get, not " + rowBytes());
        }
        if (ending.isPresent()) {
            return Optional.empty();
        }
        Optional<Action> repeated = actions.stream().filter(action -> change.workflow.steps.containsKey(action.getId())
                || change.hub.backlog.find(change.id, action.getId()) != null).findFirst();
        if (repeated.isPresent()) {
            return Optional.of("each step needs an id of its own, but the worker has used " + repeated.get().getId() + " twice");
        }
        long more = events.stream().filter(event -> !Events.isOneWay(event)).count();
        int free = WorkflowLimits.MAX_OPEN_STEPS + (head.getOverLimit() ? COMPENSATING_STEPS : 0) - change.workflow.steps.size();
        // The activities of one workflow are counted one by one, so that is done last.
        if (more > 0 && more + change.hub.backlog.tasks() > free && more + change.hub.backlog.tasksOf(change.id).size() > free) {
            return Optional.of("a workflow has at most " + WorkflowLimits.MAX_OPEN_STEPS
                    + " open activities, timers and children");
        }
        return change.historyExcess(1 + events.size(), events.stream().mapToLong(Events::bytesOf).sum());
    }

    private long rowBytes() {
        int idBytes = head.getIdBytes().size();
        int parentBytes = parentInfo(WorkflowLimits.MAX_HISTORY_EVENTS).getSerializedSize();
        return head.getCustomStatusBytes() + answer.getActionsList().stream().mapToLong(action ->
                ActionSizes.bytesOf(action, idBytes)
                        + (action.getEntityMessage().hasCall() ? head.getExecutionIdBytes().size() : 0)
                        + (action.hasChild() ? parentBytes + action.getChild().getIdBytes().size() : 0)).sum();
    }

    private Event eventOf(Action action) {
        Event.Builder event = Events.at(change.nowMillis).setId(action.getId());
        if (action.hasEntityMessage()) {
            return EntityMessages.eventOf(event, action.getEntityMessage());
        }
        if (action.hasTask()) {
            event.setTaskScheduled(Events.scheduled(action.getTask()));
        } else if (action.hasTimer()) {
            event.setTimerCreated(action.getTimer());
        } else if (action.hasChild()) {
            Child child = action.getChild();
            event.setChildCreated(child.getId().isEmpty() ? child.toBuilder().setId(change.hub.randomId()).build() : child);
        } else {
            SendSignal signal = action.getSignal();
            SignalSent.Builder sent = event.getSignalSentBuilder().setId(signal.getTarget().getId()).setName(signal.getName());
            if (signal.hasInput()) {
                sent.setInput(signal.getInput());
            }
        }
        return event.build();
    }

    /** Returns the row of each event. */
    private int[] appendEpisode(int taken, List<Event> events) {
        List<Integer> rest = List.copyOf(head.getInboxList().subList(taken, head.getInboxCount()));
        head.setHistoryEvents(head.getHistoryEvents() + 1 + Inbox.events(head, taken))
                .setHistoryBytes(head.getHistoryBytes() + Inbox.bytes(head, taken)
                        + Events.bytesOf(Events.episodeStarted(lease.startedMillis)))
                .setInboxFrom(head.getInboxFrom() + taken).clearInbox().addAllInbox(rest).clearEpisodeDue();
        if (change.workflow.cached != null) {
            change.workflow.cached.record(lease.startedMillis, taken, events);
        }
        int[] rows = new int[events.size()];
        EpisodeRow.Builder row = EpisodeRow.newBuilder().setStartedMillis(lease.startedMillis).setTakenTo(head.getInboxFrom());
        long bytes = 0;
        for (int i = 0; i < events.size(); i++) {
            if (bytes >= ROW_BYTES) {
                change.record(row);
                row = EpisodeRow.newBuilder();
                bytes = 0;
            }
            row.addEvents(events.get(i));
            bytes += Events.bytesOf(events.get(i));
            rows[i] = head.getEpisodeRows();
        }
        change.record(row);
        return rows;
    }

    private void begin(Event event, int row) {
        switch (event.getKindCase()) {
            case TASK_SCHEDULED -> change.openTask(event, row);
            case TIMER_CREATED -> beginTimer(event);
            case CHILD_CREATED -> beginChild(event);
            case ENTITY_SIGNALED, ENTITY_CALLED, LOCK_REQUESTED, UNLOCK_SENT -> {
                EntityMessages.send(change, event);
                head.setSentBelow(Math.max(head.getSentBelow(), event.getId() + 1));
            }
            default -> {
                SignalSent sent = event.getSignalSent();
                Signal.Builder signal = Signal.newBuilder().setName(sent.getName());
                Command.Builder command = Command.newBuilder().setId(sent.getId())
                        .setSignal(sent.hasInput() ? signal.setInput(sent.getInput()) : signal);
                if (sent.getName().equals(Events.CANCEL_SIGNAL) && lease.worker.profile.isRole()) {
                    // A role cancels only its children, and the id of one may belong to another workflow.
                    command.setParent(Parent.newBuilder().setExecution(head.getExecution()));
                }
                change.hub.send(command);
                head.setSentBelow(Math.max(head.getSentBelow(), event.getId() + 1));
            }
        }
    }

    /** A workflow that has seen a clock far ahead keeps that time. Its timers then take as long as they would have. */
    private void beginTimer(Event event) {
        long aheadMillis = lease.startedMillis - change.nowMillis;
        change.openTimer(event,
                Events.millis(event.getTimerCreated().getFireAt()) - (aheadMillis > CloudClock.NEAR_MILLIS ? aheadMillis : 0));
    }

    private void beginChild(Event event) {
        change.hub.send(change.openChild(event).setStart(Start.newBuilder().addAllReplaceable(Events.FINISHED)
                .setStarted(Events.started(event.getChildCreated()).setParent(parentInfo(event.getId())))));
        if (change.hub.hasRewindLevel()) {
            head.setChildrenBelow(Math.max(head.getChildrenBelow(), event.getId() + 1));
        }
    }

    private ParentInfo parentInfo(int taskId) {
        ParentInfo.Builder parent = ParentInfo.newBuilder().setTaskId(taskId).setName(Events.text(head.getName()))
                .setExecution(Execution.newBuilder().setId(change.id).setExecutionId(Events.text(head.getExecutionId())));
        return (head.hasVersion() ? parent.setVersion(head.getVersion()) : parent).build();
    }

    private void setCustomStatus(ByteString status) {
        if (!status.isEmpty()) {
            change.hub.batch.put(HubRows.customStatus(change.id), status.toByteArray());
        } else if (head.getCustomStatusBytes() > 0) {
            change.hub.batch.delete(HubRows.customStatus(change.id));
        }
        head.setCustomStatusBytes(status.size());
    }

    private void end(Action action) {
        End end = action.getEnd();
        if (end.getStatus() == Status.CONTINUED_AS_NEW) {
            continueAsNew(end, carriedOver(end));
            return;
        }
        if (head.getOfRole()) {
            head.setCompensationValue(end.getCompensationValue());
        }
        Ended.Builder ended = Ended.newBuilder().setStatus(end.getStatus());
        if (end.hasResult()) {
            ended.setResult(end.getResult());
        }
        change.end(action.getId(), (end.hasFailure() ? ended.setFailure(end.getFailure()) : ended).build());
    }

    /** A signal that has an episode to itself and ends it was consumed. */
    private List<Event> carriedOver(End end) {
        Stream<Event> signals = end.getCarriedOverList().stream().filter(Event::hasSignal);
        return !lease.worker.profile.loneSignals() ? signals.toList()
                : signals.filter(signal -> change.numberOf(signal) != head.getInboxFrom() - 1)
                        .sorted(Comparator.comparingLong(change::numberOf)).toList();
    }

    /** The new start and what is carried over go in front of the signals that no episode has taken. */
    private void continueAsNew(End end, List<Event> carried) {
        noteRound();
        change.closeAllSteps();
        change.deleteHistory(head.getInboxFrom());
        List<Integer> rest = new ArrayList<>(head.getInboxList());
        for (int place = 0; place < rest.size(); place++) {
            if (rest.get(place) < 0) {
                change.hub.batch.delete(HubRows.event(change.id, head.getInboxFrom() + place));
                rest.set(place, 0);
            }
        }
        Started.Builder started = Started.newBuilder().setName(head.getName()).putAllTags(head.getTagsMap());
        if (end.hasResult()) {
            started.setInput(end.getResult());
        }
        if (!end.getNewVersion().getValue().isEmpty() || head.hasVersion()) {
            started.setVersion(end.getNewVersion().getValue().isEmpty() ? head.getVersion() : end.getNewVersion());
        }
        Started origin = change.workflow.origin;
        Events.copy(origin.hasTrace(), origin.getTrace(), started::setTrace);
        Events.copy(origin.hasParent(), origin.getParent(), started::setParent);
        long first = head.getInboxFrom() - 1 - carried.size();
        head.setFirstEvent(first).setInboxFrom(first).clearInbox();
        change.workflow.cached = rest.isEmpty() ? new CachedHistory() : null;
        change.receive(change.beginExecution(started));
        carried.forEach(signal -> change.receive(change.signal(signal.getSignal(), change.nowMillis)));
        head.addAllInbox(rest);
        change.hub.meterActions(1);
    }

    private void noteRound() {
        if (head.getRoundMillis() != 0) {
            head.addRounds(Round.newBuilder().setStartedMillis(head.getRoundMillis()).setEndedMillis(change.nowMillis)
                    .setHistoryEvents(head.getHistoryEvents()));
        }
        if (head.getRoundsCount() > WorkflowLimits.MAX_ROUNDS) {
            head.removeRounds(0);
        }
    }
}
