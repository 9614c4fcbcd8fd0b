package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.workflow.WorkflowApi.HistoryEvent;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.rows.History;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Makes lines for people from a history. Pure.
 *
 * <p>The protocol has no retries: a worker sets a timer when a call has failed, and calls again when it has fired. So a call
 * counts as a further attempt if it has the name and input of one that has failed, and follows it in that way or at once. A
 * worker may also say so, by the tag {@code attempt}.
 */
final class Timeline {

    private record Call(String type, String name, String input) {

        static Call of(HistoryEvent action) {
            return new Call(action.type(), action.name(), action.payload());
        }
    }

    /** The calls that one episode has seen fail, and those of its timers that have fired in the present episode. */
    private static final class Setback {

        final Map<Call, Deque<Line>> failed = new HashMap<>();
        final Deque<Line> firedTimers = new ArrayDeque<>();
    }

    private record Repetition(Call call, int attempt) {}

    private final SequencedSet<Line> lines = new LinkedHashSet<>();
    private final Map<Integer, Line.Try> open = new HashMap<>();
    /** By the attempt that each would have next. */
    private final Map<Repetition, SequencedSet<Line>> repeatable = new HashMap<>();
    private final Map<Line, Setback> setbacksOfTimers = new HashMap<>();
    /** Those whose timers have fired in the present episode. */
    private final SequencedSet<Setback> due = new LinkedHashSet<>();
    private Setback present = new Setback();

    private Timeline() {}

    static List<Line> of(History history) {
        Timeline timeline = new Timeline();
        history.past().forEach(event -> timeline.add(event, true));
        history.inbox().forEach(event -> timeline.add(event, false));
        return List.copyOf(timeline.lines);
    }

    /** @param taken whether the workflow's code has seen it */
    private void add(Event stored, boolean taken) {
        HistoryEvent event = HistoryPages.event(stored);
        switch (stored.getKindCase()) {
            case EPISODE_STARTED -> {
                due.forEach(setback -> setback.firedTimers.clear());
                due.clear();
                present = new Setback();
            }
            case TASK_SCHEDULED -> call("step", event);
            case CHILD_CREATED -> call("child", event);
            case TIMER_CREATED -> {
                Line timer = begin("timer", event);
                open.put(event.step(), timer.last());
                setbacksOfTimers.put(timer, present);
            }
            case TASK_COMPLETED, TASK_FAILED, CHILD_COMPLETED, CHILD_FAILED, TIMER_FIRED -> answer(event);
            case SIGNAL -> begin("signal", event).last().outcome = taken ? event : null;
            case STARTED -> moment("started", event);
            case SIGNAL_SENT -> moment("sent", event);
            case SUSPENDED -> moment("suspended", event);
            case RESUMED -> moment("resumed", event);
            case ENDED -> moment("ended", event);
            // The end that follows a termination tells the same.
            case TERMINATED, KIND_NOT_SET -> { }
        }
    }

    private Line begin(String kind, HistoryEvent event) {
        Line line = new Line(kind, event);
        lines.add(line);
        return line;
    }

    private void moment(String kind, HistoryEvent event) {
        begin(kind, event).last().outcome = event;
    }

    private void call(String kind, HistoryEvent action) {
        Call call = Call.of(action);
        String tag = action.tags() == null ? "" : action.tags().getOrDefault("attempt", "");
        Line line = tag.matches("[0-9]{1,9}") ? tagged(call, Integer.parseInt(tag)) : failedBefore(call);
        if (line == null) {
            line = begin(kind, action);
        } else {
            repeatable.get(new Repetition(call, line.tries.size() + 1)).remove(line);
            line.repeat(action);
        }
        open.put(action.step(), line.last());
        repeatable.computeIfAbsent(new Repetition(call, line.tries.size() + 1), first -> new LinkedHashSet<>()).add(line);
    }

    /** The attempt before may be open still, if its time limit has passed. Null for a first attempt. */
    private Line tagged(Call call, int attempt) {
        SequencedSet<Line> candidates = repeatable.get(new Repetition(call, attempt));
        if (candidates == null || candidates.isEmpty()) {
            return null;
        }
        Line failed = failedBefore(call);
        return candidates.contains(failed) ? failed : candidates.getLast();
    }

    /** The line that this call repeats, or null. The timer between them leaves the timeline. */
    private Line failedBefore(Call call) {
        for (Setback setback : due) {
            if (!setback.firedTimers.isEmpty() && take(setback, call) instanceof Line line) {
                lines.remove(setback.firedTimers.removeFirst());
                return line;
            }
        }
        return take(present, call);
    }

    private static Line take(Setback setback, Call call) {
        Deque<Line> failed = setback.failed.get(call);
        return failed == null ? null : failed.pollFirst();
    }

    private void answer(HistoryEvent outcome) {
        Line.Try answered = open.remove(outcome.step());
        if (answered == null) {
            return;
        }
        answered.outcome = outcome;
        if (outcome.failure() != null && answered.line.last() == answered) {
            present.failed.computeIfAbsent(Call.of(answered.action), first -> new ArrayDeque<>()).add(answered.line);
        }
        if (setbacksOfTimers.remove(answered.line) instanceof Setback setback && !setback.failed.isEmpty()) {
            setback.firedTimers.add(answered.line);
            due.add(setback);
        }
    }
}
