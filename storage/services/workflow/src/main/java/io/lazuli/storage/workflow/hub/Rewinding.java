package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Ended;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.HeadOrBuilder;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.Rejoin;
import io.lazuli.storage.workflow.proto.Remark;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.Ancestry;
import io.lazuli.storage.workflow.rows.HistoryRows;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Carries out a {@link RewindPlan}. The workflow keeps the id of its execution, from which workers derive ids and keys. It gets
 * a new number, which fences the failures that are still on their way.
 */
final class Rewinding {

    /** The step may have run all the same, so no later rewind undoes this failure. */
    static final String NOT_REPEATED = "NotRepeated";

    /** What a reopened step adds to a batch beside ids and names. */
    private static final int STEP_BYTES = 240;

    private Rewinding() {}

    static HubReply rewind(Transition change, RewindPlan plan, Remark reason) {
        Optional<HubReply> refusal = refusal(change, plan);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (change.hub.backlog.episodes() >= WorkflowLimits.MAX_OPEN_EPISODES
                || change.hub.backlog.tasks() >= WorkflowLimits.MAX_OPEN_TASKS) {
            return new HubReply.Rejected(Reason.BUSY, "the hub has too much open work");
        }
        apply(change, plan, reason);
        return HubReply.CHANGED;
    }

    /**
     * A child learns the new execution of its parent. One that does not go on tells its end again.
     *
     * @param plan of a child that has finished

     */
    static HubReply rejoin(Transition change, Command command, Optional<RewindPlan> plan) {
        Parent parent = command.getParent();
        if (!isRejoined(change.head, command)) {
            change.tellParent(parent, failed("the workflow '" + change.id + "' was purged or replaced"));
            return HubReply.UNCHANGED;
        }
        change.head.setParent(parent);
        if (command.getRejoin().getRewinds() && plan.filter(found -> refusal(change, found).isEmpty()).isPresent()) {
            apply(change, plan.get(), Remark.newBuilder().setText(Events.text("with its parent")).build());
            return HubReply.CHANGED;
        }
        if (!change.isOpen()) {
            change.tellParent(parent, plan.flatMap(found -> found.history.end()).map(Event::getEnded)
                    .orElse(failed("the history of '" + change.id + "' cannot be read")));
        }
        change.save();
        return HubReply.CHANGED;
    }

    /** Whether the head is that of the child which the command means. It may be null. */
    static boolean isRejoined(HeadOrBuilder head, Command command) {
        return head != null && Ancestry.isChildOf(command.getRejoin().getAncestor(), head)
                && head.getParent().getTaskId() == command.getParent().getTaskId();
    }

    private static Optional<HubReply> refusal(Transition change, RewindPlan plan) {
        long idBytes = change.head.getIdBytes().size();
        long bytes = plan.dropped.size() * (STEP_BYTES / 4 + idBytes)
                + Stream.of(plan.tasks, plan.timers, plan.timeouts, plan.givenUp).flatMap(List::stream)
                .mapToLong(step -> STEP_BYTES + 2 * idBytes
                        + step.event().getTaskScheduled().getNameBytes().size()
                        + step.event().getTaskScheduled().getVersion().getSerializedSize()).sum()
                + plan.repeatedCalls.stream().mapToLong(call -> STEP_BYTES + idBytes + Events.bytesOf(call.event())).sum()
                + Stream.concat(plan.repeatedCalls.stream(), plan.awaitedCalls.stream()).mapToLong(call ->
                        STEP_BYTES / 2 + idBytes + call.event().getEntityCalled().getTarget().getSerializedSize()).sum()
                + plan.children().stream().mapToLong(child ->
                        STEP_BYTES + 3 * idBytes + 2L * child.created().event().getChildCreated().getIdBytes().size()).sum();
        String subject = "the workflow '" + change.id + "' ";
        return plan.refusal().<HubReply>map(why -> new HubReply.Rejected(Reason.WRONG_STATUS, subject + why))
                .or(() -> bytes <= WorkflowLimits.MAX_COMMAND_BYTES ? Optional.empty() : Optional.of(new HubReply.Rejected(
                        Reason.LIMIT, subject + "has more open steps than one rewind can write; restart it")));
    }

    private static void apply(Transition change, RewindPlan plan, Remark reason) {
        Head.Builder head = change.head;
        long pauseMillis = Math.max(0, change.nowMillis - head.getCompletedMillis());
        long failedMillis = head.getCompletedMillis();
        cutHistory(change, plan);
        head.setRewoundFrom(head.getRewoundFrom() == 0 ? head.getExecution() : head.getRewoundFrom())
                .setExecution(change.hub.nextNumber()).setStatus(Status.RUNNING).clearCompletedMillis().clearEndBytes()
                .clearOverLimit().clearCompensation();
        change.mark(Events.at(change.nowMillis).setRewound(Commands.remark(reason.getText())));
        plan.tasks.forEach(task -> change.openTask(task.event(), task.row()));
        plan.givenUp.forEach(task -> change.receive(
                Events.at(change.nowMillis).mergeFrom(notRepeated(task.event())).build()));
        plan.repeatedCalls.forEach(call -> EntityMessages.call(change, call.event()));
        plan.awaitedCalls.forEach(call -> EntityMessages.awaitAnswer(change, call.event()));
        boolean repeats = plan.repeated().findAny().isPresent();
        for (RewindPlan.Taken timer : plan.timers) {
            // A timeout that fired at once would let the code undo a step while that runs again.
            long fireMillis = Events.millis(timer.event().getTimerCreated().getFireAt());
            change.openTimer(timer.event(), repeats && fireMillis <= change.nowMillis
                    ? Math.max(fireMillis, failedMillis) + pauseMillis : fireMillis);
        }
        plan.timeouts.forEach(timer -> change.openTimer(timer.event(), change.nowMillis
                + Events.millis(timer.event().getTimerCreated().getFireAt()) - Events.millis(timer.event().getTime())));
        for (RewindPlan.Rejoined child : plan.children()) {
            change.hub.send(change.openChild(child.created().event()).setRejoin(Rejoin.newBuilder().setAncestor(Ancestry.of(head))
                    .setRewinds(child.rewinds())));
        }
        change.hub.meterActions(1 + plan.tasks.size() + plan.repeatedCalls.size());
        change.save();
    }

    private static void cutHistory(Transition change, RewindPlan plan) {
        Head.Builder head = change.head;
        NavigableMap<Long, Event> incoming = new TreeMap<>(plan.history.incoming());
        plan.dropped.forEach(incoming::remove);
        plan.dropped.forEach(number -> change.hub.batch.delete(HubRows.event(change.id, number)));
        change.hub.deleteRows(plan.keptRows(), head.getEpisodeRows(), number -> HubRows.episode(change.id, (int) number));
        change.hub.batch.delete(HubRows.ending(change.id));
        List<Event> past = new HistoryRows(plan.history.head(), incoming, plan.history.episodes().subList(0, plan.keptRows()),
                Optional.empty()).joined().past();
        long inboxTo = head.getInboxFrom() + head.getInboxCount();
        head.setEpisodeRows(plan.keptRows()).setHistoryEvents(past.size())
                .setHistoryBytes(past.stream().mapToLong(Events::bytesOf).sum()).setInboxFrom(plan.inboxFrom()).clearInbox();
        LongStream.range(plan.inboxFrom(), inboxTo).mapToObj(incoming::get)
                .forEach(event -> head.addInbox(event == null ? 0 : Inbox.entryOf(event)));
    }

    private static Event notRepeated(Event scheduled) {
        return Events.taskFailed(scheduled.getId(), Events.failure(NOT_REPEATED, "the workflow had gone on without the step '"
                + scheduled.getTaskScheduled().getName() + "', so its rewind has not run that"));
    }

    private static Ended failed(String message) {
        return Ended.newBuilder().setStatus(Status.FAILED).setFailure(Events.failure("NotRewound", message)).build();
    }
}
